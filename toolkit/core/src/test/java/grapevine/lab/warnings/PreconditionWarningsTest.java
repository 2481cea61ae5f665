package grapevine.lab.warnings;

import static grapevine.fixtures.StandardError.warningsOf;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.types.DataType;
import grapevine.Divergence;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.algorithms.D2;
import grapevine.algorithms.FedAvg;
import grapevine.algorithms.FedNova;
import grapevine.algorithms.GradientTracking;
import grapevine.algorithms.Monna;
import grapevine.algorithms.ParallelSgd;
import grapevine.algorithms.PushSum;
import grapevine.algorithms.Scaffold;
import grapevine.channel.Choco;
import grapevine.channel.Qsgd;
import grapevine.channel.Quantized;
import grapevine.channel.RandomK;
import grapevine.channel.TopK;
import grapevine.consensus.Bucketing;
import grapevine.consensus.CoordinateMedian;
import grapevine.consensus.FlagAggregator;
import grapevine.consensus.GeometricMedian;
import grapevine.consensus.Krum;
import grapevine.consensus.NearestNeighbours;
import grapevine.consensus.TrimmedMean;
import grapevine.consensus.WeightedMean;
import grapevine.core.Algorithm;
import grapevine.core.Attack;
import grapevine.core.Compression;
import grapevine.core.Consensus;
import grapevine.core.Round;
import grapevine.graph.RandomEdges;
import grapevine.graph.RandomRegular;
import grapevine.graph.Topology;
import grapevine.tasks.Quadratic;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Warnings that follow from what defences and compressions declare. */
class PreconditionWarningsTest {
    private static final Experiment RING = Experiment.ring(8).task(bowls()),
            COMPLETE = RING.topology(Topology.complete(8)),
            SERVER = RING.topology(Topology.federated(8, 8)).algorithm(new FedAvg(0.1));

    private static Quadratic bowls() {
        SplittableRandom random = new SplittableRandom(0);
        double[][] curvatures = new double[8][], centres = new double[8][];
        Arrays.setAll(curvatures, i -> random.doubles(20, 0.5, 1).toArray());
        Arrays.setAll(centres, i -> random.doubles(20, -1, 3).toArray());
        return Quadratic.of(curvatures, centres);
    }

    private static String said(Experiment experiment) {
        return said(experiment, 2);
    }

    private static String said(Experiment experiment, int rounds) {
        return String.join("\n", warningsOf(() -> experiment.run(rounds).close()));
    }

    private static void says(String part, Experiment experiment) {
        String said = said(experiment);
        assertTrue(said.contains(part), said);
    }

    private static Experiment compressed(Experiment experiment, Compression compression) {
        return experiment.channel(c -> c.compress(compression));
    }

    record Huge() implements Attack {
        @Override
        public NDArray forge(NDArray own, NDArray honest, RandomGenerator random) {
            return own.zerosLike().add(1e30);
        }
    }

    record OwnDefence() implements Consensus {
        @Override
        public NDList merge(NDList parts, NDArray weights) {
            return new TrimmedMean(2).merge(parts, weights);
        }

        @Override
        public int toleratedAttackers(int rows) {
            return 2;
        }
    }

    @Test
    void aDefenceWarnsFromOneAttackerAboveItsLimit() {
        Map.<Consensus, Integer>of(
                        new TrimmedMean(2),
                        2,
                        new Krum(1),
                        1,
                        new NearestNeighbours(2),
                        2,
                        new CoordinateMedian(),
                        3,
                        new GeometricMedian(),
                        3,
                        new FlagAggregator(),
                        3,
                        new Bucketing(),
                        1,
                        new OwnDefence(),
                        2)
                .forEach((defence, most) -> {
                    for (Experiment network : List.of(COMPLETE, SERVER)) {
                        assertEquals("", said(network.consensus(defence).attack(most, new Huge()), 0));
                        String said = said(network.consensus(defence).attack(most + 1, new Huge()), 0);
                        assertTrue(said.contains("withstands " + most), said);
                    }
                });
        says("Monna withstands 2 attackers", COMPLETE.algorithm(new Monna(2)).attack(3, new Huge()));
        assertEquals(
                "warning: consensus(new TrimmedMean(2)) withstands 2 attackers among 8 clients, but the server has 3 among its 8.",
                said(SERVER.consensus(new TrimmedMean(2)).attack(3, new Huge()), 0));
        assertEquals(
                "", said(SERVER.consensus(new Bucketing(2, new WeightedMean())).attack(7, new Huge()), 0));
    }

