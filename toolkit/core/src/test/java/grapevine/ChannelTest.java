package grapevine;

import static grapevine.fixtures.Refusals.refused;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.algorithms.GradientTracking;
import grapevine.channel.Quantized;
import grapevine.channel.TopK;
import grapevine.data.Digits;
import grapevine.graph.GraphSchedule;
import grapevine.graph.GraphSequence;
import grapevine.graph.MixingMatrix;
import grapevine.graph.RandomEdges;
import grapevine.graph.Topology;
import grapevine.graph.UniformWeights;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Graphs that change, delay, loss and gossip that goes on, from the front door. */
class ChannelTest {
    private static final Experiment SMALL = Experiment.ring(4)
            .data(new Digits(200, 100, 0))
            .model("softmax")
            .batch(8)
            .evaluateEvery(2);
    private static final Topology[] PAIRS = {
        Topology.of(new int[][] {{0, 1}, {2, 3}}), Topology.of(new int[][] {{0, 2}, {1, 3}})
    };

    static Stream<Arguments> sentences() {
        Experiment ring = Experiment.ring(4);
        return Stream.of(
                Arguments.of(
                        "Experiment.ring(4).graphs(new RandomEdges(0.4)).gossipSgd()",
                        ring.graphs(new RandomEdges(0.4))),
                Arguments.of(
                        "Experiment.ring(4).graphs(new GraphSequence(Topology.of(new int[][] {{0, 1}, {2, 3}}),"
                                + " Topology.of(new int[][] {{0, 2}, {1, 3}}))).gossipSgd()",
                        ring.graphs(new GraphSequence(PAIRS))),
                Arguments.of(
                        "Experiment.ring(4).channel(c -> c.drop(0.1).delay(3)).klAdam()",
                        ring.klAdam().channel(c -> c.drop(0.1).delay(3))),
                Arguments.of(
                        "Experiment.ring(4).channel(c -> c.drop(0.1).duplicate(0.2).reorder(0.3).flipBits(0.01).corrupt(0.02)"
                                + ".checksums(true)).gossipSgd()",
                        ring.channel(c -> c.checksums(true)
                                .corrupt(0.02)
                                .flipBits(0.01)
                                .reorder(0.3)
                                .duplicate(0.2)
                                .drop(0.1))),
                Arguments.of(
                        "Experiment.ring(4).availability(a -> a.churn(0.05).away(3).crash(10, 1, 2).split(4, 8, 0)).gossipSgd()",
                        ring.availability(a ->
                                a.split(4, 8, 0).crash(10, 1, 2).churn(0.05).away(3))),
                Arguments.of(
                        "Experiment.ring(4).channel(c -> c.compress(new TopK(0.1)).bandwidth(1000.0))"
                                + ".availability(a -> a.churn(0.05)).gossipSgd()",
                        ring.channel(c -> c.compress(new TopK(0.1)).bandwidth(1000))
                                .availability(a -> a.churn(0.05))),
                Arguments.of(
                        "Experiment.ring(4).channel(c -> c.compress(new TopK(0.1, 0.3))).gossipSgd()",
                        ring.channel(c -> c.compress(new TopK(0.1, 0.3)))),
                Arguments.of(
                        "Experiment.ring(4).channel(c -> c.compress(new Quantized(8))).gossipSgd()",
                        ring.channel(c -> c.compress(new Quantized(8)))),
                Arguments.of("Experiment.ring(4).gossipSgd().gossipUntil(0.5)", ring.gossipUntil(0.5)));
    }

    @ParameterizedTest
    @MethodSource("sentences")
    void anExperimentReadsAsTheCallThatRepeatsIt(String sentence, Experiment experiment) {
        assertEquals(sentence, experiment.toString());
    }

