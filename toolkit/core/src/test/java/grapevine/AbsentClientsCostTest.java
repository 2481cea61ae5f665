package grapevine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import grapevine.algorithms.Scaffold;
import grapevine.core.Algorithm;
import grapevine.data.Points2d;
import grapevine.fixtures.NotebookCells;
import grapevine.fixtures.TestSize;
import grapevine.graph.GraphSequence;
import grapevine.graph.Topology;
import grapevine.lab.clusters.JobFile;
import grapevine.metrics.PersonalAccuracy;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/**
 * With ten participants, no store and no default measurement allocates a model or a list of neighbours for each absent
 * client. A process of its own has a heap that is resident from the start, so only native memory raises its peak.
 */
@Tag("long")
class AbsentClientsCostTest {
    private static final int WARM_UP = 20; // clients of the runs that load the classes
    private static final List<Integer> CLIENTS =
            TestSize.LONG ? List.of(WARM_UP, 1000, 3400, 10_000) : List.of(WARM_UP, 1000, 3400);
    private static final int WIDTH = 1600; // a model has 8,002 weights, or 32 KB
    private static final long HEAP = 25_000_000; // bytes that a step may allocate with any number of clients
    private static final long HEAP_PER_CLIENT = 8000; // for the shares of the data and the counts, in up to three runs
    private static final long NATIVE = 50_000_000; // the models of 2,400 more clients have 77 MB

    /**
     * The clients keep their heads, so their models differ. Sweeps save only code that a cell has defined, and they hash
     * what it holds, such as a graph.
     */
    private static final String FED_REP =
            """
            record FedRep(double learningRate, Topology graph) implements ClientAlgorithm {
                public void round(Federation all) {
                    all.server(server -> server.shareModel("body"));
                    all.clients(me -> {
                        me.model().part("head").train(learningRate, 2);
                        me.model().part("body").train(learningRate);
                        me.sendToServer("body", me.model().part("body").weights());
                    });
                    all.server(server -> server.model().part("body").set(server.inbox("body").weightedMean()));
                }
            }""";

