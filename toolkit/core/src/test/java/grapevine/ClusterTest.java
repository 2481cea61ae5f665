package grapevine;

import static grapevine.fixtures.Refusals.refused;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.core.Metric;
import grapevine.data.Csv;
import grapevine.fixtures.NotebookCells;
import grapevine.lab.clusters.JobFile;
import grapevine.lab.store.Parcel;
import grapevine.tasks.Quadratic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sweeps whose runs are done elsewhere. What is sent is unpacked as on another machine: with classes of its own. */
public class ClusterTest {
    /** Does the jobs here, the last one first. */
    public static final Cluster BACKWARDS = (ready, answered) -> {
        for (List<byte[]> jobs = ready.get(); !jobs.isEmpty(); jobs = ready.get())
            for (int k = jobs.size() - 1; k >= 0; k--) answered.accept(k, Cluster.answer(jobs.get(k)));
    };

    private static final Experiment BOWL =
            Experiment.ring(3).task(Quadratic.of(new double[][] {{1}, {1}, {1}}, new double[][] {{0}, {1}, {2}}));

    private static final Sweep SWEEP = Sweep.of(BOWL)
            .setting("ring", e -> e)
            .setting("drops", e -> e.channel(c -> c.drop(0.3)))
            .algorithm("SGD", e -> e.gossipSgd())
            .algorithm("Adam", e -> e.euclideanAdam())
            .algorithm("wild", e -> e.gossipSgd(1e200))
            .seeds(2, 0, 1);

    @TempDir
    private Path folder;

    static void assertSame(Results here, Results there) {
        assertEquals(here.size(), there.done());
        assertEquals(here.rates().toString(), there.rates().toString());
        assertEquals(here.failures().toString(), there.failures().toString());
        assertEquals(numbers(here), numbers(there));
    }

    /** All measurements but the seconds. */
    private static String numbers(Results results) {
        return results.tidy().removeColumns("seconds").printAll();
    }

    @Test
    void aSweepIsTheSameWhereverItRunsAndWhateverEndsFirst() {
        Sweep partly = SWEEP.algorithm("broken", e -> e.algorithm(new SweepTest.Broken(1)));
        assertSame(partly.run(5), partly.on(BACKWARDS).run(5));
        Sweep tuned = SWEEP.where("algorithm", "SGD", "Adam").rates(0.1, 0.3, 0.5); // and further ones beyond an end
        assertSame(tuned.run(5), tuned.on(BACKWARDS).run(5));
    }

    @Test
    void whatIsDoneOrSavedIsNotSentAgain() {
        List<Integer> sent = new ArrayList<>();
        Cluster lazy = (ready, answered) -> { // does every other job and stops, as after an interrupt
            List<byte[]> jobs = ready.get();
            sent.add(jobs.size());
            for (int k = jobs.size() - 1; k >= 0; k -= 2) answered.accept(k, Cluster.answer(jobs.get(k)));
        };
        Sweep sweep = SWEEP.saveTo(folder.resolve("runs.json"));
        Results results = sweep.on(lazy).run(5);
        results.run();
        sweep.on(lazy).run(5);
        assertEquals(List.of(18, 9, 4), sent);
        while (results.done() < results.size()) results.run();
        assertSame(SWEEP.run(5), results);
    }

    private static Sweep made;

    /** For cells. */
    public static void made(Sweep sweep) {
        made = sweep;
    }

    @Test
    @Tag("slow")
    void anAlgorithmOfTheNotebookTakesItsVariablesAlong() throws IOException {
        try (NotebookCells cells = new NotebookCells()) {
            cells.run(
                    """
                    var run = Experiment.ring(3).consensusOnly().run(0);
                    double eta = 0.1 + run.rounds();
                    record Faster(double factor) {}
                    Faster[] faster = {new Faster(3)};
                    double rate() { return eta * faster[0].factor(); }
                    record Mine() implements Algorithm<Mine.State> {
                        record State(NDArray models) implements Algorithm.State {}
                        public State init(NDArray X0) { return new State(X0); }
                        public State step(State s, Round r) {
                            return new State(r.mix(s.models().sub(r.gradients(s.models()).mul(rate()))));
                        }
                    }
                    record Curious() implements Metric {
                        public java.util.Map<String, double[]> measure(Snapshot now) { return java.util.Map.of("x", new double[] {run.rounds()}); }
                    }
                    var bowl = Experiment.ring(3).task(Quadratic.of(new double[][] {{1}, {1}, {1}}, new double[][] {{0}, {1}, {2}}));
                    var sweep = Sweep.of(bowl).algorithm("mine", e -> e.algorithm(new Mine()));
                    grapevine.ClusterTest.made(sweep);
                    """);
            assertSame(made.run(5), made.on(BACKWARDS).run(5));
            cells.run("grapevine.ClusterTest.made(sweep.algorithm(\"curious\", e -> e.metric(new Curious())));");
            refused(
                    "on(cluster) needs variables that can be sent, got run, a Run, which code of the experiment reads;"
                            + " copy what it needs into another variable",
                    () -> made.on(BACKWARDS).run(5));
        }
    }

