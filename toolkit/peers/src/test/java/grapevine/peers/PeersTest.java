package grapevine.peers;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.algorithms.GossipSgd;
import grapevine.algorithms.GradientTracking;
import grapevine.algorithms.Monna;
import grapevine.algorithms.PushSum;
import grapevine.attacks.SignFlip;
import grapevine.channel.Quantized;
import grapevine.consensus.CoordinateMedian;
import grapevine.core.Algorithm;
import grapevine.core.Measurement;
import grapevine.core.Metric;
import grapevine.core.Round;
import grapevine.data.Digits;
import grapevine.data.Standardised;
import grapevine.data.TextFiles;
import grapevine.graph.RandomEdges;
import grapevine.graph.Topology;
import grapevine.graph.UniformWeights;
import grapevine.inference.TrainedModel;
import grapevine.privacy.DpSgd;
import grapevine.tasks.Models;
import grapevine.tasks.Quadratic;
import grapevine.training.Momentum;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Peers on this machine, each in a Java process of its own. */
class PeersTest {
    private static final Experiment BOWLS = Experiment.ring(3)
            .task(Quadratic.of(new double[][] {{1, 2}, {2, 1}, {1, 3}}, new double[][] {{0, 4}, {1, -2}, {5, 1}}));
    private static final Experiment DIGITS = Experiment.ring(3)
            .data(new Digits(300, 100, 0))
            .dirichlet(0.5)
            .imbalance(0.5)
            .model("mlp(8)");

    /** Gossip SGD whose first peer to reach a round dies, as by kill -9. The launcher rehearses the rounds, and lives. */
    record Dying(String marker, int round, long launcher) implements Algorithm<GossipSgd.State> {
        Dying(String marker, int round) {
            this(marker, round, ProcessHandle.current().pid());
        }

        @Override
        public GossipSgd.State init(NDArray X0) {
            return new GossipSgd.State(X0);
        }

        @Override
        public GossipSgd.State step(GossipSgd.State state, Round now) {
            NDArray Y = state.models().sub(now.gradients(state.models()).mul(0.1));
            try {
                if (now.local().t() == round
                        && ProcessHandle.current().pid() != launcher
                        && Path.of(marker).toFile().createNewFile())
                    Runtime.getRuntime().halt(137);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return new GossipSgd.State(now.mix(Y));
        }
    }

    @AfterEach
    void noProcessIsLeft() {
        assertEquals(List.of(), ProcessHandle.current().descendants().toList());
    }

    private static PeerRun peers(Experiment experiment, int rounds) {
        return Peers.onThisMachine(experiment)
                .timeout(TestSites.LONGER_THAN_A_TEST)
                .run(rounds);
    }

    private static void assertSameModels(Run simulated, PeerRun real, double rounding) {
        assertEquals(simulated.models().length, real.models().length);
        for (int i = 0; i < real.models().length; i++)
            assertArrayEquals(simulated.models()[i], real.models()[i], rounding);
        assertEquals(0, real.messages().longColumn("missed").sum());
    }

    static Stream<Experiment> tasks() {
        return Stream.of(
                BOWLS.algorithm(new GradientTracking())
                        .topology(Topology.complete(3))
                        .graphs(new RandomEdges(0.5)),
                BOWLS.topology(Topology.directedRing(3)).algorithm(new PushSum()),
                BOWLS.attack(1, new SignFlip()).consensus(new CoordinateMedian()));
    }

    @ParameterizedTest
    @MethodSource("tasks")
    @Tag("slow")
    void theModelsAreThoseOfTheSimulation(Experiment experiment) {
        assertSameModels(experiment.run(12), peers(experiment, 12), 1e-13);
    }

