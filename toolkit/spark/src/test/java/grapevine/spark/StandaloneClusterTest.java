package grapevine.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import grapevine.Cluster;
import grapevine.Experiment;
import grapevine.Results;
import grapevine.Sweep;
import grapevine.data.Digits;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A master and workers on loopback that have only Spark, and a driver with another platform or another Java. */
@Tag("long")
class StandaloneClusterTest {
    private static final Path THIS_JDK = Path.of(System.getProperty("java.home"));

    private static final String SEND =
            """
            var there = own.saveTo("own.json").on(Cluster.spark("MASTER")).run(3);
            System.out.println("as here: " + numbers(there).equals(numbers(own.run(3))));
            System.out.println("computed again: " + own.saveTo("own.json").run(3).computed());
            own.seeds(0, 1).on(Cluster.file("own.jobs")).run(3);
            """;
    private static final String TAKE =
            """
            var two = own.seeds(0, 1);
            System.out.println("as here: " + numbers(two.on(Cluster.file("own.jobs")).run(3)).equals(numbers(two.run(3))));
            """;

    @TempDir
    Path home;

    private final List<Process> started = new ArrayList<>();
    private final List<String> driver = new ArrayList<>(); // its class path

    /** The driver: a sweep on the master in its argument. */
    public static void main(String[] args) {
        Results results = Sweep.of(Experiment.ring(3).data(new Digits(30, 10, 0)))
                .algorithm("SGD", e -> e.gossipSgd())
                .seeds(0)
                .on(Cluster.spark(args[0]))
                .run(1);
        System.out.println(results.failures());
        System.out.println("accuracy " + results.mean("", "SGD", "accuracy"));
        System.exit(0);
    }

    @Test
    void workersGetTheNativeLibraryOfTheirOwnPlatform() throws Exception {
        String master = startCluster(THIS_JDK, 1);
        driver.removeIf(jar -> new File(jar).getName().matches("(pytorch|mxnet)-native.*"));
        driver.add(macLibrary());
        String said = finish(0, "driver", THIS_JDK, getClass().getName(), master);
        assertTrue(said.contains("accuracy 0."), said);
    }

    @Test
    void workersWithAnOlderJavaAreRefused() throws Exception {
        String said = finish(1, "driver", THIS_JDK, getClass().getName(), startCluster(jdk(17), 1));
        assertTrue(said.contains("on(cluster) needs Java 25 or later on the workers, got 17"), said);
    }

    @Test
    void cellsRunOnWorkersAndInJobsAndWorkersKeepOnlyLogs() throws Exception {
        Path kernel = Path.of("../../build/lib/grapevine-kernel.jar");
        assumeTrue(Files.exists(kernel), "it needs the kernel, which ./lab setup builds");
        String master = startCluster(THIS_JDK, 2);
        driver.removeIf(jar -> jar.contains("log4j-slf4j")); // the kernel has its own log
        driver.add(kernel.toAbsolutePath().toString());
        driver.add(Path.of("../kernel/target/lib").toAbsolutePath() + "/*");
        String code = Files.readString(Path.of("src/test/resources/cells.jsh"));
        Files.writeString(home.resolve("send.jsh"), code + SEND.replace("MASTER", master));
        Files.writeString(home.resolve("take.jsh"), code + TAKE);
        String said = finish(0, "send", THIS_JDK, "grapevine.kernel.Exec", "send.jsh");
        for (String line : List.of("as here: true", "computed again: 0"))
            assertEquals(1, said.lines().filter(line::equals).count(), line + " in " + said);
        assertFalse(said.contains("WARNING"), said);

        for (String job : List.of("0", "1"))
            assertEquals("", finish(0, "job", THIS_JDK, "grapevine.commands.JobCommand", "own.jobs", job));
        assertTrue(
                finish(0, "take", THIS_JDK, "grapevine.kernel.Exec", "take.jsh").contains("as here: true"));

        for (Process worker : started)
            for (ProcessHandle executor : worker.descendants().toList())
                executor.onExit().get();
        try (Stream<Path> kept = Files.find(home.resolve("work"), 9, (file, is) -> is.isRegularFile())) {
            assertEquals(
                    Set.of("stderr", "stdout"),
                    kept.map(file -> file.getFileName().toString()).collect(Collectors.toSet()));
        }
    }

