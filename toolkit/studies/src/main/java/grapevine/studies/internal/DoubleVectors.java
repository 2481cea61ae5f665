package grapevine.studies.internal;

/** Checks and arithmetic for vectors that are plain arrays. */
public final class DoubleVectors {

    private DoubleVectors() {}

    /**
     * A copy of at least one finite number.
     *
     * @param needs the beginning of the error, such as {@code from(start) needs a start}
     */
    public static double[] checked(String needs, double[] numbers) {
        if (numbers == null || numbers.length == 0)
            throw new IllegalArgumentException(needs + " of at least 1 number, got " + (numbers == null ? null : 0));
        return checked(needs, numbers, numbers.length);
    }

    /** A copy of exactly this many finite numbers. */
    public static double[] checked(String needs, double[] numbers, int length) {
        if (numbers == null || numbers.length != length)
            throw new IllegalArgumentException(
                    needs + " of length " + length + ", got " + (numbers == null ? null : "length " + numbers.length));
        for (int k = 0; k < length; k++)
            if (!Double.isFinite(numbers[k]))
                throw new IllegalArgumentException(needs + " of finite numbers, got " + numbers[k] + " at index " + k);
        return numbers.clone();
    }

    /** A new vector, a + factor b. */
    public static double[] plus(double[] a, double factor, double[] b) {
        double[] sum = new double[a.length];
        for (int k = 0; k < a.length; k++) sum[k] = a[k] + factor * b[k];
        return sum;
    }

    /** Replaces the numbers by their softmax, and returns the same array. */
    public static double[] softmax(double[] logits) {
        double largest = logits[0], sum = 0;
        for (double logit : logits) largest = Math.max(largest, logit); // keeps exp finite
        for (int k = 0; k < logits.length; k++) {
            logits[k] = StrictMath.exp(logits[k] - largest); // the same bits on all processors
            sum += logits[k];
        }
        for (int k = 0; k < logits.length; k++) logits[k] /= sum;
        return logits;
    }
}
