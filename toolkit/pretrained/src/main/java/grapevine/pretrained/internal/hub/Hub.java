package grapevine.pretrained.internal.hub;

import static grapevine.base.Records.require;

import grapevine.base.Notice;
import grapevine.base.Quoted;
import grapevine.base.files.HeldFiles;
import grapevine.data.io.Connections;
import grapevine.data.io.Download;
import grapevine.data.io.EnvironmentProxies;
import grapevine.data.io.FileLocks;
import grapevine.data.io.MissingDownload;
import grapevine.data.io.Reading;
import grapevine.data.io.Remote;
import grapevine.data.io.Retries;
import grapevine.lab.code.Text;
import grapevine.pretrained.internal.files.ModelFolder;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpHeaders;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;

/**
 * Brings one revision of a model into the cache. If the hub cannot be asked or has lost the model, the cache alone is used.
 *
 * <p>A model need not have every optional file, so the status 404 can be normal. If the hub's headers or its list of
 * files confirm that there is no such file, the cache remembers that. What another program has remembered in this way
 * is checked once, and corrected. After any other 404, the request is repeated. If the answer stays and
 * the file is in the hub's list, the download fails. A model is refused as long as nobody has confirmed that it lacks a
 * file of settings.
 */
public final class Hub {
    private static final int MEGABYTE = 1_000_000, UNKNOWN_MEGABYTES = 100_000;
    private static final int UNAUTHORIZED = 401, FORBIDDEN = 403, NOT_FOUND = 404;
    private static final String RENEW = "if it has expired, run hf auth login or set a new HF_TOKEN";

    private final HubSettings settings;
    private final HubCache cache;
    private final String name, revision;
    private Connections connections;
    private FileList listing;

    /** The caller has checked that name and revision are safe in a path and in an address. */
    public Hub(HubSettings settings, String name, String revision) {
        this.settings = settings;
        this.name = name;
        this.revision = revision;
        cache = new HubCache(settings, name);
    }

    /** Downloads what is missing, and returns the commit. */
    public String fetch() {
        try {
            Optional<String> offline = settings.offline();
            if (offline.isEmpty()) return download();
            return confirmed(cached().orElseThrow(() -> new MissingDownload(
                    missing("no files in " + cache.root() + ", and " + offline.get() + " is set"))));
        } catch (IOException e) {
            if (Thread.currentThread().isInterrupted())
                throw new CancellationException(name + " needs to be downloaded, got an interrupt; call it again, and"
                        + " it goes on from there");
            throw new UncheckedIOException(missing(Reading.reason(e)), e);
        }
    }

    private String missing(String got) {
        return name + " needs to be downloaded, got " + got
                + "; copy its files from another machine and call PretrainedModel.of(folder)";
    }

    private Optional<String> cached() throws IOException {
        return cache.commit(revision).filter(commit -> cache.snapshot(commit).isComplete());
    }

    /** Python downloads only the files that it uses, and a model gives other results without its settings. */
    private String confirmed(String commit) {
        ModelFolder snapshot = cache.snapshot(commit);
        List<String> unknown = snapshot.settings().stream()
                .filter(file -> !cache.knows(commit, file))
                .toList();
        require(
                unknown.isEmpty(),
                name + " needs " + String.join(", ", unknown)
                        + ", or the hub's word that it has none, got neither; load it once"
                        + " from the hub itself, or call PretrainedModel.of(" + Text.of(snapshot.path())
                        + ") to do without");
        return commit;
    }

    private String download() throws IOException {
        if (revision.matches(HubCache.COMMIT) && cache.knowsAll(revision)) return revision;
        String commit;
        try {
            commit = commit();
        } catch (IOException unreachable) {
            if (Thread.currentThread().isInterrupted()) throw unreachable;
            commit = cached().orElseThrow(() -> unreachable);
            Notice.HUB_UNREACHABLE.print(
                    name + " is taken from the cache; the hub was asked, with " + unreachable.getMessage());
            return confirmed(commit);
        }
        ModelFolder snapshot = cache.snapshot(commit);
        fetch(commit, ModelFolder.CONFIG);
        snapshot.config(); // refuses other models before their weights are downloaded
        if (!cache.knowsAll(commit)) for (String file : ModelFolder.CHECKED) fetch(commit, file);
        for (String file : ModelFolder.OPTIONAL) fetch(commit, file);
        fetch(commit, ModelFolder.TENSORS);
        if (!snapshot.has(ModelFolder.TENSORS)) fetch(commit, ModelFolder.INDEX);
        for (String shard : snapshot.shards()) fetch(commit, shard);
        if (snapshot.isComplete()) cache.remember(revision, commit);
        return confirmed(commit);
    }