    @Test
    @Tag("long")
    void aNetworkWithLocalStepsIsMeasuredAsInTheSimulationButWithRealBytes() {
        Experiment experiment = DIGITS.klAdam()
                .localSteps(3)
                .evaluateOn(20)
                .metric(Metric.of("rows", now -> now.models().size(0)));
        Run simulated = experiment.run(12);
        PeerRun real = peers(experiment, 12);
        assertSameModels(simulated, real, 1e-4);
        assertEquals(
                List.of(0, 1, 2, 5, 10, 12),
                real.history().rows().stream().map(Measurement::round).toList());
        assertEquals(
                List.copyOf(simulated.history().metrics()),
                real.history().metrics().stream()
                        .filter(name -> !name.endsWith("_full"))
                        .toList());
        assertEquals(
                simulated.history().last().mean("loss"), real.history().last().mean("loss"), 1e-5);
        assertEquals(simulated.value("loss"), real.value("loss"), 1e-5);
        Measurement last = real.history().last(), counted = simulated.history().last();
        assertEquals(List.of(counted.messages(), 12.0), List.of(last.messages(), last.time()));
        assertTrue(last.bytes() > counted.bytes() + 70 * counted.messages() && last.bytes() < 1.1 * counted.bytes());
        assertArrayEquals(
                simulated.model().weights().get("1.weight"),
                real.model().weights().get("1.weight"),
                1e-4f);
        assertTrue(real.beside(simulated).json().contains("3 peers"));
    }

    @Test
    @Tag("long")
    void convolutionsDropoutAndMomentumAreThoseOfTheSimulation() {
        Experiment experiment =
                DIGITS.model("convNet").trainWith(new Momentum(0.9)).gossipSgd(0.01);
        assertSameModels(experiment.run(8), peers(experiment, 8), 1e-4);
    }

    @Test
    @Tag("long")
    void aTransformerLearnsATextAsInTheSimulation(@TempDir Path folder) throws IOException {
        Path book = Files.writeString(folder.resolve("book.txt"), "to be or not\n".repeat(100));
        Experiment experiment = Experiment.complete(2)
                .data(new TextFiles(book))
                .model("transformer(16, 1, 2, 8)")
                .batch(4)
                .gossipSgd(0.1);
        try (Run simulated = experiment.run(3)) {
            PeerRun real = peers(experiment, 3);
            assertSameModels(simulated, real, 1e-5);
            assertEquals(simulated.value("perplexity"), real.history().last().mean("perplexity"), 1e-2);
            assertEquals(simulated.model().generate("to be", 4), real.model().generate("to be", 4));
        }
    }

    @Test
    @Tag("long")
    void aKilledPeerJoinsAgainAndItsLostGradientsCount(@TempDir Path folder) {
        DpSgd privacy = new DpSgd(10, 0.01);
        Experiment experiment = BOWLS.algorithm(new Dying(folder.resolve("died").toString(), 6));
        PeerRun real = peers(experiment.trainWith(privacy), 60);
        assertEquals(1, real.messages().intColumn("restarts").sum());
        assertEquals(0, real.messages().longColumn("missed").sum());
        assertEquals(BOWLS.run(60).models()[0][0], real.models()[0][0], 0.1);
        for (double epsilon : real.history().last().values().get("epsilon"))
            assertTrue(epsilon >= privacy.epsilon(1, 60) && epsilon <= privacy.epsilon(1, 62), "epsilon " + epsilon);
    }

    @Test
    @Tag("slow")
    void theNoiseOfPrivateGradientsDoesNotFollowFromTheSeed() {
        Experiment noisy = BOWLS.trainWith(new DpSgd(1, 5));
        Run simulated = noisy.run(2);
        PeerRun real = peers(noisy, 2);
        assertTrue(Math.abs(simulated.models()[0][0] - real.models()[0][0]) > 1e-9);
        assertEquals(simulated.value("maxEpsilon"), real.value("maxEpsilon"));
    }

