package grapevine.machine.vector;

import grapevine.machine.vector.LoopBody.Value;

/**
 * S-shaped functions for a {@link Loop}, with an error below 5e-7. They use only arithmetic, so all processors and both
 * forms of a loop give the same bits. Far from 0 they are exactly at their limits.
 *
 * <p>tanh(x) and erf(x / sqrt(2)) are x P(x^2) / Q(x^2), with polynomials that were fitted to the least largest relative
 * error on [0, 9] and [0, 5.6] by Lawson's algorithm.
 */
public final class SigmoidFunctions {
    private static final float[] TANH_P = {1, 0.13381027f, 0.0034955896f, 2.0609106e-5f, 1.3354692e-8f},
            TANH_Q = {1, 0.46714342f, 0.025876988f, 3.2856374e-4f, 7.7765714e-7f};
    private static final float[]
            ERF_P = {0.7978845f, 0.06785838f, 0.009354722f, 3.3786194e-4f, 1.2579592e-5f, 4.459467e-8f},
            ERF_Q = {1, 0.2517142f, 0.028677652f, 0.0018855017f, 7.334478e-5f, 1.179656e-6f};
    private static final float PEAK = (float) (1 / Math.sqrt(2 * Math.PI));

    private SigmoidFunctions() {}

    /** The hyperbolic tangent. */
    public static Value tanh(Value x) {
        return odd(x.clip(10), TANH_P, TANH_Q);
    }

    /** 1 / (1 + exp(-x)). */
    public static Value sigmoid(Value x) {
        return tanh(x.mul(Scalar.of(0.5f))).affine(0.5f, 0.5f);
    }

    /** The distribution function of N(0, 1). */
    public static Value normalCdf(Value x) {
        return odd(x.clip(6.5f), ERF_P, ERF_Q).affine(0.5f, 0.5f);
    }

    /** Its density, by exp(-2 z) = (1 - tanh z) / (1 + tanh z). */
    public static Value normalDensity(Value x) {
        Value t = tanh(x.mul(x).mul(Scalar.of(0.25f)));
        return t.affine(-PEAK, PEAK).div(t.affine(1, 1));
    }

    private static Value odd(Value x, float[] P, float[] Q) {
        Value square = x.mul(x);
        return x.mul(polynomial(square, P)).div(polynomial(square, Q)).clip(1);
    }

    /** Horner's rule; the constant comes first. */
    private static Value polynomial(Value x, float[] coefficients) {
        int degree = coefficients.length - 1;
        Value sum = x.affine(coefficients[degree], coefficients[degree - 1]);
        for (int k = degree - 2; k >= 0; k--) sum = sum.mul(x).affine(1, coefficients[k]);
        return sum;
    }
}
