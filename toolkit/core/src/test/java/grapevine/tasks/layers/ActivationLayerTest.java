package grapevine.tasks.layers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.machine.vector.Arena;
import grapevine.machine.vector.Matrix;
import grapevine.tasks.layers.ActivationLayer.Function;
import java.util.Arrays;
import org.apache.commons.math3.special.Erf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Activations against their definitions in double precision, and their difference quotients. */
class ActivationLayerTest {
    private static final float A = 0.3f;

    private static double exact(Function function, double x) {
        return switch (function) {
            case RELU -> Math.max(x, 0);
            case LEAKY_RELU -> x > 0 ? x : A * x;
            case TANH -> Math.tanh(x);
            case SIGMOID -> 1 / (1 + Math.exp(-x));
            case SWISH -> x / (1 + Math.exp(-A * x));
            case GELU -> x * (1 + Erf.erf(x / Math.sqrt(2))) / 2;
            case GELU_TANH -> x * (1 + Math.tanh(Math.sqrt(2 / Math.PI) * (x + 0.044715 * x * x * x))) / 2;
        };
    }

    /** The values and the derivatives. */
    private static float[][] computed(Function function, float... x) {
        Arena arena = Arena.ofThread();
        int mark = arena.mark();
        Layer.Output output = new ActivationLayer(function, A)
                .forward(arena.matrix(1, x.length).set(x), new Pass(null, null, null, arena));
        float[] ones = new float[x.length];
        Arrays.fill(ones, 1);
        Matrix slopes = output.backward().apply(arena.matrix(1, x.length).set(ones));
        float[][] both = {output.value().toArray(), slopes.toArray()};
        arena.release(mark);
        return both;
    }

    @ParameterizedTest
    @EnumSource(Function.class)
    void valuesAndDerivativesAreRightToAFewMillionths(Function function) {
        float[] x = new float[16_000];
        for (int k = 0; k < x.length; k++) x[k] = (k - 7999.5f) / 100;
        float[][] found = computed(function, x);
        for (int k = 0; k < x.length; k++) {
            double slope = (exact(function, x[k] + 1e-5) - exact(function, x[k] - 1e-5)) / 2e-5;
            assertEquals(exact(function, x[k]), found[0][k], 5e-7 * Math.max(1, Math.abs(x[k])), "at " + x[k]);
            assertEquals(slope, found[1][k], 1e-5, "slope at " + x[k]);
        }
    }

    @ParameterizedTest
    @EnumSource(Function.class)
    void tinyAndHugeNumbersKeepTheirDigitsAndNaNStays(Function function) {
        float[] x = {-1e30f, -1e4f, -1e-20f, 1e-20f, 1e4f, 1e30f, Float.NaN};
        float[][] found = computed(function, x);
        for (int k = 0; k < 6; k++) {
            double y = exact(function, x[k]);
            assertEquals(y, found[0][k], 1e-6 * Math.abs(y), "at " + x[k]);
        }
        for (int k : new int[] {0, 1, 4, 5}) {
            double slope = (exact(function, 2.0 * x[k]) - exact(function, x[k])) / x[k];
            assertEquals(slope, found[1][k], 1e-7 * Math.abs(slope), "slope at " + x[k]);
        }
        assertTrue(Float.isNaN(found[0][6]));
    }
}
