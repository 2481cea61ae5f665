package grapevine.core.measures;

/**
 * Compares a computed number with a threshold that the user typed. A number that only rounding keeps from the threshold
 * equals it: the mean of six accuracies of 0.7 is 0.6999999999999998, and 0.7 in float32 is 0.699999988.
 */
public final class Thresholds {
    private static final double ROUNDING = 1e-12; // relative; it covers a sum of ten thousand terms

    private Thresholds() {}

    /** False for NaN. */
    public static boolean atLeast(double number, double threshold) {
        return number >= threshold || equal(number, threshold);
    }

    /** False for NaN. */
    public static boolean atMost(double number, double threshold) {
        return number <= threshold || equal(number, threshold);
    }

    public static boolean above(double number, double threshold) {
        return number > threshold && !equal(number, threshold);
    }

    public static boolean below(double number, double threshold) {
        return number < threshold && !equal(number, threshold);
    }

    private static boolean equal(double number, double threshold) {
        boolean whole = threshold == Math.rint(threshold); // a large count is not its nearest float
        return near(number, threshold) || (!whole && near(number, (float) threshold));
    }

    private static boolean near(double number, double threshold) {
        return Double.isFinite(threshold) && Math.abs(number - threshold) <= ROUNDING * Math.abs(threshold);
    }
}
