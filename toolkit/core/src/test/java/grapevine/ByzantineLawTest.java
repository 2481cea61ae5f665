package grapevine;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import grapevine.algorithms.Bristle;
import grapevine.algorithms.FoolsGold;
import grapevine.algorithms.GossipSgd;
import grapevine.algorithms.Monna;
import grapevine.algorithms.ParallelSgd;
import grapevine.algorithms.SybilWall;
import grapevine.attacks.GaussianNoise;
import grapevine.consensus.Barycenter;
import grapevine.consensus.Bucketing;
import grapevine.consensus.CentredClipping;
import grapevine.consensus.CoordinateMedian;
import grapevine.consensus.Coupling;
import grapevine.consensus.FlagAggregator;
import grapevine.consensus.GeometricMedian;
import grapevine.consensus.Krum;
import grapevine.consensus.NearestNeighbours;
import grapevine.consensus.TrimmedMean;
import grapevine.consensus.WeightedMean;
import grapevine.core.Attack;
import grapevine.core.Consensus;
import grapevine.core.Engines;
import grapevine.core.Promise;
import grapevine.data.Dataset;
import grapevine.data.Samples;
import grapevine.fixtures.TestEngines;
import grapevine.fixtures.TestSize;
import grapevine.graph.Topology;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The law of every defence: up to f rows that are huge, infinite, NaN or identical, in any position, leave the result
 * near the honest ones.
 */
class ByzantineLawTest {
    private static final int F = 2;
    private static final int WIDTH = 6;
    private static final List<Consensus> OPERATORS = List.of(
            new CentredClipping(1),
            new CoordinateMedian(),
            new FlagAggregator(3),
            new GeometricMedian(),
            new Krum(F),
            new Krum(F, 5),
            new NearestNeighbours(F),
            new TrimmedMean(F));

    private static final Consensus BUCKETS = new Bucketing(); // needs twice the rows

    /** All attackers send the same row, filled with this value. */
    record Constant(double value) implements Attack {
        @Override
        public NDArray forge(NDArray own, NDArray honest, RandomGenerator random) {
            return own.zerosLike().add(value);
        }
    }

    /** An honest row but for its last number. */
    record LastNumber(double value) implements Attack {
        @Override
        public NDArray forge(NDArray own, NDArray honest, RandomGenerator random) {
            double[] change = new double[(int) own.getShape().get(1)];
            change[change.length - 1] = value;
            return own.add(own.getManager().create(change).toType(own.getDataType(), false));
        }
    }

    /** A multiple of an honest row, which as a classifier predicts the same. */
    record Scaled(double factor) implements Attack {
        @Override
        public NDArray forge(NDArray own, NDArray honest, RandomGenerator random) {
            return own.mul(factor);
        }
    }

    private static final List<Attack> EXTREME = List.of(
            new GaussianNoise(1e18),
            new Constant(1e6),
            new Constant(Double.POSITIVE_INFINITY),
            new Constant(Double.NaN),
            new LastNumber(Double.NaN),
            new Scaled(1e18));
    private static final List<Attack> OTHERS = List.of(
            new GaussianNoise(1e38),
            new GaussianNoise(1e300),
            new GaussianNoise(3e-23), // the squares underflow
            new Constant(0),
            new Constant(-5),
            new Constant(6e18), // the squared length is finite, twice that is not
            new Constant(Double.NEGATIVE_INFINITY),
            new LastNumber(-3e38));

    @Test
    void theLawCoversEveryOperatorThatIsNoAverage() {
        assertEquals(
                new ClassFileImporter()
                                .withImportOption(new ImportOption.DoNotIncludeTests())
                                .importPackages("grapevine.consensus")
                                .stream()
                                .filter(type -> type.isRecord() && type.isAssignableTo(Consensus.class))
                                .filter(type -> Stream.of(Barycenter.class, WeightedMean.class, Coupling.class)
                                        .noneMatch(type::isAssignableTo))
                                .map(JavaClass::getName)
                                .collect(toSet()),
                Stream.concat(OPERATORS.stream(), Stream.of(BUCKETS))
                        .map(operator -> operator.getClass().getName())
                        .collect(toSet()));
    }

    static Stream<Arguments> operators() {
        return TestSize.oneForEach(Stream.concat(OPERATORS.stream(), Stream.of(BUCKETS))
                .flatMap(operator -> TestEngines.ALL.stream().map(engine -> Arguments.of(operator, engine))));
    }

    @ParameterizedTest
    @MethodSource("operators")
    @Tag("slow")
    void aRobustOperatorStaysNearTheHonestRows(Consensus operator, String engine) {
        int fewest = operator.equals(BUCKETS) ? 4 * F + 1 : 2 * F + 1;
        for (DataType type : List.of(DataType.FLOAT32, DataType.FLOAT64))
            for (int rows : new int[] {fewest, fewest + 3}) // the first is what dropped messages may leave
            for (Attack attack :
                        Stream.concat(EXTREME.stream(), OTHERS.stream()).toList())
                    try (NDManager manager = Engines.manager(engine)) {
                        NDArray received = manager.create(inEveryPosition(operator, attack, rows))
                                .reshape(-1, rows, WIDTH)
                                .toType(type, false);
                        NDArray weights = manager.ones(
                                        new Shape(received.getShape().get(0), rows, 1), type)
                                .div(rows);
                        NDArray merged =
                                operator.merge(new NDList(received), weights).head();
                        for (double number :
                                merged.toType(DataType.FLOAT64, false).toDoubleArray())
                            assertEquals(
                                    5,
                                    number,
                                    tolerance(operator, rows),
                                    () -> attack + ", " + rows + " rows of " + type);
                    }
    }

