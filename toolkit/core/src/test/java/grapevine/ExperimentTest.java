package grapevine;

import static grapevine.fixtures.Refusals.refused;
import static grapevine.fixtures.Rounding.assertEqualToRounding;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import cell.Mine;
import grapevine.algorithms.EuclideanAdam;
import grapevine.algorithms.GossipSgd;
import grapevine.algorithms.GradientTracking;
import grapevine.algorithms.KlAdam;
import grapevine.algorithms.KlAdamLiteral;
import grapevine.algorithms.NonlinearGossip;
import grapevine.algorithms.PushSum;
import grapevine.algorithms.QuasiGlobalMomentum;
import grapevine.consensus.Geometry;
import grapevine.core.Metric;
import grapevine.core.Task;
import grapevine.data.Digits;
import grapevine.fixtures.TestEngines;
import grapevine.graph.ColumnStochasticWeights;
import grapevine.graph.DataScaledWeights;
import grapevine.graph.LazyWeights;
import grapevine.graph.MetropolisWeights;
import grapevine.graph.MixingMatrix;
import grapevine.graph.Topology;
import grapevine.graph.UniformWeights;
import grapevine.schedules.CosineDecay;
import grapevine.tasks.Agreement;
import grapevine.tasks.Quadratic;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Experiments as values, and how runs go on, are compared and are closed. */
class ExperimentTest {
    static final Experiment SMALL =
            Experiment.ring(4).data(new Digits(200, 100, 0)).batch(8).evaluateEvery(2);

