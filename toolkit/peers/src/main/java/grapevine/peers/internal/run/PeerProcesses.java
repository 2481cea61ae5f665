package grapevine.peers.internal.run;

import grapevine.base.Notice;
import io.github.classgraph.ClassGraph;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.io.FileUtils;

/** Starts a Java process for each peer on this machine, starts those again that are killed, and ends them all. */
final class PeerProcesses implements AutoCloseable {
    private static final int MOST_RESTARTS = 3, LOG_TAIL = 1000; // of a peer; characters

    private final Path root;
    private final Terms terms;
    private final Process[] processes;
    private final int[] restarts;
    private final String classPath = classPath();
    private final Thread atExit = new Thread(this::end); // after Ctrl-C, the folder must not keep examples and keys
    private boolean ended;

    PeerProcesses(int clients, Terms terms) throws IOException {
        this.terms = terms;
        root = Files.createTempDirectory("grapevine-peers"); // for its owner alone
        processes = new Process[clients];
        restarts = new int[clients];
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    PeerFolder folder(int client) {
        return new PeerFolder(root.resolve(String.valueOf(client)));
    }

    void start(int client, byte[] parcel) throws IOException {
        Files.createDirectory(folder(client).path());
        Files.write(folder(client).parcel(), parcel);
        start(client);
    }

    private synchronized void start(int client) throws IOException {
        if (ended) return;
        String threads = String.valueOf(Math.max(1, Runtime.getRuntime().availableProcessors() / processes.length));
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> option.matches("-(D|XX:|Xmx|Xshare|Xlog|-add-|-enable-native).*"))
                .forEach(command::add);
        command.addAll(List.of("-Dgrapevine.threads=" + threads, LocalPeer.class.getName()));
        for (Object argument : List.of(folder(client).path(), client, terms.rounds(), terms.timeout(), terms.limit()))
            command.add(argument.toString());
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(folder(client).log().toFile()));
        builder.environment().put("CLASSPATH", classPath); // too long for a command line on Windows
        builder.environment().put("OMP_NUM_THREADS", threads);
        processes[client] = builder.start();
    }

    /** Other kernels than Grapevine's load the toolkit from elsewhere than Java's own class path. */
    @SuppressWarnings("ReferenceEquality")
    private static String classPath() {
        return LocalPeer.class.getClassLoader() == ClassLoader.getSystemClassLoader()
                        && Thread.currentThread().getContextClassLoader() == ClassLoader.getSystemClassLoader()
                ? System.getProperty("java.class.path")
                : String.join(
                        File.pathSeparator,
                        new ClassGraph()
                                .getClasspathFiles().stream()
                                        .map(File::toString)
                                        .toList());
    }

    /** Starts those again that have died; throws if one has given up, or keeps dying. */
    synchronized void supervise() throws IOException {
        if (ended) return;
        for (int client = 0; client < processes.length; client++) {
            if (processes[client].isAlive() || processes[client].exitValue() == 0) continue;
            PeerFolder folder = folder(client);
            if (processes[client].exitValue() == LocalPeer.GAVE_UP && Files.exists(folder.error()))
                throw new IllegalStateException("peer " + client + " has stopped: " + Files.readString(folder.error()));
            if (++restarts[client] > MOST_RESTARTS) {
                String log = new String(Files.readAllBytes(folder.log()), StandardCharsets.UTF_8);
                throw new IllegalStateException(
                        "peer " + client + " has died " + restarts[client] + " times, last with the"
                                + " status " + processes[client].exitValue() + "; perhaps the memory is too small for "
                                + processes.length + " processes. It printed: "
                                + log.substring(Math.max(0, log.length() - LOG_TAIL)));
            }
            Notice.PEER_RESTARTS.print("Peer " + client + " has died, and starts again from its checkpoint.");
            start(client);
        }
    }

    int restarts(int client) {
        return restarts[client];
    }

    @Override
    public void close() {
        if (end()) Runtime.getRuntime().removeShutdownHook(atExit);
    }

    /** False if it has been done before. */
    private synchronized boolean end() {
        if (ended) return false;
        ended = true;
        for (Process process : processes) if (process != null) process.destroyForcibly();
        for (Process process : processes) if (process != null) process.onExit().join(); // which no interrupt ends
        try {
            FileUtils.deleteDirectory(root.toFile());
        } catch (IOException e) {
            throw new UncheckedIOException("real peers need to delete " + root + ", got " + e, e);
        }
        return true;
    }
}
