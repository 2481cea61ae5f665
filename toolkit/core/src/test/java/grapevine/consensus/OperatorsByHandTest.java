package grapevine.consensus;

import static grapevine.consensus.RobustOperatorsTest.merged;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import grapevine.core.Averages;
import grapevine.core.Consensus;
import grapevine.core.Engines;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Operators with few rows, rows without a direction, and large models. */
class OperatorsByHandTest {
    @Test
    void krumWithTooFewRowsCountsAMinorityOfNeighboursAndStillLeavesOutTheAttackers() {
        // The two nearest give 2 the score 5, and 1 the score 10. With three, 4 would win.
        double[][] five = {{8}, {1}, {2}, {4}, {100}};
        assertArrayEquals(new double[] {2}, merged(new Krum(3), five), 1e-12);
        assertArrayEquals(new double[] {1.5}, merged(new Krum(3, 5), five), 1e-12);
    }

    @Test
    void aTrimmedMeanWithTooFewRowsIsTheMedian() {
        assertArrayEquals(new double[] {3}, merged(new TrimmedMean(3), new double[][] {{1}, {2}, {4}, {100}}), 1e-12);
    }

    @Test
    void aServerAveragesTheUploadsNearestToItsModelWithoutThatModel() {
        try (NDManager manager = Engines.manager("Java")) {
            NDArray rows = manager.create(new double[] {0, 100, 1, 2, 6}).reshape(1, 5, 1);
            NDList mean = new NearestNeighbours(1).mergeAtServer(new NDList(rows), rows.onesLike());
            assertArrayEquals(new double[] {3}, mean.head().toDoubleArray(), 1e-12);
        }
    }

    @Test
    void theFlagAggregatorIgnoresRowsWithoutADirection() {
        // 3 - 1 of 4 directions, times 1.5, the median length of 1 1 2 10
        for (double none : new double[] {0, Double.NaN, Double.POSITIVE_INFINITY, Float.MAX_VALUE}) {
            double[][] rows = {{1, 0}, {1, 0}, {none, 0}, {2, 0}, {-10, 0}};
            assertArrayEquals(new double[] {0.75, 0}, merged(new FlagAggregator(1), rows), 1e-9);
        }
    }

    @Test
    void theGeometricMedianIteratesAfterItsSmoothedStep() {
        // From (0, 0), the distances count as 3, 3 and 4, so the smoothed step ends at (z, z).
        double z = 12 / 11.0, a = 1 / Math.hypot(z, z), b = 1 / Math.hypot(3 - z, z), c = 1 / Math.hypot(z, 4 - z);
        assertArrayEquals(
                new double[] {3 * b / (a + b + c), 4 * c / (a + b + c)},
                merged(new GeometricMedian(1), new double[][] {{0, 0}, {3, 0}, {0, 4}}),
                1e-12);
    }

    /** Two clients with the weights 1/2, as the engines average large models. */
    private record Halves() implements Averages {
        @Override
        public NDArray mean(NDArray A) {
            return A.zerosLike().add(A.mean());
        }

        @Override
        public Optional<NDList> moments(NDArray A) {
            return Optional.of(new NDList(mean(A), A.sub(mean(A)).square()));
        }

        @Override
        public Optional<NDArray> differences(NDArray A, double exponent) {
            NDArray toOther = mean(A).sub(A).mul(2);
            return Optional.of(toOther.sign().mul(toOther.abs().pow(exponent)).div(2));
        }
    }

    /** What the first of two clients gets, part by part, if they have the parts (0, 1) and (16, 9). */
    private static void assertMergedAtOnce(Consensus operator, double... expected) {
        try (NDManager manager = Engines.manager("Java")) {
            NDList parts =
                    new NDList(manager.create(new double[][] {{0}, {16}}), manager.create(new double[][] {{1}, {9}}));
            double[] first = operator.merge(parts, new Halves()).orElseThrow().stream()
                    .mapToDouble(part -> part.getDouble(0, 0))
                    .toArray();
            assertArrayEquals(expected, first, 1e-12, operator.toString());
        }
    }

    @Test
    void allClientsAtOnceGetWhatTheEquationsSay() {
        assertMergedAtOnce(new WeightedMean(), 8, 5);
        assertMergedAtOnce(new Coupling(0.75), 2, Math.sqrt(2)); // half the root of each difference
        assertMergedAtOnce(Geometry.EUCLIDEAN, 8, 1, 0);
        assertMergedAtOnce(Geometry.FORWARD_KL, 8, 5, 64);
        assertMergedAtOnce(Geometry.REVERSE_KL, 1.6, 1.8, 0); // the mean precision is 5/9
        assertMergedAtOnce(Geometry.WASSERSTEIN2, 8, 4, 0);
    }

    @Test
    void aGeometryPromisesWhatItsBarycenterDoes() { // which decides whether a server merges once for all
        for (Geometry geometry : Geometry.values())
            assertEquals(geometry.barycenter().promises(), geometry.promises());
    }
}