    static Stream<Arguments> sentences() {
        return Stream.of(
                Arguments.of(
                        "Experiment.ring(8).dirichlet(0.1).klAdam()",
                        Experiment.ring(8).dirichlet(0.1).klAdam()),
                Arguments.of(
                        "Experiment.ring(8).dirichlet(0.1).klAdam()",
                        Experiment.ring(8).klAdam().dirichlet(0.1)),
                Arguments.of("Experiment.complete(3).gossipSgd()", Experiment.complete(3)),
                Arguments.of(
                        "Experiment.star(5).algorithm(new KlAdam(0.003).geometry(Geometry.REVERSE_KL).momentumConsensus(true))",
                        Experiment.star(5)
                                .algorithm(new KlAdam(0.003)
                                        .geometry(Geometry.REVERSE_KL)
                                        .momentumConsensus(true))),
                Arguments.of(
                        "Experiment.ring(4).algorithm(new KlAdamLiteral())",
                        Experiment.ring(4).algorithm(new KlAdamLiteral())),
                Arguments.of(
                        "Experiment.on(Topology.directedRing(8)).mixing(new ColumnStochasticWeights()).algorithm(new PushSum())",
                        Experiment.on(Topology.directedRing(8))
                                .mixing(new ColumnStochasticWeights())
                                .algorithm(new PushSum())),
                Arguments.of(
                        "Experiment.on(Topology.directedExponential(8)).mixing(new UniformWeights()).algorithm(new PushSum(0.2))",
                        Experiment.on(Topology.directedExponential(8))
                                .mixing(new UniformWeights())
                                .algorithm(new PushSum(0.2))),
                Arguments.of(
                        "Experiment.on(Topology.directed(new int[][] {{0, 1}, {1, 2}, {2, 0}, {0, 2}})).algorithm(new PushSum())",
                        Experiment.on(Topology.directed(new int[][] {{0, 1}, {1, 2}, {2, 0}, {0, 2}}))
                                .algorithm(new PushSum())),
                Arguments.of(
                        "Experiment.on(Topology.single()).mixing(new MetropolisWeights()).gossipSgd()",
                        Experiment.on(Topology.single()).mixing(new MetropolisWeights())),
                Arguments.of(
                        "Experiment.star(4).mixing(new LazyWeights(new ColumnStochasticWeights())).algorithm(new PushSum())",
                        Experiment.star(4)
                                .algorithm(new PushSum())
                                .mixing(new LazyWeights(new ColumnStochasticWeights()))),
                Arguments.of(
                        "Experiment.ring(4).algorithm(new GossipSgd(0.2).order(GossipSgd.Order.COMBINE_THEN_ADAPT))",
                        Experiment.ring(4).algorithm(new GossipSgd(0.2).order(GossipSgd.Order.COMBINE_THEN_ADAPT))),
                Arguments.of(
                        "Experiment.ring(4).gossipSgd()",
                        Experiment.ring(4)
                                .algorithm(new GossipSgd()
                                        .order(GossipSgd.Order.SIMULTANEOUS)
                                        .order(GossipSgd.Order.ADAPT_THEN_COMBINE))),
                Arguments.of(
                        "Experiment.ring(4).algorithm(new GradientTracking(0.05))",
                        Experiment.ring(4).algorithm(new GradientTracking(0.05))),
                Arguments.of(
                        "Experiment.ring(4).algorithm(new NonlinearGossip())",
                        Experiment.ring(4).algorithm(new NonlinearGossip())),
                Arguments.of(
                        "Experiment.ring(4).algorithm(new NonlinearGossip(0.5, 0.01).learningRate(0.05)"
                                + ".order(GossipSgd.Order.SIMULTANEOUS))",
                        Experiment.ring(4)
                                .algorithm(new NonlinearGossip(0.5, 0.01).order(GossipSgd.Order.SIMULTANEOUS))
                                .learningRate(0.05)),
                Arguments.of(
                        "Experiment.ring(10).consensusOnly().algorithm(new NonlinearGossip(0.5, 0.01))",
                        Experiment.ring(10)
                                .algorithm(new NonlinearGossip(0.5, 0.01))
                                .consensusOnly()),
                Arguments.of(
                        "Experiment.complete(3).task(Agreement.from(1.0, 2.0, -3.5)).gossipSgd()",
                        Experiment.complete(3).task(Agreement.from(1, 2, -3.5))),
                Arguments.of(
                        "Experiment.complete(3).task(new Agreement(3, 2)).gossipSgd()",
                        Experiment.complete(3).task(new Agreement(3, 2))),
                Arguments.of(
                        "Experiment.complete(2).task(Agreement.from(new double[][] {{1.0, 2.0}, {3.0, 4.0}})).gossipSgd()",
                        Experiment.complete(2).task(Agreement.from(new double[][] {{1, 2}, {3, 4}}))),
                Arguments.of(
                        "Experiment.ring(4).algorithm(new QuasiGlobalMomentum())",
                        Experiment.ring(4).algorithm(new QuasiGlobalMomentum())),
                Arguments.of(
                        "Experiment.ring(4).algorithm(new QuasiGlobalMomentum(0.1, 0.5, 0.9))",
                        Experiment.ring(4).algorithm(new QuasiGlobalMomentum(0.1, 0.5, 0.9))),
                Arguments.of(
                        "Experiment.ring(8).dirichlet(0.1).gossipSgd().seed(1).centralized()",
                        Experiment.ring(8)
                                .dirichlet(0.1)
                                .gossipSgd()
                                .centralized()
                                .seed(1)),
                Arguments.of(
                        "Experiment.ring(4).algorithm(new EuclideanAdam(0.1, 0.5, 0.9, 1.0E-8))",
                        Experiment.ring(4).algorithm(new EuclideanAdam(0.1, 0.5, 0.9, 1e-8))),
                Arguments.of(
                        "Experiment.ring(4).algorithm(new Mine(0.5))",
                        Experiment.ring(4).algorithm(new Mine(0.5))),
                Arguments.of(
                        "Experiment.on(Topology.of(new int[][] {{0, 1}, {1, 2}})).mixing(new LazyWeights(new UniformWeights())).gossipSgd()",
                        Experiment.on(Topology.of(new int[][] {{0, 1}, {1, 2}}))
                                .mixing(new LazyWeights(new UniformWeights()))),
                Arguments.of(
                        "Experiment.torus(3, 3).mixing(new DataScaledWeights()).data(new Digits(400, 100, 2)).shards(2).imbalance(0.5)"
                                + ".model(\"softmax\").euclideanAdam(0.02).batch(16).localSteps(5)"
                                + ".schedule(new CosineDecay(100)).evaluateEvery(5).seed(7).engine(\""
                                + TestEngines.ANY_NATIVE + "\")",
                        Experiment.torus(3, 3)
                                .seed(7)
                                .engine(TestEngines.ANY_NATIVE)
                                .schedule(new CosineDecay(100))
                                .evaluateEvery(5)
                                .localSteps(5)
                                .batch(16)
                                .euclideanAdam(0.02)
                                .model("softmax")
                                .imbalance(0.5)
                                .shards(2)
                                .data(new Digits(400, 100, 2))
                                .mixing(new DataScaledWeights())));
    }