    static Stream<Experiment> rough() {
        return Stream.of(
                SMALL.graphs(new RandomEdges(0.5))
                        .channel(c -> c.delay(2).drop(0.2))
                        .klAdam(),
                SMALL.graphs(new GraphSequence(PAIRS)).channel(c -> c.delay(1)),
                SMALL.gossipUntil(0.01).engine("PyTorch"),
                SMALL.graphs(new RandomEdges(0.5)).gossipUntil(0.01),
                SMALL.channel(c -> c.drop(0.3)).gossipUntil(0.01),
                SMALL.channel(c -> c.delay(3)).algorithm(new GradientTracking()).engine("PyTorch"),
                SMALL.channel(c -> c.drop(0.1).delay(3)).availability(a -> a.churn(0.05)),
                SMALL.channel(c -> c.reorder(0.3))
                        .availability(a -> a.churn(0.2).away(2))
                        .channel(c -> c.compress(new TopK(0.2)))
                        .klAdam(),
                SMALL.channel(c -> c.reorder(0.3))
                        .availability(a -> a.crash(2, 1))
                        .channel(c -> c.compress(new TopK(0.2)))
                        .engine("PyTorch")
                        .euclideanAdam(),
                SMALL.availability(a -> a.split(1, 4, 0, 1))
                        .channel(c -> c.compress(new Quantized(4)).bandwidth(1e4))
                        .algorithm(new GradientTracking()),
                SMALL.asynchronous()
                        .channel(c -> c.drop(0.2))
                        .availability(a -> a.churn(0.2))
                        .channel(c -> c.compress(new Quantized(8)))
                        .engine("PyTorch"),
                SMALL.asynchronous().availability(a -> a.split(0, 2, 0, 1)).timing(t -> t.trigger(0.01)),
                SMALL.asynchronous()
                        .channel(c -> c.reorder(0.5).compress(new TopK(0.2)).bandwidth(1e4))
                        .engine("PyTorch"),
                SMALL.asynchronous()
                        .channel(c -> c.compress(new TopK(0.3)).reorder(0.3))
                        .timing(t -> t.trigger(0.01))
                        .klAdam(),
                SMALL.asynchronous()
                        .channel(c -> c.flipBits(0.1).checksums(true))
                        .availability(a -> a.crash(3, 0))
                        .klAdam());
    }

    @ParameterizedTest
    @MethodSource("rough")
    @Tag("slow")
    void aSavedRunGoesOnAsIfItHadNotStopped(Experiment experiment, @TempDir Path folder) throws IOException {
        try (Run whole = experiment.run(7);
                Run saved = experiment.run(3)) {
            saved.save(folder.resolve("run"));
            try (Run resumed = Run.resume(folder.resolve("run")).run(4)) {
                assertArrayEquals(whole.models(), resumed.models());
                assertEquals(
                        whole.history().last().time(), resumed.history().last().time());
                assertEquals(
                        whole.history().last().bytes(), resumed.history().last().bytes());
            }
        }
    }

    @Test
    void gossipGoesOnUntilTheClientsAreClose() {
        try (Run once = SMALL.run(3);
                Run close = SMALL.gossipUntil(1e-4).run(3)) {
            assertTrue(once.value("V") > 1e-4);
            assertTrue(close.value("V") <= 1e-4);
            assertTrue(close.history().last().messages() > once.history().last().messages());
        }
    }

    @Test
    void whereThereIsOneClientNothingIsLateOrLost() {
        Experiment plain = SMALL.centralized();
        try (Run alone = plain.run(3);
                Run same = Unchecked.run(
                        SMALL.graphs(new RandomEdges(0.1))
                                .channel(c -> c.drop(0.9).delay(5))
                                .centralized(),
                        3)) {
            assertArrayEquals(alone.models(), same.models());
        }
    }

    /** Weights of 1 / (1 + degree) average on rings, but not on what random edges leave of them. */
    @Test
    void algorithmsSeeTheWeightsOfTheFirstRounds() {
        Experiment tracking = SMALL.mixing(new UniformWeights()).algorithm(new GradientTracking());
        tracking.run(0).close();
        assertTrue(assertThrows(IllegalArgumentException.class, () -> tracking.graphs(new RandomEdges(0.5))
                        .run(0))
                .getMessage()
                .startsWith("GradientTracking() needs weights whose rows and columns sum to 1"));
    }

    record Nobody() implements GraphSchedule {
        @Override
        public Topology at(int t, Topology whole, java.util.random.RandomGenerator random) {
            return new Topology("nobody", List.of(List.of(), List.of(), List.of(), List.of()));
        }
    }