    @Tag("long")
    @Test
    void theMeanModelRecordsTheLargestEpsilonAndWhatItDoesNotCover(@TempDir Path folder) {
        PeerRun real = peers(
                DIGITS.data(new Standardised(new Digits(300, 100, 0))).batch(16).trainWith(new DpSgd(1, 1)), 2);
        TrainedModel saved = TrainedModel.load(real.model().save(folder.resolve("mean.safetensors")));
        assertTrue(real.value("maxEpsilon") > real.value("epsilon"));
        assertEquals(OptionalDouble.of(real.value("maxEpsilon")), saved.epsilon());
        TestSites.assertSays("at delta 1.0E-5 for the examples of every peer", saved);
        TestSites.assertSays("the means and deviations of Standardised", saved);
    }

    @Test
    @Tag("slow")
    void anInterruptGivesTheLastMeasurementAndLeavesNoProcessOrFile() throws IOException {
        List<Path> before = folders();
        int[] measured = {0};
        Thread cell = Thread.currentThread();
        PeerRun real = peers(
                BOWLS.metric(Metric.of("stops", now -> {
                    if (++measured[0] == 3) cell.interrupt();
                    return 0;
                })),
                1_000_000);
        assertTrue(Thread.interrupted());
        int rounds = real.history().last().round();
        assertTrue(rounds >= 2 && rounds < 1_000_000);
        assertSameModels(BOWLS.run(rounds), real, 1e-13);
        assertEquals(before, folders());
    }

    private static List<Path> folders() throws IOException {
        try (Stream<Path> files = Files.list(Path.of(System.getProperty("java.io.tmpdir")))) {
            return files.filter(file -> file.getFileName().toString().startsWith("grapevine-peers"))
                    .sorted()
                    .toList();
        }
    }

    @Test
    @Tag("slow")
    void aPeerThatDivergesEndsTheRunWithItsReason() {
        String message = assertThrows(IllegalStateException.class, () -> peers(BOWLS.gossipSgd(1e20), 100))
                .getMessage();
        assertTrue(
                message.matches("peer \\d has stopped: round 1\\d: the state of client \\d is not finite; .*"),
                message);
    }

    @Test
    void aChoiceThatPeersWouldNotUseIsRefused(@TempDir Path logs) {
        Map.of(
                        BOWLS.differentStarts(), "differentStarts() needs a random start",
                        BOWLS.algorithm(new Monna()).mixing(new UniformWeights()), "mixing(weights) needs a merge",
                        BOWLS.tensorBoard(logs), "real peers need an experiment without logs, got tensorBoard(folder)")
                .forEach((experiment, needed) -> {
                    String message = assertThrows(IllegalArgumentException.class, () -> peers(experiment, 2))
                            .getMessage();
                    assertTrue(message.startsWith(needed), message);
                });
    }

    @Test
    void whatPeersCannotDoIsRefusedBeforeAProcessStarts() {
        Map.of(
                        BOWLS.topology(Topology.federated(3, 2)), "a graph without a server, got a server",
                        BOWLS.asynchronous(), "synchronous rounds, got pairwise exchanges",
                        BOWLS.channel(c -> c.drop(0.1)), "no simulated faults, since their links are real",
                        BOWLS.channel(c -> c.compress(new Quantized(4))),
                                "plain messages, since they send every number",
                        BOWLS.availability(a -> a.churn(0.1)), "no simulated absences",
                        BOWLS.gossipUntil(0.1), "a fixed number of exchanges",
                        BOWLS.checkpointEvery(5, Path.of("never.run")), "to keep their own checkpoints",
                        DIGITS.centralized(), "several clients, got centralized()",
                        DIGITS.model(() -> Models.softmax(10)),
                                "experiments of records, which can be sent, got a lambda")
                .forEach((experiment, needed) -> {
                    String message = assertThrows(IllegalArgumentException.class, () -> peers(experiment, 2))
                            .getMessage();
                    assertTrue(message.startsWith("real peers need " + needed), message);
                });
        assertEquals(
                "onThisMachine(experiment) needs at most 64 clients, since each is a process, got 65; run(rounds)"
                        + " simulates more",
                assertThrows(IllegalArgumentException.class, () -> Peers.onThisMachine(Experiment.ring(65)))
                        .getMessage());
    }
}