    @Test
    void absentClientsAllocateNeitherModelsNorNeighbours(@TempDir Path folder)
            throws IOException, InterruptedException {
        Path said = folder.resolve("said");
        Process process = new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "-Xms400m",
                        "-Xmx400m",
                        "-XX:+AlwaysPreTouch",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "--add-exports=java.base/jdk.internal.module=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Steps.class.getName(),
                        folder.toString())
                .redirectErrorStream(true)
                .redirectOutput(said.toFile())
                .start();
        try {
            assertEquals(0, process.waitFor(), Files.readString(said));
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    /** What the other process does with one algorithm and number of clients. */
    record Steps(int clients, Algorithm<?> algorithm, Path folder) {
        public static void main(String[] arguments) {
            try (NotebookCells cells = new NotebookCells()) {
                cells.run(FED_REP);
                for (int clients : CLIENTS) {
                    Algorithm<?> byClient =
                            cells.value(Algorithm.class, "new FedRep(0.1, Topology.federated(" + clients + ", 10))");
                    for (Algorithm<?> algorithm : List.of(new Scaffold(0.1), byClient))
                        new Steps(clients, algorithm, Files.createTempDirectory(Path.of(arguments[0]), "")).all();
                }
            } catch (Throwable failure) { // JShell's handler would print nothing
                failure.printStackTrace();
                System.exit(1);
            }
            System.exit(0); // engines leave threads behind
        }

        private void all() throws Throwable {
            Experiment experiment = Experiment.federated(clients, 10)
                    .data(new Points2d("moons", 2, 0.2, 10_000, 20, 1))
                    .model("mlp(" + WIDTH + ")")
                    .batch(1)
                    .engine("PyTorch")
                    .algorithm(algorithm);
            ofRun(experiment);
            ofSweep(experiment);
            if (algorithm instanceof Scaffold) withListedParticipants(experiment);
        }

        private void ofRun(Experiment experiment) throws Throwable {
            Path saved = folder.resolve("saved.run"), picture = folder.resolve("run.svg");
            Path model = folder.resolve("model.safetensors");
            Run[] made = {null};
            step("measurements", () -> made[0] = experiment.run(2));
            try (Run run = made[0]) {
                step("text", () -> assertFalse(run.toString().isEmpty()));
                step("clients", () -> assertEquals(clients, run.clients().rowCount()));
                step("personal accuracy", () -> run.measure(new PersonalAccuracy()));
                step("save", () -> run.save(saved));
                step("picture", () -> run.chart().save(picture));
                step("model", () -> run.model().save(model));
                Path forked = folder.resolve("fork.run");
                step("fork", () -> run.fork(e -> e.batch(2).checkpointEvery(1, forked))
                        .run(1)
                        .close());
            }
            step("resume", () -> experiment.resume(saved).close());
            if (algorithm instanceof Scaffold) // only a kernel finds the records of cells
            step("resume from the file alone", () -> Run.resume(saved).close());
            Experiment saving = experiment.checkpointEvery(1, folder.resolve("checkpoint.run"));
            step("checkpoints", () -> saving.run(2).close());
            step("going on", () -> saving.run(3).close());
            step(
                    "TensorBoard",
                    () -> experiment.tensorBoard(folder.resolve("logs")).run(1).close());
        }

        private void withListedParticipants(Experiment experiment) throws Throwable {
            Experiment listed = experiment.graphs(new GraphSequence(IntStream.range(0, 50)
                    .mapToObj(round -> Topology.served(
                            clients,
                            IntStream.range(0, 10)
                                    .map(k -> (round + k) % clients)
                                    .toArray()))
                    .toList()));
            Path saved = folder.resolve("listed.run"), jobs = folder.resolve("listed.jobs");
            step(
                    "listed participants",
                    () -> listed.checkpointEvery(1, saved).run(1).close());
            step("resume with listed participants", () -> Run.resume(saved).close());
            Sweep sweep = Sweep.of(listed).algorithm("it", e -> e).seeds(1);
            step("sweep with listed participants", () -> sweep.saveTo(folder.resolve("listed.json"))
                    .on(Cluster.file(jobs))
                    .run(1));
        }

        private void ofSweep(Experiment experiment) throws Throwable {
            Sweep one = Sweep.of(experiment).algorithm("it", e -> e).seeds(1), two = one.seeds(1, 2);
            Path saved = folder.resolve("sweep.json"), published = folder.resolve("sweep.csv");
            Path jobs = folder.resolve("sweep.jobs");
            step("saved sweep", () -> one.saveTo(saved).run(1).publish(published));
            step("longer sweep", () -> assertEquals(1, two.saveTo(saved).run(1).computed()));
            step(
                    "published sweep",
                    () -> assertEquals(1, two.reuse(published).run(1).computed()));
            step("job file", () -> two.on(Cluster.file(jobs)).run(1));
            step("job", () -> JobFile.work(jobs, 0, Cluster::answer));
            step(
                    "answers",
                    () -> assertEquals(1, two.on(Cluster.file(jobs)).run(1).done()));
        }

        private void step(String name, Executable work) throws Throwable {
            long heap = allocated(), peak = peak();
            work.execute();
            heap = allocated() - heap;
            peak = peak() - peak;
            if (clients == WARM_UP) return;
            String step = name + " with " + algorithm + " and " + clients + " clients took ";
            assertTrue(heap <= HEAP + HEAP_PER_CLIENT * clients, step + heap + " bytes of the heap");
            assertTrue(peak <= NATIVE, step + peak + " more bytes of native memory");
        }

        private static long allocated() {
            ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
            return Arrays.stream(threads.getThreadAllocatedBytes(threads.getAllThreadIds()))
                    .sum();
        }

        /** The most resident memory so far, which only Linux tells. */
        private static long peak() throws IOException {
            Path status = Path.of("/proc/self/status");
            if (!Files.exists(status)) return 0;
            Matcher peak = Pattern.compile("VmHWM:\\s+(\\d+) kB").matcher(Files.readString(status));
            assertTrue(peak.find());
            return 1024 * Long.parseLong(peak.group(1));
        }
    }
}