    @Test
    void whatCannotBeSentIsRefused() {
        refused(
                "on(cluster) needs experiments of records, which can be sent, got a lambda; write it as record Name(...)"
                        + " implements Metric",
                () -> SWEEP.algorithm("measured", e -> e.metric(Metric.of("one", snapshot -> 1)))
                        .on(BACKWARDS)
                        .run(1));
        refused(
                "on(cluster) needs experiments of records, which can be sent, got a SweepTest.Bowl; write it as record"
                        + " Name(...) implements Task",
                () -> Sweep.of(SweepTest.bowl())
                        .algorithm("SGD", e -> e.gossipSgd())
                        .on(BACKWARDS)
                        .run(1));
        refused("on(...) needs a value, got null", () -> SWEEP.on(null));
        assertEquals(
                "Cluster.spark(master) needs Apache Spark, got none; first run"
                        + " %maven org.apache.spark:spark-core_2.13:4.3.0",
                assertThrows(IllegalStateException.class, () -> Cluster.spark("spark://head:7077"))
                        .getMessage());
    }

    @Test
    @Tag("slow")
    void jobsInAFileAreDoneOneByOne() throws IOException {
        Path file = folder.resolve("sweep.jobs");
        Sweep sweep = SWEEP.where("algorithm", "SGD", "Adam")
                .algorithm("same", e -> e.gossipSgd())
                .rates(0.1, 0.3);
        Results results = sweep.on(Cluster.file(file)).run(5);
        assertEquals(0, results.done());
        // "SGD" and "same" share the jobs that try rates.
        refused("job needs N in 0 .. 7, got 8", () -> {
            JobFile.work(file, 8, Cluster::answer);
            return null;
        });
        while (results.done() < results.size()) {
            int jobs = Parcel.unpack(Files.readAllBytes(file)).length;
            for (int n = 0; n < jobs; n++) JobFile.work(file, n, Cluster::answer);
            results = sweep.on(Cluster.file(file)).run(5); // as in another session
        }
        assertSame(sweep.run(5), results);
    }

    @Test
    void anotherFileOfTheSameNameIsNotTakenForTheData() throws IOException {
        Path data = folder.resolve("data.csv"), file = folder.resolve("sweep.jobs");
        String rows = "x,kind\n" + "1,a\n2,b\n".repeat(20);
        Sweep sweep = Sweep.of(Experiment.ring(3).data(new Csv(Files.writeString(data, rows), "kind")))
                .algorithm("SGD", e -> e.gossipSgd())
                .seeds(0)
                .on(Cluster.file(file));
        sweep.run(1);
        Files.writeString(data, rows.replace("1", "7.5"));
        JobFile.work(file, 0, Cluster::answer);
        Files.writeString(data, rows);
        String failure = sweep.run(1).failures().getString(0, 0);
        assertTrue(
                failure.matches(
                        "on\\(cluster\\) needs the same data on all machines, got the checksum \\w+ instead of \\w+"),
                failure);
    }

    private record Twice(int a, int b, long c, long d, boolean e, boolean f) {}

    /** Java's reflection makes other objects of small numbers after some calls. */
    @Test
    void aJobIsKnownByItsBytes() {
        byte[] first = Parcel.pack(new Twice(1, 1, 2, 2, true, true));
        for (int k = 0; k < 50; k++) assertArrayEquals(first, Parcel.pack(new Twice(1, 1, 2, 2, true, true)));
    }
}
