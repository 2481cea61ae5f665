package grapevine;

import static grapevine.fixtures.Refusals.refused;
import static grapevine.fixtures.Rounding.assertEqualToRounding;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import grapevine.algorithms.GossipSgd;
import grapevine.core.Algorithm;
import grapevine.core.Metric;
import grapevine.core.Round;
import grapevine.core.Snapshot;
import grapevine.data.Digits;
import grapevine.data.SharedExamples;
import grapevine.fixtures.TestSize;
import grapevine.graph.MixingMatrix;
import grapevine.graph.Topology;
import grapevine.tasks.Models;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nothing of size n x n is made for many clients. */
class ManyClientsTest {

    @Test
    @Tag("slow")
    void clientsOfALargeRingAverageWithTheirNeighbours() {
        int n = 100_000;
        try (Run run = Experiment.ring(n).consensusOnly().run(0)) {
            double[][] before = run.models(), after = run.run(1).models();
            for (int i = 0; i < n; i += 997) {
                double sum = before[(i + n - 1) % n][0] + before[i][0] + before[(i + 1) % n][0];
                assertEquals(sum / 3, after[i][0], 1e-12);
            }
            assertEquals(2 * n, run.history().last().messages());
            assertEquals(mean(before), mean(after), 1e-12);
        }
    }

    @Test
    void aLongPreparationIsAnnounced() {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream before = System.out;
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            Experiment.ring(10_001).consensusOnly().run(0).close();
            Experiment.ring(10_000).consensusOnly().run(0).close();
        } finally {
            System.setOut(before);
        }
        String text = printed.toString(StandardCharsets.UTF_8);
        assertTrue(text.startsWith("Preparing 10,001 clients" + System.lineSeparator()), text);
        assertFalse(text.contains("10,000"), text);
    }

    private static double mean(double[]... models) {
        return Arrays.stream(models).mapToDouble(x -> x[0]).average().orElseThrow();
    }

    @Test
    @Tag("slow")
    void upToAMillionClientsHaveWeights() {
        int side = TestSize.LONG ? 1000 : 300, n = side * side;
        MixingMatrix W = MixingMatrix.metropolis(Topology.torus(side, side));
        assertEquals(0.2, W.weight(0, n - side), 1e-15);
        assertEquals(0, W.weight(0, 2));
        refused("weights() needs at most 10000 clients, got " + n + "; weight(i, j) gives each", W::weights);
    }

    /** From a thousand clients on, sums run over links instead of a full matrix. */
    @Test
    void bothWaysToAverageAgree() {
        double[][] weights = MixingMatrix.metropolis(Topology.ring(1001)).weights();
        try (Run run = Experiment.ring(1001).consensusOnly().run(0)) {
            double[][] X = run.models(), after = run.run(1).models();
            for (int i = 0; i < X.length; i += 97) {
                double sum = 0;
                for (int j = 0; j < X.length; j++) sum += weights[i][j] * X[j][0];
                assertArrayEquals(new double[] {sum}, after[i], 1e-14);
            }
        }
    }

    @Test
    void graphsThatNoBrowserBearsAreNotDrawn() {
        refused(
                "a drawing of a graph needs at most 10000 clients, got 10001; topology().degree(i) and distances(i)"
                        + " describe larger ones",
                () -> Experiment.ring(10_001).topologyChart());
        try (Run run = Experiment.ring(1001).consensusOnly().run(1)) {
            refused(
                    "film(metric) needs at most 1000 clients, got 1001; chart(\"value\") draws their mean",
                    () -> run.film("value"));
        }
    }

    /** X - W eta G in one go, and a few clients at a time, are the same up to rounding. */
    @Test
    void clientsLearnAFewAtATime() {
        Experiment many = Experiment.ring(300)
                .data(new Digits(200, 20, 0))
                .partition(new SharedExamples(10, 0.5))
                .batch(5)
                .model("mlp(4)");
        try (Run few = many.algorithm(new GossipSgd(0.1)).run(3);
                Run all = many.algorithm(new AllAtOnce(0.1)).run(3)) {
            assertEqualToRounding(all.models(), few.models());
        }
    }

    @Test
    @Tag("slow")
    void softmaxRegressionOfManyClientsResumesBitForBit(@TempDir Path folder) {
        Experiment many =
                Experiment.ring(300).data(new Digits(600, 20, 0)).batch(8).model("softmax");
        try (Run run = many.gossipSgd(0.1).run(2);
                Run all = many.algorithm(new AllAtOnce(0.1)).run(4)) {
            run.save(folder.resolve("many.run"));
            double[][] models = run.run(2).models(), expected = all.models();
            try (Run resumed = Run.resume(folder.resolve("many.run"))) {
                assertArrayEquals(models, resumed.run(2).models());
            }
            assertEqualToRounding(expected, models);
        }
    }

    record AllAtOnce(double learningRate) implements Algorithm<AllAtOnce.State> {
        record State(NDArray models) implements Algorithm.State {}

        @Override
        public State init(NDArray X0) {
            return new State(X0);
        }

        @Override
        public State step(State state, Round round) {
            NDArray X = state.models();
            return new State(round.mix(X.sub(round.gradients(X).mul(learningRate))));
        }
    }

    @Test
    void aSampleOfManyClientsIsTested() {
        Experiment many = Experiment.ring(300)
                .data(new Digits(300, 50, 0))
                .batch(1)
                .model(() -> Models.softmax(10))
                .metric(new Everyone());
        try (Run run = many.run(2)) {
            Map<String, double[]> values = run.history().last().values();
            double[] sample = values.get("accuracy"), all = values.get("everyone");
            assertEquals(100, sample.length);
            assertEquals(300, all.length);
            assertTrue(Arrays.stream(sample).distinct().count() > 5);
            int next = 0; // the sample keeps the order of the clients
            for (int i = 0; i < all.length && next < sample.length; i++) if (all[i] == sample[next]) next++;
            assertEquals(100, next);
            assertTrue(run.chart().json().contains("sample of 100 clients"), run.chart()::toString);
            Matcher named = Pattern.compile("client (\\d+), accuracy ([\\d.]+)")
                    .matcher(run.pictures(1).toString());
            double[] best = Arrays.stream(all).sorted().toArray();
            for (double expected : new double[] {best[299], best[0]}) {
                assertTrue(named.find());
                assertEquals(expected, all[Integer.parseInt(named.group(1))]);
                assertEquals(expected, Double.parseDouble(named.group(2)), 0.0051);
            }
        }
        try (Run run = many.topology(Topology.ring(100)).run(0)) {
            assertEquals(100, run.history().last().values().get("accuracy").length);
            assertFalse(run.chart().json().contains("sample of"));
        }
    }

    record Everyone() implements Metric {
        @Override
        public Map<String, double[]> measure(Snapshot snapshot) {
            return Map.of(
                    "everyone", snapshot.task().evaluate(snapshot.models()).get("accuracy"));
        }
    }
}
