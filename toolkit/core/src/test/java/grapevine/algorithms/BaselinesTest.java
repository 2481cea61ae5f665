package grapevine.algorithms;

import static grapevine.fixtures.SmallTasks.refused;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Experiment;
import grapevine.Run;
import grapevine.channel.Choco;
import grapevine.channel.Quantized;
import grapevine.channel.TopK;
import grapevine.consensus.WeightedMean;
import grapevine.core.Algorithm;
import grapevine.data.Digits;
import grapevine.fixtures.SmallTasks;
import grapevine.fixtures.TestEngines;
import grapevine.graph.Topology;
import grapevine.tasks.Agreement;
import grapevine.tasks.Quadratic;
import grapevine.teaching.Law;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What the scanned laws cannot say of the standard baselines: some send nothing, some need a tree or a compressor. */
class BaselinesTest {
    private static final Experiment TREE = Experiment.on(Topology.tree(7, 2)).task(bowls(7));

    /** Equally steep bowls with different centres, whose mean is the optimum. */
    private static Quadratic bowls(int clients) {
        double[][] curvature = SmallTasks.zeros(clients);
        for (double[] row : curvature) Arrays.fill(row, 1);
        return Quadratic.of(curvature, SmallTasks.random(clients, 3));
    }

    private static double[][] models(Experiment experiment, int rounds) {
        try (Run run = experiment.evaluateEvery(1000).run(rounds)) {
            return run.models();
        }
    }

    private static long bytes(Experiment experiment, int rounds) {
        try (Run run = experiment.run(rounds)) {
            return run.history().last().bytes();
        }
    }

    @Test
    void trainingAloneKeepsItsLawsSendsNothingAndFindsEachClientsOwnOptimum() {
        for (Law law : Law.values())
            if (law.appliesTo(new LocalOnly())) assertEquals(Optional.empty(), law.brokenBy(new LocalOnly()));
        Experiment alone = TREE.algorithm(new LocalOnly(1));
        for (Experiment experiment : List.of(alone, alone.topology(Topology.directedRing(7)))) {
            assertArrayEquals(bowls(7).center(), models(experiment, 1));
            assertEquals(0, bytes(experiment, 3));
        }
    }

    @Test
    void plainFedAvgAndFedNovaWithEqualStepsAreGossipSgdAroundAServer() {
        Experiment server = Experiment.federated(7, 3).task(bowls(7)).localSteps(4);
        double[][] gossip = models(server.gossipSgd(0.1), 9);
        assertArrayEquals(gossip[0], models(server.algorithm(new FedAvg(0.1)), 9)[6], 1e-12);
        assertArrayEquals(gossip[0], models(server.algorithm(new FedNova(0.1)), 9)[6], 1e-12);
        assertEquals(bytes(server.gossipSgd(), 2), bytes(server.algorithm(new FedAvg()), 2));
    }

    static Stream<Algorithm<?>> withServer() {
        return Stream.of(new FedAvg().outer(new OuterSgd(1, 0.9)), new FedNova(), new DiLoCo());
    }

    @ParameterizedTest
    @MethodSource("withServer")
    void aServerThatReceivesNothingKeepsItsModel(Algorithm<?> algorithm) {
        Experiment lossy = Experiment.federated(3, 3).task(bowls(3)).algorithm(algorithm);
        assertArrayEquals(SmallTasks.zeros(3), models(lossy.channel(c -> c.drop(0.999_999)), 5));
    }

    @Test
    void relaySumAveragesAllModelsWithEqualWeightsByHand() {
        // the chain 0 - 6 - 18. Round 1: (0 + 6) / 2, (0 + 6 + 18) / 3, (6 + 18) / 2 = 3, 8, 12.
        // Round 2: the ends also get the other end of round 1: (3 + 8 + 18) / 3, (3 + 8 + 12) / 3, (0 + 8 + 12) / 3
        Experiment chain = Experiment.on(Topology.tree(3, 1))
                .task(Agreement.from(0, 6, 18))
                .algorithm(new RelaySum());
        assertArrayEquals(new double[][] {{3}, {8}, {12}}, models(chain, 1));
        assertArrayEquals(new double[][] {{29 / 3.0}, {23 / 3.0}, {20 / 3.0}}, models(chain, 2));
    }

    @Test
    void relaySumBringsAllClientsToTheOptimumWhereGossipLeavesThemApart() {
        double[] optimum = bowls(7).optimum();
        assertTrue(SmallTasks.farthest(models(TREE.algorithm(new RelaySum(0.3)), 200), optimum) < 1e-9);
        assertTrue(SmallTasks.farthest(models(TREE.gossipSgd(0.3), 200), optimum) > 0.1);
    }

    @Test
    void relaySumSendsOneMessageOverEachLink() {
        Experiment relay = TREE.algorithm(new RelaySum()).localSteps(2);
        assertEquals(3 * 12 * (SmallTasks.D + 1) * 8, bytes(relay, 3));
        assertEquals(bytes(relay, 3), bytes(relay.channel(c -> c.drop(0.5).delay(1)), 3));
    }

    static Stream<Experiment> faultyTrees() {
        Experiment relay = TREE.algorithm(new RelaySum(0.02));
        return Stream.of(
                relay.channel(c -> c.drop(0.1)),
                relay.channel(c -> c.delay(2).reorder(0.2)),
                relay.channel(c -> c.compress(new TopK(0.6))),
                relay.availability(a -> a.churn(0.05)));
    }