    @Test
    @Tag("slow")
    void aMedianWarnsForJustTheSeedsInWhichItBreaks() {
        Experiment sampled = Experiment.federated(30, 3)
                .algorithm(new FedAvg(0.1))
                .task(Quadratic.of(
                        Collections.nCopies(30, new double[] {1}).toArray(double[][]::new), new double[30][1]));
        for (Experiment network : List.of(RING, sampled, RING.availability(a -> a.crash(5, 3)))) {
            Set<Boolean> seen = new HashSet<>();
            for (int seed = 0; seed < 12; seed++) {
                Experiment attacked =
                        network.seed(seed).consensus(new CoordinateMedian()).attack(2, new Huge());
                try (Run run = attacked.evaluateEvery(100).run(network.equals(sampled) ? 100 : 10)) {
                    boolean broken = run.value("loss") > 1e9;
                    assertEquals(broken, said(attacked).contains("withstands"), attacked.toString());
                    seen.add(broken);
                }
            }
            assertEquals(Set.of(true, false), seen);
        }
    }

    @Test
    void attackersCountOnlyInTheRoundsOfTheirAttack() {
        Experiment defended = COMPLETE.consensus(new CoordinateMedian());
        Experiment shrinking = defended.availability(a -> a.crash(5, 6, 7)); // three of six are too many
        Attack attack = new Huge().by(0, 1, 2);
        assertEquals("", said(shrinking.attack(3, attack.untilRound(5))));
        says("among its 6 in round 5.", shrinking.attack(3, attack.untilRound(6)));
        says("among its 6 in round 500.", shrinking.attack(3, attack.fromRound(500)));
    }

    /** Without momentum, MoNNA is gossip SGD with its defence. */
    @Test
    void aDefenceInsideAnAlgorithmNeedsEnoughRowsOnlyWithoutAbsences() {
        Experiment churning = COMPLETE.availability(a -> a.churn(0.3)),
                monna = churning.algorithm(new Monna(0.1, 0, 1));
        try (Run inside = monna.run(5);
                Run beside = churning.gossipSgd(0.1)
                        .consensus(new NearestNeighbours(1))
                        .run(5)) {
            for (int i = 0; i < 8; i++) assertArrayEquals(beside.models()[i], inside.models()[i], 1e-12);
        }
        assertEquals("", said(monna.graphs(new RandomRegular(4))));
        assertThrows(IllegalArgumentException.class, () -> said(monna.graphs(new RandomEdges(0.1))));
    }

    /** It sends an integer in every round, and its model in every second one. */
    record LateModel() implements Algorithm<LateModel.State> {
        record State(NDArray models) implements Algorithm.State {}

        @Override
        public State init(NDArray X) {
            return new State(X);
        }

        @Override
        public State step(State state, Round round) {
            NDArray X = state.models();
            var ages = round.messages()
                    .named("age")
                    .received(new NDList(X.zerosLike().toType(DataType.INT32, false)));
            assertEquals(X.size(0), ages.size());
            return round.local().t() % 2 == 0
                    ? state
                    : new State(round.messages().named("model").mix(X));
        }
    }

    @Test
    void compressionHasAnEffectOnAModelThatIsFirstSentInALaterRound() {
        assertEquals("", said(compressed(RING.algorithm(new LateModel()), new Quantized(8))));
    }

    record MeanOfOnePart() implements Consensus {
        @Override
        public NDList merge(NDList parts, NDArray weights) {
            return new NDList(parts.singletonOrThrow().mul(weights).sum(new int[] {1}));
        }
    }

