package grapevine.machine.rows;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import grapevine.core.Engines;
import grapevine.fixtures.TestEngines.EngineSource;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DifferenceSumsTest {
    /** 0-1 has two different weights, 0-2 and 3-1 go one way, and 2 has lost the message of 1. */
    private static final int[][] COLUMNS = {{0, 1, 2}, {0, 1, 2}, {1, 2}, {1, 3}};

    private static final double[][] WEIGHTS = {{0.5, 0.3, 0.2}, {0.1, 0.5, 0.4}, {0, 1}, {0.6, 0.4}};

    private static double phi(double z, double exponent) {
        return Math.signum(z) * Math.pow(Math.abs(z), exponent);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, 0.02, 0.2, 0.5, 0.8, 1, 1.4, 2, 3})
    void aPowerIsRightToTheLastPlacesOfAFloat(double exponent) {
        SplittableRandom random = new SplittableRandom(1);
        float[] z = new float[20_000];
        for (int x = 1; x < z.length; x++) z[x] = (float) Math.scalb(random.nextDouble(-1, 1), random.nextInt(-20, 20));
        float[] powers = z.clone();
        SignedPower.of(exponent).apply(powers, z.length);
        for (int x = 0; x < z.length; x++) {
            double expected = phi(z[x], exponent);
            assertEquals(expected, powers[x], 4e-7 * Math.abs(expected));
        }
    }

    @Test
    void aPowerOfWhatIsNotFiniteIsNotFinite() {
        float[] z = {Float.NaN, Float.POSITIVE_INFINITY, Float.NEGATIVE_INFINITY};
        SignedPower.of(0.5).apply(z, z.length);
        for (float power : z) assertFalse(Float.isFinite(power));
    }

    @ParameterizedTest
    @EngineSource({"PyTorch", "MXNet"})
    void eachRowGetsItsOwnWeightsAlsoOnOneWayLinks(String engine) {
        int d = 2500;
        SplittableRandom random = new SplittableRandom(2);
        float[] a = new float[4 * d], expected = new float[4 * d];
        for (int x = 0; x < a.length; x++) a[x] = random.nextFloat();
        for (int i = 0; i < 4; i++)
            for (int k = 0; k < COLUMNS[i].length; k++)
                for (int x = 0; x < d; x++)
                    expected[i * d + x] += (float) (WEIGHTS[i][k] * phi(a[COLUMNS[i][k] * d + x] - a[i * d + x], 0.3));
        try (NDManager manager = Engines.manager(engine)) {
            NDArray A = manager.create(a, new Shape(4, d));
            DifferenceSums sums = new DifferenceSums(COLUMNS, WEIGHTS);
            assertArrayEquals(expected, sums.of(A, 0.3).orElseThrow().toFloatArray(), 3e-7f);
            assertTrue(sums.of(A, 3.5).isEmpty());
            assertTrue(sums.of(A.toType(DataType.FLOAT64, false), 0.3).isEmpty());
        }
    }
}