    /** Honest numbers are within 0.25 of 5. The Flag Aggregator gives an attacker the pull of one honest row. */
    private static double tolerance(Consensus operator, int rows) {
        return operator instanceof FlagAggregator ? 5.25 * (1 + Math.sqrt(WIDTH)) * F / rows : 0.75;
    }

    /** Groups of rows, one for each way to place one or two attackers. Only a server's first row can be forged. */
    private static double[][] inEveryPosition(Consensus operator, Attack attack, int rows) {
        RandomGenerator random = new SplittableRandom(rows);
        List<double[]> all = new ArrayList<>();
        try (NDManager manager = Engines.manager("Java")) {
            for (int first = operator.promises().contains(Promise.OWN_LIKE_OTHERS) ? 0 : 1; first < rows; first++)
                for (int second = first; second < rows; second++)
                    for (int row = 0; row < rows; row++) {
                        NDArray honest =
                                manager.create(random.doubles(WIDTH, 4.75, 5.25).toArray(), new Shape(1, WIDTH));
                        NDArray sent = row == first || row == second ? attack.forge(honest, honest, random) : honest;
                        all.add(sent.toDoubleArray());
                    }
        }
        return all.toArray(double[][]::new);
    }

    static Stream<Experiment> defences() {
        Experiment dropping = Experiment.complete(10).gossipSgd(0.5).channel(c -> c.drop(0.1));
        return Stream.concat(
                defencesOn(Topology.complete(7), Topology.federated(10, 7)),
                Stream.of(dropping.consensus(new Krum(F, 8))));
    }

    private static Stream<Experiment> defencesOn(Topology... graphs) {
        List<Experiment> all = new ArrayList<>();
        for (Topology graph : graphs) {
            Experiment base = Experiment.on(graph).gossipSgd(0.5);
            boolean everybody = graph.participants() == 0 || graph.participants() == graph.clients();
            for (Consensus operator : OPERATORS)
                if (everybody || operator.promises().contains(Promise.OWN_LIKE_OTHERS))
                    all.add(
                            everybody && operator instanceof FlagAggregator
                                    ? base.algorithm(new ParallelSgd(0.5)).consensus(operator)
                                    : base.consensus(operator));
            if (everybody)
                Stream.of(
                                new Monna(0.5, 0.5, F),
                                new SybilWall(0.5),
                                new SybilWall(0.5, 0, false),
                                new FoolsGold(0.5),
                                new Bristle(0.5, 1))
                        .forEach(algorithm -> all.add(base.algorithm(algorithm)));
        }
        return all.stream();
    }

    /** Operators meet every attack in their own law, so here the attacks take turns; algorithms that defend meet all. */
    static Stream<Arguments> attackedRuns() {
        return Stream.concat(
                TestSize.oneForEach(defences()
                        .filter(ByzantineLawTest::defendsByOperator)
                        .flatMap(ByzantineLawTest::underEachAttack)),
                defences().filter(defence -> !defendsByOperator(defence)).flatMap(ByzantineLawTest::underEachAttack));
    }

    private static boolean defendsByOperator(Experiment defence) {
        return defence.setup().algorithm() instanceof GossipSgd;
    }

    private static Stream<Arguments> underEachAttack(Experiment defence) {
        return EXTREME.stream().map(attack -> Arguments.of(defence, attack));
    }

    @ParameterizedTest
    @MethodSource("attackedRuns")
    @Tag("slow")
    void aDefendedRunLearnsUnderExtremeMessages(Experiment defence, Attack attack) {
        Dataset blobs = new Dataset("blobs", List.of(3), List.of("a", "b", "c"), blobs(1), blobs(2));
        long seed = EXTREME.indexOf(attack); // chooses the attackers
        try (Run run = defence.data(blobs)
                .model("softmax")
                .attack(F, defence.toString().contains("ParallelSgd") ? attack.onUpdates() : attack)
                .seed(seed)
                .evaluateEvery(8)
                .run(8)) {
            double largest = Arrays.stream(run.models())
                    .flatMapToDouble(Arrays::stream)
                    .map(Math::abs)
                    .max()
                    .orElseThrow();
            assertTrue(
                    run.accuracy() > 0.9 && largest < 10,
                    defence + ", " + attack + ": accuracy " + run.accuracy() + ", largest weight " + largest);
        }
    }

    @Test
    @Tag("long")
    void aDefendedRunAlsoLearnsOnAnIrregularGraphAndWithAServerForAll() {
        defencesOn(Topology.erdosRenyi(10, 0.85, 1), Topology.federated(7, 7))
                .forEach(defence -> EXTREME.forEach(attack -> aDefendedRunLearnsUnderExtremeMessages(defence, attack)));
    }

    /** Three classes, each around one axis. */
    private static Samples blobs(long seed) {
        RandomGenerator random = new SplittableRandom(seed);
        int[] labels = IntStream.range(0, 300).map(i -> i % 3).toArray();
        float[] features = new float[3 * labels.length];
        for (int k = 0; k < features.length; k++)
            features[k] = (float) random.nextGaussian(labels[k / 3] == k % 3 ? 3 : -1, 0.5);
        return new Samples(features, labels);
    }
}