    @ParameterizedTest
    @MethodSource("sentences")
    void anExperimentReadsAsTheCallThatRepeatsIt(String sentence, Experiment experiment) {
        assertEquals(sentence, experiment.toString());
    }

    @Test
    void anExperimentNeverChanges() {
        Experiment before = Experiment.ring(8);
        before.dirichlet(0.1).klAdam().batch(4).seed(3);
        assertEquals("Experiment.ring(8).gossipSgd()", before.toString());
    }

    @Test
    void aRunGoesOnAndIsTheSameAsOneInOnePiece() {
        try (Run once = SMALL.klAdam().run(6);
                Run pieces = SMALL.klAdam().run(2).run(0).run(1).run(3)) {
            assertArrayEquals(once.models(), pieces.models());
            assertEquals(6, pieces.rounds());
            assertEquals(
                    List.of(0, 2, 4, 6),
                    once.history().rows().stream().map(m -> m.round()).toList());
            assertEquals(once.history().rows().size(), once.table().rowCount());
            assertTrue(once.accuracy() >= 0 && once.accuracy() <= 1);
            assertEquals(4, once.models().length);
            assertEquals(
                    "Experiment.ring(4).data(new Digits(200, 100, 0)).klAdam().batch(8).evaluateEvery(2) after 6 rounds",
                    once.toString());
        }
    }

    @Test
    void oneSeedIsOneRunAndAnotherSeedIsAnother() {
        try (Run first = SMALL.run(2);
                Run same = SMALL.run(2);
                Run other = SMALL.seed(1).run(2)) {
            assertArrayEquals(first.models(), same.models());
            assertNotEquals(first.models()[0][0], other.models()[0][0]);
        }
    }

    @Test
    void theAlgorithmDoesNotMoveTheDataNorTheStart() {
        Experiment skewed = SMALL.dirichlet(0.1);
        assertArrayEquals(
                skewed.labels(), skewed.klAdam().batch(4).model("softmax").labels());
        try (Run sgd = skewed.run(0);
                Run adam = skewed.klAdam().batch(4).run(0)) {
            assertArrayEquals(sgd.models(), adam.models());
        }
    }

    @Test
    void anAlgorithmTypedIntoACellRunsAsOneOfTheToolkit() {
        try (Run mine = SMALL.algorithm(new Mine(0.1)).run(3);
                Run shipped = SMALL.gossipSgd(0.1).run(3)) {
            assertEqualToRounding(shipped.models(), mine.models());
        }
    }

    @Test
    void experimentsAreComparedOnWhatDiffers() {
        try (Comparison compared = Experiment.compare(
                        SMALL.klAdam(),
                        SMALL.euclideanAdam(0.02),
                        SMALL.klAdam().seed(1))
                .run(2)) {
            assertEquals(
                    List.of("KlAdam", "EuclideanAdam(0.02)", "KlAdam, seed(1)"),
                    List.copyOf(compared.runs().keySet()).stream().toList());
            assertEquals(3 * 2, compared.table().rowCount());
            compared.run(2);
            try (Comparison couplings = SMALL.compare(new NonlinearGossip(1, 0.1), new NonlinearGossip(1, 0.3))) {
                assertEquals(
                        List.of("NonlinearGossip(1.0, 0.1)", "NonlinearGossip(1.0, 0.3)"),
                        List.copyOf(couplings.runs().keySet()));
            }
            try (Comparison named = SMALL.compare(new KlAdam(), new GossipSgd()).names("KL", "SGD")) {
                assertEquals(List.of("KL", "SGD"), List.copyOf(named.runs().keySet()));
                refused("names(names) needs 2 different names, got [KL, KL]", () -> named.names("KL", "KL"));
            }
            Comparison twins = Experiment.compare(SMALL, SMALL);
            assertEquals(
                    List.of("GossipSgd", "GossipSgd (2)"),
                    List.copyOf(twins.runs().keySet()));
            twins.close();
            assertEquals(4, compared.runs().get("EuclideanAdam(0.02)").rounds());
        }
    }