    /** Asks which commit the revision names. */
    private String commit() throws IOException {
        HttpResponse<Void> answer = head(revision, ModelFolder.CONFIG);
        if (isDoubtful(answer)) answer = again(revision, ModelFolder.CONFIG, 1);
        boolean hasModel =
                answer.headers().firstValue("X-Error-Code").orElse("").matches("(Revision|Entry)NotFound");
        if (answer.statusCode() == NOT_FOUND && !hasModel && cached().isPresent())
            throw new IOException("HTTP status 404 from " + settings.endpoint());
        if (answer.statusCode() == NOT_FOUND)
            throw new IllegalArgumentException(
                    "PretrainedModel.of(name, revision) needs a model with a config.json, got none for " + name + " at "
                            + revision + " on " + settings.endpoint() + "; check the spelling");
        return answer.headers()
                .firstValue("X-Repo-Commit")
                .filter(commit -> commit.matches(HubCache.COMMIT))
                .filter(commit -> commit.equals(revision) || !revision.matches(HubCache.COMMIT))
                .orElseThrow(() -> new IOException("an answer without the commit from " + settings.endpoint()));
    }

    private void fetch(String commit, String file) throws IOException {
        if (cache.knows(commit, file)) return;
        Optional<HttpResponse<Void>> found = find(commit, file);
        if (found.isEmpty()) return;
        cache.unmarkAbsent(commit, file);
        HttpResponse<Void> answer = found.get();
        String etag = etag(answer.headers(), file);
        long bytes = size(answer);
        Remote remote = new Remote(
                name,
                "see " + settings.endpoint() + "/" + name,
                etag.matches("[0-9a-f]{64}") ? "SHA-256:" + etag : "", // the hub's tag of a large file
                bytes < 0 ? UNKNOWN_MEGABYTES : (int) Math.min(Integer.MAX_VALUE, bytes / MEGABYTE + 1),
                address(commit, file).toString());
        FileLocks.hold(cache.lock(etag), "downloads " + name, () -> {
            if (cache.knows(commit, file)) return;
            Path blob = cache.blob(etag);
            if (!Files.exists(blob))
                new Download(remote, settings.downloadTimeout(), connections(), file.endsWith(".safetensors")).to(blob);
            long got = Files.size(blob);
            if (bytes >= 0 && got != bytes) {
                HeldFiles.delete(blob);
                throw new IOException(got + " bytes of " + file + " instead of " + bytes);
            }
            cache.link(commit, file, blob);
        });
    }

    /** The headers of a file; empty if there is none. That is remembered only if the hub itself says so. */
    private Optional<HttpResponse<Void>> find(String commit, String file) throws IOException {
        HttpResponse<Void> answer = head(commit, file);
        if (answer.statusCode() != NOT_FOUND) return Optional.of(answer);
        if (!saysAbsent(answer, commit)) {
            if (listing == null) listing = FileList.of(settings, connections(), name, commit);
            if (!listing.lacks(file)) return insist(commit, file);
        }
        cache.markAbsent(commit, file);
        return Optional.empty();
    }

    /** Asks again after a 404 that may have come from a mirror or a proxy. */
    private Optional<HttpResponse<Void>> insist(String commit, String file) throws IOException {
        for (int attempt = 1; attempt < (listing.has(file) ? Retries.ATTEMPTS : 2); attempt++) {
            HttpResponse<Void> answer = again(commit, file, attempt);
            if (answer.statusCode() != NOT_FOUND) return Optional.of(answer);
            if (saysAbsent(answer, commit)) {
                cache.markAbsent(commit, file);
                return Optional.empty();
            }
        }
        if (listing.has(file))
            throw new IOException(
                    "HTTP status 404 for " + file + " from " + settings.endpoint() + ", which lists that file");
        return Optional.empty();
    }

    private static boolean saysAbsent(HttpResponse<Void> answer, String commit) {
        return answer.headers().allValues("X-Error-Code").contains("EntryNotFound")
                && answer.headers().allValues("X-Repo-Commit").contains(commit);
    }