    @ParameterizedTest
    @MethodSource("faultyTrees")
    @Tag("slow")
    void relaySumLearnsUnderFaultsAndResumes(Experiment experiment, @TempDir Path folder) {
        Path file = folder.resolve("half.run");
        try (Run whole = experiment.evaluateEvery(1000).run(7).save(file).run(5);
                Run resumed = whole.experiment().resume(file).run(5)) {
            assertArrayEquals(whole.models(), resumed.models());
            double[] optimum = bowls(7).optimum();
            double off = SmallTasks.farthest(whole.run(400).models(), optimum);
            assertTrue(off < SmallTasks.farthest(SmallTasks.zeros(7), optimum) / 3, "off by " + off);
        }
    }

    @Test
    void relaySumGivesTheSameModelsOnAllEngines() {
        Experiment relay = TREE.algorithm(new RelaySum()).channel(c -> c.drop(0.2));
        for (String engine : TestEngines.ALL)
            assertArrayEquals(models(relay, 6)[5], models(relay.engine(engine), 6)[5], 1e-12, engine);
    }

    @Test
    void relaySumTrainsANetwork() {
        Experiment digits = Experiment.on(Topology.ring(4).spanningTree())
                .data(new Digits(400, 100, 0))
                .dirichlet(0.1)
                .model("mlp(16)")
                .localSteps(4);
        try (Run relay = digits.algorithm(new RelaySum()).run(30);
                Run alone = digits.algorithm(new LocalOnly()).run(30)) {
            assertTrue(relay.accuracy() > alone.accuracy() + 0.1, relay.accuracy() + " and " + alone.accuracy());
        }
    }

    @Test
    void chocoGossipReachesTheExactMeanWithTwoBitsWherePlainQuantizationDoesNot() {
        Experiment ring = Experiment.ring(5)
                .task(new SmallTasks.Field(SmallTasks.random(5, 1), SmallTasks::zerosLike))
                .engine("Java");
        double[] mean = SmallTasks.mean(SmallTasks.random(5, 1));
        Experiment choco = ring.channel(c -> c.compress(new Choco(new Quantized(2), 0.5)));
        assertTrue(SmallTasks.farthest(models(choco, 200), mean) < 1e-9);
        assertTrue(SmallTasks.farthest(models(ring.channel(c -> c.compress(new Quantized(2))), 200), mean) > 1e-3);
    }

    @Test
    void chocoCompressesEvenTheFirstMessage() {
        // 12 links, 2 of 5 numbers, 8 bytes and 4 for the position
        assertEquals(12 * 2 * (8 + 4), bytes(TREE.channel(c -> c.compress(new Choco(new TopK(0.4), 0.4))), 1));
    }

    @Test
    void baselinesArePrintedAndSavedAsTheyWereTyped(@TempDir Path folder) {
        Experiment server = Experiment.federated(7, 3).consensusOnly();
        Set<String> calls = new HashSet<>();
        for (Experiment experiment : List.of(
                server.algorithm(new FedAvg().outer(new OuterAdam(0.01))),
                server.algorithm(new DiLoCo(0.01).weightDecay(0)),
                Experiment.ring(4).consensusOnly().channel(c -> c.compress(new Choco(new Quantized(4), 0.8)))))
            try (Run run = experiment.run(2).save(folder.resolve("run"));
                    Run resumed = Run.resume(folder.resolve("run"))) {
                assertArrayEquals(run.run(2).models(), resumed.run(2).models());
                calls.add(resumed.experiment()
                        .toString()
                        .replaceAll(".*\\.(algorithm|channel)", "$1")
                        .replace(".consensusOnly()", ""));
            }
        assertEquals(
                Set.of(
                        "algorithm(new FedAvg().outer(new OuterAdam(0.01)))",
                        "algorithm(new DiLoCo(0.01).weightDecay(0.0)).localSteps(20)",
                        "channel(c -> c.compress(new Choco(new Quantized(4), 0.8))).gossipSgd()"),
                calls);
    }

    @Test
    void whatCannotWorkIsRefused() {
        refused(
                "RelaySum needs a tree without a server, got Topology.ring(7); Topology.tree(16, 2) is one, and"
                        + " spanningTree() makes one of another graph",
                () -> TREE.topology(Topology.ring(7)).algorithm(new RelaySum()).run(1));
        refused(
                "consensus(operator) needs an algorithm that averages models alone, got RelaySum; leave out one of the"
                        + " two",
                () -> TREE.algorithm(new RelaySum())
                        .consensus(new WeightedMean())
                        .run(1));
        refused(
                "FedAvg needs a server, got Topology.tree(7, 2); Experiment.federated(20, 5) has one",
                () -> TREE.algorithm(new FedAvg()).run(1));
        refused("outer(optimizer) needs an optimizer, got null; new OuterSgd(1) is the plain mean", () -> new FedAvg()
                .outer(null));
        refused("OuterSgd(momentum) needs 0 <= momentum < 1, got 1.0", () -> new OuterSgd(1, 1));
        refused("Choco(compressor, gamma) needs 0 < gamma <= 1, got 0.0", () -> new Choco(new TopK(0.1), 0));
    }
}
