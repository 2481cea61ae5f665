package grapevine.kernel;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Serves a folder on this machine, and is silent or slow at the first request for one file. */
final class StallingRepository implements AutoCloseable {
    enum Fault {
        NO_ANSWER,
        HALF,
        /** Takes six seconds. */
        SLOW
    }

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpServer server;
    private final Path folder;
    private final String ending;
    private final Fault fault;

    StallingRepository(Path folder, String ending, Fault fault) throws IOException {
        this.folder = folder;
        this.ending = ending;
        this.fault = fault;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(threads);
        server.createContext("/", this::answer);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/";
    }

    /** A file that exists once the fault has begun. */
    Path begun() {
        return folder.resolve("begun");
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String name = exchange.getRequestURI().getPath().substring(1);
            Fault now = name.endsWith(ending) && begun().toFile().createNewFile() ? fault : null;
            if (now == Fault.NO_ANSWER) Thread.sleep(Long.MAX_VALUE);
            byte[] bytes = Files.readAllBytes(folder.resolve(name));
            exchange.sendResponseHeaders(200, bytes.length);
            for (int k = 0; k < bytes.length; k++) {
                exchange.getResponseBody().write(bytes[k]);
                exchange.getResponseBody().flush();
                if (now == Fault.HALF && k == bytes.length / 2) Thread.sleep(Long.MAX_VALUE);
                if (now == Fault.SLOW && k < 60) Thread.sleep(100);
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
        server.stop(0);
    }
}