    @Test
    void aClosedRunSaysSo() {
        Run run = SMALL.run(1);
        run.close();
        run.close();
        assertEquals(
                "a run needs to be open, got one that was closed; make it again with experiment.run(rounds)",
                assertThrows(IllegalStateException.class, () -> run.run(1)).getMessage());
        assertThrows(IllegalStateException.class, run::models);
    }

    @Test
    void whereOneDivergesTheOthersGoOn() {
        try (Comparison compared = Experiment.compare(SMALL.gossipSgd(1e30), SMALL.gossipSgd())) {
            String message = assertThrows(IllegalStateException.class, () -> compared.run(4))
                    .getMessage();
            assertTrue(message.startsWith("GossipSgd(1.0E30), round 2: client "), message);
            assertEquals(
                    List.of(1, 4),
                    compared.runs().values().stream().map(Run::rounds).toList());
        }
    }

    @Test
    void anInterruptedComparisonIsAHandleThatGoesOn() {
        boolean[] interrupt = {true};
        Metric interrupting = Metric.of("interrupting", snapshot -> {
            if (interrupt[0]) Thread.currentThread().interrupt();
            return 0;
        });
        Comparison compared = Experiment.compare(SMALL.metric(interrupting).klAdam(), SMALL.gossipSgd());
        compared.run(5);
        assertTrue(Thread.interrupted(), "the thread stays interrupted");
        assertEquals(
                List.of(0, 0),
                compared.runs().values().stream().map(Run::rounds).toList());
        compared.close();
    }

    @Test
    void onOneWayLinksPushSumNeedsNothingElse() {
        Experiment oneWay = Experiment.on(Topology.directedRing(4))
                .data(new Digits(200, 100, 0))
                .batch(8)
                .algorithm(new PushSum());
        assertEquals(MixingMatrix.columnStochastic(Topology.directedRing(4)), oneWay.mixing());
        assertTrue(oneWay.topologyChart().json().contains("directions"));
        try (Run run = oneWay.run(3)) {
            assertEquals(3 * 4, run.history().last().messages());
        }
    }

    @Test
    void anExperimentCanBePutOnAnotherGraph() {
        Experiment ring = Experiment.ring(4).dirichlet(0.5).klAdam();
        assertEquals(
                "Experiment.on(Topology.tree(6, 2)).dirichlet(0.5).klAdam()",
                ring.topology(Topology.tree(6, 2)).toString());
        Experiment oneWay = ring.topology(Topology.directedRing(4));
        assertTrue(oneWay.mixing().columnsSumToOne());
        assertEquals(ring.toString(), oneWay.topology(Topology.ring(4)).toString());
        assertEquals(
                "Experiment.star(4).mixing(new UniformWeights()).gossipSgd()",
                Experiment.ring(4)
                        .mixing(new UniformWeights())
                        .topology(Topology.star(4))
                        .toString());
        Task three = Quadratic.of(new double[][] {{1}, {1}, {1}}, new double[][] {{1}, {2}, {3}});
        refused(
                "task(task) needs a task for 4 clients, got one for 3",
                () -> Experiment.ring(3).task(three).topology(Topology.ring(4)));
        refused("topology(...) needs a value, got null", () -> ring.topology((Topology) null));
        refused(
                "data(source) needs at least one training example per client, got 200 for 201 clients;"
                        + " with partition(new SharedExamples(20)) clients share examples",
                () -> SMALL.topology(Topology.ring(201)));
        refused(
                "mixing(matrix) needs weights on this experiment's Topology.ring(5), got weights on"
                        + " Topology.ring(4); Experiment.on(matrix.topology()) begins one on that graph",
                () -> ring.mixing(MixingMatrix.uniform(ring.topology())).topology(Topology.ring(5)));
    }

    @Test
    void consensusOnlyGoesWithEveryGraph() {
        Experiment eight = Experiment.ring(8).consensusOnly();
        assertEquals(Experiment.ring(16).consensusOnly(), eight.topology(Topology.ring(16)));
    }
}
