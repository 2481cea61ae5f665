package grapevine.consensus;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.core.Consensus;
import grapevine.core.Engines;
import grapevine.core.traits.IgnoresRowOrder;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Operators against Byzantine clients, by hand. */
class RobustOperatorsTest {

    /** What one client makes of these rows, the first of which is its own, with equal weights. */
    static double[] merged(Consensus operator, double[]... rows) {
        try (NDManager manager = Engines.manager("Java")) {
            int r = rows.length;
            NDArray part = manager.create(rows).reshape(1, r, rows[0].length);
            NDArray weights =
                    manager.ones(new Shape(1, r, 1), part.getDataType()).div(r);
            return operator.merge(new NDList(part), weights).head().toDoubleArray();
        }
    }

    @Test
    void theCoordinateMedianIsTheMiddleNumberByNumber() {
        double[][] four = {{1, 8}, {9, 2}, {3, 4}, {5, -100}};
        assertArrayEquals(new double[] {4, 3}, merged(new CoordinateMedian(), four)); // (3 + 5)/2, (2 + 4)/2
    }

    @Test
    void krumTakesTheRowWithTheNearestNeighbours() {
        // two nearest of five, squared: 1: 1 + 9 = 10;  2: 1 + 4 = 5;  4: 4 + 9 = 13;  8: 16 + 36 = 52;  100: far
        double[][] five = {{8}, {1}, {2}, {4}, {100}};
        assertArrayEquals(new double[] {2}, merged(new Krum(1), five), 1e-12);
        assertArrayEquals(new double[] {1.5}, merged(new Krum(1, 2), five), 1e-12);
    }

    /** The least sum of distances to the corners of a convex quadrilateral is where its diagonals cross. */
    @Test
    void theGeometricMedianOfFourCornersIsWhereTheDiagonalsCross() {
        // from (0, 0) to (4, 4) along y = x, from (0, 3) to (6, 0) along y = 3 - x/2: x = 2
        double[][] corners = {{0, 0}, {0, 3}, {4, 4}, {6, 0}};
        assertArrayEquals(new double[] {2, 2}, merged(new GeometricMedian(200), corners), 1e-6);
        double[][] attacked = {{0, 0}, {1, 0}, {0, 1}, {1, 1}, {1e9, 1e9}};
        for (double x : merged(new GeometricMedian(), attacked)) assertEquals(0.75, x, 0.26);
    }

    @Test
    void theGeometricMedianLeavesARowOnOrNearWhichItStarts() {
        // on the diagonal, four pulls of cos a balance one: cos a = 1/4, so x = 7/16 - 9/16 / sqrt(15)
        double x = 7 / 16.0 - 9 / 16.0 / Math.sqrt(15);
        double[][] rows = {{0, 0, 0}, {1, -0.125, 0}, {1, -0.125, 0}, {-0.125, 1, 0}, {-0.125, 1, 0}};
        for (double offset : new double[] {0, 1e-5}) {
            rows[0][2] = offset;
            assertArrayEquals(new double[] {x, x, 0}, merged(new GeometricMedian(), rows), 1e-4);
        }
    }

    @Test
    void krumChoosesTheSameRowWhateverTheFirstIs() {
        for (double first : new double[] {100, 1e12, 1e300, Double.NEGATIVE_INFINITY, Double.NaN})
            assertArrayEquals(new double[] {2}, merged(new Krum(1), new double[][] {{first}, {8}, {1}, {2}, {4}}));
    }

    @Test
    void centredClippingMovesAClientByTheRadiusAtMost() {
        // from 1, pulls of 1, 2, 2 and 2, a fifth each
        assertArrayEquals(
                new double[] {2.4}, merged(new CentredClipping(2), new double[][] {{1}, {2}, {4}, {8}, {100}}), 1e-12);
        // 3-4-5: a pull of length 5 is clipped to 1, and half of it counts
        assertArrayEquals(
                new double[] {0.3, 0.4}, merged(new CentredClipping(1), new double[][] {{0, 0}, {3, 4}}), 1e-12);
    }

    @Test
    void theFlagAggregatorCountsDirectionsAndLeavesOthersOut() {
        // three point along the first axis and one against it: 3 - 1 of 4, times 1.5, the median length of 1 1 2 10
        double[][] along = {{1, 0}, {1, 0}, {2, 0}, {-10, 0}};
        assertArrayEquals(new double[] {0.75, 0}, merged(new FlagAggregator(1), along), 1e-9);
        // the median of directions stays with the three; the mean of squares would turn by some degrees
        double[] merged = merged(new FlagAggregator(1, 50), new double[][] {{1, 0}, {1, 0}, {1, 0}, {0.6, 0.8}});
        assertEquals(0, merged[1] / merged[0], 1e-3);
        double turned = merged(new FlagAggregator(1, 1), new double[][] {{1, 0}, {1, 0}, {1, 0}, {0.6, 0.8}})[1];
        assertEquals(true, turned > 0.1);
    }

    /** The subspaces are those of the authors' {@code flag_mean_iteration}, which has all 25 columns, from Y = 0. */
    @Test
    void theFlagAggregatorsRegulariserIsThatOfItsAuthors() {
        double[][] rows = {{3, 1, 0, 1, 0}, {2, 2, 1, 0, 0}, {4, 0, 1, 1, 1}, {1, 1, -1, 2, 0}, {0, -3, 4, 0, 5}};
        assertArrayEquals(
                new double[] {2.066313722, 0.340410278, 0.41917207, 0.63016893, 0.459786478},
                merged(new FlagAggregator(2, 3), rows),
                1e-8);
        assertArrayEquals(
                new double[] {1.400541174, 0.776045142, 0.330275761, -0.257736234, -0.352333786},
                merged(new FlagAggregator(2, 1).regularisation(16), rows),
                1e-8);
        assertArrayEquals(
                new double[] {0.811854924, 0.735264598, 0.090308031, -0.263390014, -0.484892775},
                merged(new FlagAggregator(2, 3).regularisation(64), rows),
                1e-8);
    }