    record Five() implements GraphSchedule {
        @Override
        public Topology at(int t, Topology whole, java.util.random.RandomGenerator random) {
            return Topology.ring(5);
        }
    }

    @Test
    void aScheduleOfOnesOwnIsAsGoodAsAnother() {
        Experiment silent = SMALL.graphs(new Nobody());
        assertEquals(SMALL.toString(), silent.toString().replace(".graphs(new ChannelTest.Nobody())", ""));
        try (Run run = silent.run(4)) {
            assertEquals(0, run.history().last().messages());
        }
    }

    @Test
    void whatCannotBeIsRefusedWhereItIsTyped() {
        Experiment ring = Experiment.ring(4);
        refused(
                "RandomEdges(u) needs 0 < u <= 1, got 0.0; the smaller u, the fewer links there are in a round",
                () -> ring.graphs(new RandomEdges(0)));
        refused(
                "RandomEdges(u) needs 0 < u <= 1, got NaN; the smaller u, the fewer links there are in a round",
                () -> new RandomEdges(Double.NaN));
        refused("delay(rounds) needs rounds >= 0, got -1", () -> ring.channel(c -> c.delay(-1)));
        refused("drop(q) needs 0 <= q < 1, got 1.0", () -> ring.channel(c -> c.drop(1)));
        refused("drop(q) needs 0 <= q < 1, got NaN", () -> ring.channel(c -> c.drop(Double.NaN)));
        refused("duplicate(q) needs 0 <= q < 1, got -0.1", () -> ring.channel(c -> c.duplicate(-0.1)));
        refused("reorder(q) needs 0 <= q < 1, got NaN", () -> ring.channel(c -> c.reorder(Double.NaN)));
        refused("flipBits(q) needs 0 <= q < 1, got 2.0", () -> ring.channel(c -> c.flipBits(2)));
        refused("corrupt(q) needs 0 <= q < 1, got 1.0", () -> ring.channel(c -> c.corrupt(1)));
        refused("churn(q) needs 0 <= q < 1, got 1.0", () -> ring.availability(a -> a.churn(1)));
        refused(
                "away(rounds) needs rounds >= 1, got 0",
                () -> ring.availability(a -> a.churn(0.1).away(0)));
        refused("crash(round, clients) needs round >= 0, got -1", () -> ring.availability(a -> a.crash(-1, 0)));
        refused("crash(round, clients) needs at least one client, got none", () -> ring.availability(a -> a.crash(1)));
        refused(
                "crash(round, clients) and split(from, to, clients) need clients from 0 to 3, got 4",
                () -> ring.availability(a -> a.crash(1, 0, 4)));
        refused(
                "crash(round, clients) needs clients, got null",
                () -> ring.availability(a -> a.crash(1, (int[]) null)));
        refused(
                "split(from, to, clients) needs 0 <= from < to, got 5 and 5",
                () -> ring.availability(a -> a.split(5, 5, 0)));
        refused(
                "split(from, to, clients) needs at least one client, got none",
                () -> ring.availability(a -> a.split(0, 5)));
        refused("split(from, to, clients) needs clients >= 0, got -1", () -> ring.availability(a -> a.split(0, 5, -1)));
        refused(
                "crash(round, clients) and split(from, to, clients) need clients from 0 to 2, got 3",
                () -> ring.availability(a -> a.crash(1, 3)).topology(Topology.ring(3)));
        refused("Quantized(bits) needs 1 <= bits <= 16, got 0", () -> ring.channel(c -> c.compress(new Quantized(0))));
        refused(
                "Quantized(bits) needs 1 <= bits <= 16, got 17",
                () -> ring.channel(c -> c.compress(new Quantized(17))));
        refused("TopK(fraction) needs 0 < fraction <= 1, got 0.0", () -> ring.channel(c -> c.compress(new TopK(0))));
        refused(
                "TopK(fraction) needs 0 < fraction <= 1, got NaN",
                () -> ring.channel(c -> c.compress(new TopK(Double.NaN))));
        refused(
                "TopK(fraction, gamma) needs 0 < gamma <= 1, got 1.5",
                () -> ring.channel(c -> c.compress(new TopK(0.1, 1.5))));
        refused("bandwidth(bytes) needs bytes > 0, got 0.0", () -> ring.channel(c -> c.bandwidth(0)));
        refused("bandwidth(bytes) needs bytes > 0, got NaN", () -> ring.channel(c -> c.bandwidth(Double.NaN)));
        refused(
                "gossipUntil(V) needs messages that arrive in their round, got reorder(0.1); leave out one of"
                        + " the two",
                () -> ring.gossipUntil(1).channel(c -> c.reorder(0.1)));
        refused(
                "gossipUntil(V) needs messages that do not build on earlier ones, got compress(new TopK(0.1));"
                        + " leave out one of the two",
                () -> ring.channel(c -> c.compress(new TopK(0.1))).gossipUntil(1));
        String away = "gossipUntil(V) needs clients that are always there, got .%s; leave out one of the two";
        refused(away.replace("%s", "churn(0.1)"), () -> ring.gossipUntil(1).availability(a -> a.churn(0.1)));
        refused(away.replace("%s", "churn(0.1)"), () -> ring.availability(a -> a.churn(0.1))
                .gossipUntil(1));
        refused(away.replace("%s", "crash(5, 0)"), () -> ring.gossipUntil(1).availability(a -> a.crash(5, 0)));
        refused(away.replace("%s", "split(5, 9, 0)"), () -> ring.availability(a -> a.split(5, 9, 0))
                .gossipUntil(1));
        refused("gossipUntil(V) needs a finite V > 0, got 0.0", () -> ring.gossipUntil(0));
        refused("gossipUntil(V) needs a finite V > 0, got Infinity", () -> ring.gossipUntil(1 / 0.0));
        refused("GraphSequence(graphs) needs at least one graph, got none", () -> new GraphSequence());
        refused(
                "GraphSequence(graphs) needs graphs of the same clients, got Topology.ring(4) and"
                        + " Topology.ring(5)",
                () -> new GraphSequence(List.of(Topology.ring(4), Topology.ring(5))));
        refused(
                "GraphSequence(graphs) needs graphs of this experiment's 4 clients, got Topology.ring(5)",
                () -> ring.graphs(new GraphSequence(Topology.ring(5))));
        refused(
                "GraphSequence(graphs) needs graphs that connect the clients together, got [" + PAIRS[0]
                        + "]; news needs to get from every client to every other within some rounds",
                () -> ring.graphs(new GraphSequence(PAIRS[0])));
        refused("graphs(...) needs a value, got null", () -> ring.graphs(null));
        refused(
                "GraphSequence(graphs) needs graphs of this experiment's 5 clients, got " + PAIRS[0],
                () -> ring.graphs(new GraphSequence(PAIRS)).topology(Topology.ring(5)));
        Experiment own = ring.mixing(MixingMatrix.uniform(ring.topology()));
        refused(
                "graphs(schedule) needs weights by a rule, since every graph has its own, got mixing(matrix);"
                        + " call mixing(new MetropolisWeights())",
                () -> own.graphs(new RandomEdges(0.5)));
        refused(
                "graphs(schedule) needs weights by a rule, since every graph has its own, got mixing(matrix);"
                        + " call mixing(new MetropolisWeights())",
                () -> ring.graphs(new RandomEdges(0.5)).mixing(MixingMatrix.uniform(ring.topology())));
        refused(
                "gossipUntil(V) needs messages that arrive in their round, got delay(2); leave out one of the two",
                () -> SMALL.channel(c -> c.delay(2)).gossipUntil(1));
        refused(
                "gossipUntil(V) needs messages that arrive in their round, got delay(2); leave out one of the two",
                () -> SMALL.gossipUntil(1).channel(c -> c.delay(2)));
        GraphSchedule lambda = (t, whole, random) -> Topology.ring(5);
        refused(
                "graphs(schedule) needs a record, got a lambda"
                        + "; write it as record Name(...) implements GraphSchedule",
                () -> ring.graphs(lambda));
        refused(
                "round 1: Five[] needs to give a graph of 4 clients, got Topology.ring(5); return Topology.of(whole.clients(), edges)",
                () -> SMALL.graphs(new Five()).run(0));
    }
}
