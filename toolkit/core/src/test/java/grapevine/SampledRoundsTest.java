package grapevine;

import static grapevine.fixtures.Refusals.refused;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.algorithms.FedAvg;
import grapevine.algorithms.FedFix;
import grapevine.channel.ConstantTime;
import grapevine.channel.ExponentialTime;
import grapevine.core.Measurement;
import grapevine.fixtures.GoodValues;
import grapevine.fixtures.StandardError;
import grapevine.graph.Buffered;
import grapevine.graph.FixedInterval;
import grapevine.graph.ModestProtocol;
import grapevine.tasks.Quadratic;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The bytes and the virtual time of rounds whose participants a protocol or a schedule chooses. */
class SampledRoundsTest {
    private static final ModestProtocol ONE = new ModestProtocol(1, 1, 2, 10, 50);

    /** Client i wants to go to 2^i, and gets there in one step. */
    private static Experiment powers(int clients, int participants) {
        double[][] ones =
                IntStream.range(0, clients).mapToObj(i -> new double[] {1}).toArray(double[][]::new);
        double[][] centers =
                IntStream.range(0, clients).mapToObj(i -> new double[] {1 << i}).toArray(double[][]::new);
        return Experiment.federated(clients, participants)
                .task(Quadratic.of(ones, centers))
                .algorithm(new FedAvg(1))
                .evaluateEvery(1);
    }

    @Test
    void aProtocolsMessagesAndTimeReplaceTheServers() {
        // Both clients train for 1. One pings the other for 0.5, and sends 8 bytes of model and 16 of view for 0.25 +
        // 24 / 48. From the second round on, the same comes before the training.
        Experiment two = powers(2, 2)
                .graphs(ONE)
                .timing(t -> t.link(new ConstantTime(0.25)))
                .channel(c -> c.bandwidth(48));
        try (Run run = two.run(1)) {
            Measurement first = run.history().last();
            assertEquals(List.of(3L, 40L, 2.25), List.of(first.messages(), first.bytes(), first.time()));
            Measurement second = run.run(1).history().last();
            assertEquals(List.of(9L, 120L), List.of(second.messages(), second.bytes()));
            assertEquals(120, run.value("maxClientBytes"));
            assertTrue(List.of(2.25 + 3.5, 2.25 + 3.25).contains(second.time())); // less if the aggregator changes
        }
    }

    @Test
    void theModelIsTheMeanOfAsManyLivingClientsAsTheAggregatorWaitsFor() {
        Experiment crashed =
                powers(12, 4).graphs(ONE.successFraction(0.75).aggregators(3)).availability(a -> a.crash(0, 0, 1));
        try (Run run = crashed.run(1)) {
            for (int t = 1; t < 20; t++) {
                long averaged = Math.round(3 * run.run(1).models()[0][0]); // a bit for each client
                assertEquals(3, Long.bitCount(averaged));
                assertEquals(0, averaged & 3);
                assertEquals(3, run.value("averagedModels"));
            }
        }
    }

    @Test
    void theBusiestClientCarriesItsShareOfTheBytes() {
        try (Run run = powers(20, 4).graphs(ONE).run(400)) {
            double mean = 2.0 * run.history().last().bytes() / 20; // a message has two ends
            assertTrue(run.value("maxClientBytes") > mean && run.value("maxClientBytes") < 1.6 * mean);
        }
    }

    @Test
    void droppedMessagesAreDroppedOnceAndCostTime() {
        Experiment all = powers(12, 4).graphs(ONE.aggregators(3).successFraction(0.75));
        try (Run reliable = all.run(30);
                Run run = all.channel(c -> c.drop(0.2)).run(1)) {
            for (int t = 1; t < 30; t++) {
                double count = run.run(1).value("averagedModels");
                assertTrue(count > 0);
                assertEquals(count, Long.bitCount(Math.round(count * run.models()[0][0])));
            }
            assertEquals(30, reliable.history().last().time());
            assertTrue(run.history().last().time() > 60);
        }
    }