    /** Whether it is a 404 without the hub's reason. */
    private static boolean isDoubtful(HttpResponse<Void> answer) {
        return answer.statusCode() == NOT_FOUND
                && answer.headers().firstValue("X-Error-Code").isEmpty();
    }

    private HttpResponse<Void> again(String at, String file, int attempt) throws IOException {
        try {
            Thread.sleep(Retries.firstPause().toMillis() << (attempt - 1));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
        return head(at, file);
    }

    private String etag(HttpHeaders headers, String file) throws IOException {
        return headers.firstValue("X-Linked-Etag")
                .or(() -> headers.firstValue("ETag"))
                .map(etag -> etag.replaceAll("^W/|\"", ""))
                .filter(etag -> etag.matches("[\\w-]{1,128}"))
                .orElseThrow(() -> new IOException("no usable ETag for " + file + " from " + settings.endpoint()));
    }

    /** The size of the file, or -1. The length of a redirect is not that of the file. */
    private static long size(HttpResponse<Void> answer) {
        return answer.headers()
                .firstValue("X-Linked-Size")
                .or(() -> answer.headers().firstValue("Content-Length").filter(any -> answer.statusCode() == 200))
                .filter(size -> size.matches("\\d{1,18}"))
                .map(Long::parseLong)
                .orElse(-1L);
    }

    /** The answer for a file that exists or does not; all others are failures. */
    private HttpResponse<Void> head(String at, String file) throws IOException {
        URI address = address(at, file);
        HttpResponse<Void> answer;
        try {
            answer = headWithOrWithoutToken(address);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        } catch (Retries.ServerBusy busy) {
            throw new IOException("no file from " + settings.endpoint() + " (" + busy.getMessage() + ")", busy);
        } catch (IOException e) {
            throw new IOException(
                    "no answer from " + settings.endpoint() + " ("
                            + Quoted.of(connections().reason(address, e)) + ")",
                    e);
        }
        int status = answer.statusCode();
        if (status < 400 || status == NOT_FOUND) return answer;
        String got = "HTTP status " + status + " from " + settings.endpoint();
        if ((status == UNAUTHORIZED || status == FORBIDDEN) && cached().isEmpty())
            throw new IllegalArgumentException(
                    "PretrainedModel.of(name) needs a model that you may read, got " + got + " for "
                            + name + "; check the spelling, and for a private or gated model "
                            + tokenAdvice(answer.uri()));
        throw new IOException(got);
    }

    /** The hub refuses an expired token even for a public model, so after the status 401 it is asked without one. */
    private HttpResponse<Void> headWithOrWithoutToken(URI address) throws IOException, InterruptedException {
        HttpResponse<Void> answer = connections().head(address, settings.headTimeout());
        if (answer.statusCode() != UNAUTHORIZED || !connections().sendsTokenTo(answer.uri())) return answer;
        Connections anonymous = new Connections(new EnvironmentProxies());
        HttpResponse<Void> second = anonymous.head(address, settings.headTimeout());
        if (second.statusCode() == UNAUTHORIZED || second.statusCode() == FORBIDDEN) return answer;
        Notice.TOKEN_REFUSED.print(
                settings.endpoint() + " refused your token, so " + name + " is loaded without it; " + RENEW);
        connections = anonymous;
        return second;
    }

    /** What to do for a private or gated model that this address has refused. */
    private String tokenAdvice(URI refusing) {
        if (settings.token().isEmpty()) return "set HF_TOKEN";
        if (Connections.sameServer(refusing, settings.endpoint())) return "your token; " + RENEW;
        return "set HF_ENDPOINT to " + refusing.getScheme() + "://" + refusing.getHost()
                + (refusing.getPort() < 0 ? "" : ":" + refusing.getPort())
                + " if you trust it: the mirror redirects there, and your token is not passed on";
    }

    private URI address(String at, String file) {
        return URI.create(settings.endpoint() + "/" + name + "/resolve/" + at.replace("/", "%2F") + "/" + file);
    }

    private Connections connections() {
        if (connections == null)
            connections = new Connections(
                    new EnvironmentProxies(),
                    settings.endpoint(),
                    settings.token().orElse(null));
        return connections;
    }
}
