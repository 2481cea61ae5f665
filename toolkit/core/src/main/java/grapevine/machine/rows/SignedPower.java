package grapevine.machine.rows;

/**
 * sign(z) |z|^e in single precision, from two tables: with z = 2^k m, it is 2^(k e) times m^e, which is interpolated.
 * That is within three units in the last place, and several times as fast as an engine's power. Denormal numbers count
 * as zero, and those that are not finite give NaN.
 */
final class SignedPower {
    /** With higher exponents, m^e curves too much between two entries. */
    public static final double MOST = 3;

    private static final int MANTISSA = 23, LOW = 12; // bits of m, and those of them that are interpolated
    private static final int SCALES = 1 << (Integer.SIZE - MANTISSA), STEPS = 1 << (MANTISSA - LOW);
    private static volatile SignedPower last = new SignedPower(1);

    private final double exponent;
    private final float[] scales = new float[SCALES]; // by sign and k
    private final float[] values = new float[STEPS], slopes = new float[STEPS]; // by the high bits of m

    private SignedPower(double exponent) {
        this.exponent = exponent;
        for (int k = 1; k < SCALES / 2; k++) {
            scales[k] =
                    k == SCALES / 2 - 1 ? Float.NaN : (float) StrictMath.pow(2, (k - Float.MAX_EXPONENT) * exponent);
            scales[SCALES / 2 + k] = -scales[k];
        }
        double here = 1;
        for (int step = 0; step < STEPS; step++) {
            double next = StrictMath.pow(1 + (step + 1.0) / STEPS, exponent);
            values[step] = (float) here;
            slopes[step] = (float) ((next - here) / (1 << LOW));
            here = next;
        }
    }

    /** The power with an exponent from 0 to {@link #MOST}. The tables of the last one are kept. */
    public static SignedPower of(double exponent) {
        SignedPower known = last;
        if (known.exponent == exponent) return known;
        SignedPower made = new SignedPower(exponent);
        last = made;
        return made;
    }

    /** Replaces the first {@code count} numbers by their powers. */
    public void apply(float[] z, int count) {
        if (exponent == 1) return;
        for (int x = 0; x < count; x++) {
            int bits = Float.floatToRawIntBits(z[x]);
            int step = (bits >>> LOW) & (values.length - 1); // masks by the lengths save the checks of the bounds
            float power = values[step] + slopes[(bits >>> LOW) & (slopes.length - 1)] * (bits & ((1 << LOW) - 1));
            z[x] = scales[(bits >>> MANTISSA) & (scales.length - 1)] * power;
        }
    }
}
