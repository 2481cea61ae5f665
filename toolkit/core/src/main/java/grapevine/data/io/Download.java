package grapevine.data.io;

import grapevine.base.Notice;
import grapevine.base.files.HeldFiles;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Downloads a file to NAME.part, which is renamed to NAME if the checksum is right. It continues where the last attempt
 * stopped, and shows its progress, its total and the time left as a note.
 */
public final class Download {
    private static final int MEGABYTE = 1_000_000;
    private static final int OK = 200, PARTIAL = 206, RANGE_NOT_SATISFIABLE = 416;

    private final Remote remote;
    private final Duration patience, pause;
    private final Connections connections;
    private final boolean announced;

    public Download(Remote remote) {
        this(remote, Duration.ofSeconds(60), new Connections(new EnvironmentProxies()), true);
    }

    /**
     * A download through these connections.
     *
     * @param patience how long a server may send nothing
     * @param announced whether its beginning and end are printed
     */
    public Download(Remote remote, Duration patience, Connections connections, boolean announced) {
        this(remote, patience, Retries.firstPause(), connections, announced);
    }

    /** The same with this pause before the second attempt; each further one waits twice as long. */
    public Download(Remote remote, Duration patience, Duration pause, Connections connections, boolean announced) {
        this.connections = connections;
        this.announced = announced;
        this.remote = remote;
        this.patience = patience;
        this.pause = pause;
    }

    /** Tries all addresses, each a few times. */
    public void to(Path target) throws IOException {
        to(target, TimeBudget.UNLIMITED);
    }

    /**
     * Tries all addresses, each a few times, unless the download turns out to be slow.
     *
     * @throws TimeBudget.ExceededException if it would take longer than the budget allows; a later call goes on
     */
    public void to(Path target, TimeBudget budget) throws IOException {
        Path part = partOf(target);
        if (remote.incompleteChain()) IntermediateCertificates.allow();
        List<String> failures = new ArrayList<>();
        for (String address : remote.addresses())
            try {
                if (announced)
                    Notice.FETCHING.print(
                            "Fetching " + remote.name() + " from " + address + "; terms: " + remote.terms());
                fetchWithProgress(address, part, budget);
                HeldFiles.move(part, target, StandardCopyOption.ATOMIC_MOVE);
                return;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException();
            } catch (TimeBudget.ExceededException slow) {
                throw slow;
            } catch (IOException e) {
                failures.add("no file from " + address + " (" + connections.reason(URI.create(address), e) + ")");
            }
        throw new IOException(String.join(", then ", failures));
    }

    /** The file that holds an unfinished download. */
    public static Path partOf(Path target) {
        return target.resolveSibling(target.getFileName() + ".part");
    }

    private void fetchWithProgress(String address, Path part, TimeBudget budget)
            throws IOException, InterruptedException {
        DownloadProgress progress = new DownloadProgress(remote.file(), budget);
        progress.add(System.nanoTime(), size(part));
        try {
            fetch(address, part, progress);
            if (announced || progress.isShown()) Notice.FETCHING.write(progress.finalLine(size(part)));
        } finally {
            if (progress.isShown()) Notice.FETCHING.print("");
        }
    }

    private void fetch(String address, Path part, DownloadProgress progress) throws IOException, InterruptedException {
        HttpClient client = connections.client(URI.create(address));
        boolean anew = !Files.exists(part);
        for (int attempt = 1; ; attempt++) {
            long begun = size(part);
            try {
                receive(client, URI.create(address), part, begun, 0, progress);
                break;
            } catch (TimeBudget.ExceededException slow) {
                throw slow;
            } catch (IOException e) {
                if (tooLarge(part)) {
                    HeldFiles.delete(part);
                    throw e;
                }
                if (size(part) >= begun + MEGABYTE) attempt = 1;
                Retries.pause(URI.create(address), e, attempt, pause);
            }
        }
        try {
            Remote.check(part, remote.checksum());
        } catch (IOException e) {
            HeldFiles.delete(part);
            if (anew) throw e;
            fetch(address, part, progress); // the old part may belong to another file
        }
    }