    @Test
    void aRunSaysOnceThatTrainingHasStopped() {
        Experiment doomed = powers(4, 2).graphs(ONE).availability(a -> a.crash(3, 0, 1, 2, 3));
        List<String> said = StandardError.linesOf(() -> {
            try (Run run = doomed.run(2)) {
                double[][] before = run.models();
                assertArrayEquals(before, run.run(3).models());
                assertEquals(2 + 3 * 10, run.history().last().time());
            }
        });
        assertEquals(
                List.of("round 3: training stops, since no trained model reached an aggregator that survived the round;"
                        + " more aggregators make this rarer"),
                said.stream().filter(line -> line.contains("stops")).toList());
    }

    @Test
    void aRunThatWasResumedOrMetItsBudgetGoesOnAsAnUninterruptedOne(@TempDir Path folder) {
        Experiment faulty = Experiment.federated(10, 3)
                .data(GoodValues.DIGITS)
                .model("softmax")
                .batch(4)
                .graphs(new ModestProtocol().aggregators(3).inactivityRounds(5))
                .availability(a -> a.churn(0.1))
                .channel(c -> c.drop(0.05))
                .timing(t -> t.compute(new ExponentialTime(1)).link(new ExponentialTime(0.1)));
        try (Run whole = faulty.run(16);
                Run half = faulty.run(5)) {
            half.untilBytes(1.7 * half.history().last().bytes()).save(folder.resolve("run"));
            try (Run rest = Run.resume(folder.resolve("run"))) {
                for (Run run : List.of(half, rest)) {
                    assertArrayEquals(whole.models(), run.run(16 - run.rounds()).models());
                    for (String axis : List.of("messages", "bytes", "time"))
                        assertEquals(
                                whole.history().last().on(axis),
                                run.history().last().on(axis));
                    assertEquals(whole.value("maxClientBytes"), run.value("maxClientBytes"));
                }
            }
            assertTrue(whole.value("averagedModels") > 0);
        }
    }

    @Test
    void timedSchedulesGiveRoundsTheirVirtualTime() {
        Experiment two = powers(2, 2).algorithm(new FedFix());
        assertArrayEquals(
                new double[] {0, 0.25, 0.5, 0.75}, times(two.graphs(new FixedInterval(0.4, 0.25).timed(true))));
        assertArrayEquals(new double[] {0, 0.4, 0.8, 1}, times(two.graphs(new Buffered(0.4, 1).timed(true))), 1e-8);
        assertArrayEquals(new double[] {0, 1, 1, 2}, times(two.graphs(new Buffered(1, 1).timed(true))), 1e-8);
        assertArrayEquals(new double[] {0, 1, 2, 3}, times(two.graphs(new FixedInterval(0.4, 0.25))));
    }

    private static double[] times(Experiment experiment) {
        try (Run run = experiment.run(3)) {
            return run.history().rows().stream().mapToDouble(Measurement::time).toArray();
        }
    }

    @Test
    void settingsThatDoNotFitAreRefusedBeforeTheFirstRound() {
        refused(
                "ModestProtocol needs a number of trainers per round, got Topology.ring(4); Experiment.federated(100, 10)"
                        + " has 10",
                () -> GoodValues.RING.graphs(ONE).run(1));
        refused(
                "aggregators(count) needs at most the 4 clients, got 5",
                () -> powers(4, 2).graphs(ONE.aggregators(5)).run(1));
        refused(
                "graphs(new Buffered(0.4, 1).timed(true)) needs to say itself how long clients compute, got compute(new"
                        + " ConstantTime(1.0)); leave out one of the two, or call timing(t -> t.buffer(1)) instead of graphs(schedule)",
                () -> powers(2, 2)
                        .graphs(new Buffered(0.4, 1).timed(true))
                        .timing(t -> t.compute(new ConstantTime(1)))
                        .run(1));
    }
}
