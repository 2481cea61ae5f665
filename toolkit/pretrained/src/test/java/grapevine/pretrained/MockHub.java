package grapevine.pretrained;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * Two servers on this machine that answer as the Hugging Face Hub does: the hub redirects small files within itself,
 * and tensors to a storage server. It has one model.
 */
final class MockHub implements AutoCloseable {
    static final String NAME = "owner/model", FIRST = "1".repeat(40), SECOND = "2".repeat(40);
    private static final Pattern FILE = Pattern.compile("/(cached/)?(owner/\\w+)/resolve/([^/]+)/(.+)");

    /** A request, with the values of its headers Authorization and Range or null. */
    record Request(boolean toHub, String method, String path, String authorization, String range) {}

    /** What goes wrong with the next download of tensors. */
    enum Fault {
        NONE,
        CUT,
        CHANGED,
        REDIRECT_LOOP
    }

    final List<Request> requests = new CopyOnWriteArrayList<>();
    volatile Fault fault = Fault.NONE;

    /** Whether every connection is closed without an answer. */
    volatile boolean unreachable;

    /** Whether the model has been removed. */
    volatile boolean removed;

    /** Whether a 404 has the hub's headers, and whether the files of a commit are listed. Mirrors may do neither. */
    volatile boolean explains = true, lists = true;

    /** The header Retry-After of stray answers; null: none. */
    volatile String retryAfter;

    private final Map<String, Queue<Integer>> strays = new ConcurrentHashMap<>();

    /** Null: the model is public. */
    volatile String token;

    /** A token that is refused even for a public model; null: none. */
    volatile String expiredToken;

    /** The address to which every request is redirected, as some mirrors do; null: none. */
    volatile String redirectsTo;

    private final Map<String, String> commits = new ConcurrentHashMap<>();
    private final Map<String, Path> folders = new ConcurrentHashMap<>();
    private final HttpServer hub, storage;

    MockHub() throws IOException {
        hub = start(true);
        storage = start(false);
    }

    private HttpServer start(boolean isHub) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                answer(exchange, isHub);
            }
        });
        server.start();
        return server;
    }

    /** Lets a branch name a commit with the files of a folder. */
    void publish(String branch, String commit, Path folder) {
        commits.put(branch.replace("/", "%2F"), commit);
        commits.put(commit, commit);
        folders.put(commit, folder);
    }

    /** Answers the next requests such as "HEAD config.json" with these statuses. */
    void stray(String request, Integer... statuses) {
        strays.put(request, new ConcurrentLinkedQueue<>(List.of(statuses)));
    }

    String address() {
        return address(hub);
    }

    private static String address(HttpServer server) {
        return "http://localhost:" + server.getAddress().getPort();
    }

    /** The downloads from the storage server. */
    List<Request> tensorDownloads() {
        return requests.stream().filter(request -> !request.toHub()).toList();
    }

    private void answer(HttpExchange exchange, boolean isHub) throws IOException {
        Headers asked = exchange.getRequestHeaders(), told = exchange.getResponseHeaders();
        String path = exchange.getRequestURI().getRawPath();
        Request request = new Request(
                isHub, exchange.getRequestMethod(), path, asked.getFirst("Authorization"), asked.getFirst("Range"));
        requests.add(request);
        if (unreachable) return;
        told.set("Connection", "close");
        if (redirectsTo != null) {
            redirect(exchange, 308, redirectsTo + path);
            return;
        }
        if (expiredToken != null && ("Bearer " + expiredToken).equals(request.authorization())) {
            exchange.sendResponseHeaders(401, -1);
            return;
        }
        if (removed) {
            if (explains) told.set("X-Error-Code", "RepoNotFound");
            exchange.sendResponseHeaders(404, -1);
            return;
        }
        String last = path.substring(path.lastIndexOf('/') + 1);
        Queue<Integer> stray = strays.get(request.method() + " " + last);
        if (stray != null && !stray.isEmpty()) {
            if (retryAfter != null) told.set("Retry-After", retryAfter);
            exchange.sendResponseHeaders(stray.remove(), -1);
            return;
        }
        if (lists && path.startsWith("/api/models/" + NAME + "/revision/")) {
            list(exchange, last);
            return;
        }
        Matcher parts = FILE.matcher(path);
        if (!parts.matches() || (isHub && token != null && !("Bearer " + token).equals(request.authorization()))) {
            exchange.sendResponseHeaders(401, -1);
            return;
        }
        String commit = parts.group(2).equals(NAME) ? commits.get(parts.group(3)) : null;
        Path file = commit == null ? null : folders.get(commit).resolve(parts.group(4));
        if (file == null || !Files.exists(file)) {
            if (explains) told.set("X-Error-Code", file == null ? "RevisionNotFound" : "EntryNotFound");
            if (explains && file != null) told.set("X-Repo-Commit", commit);
            exchange.sendResponseHeaders(404, -1);
            return;
        }
        byte[] bytes = Files.readAllBytes(file);
        told.set("X-Repo-Commit", commit);
        if (!isHub) store(exchange, request, bytes);
        else if (path.endsWith(".safetensors")) {
            told.set("X-Linked-Etag", '"' + DigestUtils.sha256Hex(bytes) + '"');
            told.set("X-Linked-Size", Integer.toString(bytes.length));
            redirect(exchange, 302, address(storage) + path);
        } else if (parts.group(1) == null) redirect(exchange, 307, "/cached" + path);
        else {
            told.set("ETag", "W/\"" + DigestUtils.sha256Hex(bytes).substring(0, 40) + '"');
            boolean head = request.method().equals("HEAD");
            if (head) told.set("Content-Length", Integer.toString(bytes.length));
            exchange.sendResponseHeaders(200, head ? -1 : bytes.length);
            if (!head) exchange.getResponseBody().write(bytes);
        }
    }

    private void list(HttpExchange exchange, String commit) throws IOException {
        Path folder = folders.get(commit);
        try (Stream<Path> files = Files.walk(folder)) {
            byte[] json = files.filter(Files::isRegularFile)
                    .map(file -> "{\"rfilename\": \""
                            + folder.relativize(file).toString().replace('\\', '/') + "\"}")
                    .collect(Collectors.joining(", ", "{\"sha\": \"" + commit + "\", \"siblings\": [", "]}"))
                    .getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, json.length);
            exchange.getResponseBody().write(json);
        }
    }

    private static void redirect(HttpExchange exchange, int status, String to) throws IOException {
        exchange.getResponseHeaders().set("Location", to);
        exchange.sendResponseHeaders(status, -1);
    }

    private void store(HttpExchange exchange, Request request, byte[] bytes) throws IOException {
        Fault now = fault;
        if (now == Fault.REDIRECT_LOOP) {
            redirect(exchange, 302, request.path());
            return;
        }
        fault = Fault.NONE;
        int from =
                request.range() == null ? 0 : Integer.parseInt(request.range().replaceAll("\\D", ""));
        if (from > 0)
            exchange.getResponseHeaders()
                    .set("Content-Range", "bytes " + from + "-" + (bytes.length - 1) + "/" + bytes.length);
        if (now == Fault.CHANGED) bytes[bytes.length - 1] ^= 1;
        exchange.sendResponseHeaders(from > 0 ? 206 : 200, bytes.length - from);
        exchange.getResponseBody().write(bytes, from, (now == Fault.CUT ? bytes.length / 2 : bytes.length) - from);
        exchange.getResponseBody().flush();
    }

    @Override
    public void close() {
        hub.stop(0);
        storage.stop(0);
    }
}