    private boolean tooLarge(Path part) throws IOException {
        return size(part) > (long) remote.megabytes() * MEGABYTE;
    }

    private static long size(Path part) throws IOException {
        return Files.exists(part) ? Files.size(part) : 0;
    }

    /** Appends what is missing, or writes all of it if the server cannot continue. */
    private void receive(
            HttpClient client, URI address, Path part, long begun, int redirects, DownloadProgress progress)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = connections.request(address, patience);
        if (begun > 0) request.header("Range", "bytes=" + begun + "-");
        CompletableFuture<HttpResponse<Path>> answer = client.sendAsync(request.build(), head -> {
            boolean continued = head.statusCode() == PARTIAL
                    && header(head, "Content-Range").startsWith("bytes " + begun + "-");
            boolean page = header(head, "Content-Type").toLowerCase(Locale.ROOT).startsWith("text/html");
            if (page || (!continued && head.statusCode() != OK)) return BodySubscribers.replacing(null);
            if (!continued) write(part, new byte[0]); // which also creates it
            progress.total(total(head, continued));
            return BodySubscribers.mapping(
                    BodySubscribers.ofByteArrayConsumer(
                            bytes -> bytes.ifPresent(some -> write(part, some, StandardOpenOption.APPEND))),
                    done -> part);
        });
        try {
            int status = await(answer, part, progress).statusCode();
            Optional<URI> next =
                    Connections.redirect(address, status, answer.join().headers(), redirects);
            if (next.isPresent()) {
                receive(client, next.get(), part, begun, redirects + 1, progress);
                return;
            }
            if (answer.join().body() != null || status == RANGE_NOT_SATISFIABLE) return; // the latter if complete
            Retries.requireReady(answer.join());
            if (status == PARTIAL) HeldFiles.delete(part); // another part than the one asked for
            throw new IOException(status == OK ? "a web page" : "HTTP status " + status);
        } catch (ExecutionException e) {
            Throwable cause = e.getCause() instanceof UncheckedIOException full ? full.getCause() : e.getCause();
            throw cause instanceof IOException failure ? failure : new IOException(cause);
        } finally {
            answer.cancel(true);
        }
    }

    private static void write(Path part, byte[] bytes, OpenOption... how) {
        try {
            Files.write(part, bytes, how);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String header(HttpResponse.ResponseInfo head, String name) {
        return head.headers().firstValue(name).orElse("");
    }

    /** The size of the whole file as the server states it, or -1. */
    private static long total(HttpResponse.ResponseInfo head, boolean continued) {
        String bytes =
                continued ? header(head, "Content-Range").replaceFirst(".*/", "") : header(head, "Content-Length");
        return bytes.matches("\\d{1,18}") ? Long.parseLong(bytes) : -1;
    }

    /** Waits as long as the file grows. */
    private HttpResponse<Path> await(CompletableFuture<HttpResponse<Path>> answer, Path part, DownloadProgress progress)
            throws IOException, InterruptedException, ExecutionException {
        long seen = size(part), since = System.nanoTime();
        while (true)
            try {
                return answer.get(Math.min(1000, patience.toMillis()), TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                long size = size(part);
                progress.add(System.nanoTime(), size);
                Notice.FETCHING.write(progress.line());
                if (tooLarge(part))
                    throw new IOException("more than the " + remote.megabytes() + " MB that it may have");
                progress.requireWithinBudget((long) remote.megabytes() * MEGABYTE);
                if (size != seen) since = System.nanoTime();
                else if (System.nanoTime() - since > patience.toNanos())
                    throw new IOException("a server that sent nothing for " + patience.toMillis() / 1000.0 + " s");
                seen = size;
            }
    }
}