    /** The JDK that a variable such as JAVA_HOME_17 names, or one that Linux has installed. */
    private static Path jdk(int version) throws IOException {
        Stream<Path> named = System.getenv().entrySet().stream()
                .filter(variable -> variable.getKey().matches("JAVA_HOME_" + version + "(_\\w+)?"))
                .map(variable -> Path.of(variable.getValue()));
        Stream<Path> installed = Stream.ofNullable(new File("/usr/lib/jvm").listFiles())
                .flatMap(Stream::of)
                .map(File::toPath);
        for (Path jdk : Stream.concat(named, installed).toList())
            if (Files.exists(jdk.resolve("bin/javac")) && version(jdk) == version) return jdk;
        return abort("it needs a JDK " + version + "; name its folder in JAVA_HOME_" + version);
    }

    private static int version(Path jdk) throws IOException {
        return Integer.parseInt(
                Files.readString(jdk.resolve("release")).replaceFirst("(?s).*JAVA_VERSION=\"(\\d+).*", "$1"));
    }

    /** Returns the master's address, and fills the driver's class path. */
    private String startCluster(Path jdk, int workers) throws IOException {
        Files.createFile(home.resolve("RELEASE"));
        Path spark = Files.createDirectory(home.resolve("jars"));
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            Path path = Path.of(entry).toAbsolutePath();
            String name = path.getFileName().toString();
            if (!Files.exists(path) || entry.isEmpty()) continue;
            driver.add(Files.isDirectory(path) ? jar(path, "classes-" + driver.size()) : path.toString());
            if (Files.isRegularFile(path)
                    && !name.matches("(grapevine|pytorch|mxnet).*")
                    && !Files.exists(spark.resolve(name))) Files.copy(path, spark.resolve(name));
        }
        String port = freePort(), master = "spark://127.0.0.1:" + port, jars = spark + "/*";
        java(
                "master",
                jdk,
                jars,
                "org.apache.spark.deploy.master.Master",
                "-h",
                "127.0.0.1",
                "-p",
                port,
                "--webui-port",
                "0");
        for (int k = 0; k < workers; k++)
            java(
                    "worker" + k,
                    jdk,
                    jars,
                    "org.apache.spark.deploy.worker.Worker",
                    "-c",
                    "1",
                    "-m",
                    "2g",
                    "--webui-port",
                    "0",
                    master);
        return master;
    }

    /** Runs a class of the driver with the options of ./lab, and returns what it prints. */
    private String finish(int status, String name, Path jdk, String... arguments) throws Exception {
        List<String> words = new ArrayList<>();
        for (String line : Files.readAllLines(Path.of("../kernel/src/lab/java.args")))
            if (Integer.parseInt(line.split(" ", 2)[0]) <= version(jdk)) words.add(line.split(" ", 2)[1]);
        words.addAll(List.of(arguments));
        int exit = java(name, jdk, String.join(File.pathSeparator, driver), words.toArray(String[]::new))
                .waitFor();
        String said = Files.readString(home.resolve(name + ".log"));
        assertEquals(status, exit, said);
        return said;
    }

    /** Says what PyTorch's jar for Apple silicon says of itself. */
    private String macLibrary() throws IOException {
        Path folder = Files.createDirectories(home.resolve("mac/native/lib"));
        Files.writeString(
                folder.resolve("pytorch.properties"),
                "version=2.7.1\nflavor=cpu\nclassifier=osx-aarch64\nlibraries=libtorch.dylib\n");
        return jar(home.resolve("mac"), "pytorch-native-cpu-2.7.1-osx-aarch64");
    }

    private String jar(Path folder, String name) {
        String jar = home.resolve(name + ".jar").toString();
        ToolProvider tool = ToolProvider.findFirst("jar").orElseThrow();
        assertEquals(0, tool.run(System.out, System.err, "cf", jar, "-C", folder.toString(), "."));
        return jar;
    }

    private static String freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return Integer.toString(socket.getLocalPort());
        }
    }

    private Process java(String name, Path jdk, String classPath, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                jdk.resolve("bin/java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Dspark.master.rest.enabled=false",
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=error",
                "-cp",
                classPath));
        command.addAll(List.of(arguments));
        ProcessBuilder process =
                new ProcessBuilder(command).directory(home.toFile()).redirectErrorStream(true);
        process.environment()
                .putAll(Map.of(
                        "SPARK_LOCAL_IP", "127.0.0.1", "SPARK_HOME", home.toString(), "SPARK_SCALA_VERSION", "2.13"));
        process.environment().put("JAVA_HOME", jdk.toString());
        if (name.startsWith("worker")) process.environment().remove("DJL_CACHE_DIR");
        started.add(process.redirectOutput(home.resolve(name + ".log").toFile()).start());
        return started.get(started.size() - 1);
    }

    @AfterEach
    void stop() throws InterruptedException {
        for (Process process : started) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().waitFor();
        }
    }
}