    @Test
    void theRegulariserIgnoresEqualRowsAndThoseWithoutADirection() {
        FlagAggregator strongest = new FlagAggregator(2).regularisation(10_000);
        assertArrayEquals(new double[] {3, 4}, merged(strongest, new double[][] {{3, 4}, {3, 4}}), 1e-6);
        FlagAggregator some = new FlagAggregator(1).regularisation(4);
        assertArrayEquals(
                merged(some, new double[][] {{3, 1}, {1, 2}, {2, 2}}),
                merged(some, new double[][] {{3, 1}, {Double.NaN, 1}, {1, 2}, {0, 0}, {2, 2}}),
                1e-9);
    }

    @Test
    void whatCannotBeIsRefused() {
        refused("regularisation(lambda) needs 0 <= lambda <= 10000, got -1.0", () -> new FlagAggregator()
                .regularisation(-1));
        refused("CoordinateMedian() needs more than 2 rows to merge, got 2", () -> new CoordinateMedian().check(2));
        refused("GeometricMedian(8) needs more than 2 rows to merge, got 1", () -> new GeometricMedian().check(1));
        refused("Krum(1, 1) needs more than 4 rows to merge, got 4", () -> new Krum().check(4));
        refused("Krum(1, 9) needs more than 9 rows to merge, got 9", () -> new Krum(1, 9).check(9));
        refused("Krum(attackers, kept) needs attackers >= 1 and kept >= 1, got 1 and 0", () -> new Krum(1, 0));
        refused("GeometricMedian(iterations) needs iterations >= 1, got 0", () -> new GeometricMedian(0));
        refused("CentredClipping(radius) needs a finite radius > 0, got NaN", () -> new CentredClipping(Double.NaN));
        refused(
                "FlagAggregator(dimension, iterations) needs dimension >= 1 and iterations >= 1, got 0 and 5",
                () -> new FlagAggregator(0));
    }

    private static void refused(String message, Executable call) {
        assertEquals(
                message,
                assertThrows(IllegalArgumentException.class, call)
                        .getMessage()
                        .replace("; a client merges its own row and one per neighbour", ""));
    }

    /** Krum by its definition, for rows of one number. */
    private static double krum(double[] rows, int attackers) {
        ToDoubleFunction<Double> score = x -> Arrays.stream(rows)
                .map(y -> (x - y) * (x - y))
                .sorted()
                .limit(rows.length - attackers - 1L)
                .sum();
        return Arrays.stream(rows)
                .boxed()
                .min(Comparator.comparingDouble(score))
                .orElseThrow();
    }

    /** Ten groups of 200 rows are more than Krum scores at once. */
    @Test
    void krumFollowsItsDefinitionInEachOfManyLargeGroups() {
        double[] numbers =
                new SplittableRandom(0).doubles(2000).map(x -> x * x * x).toArray();
        try (NDManager manager = NDManager.newBaseManager("Java")) {
            NDArray rows = manager.create(numbers, new Shape(10, 200, 1));
            double[] merged = new Krum(30)
                    .merge(new NDList(rows), rows.zerosLike())
                    .head()
                    .toDoubleArray();
            for (int g = 0; g < 10; g++)
                assertEquals(krum(Arrays.copyOfRange(numbers, 200 * g, 200 * g + 200), 30), merged[g]);
        }
    }

    /** Krum that counts the groups of rows that it merges. */
    private record CountedKrum() implements Consensus, IgnoresRowOrder {
        static final AtomicLong GROUPS = new AtomicLong();

        @Override
        public NDList merge(NDList parts, NDArray weights) {
            GROUPS.addAndGet(weights.size(0));
            return new Krum(3).merge(parts, weights);
        }
    }

    @Test
    void theManyClientsOfACompleteGraphShareOneMerge() {
        double[] numbers = new SplittableRandom(0).doubles(100).map(x -> x * x).toArray();
        try (Run run = Experiment.complete(100)
                .consensusOnly(numbers)
                .consensus(new CountedKrum())
                .run(1)) {
            CountedKrum.GROUPS.set(0);
            run.run(1);
            assertEquals(1, CountedKrum.GROUPS.get());
            for (double[] model : run.models()) assertEquals(krum(numbers, 3), model[0], 1e-7);
        }
    }

    /** Keeps the client's own row, and leaves its promises as they are by default. */
    private record OwnRow() implements Consensus {
        @Override
        public NDList merge(NDList parts, NDArray weights) {
            return new NDList(parts.head().get(":, 0"));
        }
    }

    @Test
    void aUsersOperatorGetsEachClientsOwnRowFirstAlsoOnALargeCompleteGraph() {
        for (Experiment complete : List.of(
                Experiment.complete(100).consensusOnly(),
                Experiment.complete(3).model("mlp(64)").gossipSgd(0.1).differentStarts()))
            try (Run run = complete.consensus(new OwnRow()).run(0)) {
                double apart = run.value("consensusDistance");
                assertEquals(apart, run.run(1).value("consensusDistance"), 0.01 * apart);
            }
    }
}
