package grapevine.data.formats;

/** IEEE 754 binary16, which Java 17 lacks: a sign, 5 bits of exponent, 10 of fraction. */
public final class Float16 {
    private Float16() {}

    /** The exact value of these bits. */
    public static float toFloat(short bits) {
        int exponent = (bits >> 10) & 0x1f, fraction = bits & 0x3ff;
        float magnitude =
                switch (exponent) {
                    case 0 -> fraction * 0x1p-24f;
                    case 0x1f -> fraction == 0 ? Float.POSITIVE_INFINITY : Float.NaN;
                    default -> Float.intBitsToFloat(((exponent - 15 + 127) << 23) | (fraction << 13));
                };
        return bits < 0 ? -magnitude : magnitude;
    }
}