    @Test
    void aServersDefenceGetsOnePartAtATimeAlsoInTheChecksBeforeARun() {
        for (Experiment plain : List.of(SERVER.algorithm(new FedNova(0.1)), SERVER.algorithm(new Scaffold(0.1))))
            try (Run mean = plain.run(3);
                    Run own = plain.consensus(new MeanOfOnePart()).run(3)) {
                assertArrayEquals(mean.models()[0], own.models()[0], 1e-12);
            }
    }

    /** Its error is 9 times what it compresses. */
    record Overshoot() implements Compression {
        @Override
        public NDArray sent(NDArray A, NDArray known) {
            return A.mul(10);
        }

        @Override
        public long bytes(long width, DataType type, boolean first) {
            return width;
        }

        @Override
        public double squaredError(long width) {
            return 81;
        }
    }

    @Test
    void aCompressorThatEnlargesTheErrorIsBlamedInsteadOfTheLearningRate() {
        Experiment diverging = compressed(RING, new Choco(new Overshoot(), 0.1));
        says("its error feedback may diverge at any learning rate", diverging);
        List<String> exploded = warningsOf(() -> diverging.run(20).close());
        assertTrue(exploded.get(1).endsWith("The compression may be the cause."), exploded.toString());
        Divergence divergence = assertThrows(Divergence.class, () -> diverging.run(1000));
        divergence.run().close();
        assertTrue(
                divergence.getMessage().contains("(the compressor does not shrink the error"), divergence.getMessage());
    }

    @Test
    void strongUnbiasedNoiseWarnsOnlyInModels() {
        RandomK tenth = new RandomK(0.1);
        says("new Choco(new RandomK(0.1), 0.1) shrinks the error", compressed(RING, tenth));
        says("shrinks the error", compressed(RING.algorithm(new PushSum()), tenth));
        for (Experiment sound : List.of(
                compressed(RING, new Choco(tenth, 0.1)),
                compressed(RING, new Qsgd(127)),
                compressed(SERVER, tenth),
                compressed(SERVER, new Quantized(1)),
                compressed(COMPLETE.algorithm(new ParallelSgd()), tenth))) assertEquals("", said(sound));
    }

    @Test
    @Tag("slow")
    void exactMethodsWarnOfJustTheCompressionsUnderWhichTheyMissTheOptimum() {
        Experiment d2 = RING.algorithm(new D2(0.1)), scaffold = SERVER.algorithm(new Scaffold(0.1));
        for (Experiment experiment : List.of(
                compressed(d2, new Choco(new Quantized(4), 0.5)),
                compressed(d2, new TopK(0.1)),
                compressed(RING.algorithm(new GradientTracking(0.1)), new Quantized(8)),
                compressed(scaffold, new Quantized(8)),
                compressed(scaffold, new RandomK(0.25)),
                compressed(scaffold, new Qsgd(7))))
            try (Run run = experiment.evaluateEvery(300).run(300)) {
                assertEquals(
                        run.value("error") > 1e-12, said(experiment).contains("not guaranteed"), experiment.toString());
            }
    }

    @Test
    void pushSumTrainingStillWarnsOfDuplicatesWhichInflateItsCounter() {
        says(
                "not guaranteed with duplicate(0.1).",
                RING.algorithm(new PushSum()).channel(c -> c.drop(0.1).duplicate(0.1)));
    }

    @Test
    void parallelSgdWarnsOfJustTheCompressionsThatSeparateItsModels() {
        Experiment rounded = compressed(COMPLETE.algorithm(new ParallelSgd()), new Quantized(8));
        for (Experiment experiment :
                List.of(rounded, compressed(rounded, new Qsgd(3)), compressed(rounded, new TopK(0.2))))
            try (Run run = experiment.run(10)) {
                assertEquals(
                        run.value("consensusDistance") > 1e-12,
                        !said(experiment).isEmpty(),
                        experiment.toString());
            }
    }
}
