package grapevine.core;

import grapevine.base.Records;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.function.DoubleFunction;
import java.util.stream.IntStream;
import org.apache.commons.math3.distribution.TDistribution;
import org.apache.commons.math3.stat.StatUtils;
import org.apache.commons.math3.util.FastMath;
import org.apache.commons.math3.util.MathArrays;

/**
 * A mean over seeds with its 95 % confidence interval, from Student's t distribution.
 *
 * <pre>{@code
 *   var gain = ConfidenceInterval.paired(new double[] {0.81, 0.84, 0.80}, new double[] {0.78, 0.80, 0.77});
 *   gain.above(0)       // holds
 * }</pre>
 *
 * @param mean NaN if nothing was measured
 * @param low the lower end; NaN for a single seed
 * @param high the upper end; NaN for a single seed
 */
public record ConfidenceInterval(double mean, double low, double high) {
    private static final double QUANTILE = 0.975;
    private static final double SMALL = 0.005, LARGE = 100; // between them, numbers have three decimals
    private static final int MORE_DIGITS = 3; // at most, before an exponent is shorter

    /** Rejects ends in the wrong order. */
    public ConfidenceInterval {
        if (low > high)
            throw new IllegalArgumentException(
                    "ConfidenceInterval(mean, low, high) needs low <= high, got " + low + " and " + high);
    }

    /** The interval for the mean of these independent measurements. If one is not finite, all its numbers are NaN. */
    public static ConfidenceInterval of(double... values) {
        Records.require(values != null, "of(values) needs numbers, got null");
        double mean = Arrays.stream(values).allMatch(Double::isFinite) ? StatUtils.mean(values) : Double.NaN;
        if (values.length < 2 || Double.isNaN(mean)) return new ConfidenceInterval(mean, Double.NaN, Double.NaN);
        double half = new TDistribution(null, values.length - 1).inverseCumulativeProbability(QUANTILE)
                * Math.sqrt(StatUtils.variance(values) / values.length);
        return new ConfidenceInterval(mean, mean - half, mean + half);
    }

    /** The interval for the mean of {@code first[k] - second[k]}, where both were measured with the k-th seed. */
    public static ConfidenceInterval paired(double[] first, double[] second) {
        Records.require(first != null && second != null, "paired(first, second) needs two arrays, got null");
        Records.require(
                first.length == second.length,
                "paired(first, second) needs a number per seed in both, got " + first.length + " and " + second.length);
        return of(MathArrays.ebeSubtract(first, second));
    }

    /**
     * The interval for a correlation that was measured once for each seed. It is computed from Fisher's z = atanh(r), so
     * it stays between -1 and 1. If one is exactly -1 or 1, or NaN, all its numbers are NaN.
     */
    public static ConfidenceInterval ofCorrelations(double... correlations) {
        Records.require(
                correlations != null && Arrays.stream(correlations).noneMatch(r -> Math.abs(r) > 1),
                "ofCorrelations(correlations) needs numbers from -1 to 1, got " + Arrays.toString(correlations));
        ConfidenceInterval z =
                of(Arrays.stream(correlations).map(FastMath::atanh).toArray());
        return new ConfidenceInterval(Math.tanh(z.mean), Math.tanh(z.low), Math.tanh(z.high));
    }

    /** The verdict on the claim that the true mean is above this number. */
    public Verdict above(double threshold) {
        Records.require(Double.isFinite(threshold), "a verdict needs a finite threshold, got " + threshold);
        if (Double.isNaN(mean)) return Verdict.NOT_TESTED;
        if (low > threshold) return Verdict.HOLDS;
        return high <= threshold ? Verdict.DOES_NOT_HOLD : Verdict.INCONCLUSIVE;
    }

    /** The verdict on the claim that the true mean is below this number. */
    public Verdict below(double threshold) {
        return times(-1).above(-threshold);
    }

    /** The interval in another unit: {@code times(100)} gives percentage points. */
    public ConfidenceInterval times(double factor) {
        Records.require(Double.isFinite(factor), "times(factor) needs a finite factor, got " + factor);
        double a = low * factor, b = high * factor;
        return new ConfidenceInterval(mean * factor, Math.min(a, b), Math.max(a, b));
    }

    /**
     * With a sign and this many decimals, from 0 to 15: {@code +4.2 (1.1 to 7.3)}; empty without a mean. If an end would
     * be rounded to 0, it has more decimals or an exponent, so that it shows whether the interval contains 0.
     */
    public String format(int decimals) {
        Records.require(decimals >= 0 && decimals <= 15, "format(decimals) needs 0 to 15 decimals, got " + decimals);
        if (Double.isNaN(mean)) return "";
        String text = text((number, more) -> fixed(number, decimals + more), 0);
        return text.startsWith("-") ? text : "+" + text;
    }

    /** Such as {@code 0.812 (0.790 to 0.834)}, with more digits if an end would be rounded to 0 or, as a ratio, to 1. */
    @Override
    public String toString() {
        if (Double.isNaN(mean)) return "no value";
        return text(this::rounded, Double.isNaN(low) ? 0 : 1);
    }

    /**
     * With as many more digits as keep the ends apart from 0 and from another number.
     *
     * @param digits the text of a number with so many more digits than usual
     */
    private String text(BiFunction<Double, Integer, String> digits, double other) {
        List<Double> ends = Double.isNaN(low) ? List.of(mean) : List.of(low, high);
        int more = IntStream.rangeClosed(0, MORE_DIGITS)
                .filter(k -> ends.stream().noneMatch(end -> isRoundedTo(0, end, digits.apply(end, k))))
                .filter(k -> ends.stream().noneMatch(end -> isRoundedTo(other, end, digits.apply(end, k))))
                .findFirst()
                .orElse(-1);
        DoubleFunction<String> text = number -> {
            String usual = digits.apply(number, Math.max(0, more));
            return more < 0 && isRoundedTo(0, number, usual) ? String.format(Locale.ROOT, "%.1e", number) : usual;
        };
        return text.apply(mean) + (Double.isNaN(low) ? "" : " (" + text.apply(low) + " to " + text.apply(high) + ")");
    }

    private static boolean isRoundedTo(double target, double number, String text) {
        return number != target && Double.parseDouble(text) == target;
    }

    private static String fixed(double number, int decimals) {
        return String.format(Locale.ROOT, "%." + decimals + "f", number);
    }

    private String rounded(double number, int more) {
        double size = Double.isNaN(low) ? Math.abs(mean) : Math.max(Math.abs(low), Math.abs(high));
        if (!Double.isFinite(number) || size == 0 || (size >= SMALL && size < LARGE)) return fixed(number, 3 + more);
        return size >= LARGE && size < LARGE * LARGE * LARGE
                ? BigDecimal.valueOf(number).round(new MathContext(4 + more)).toPlainString()
                : String.format(Locale.ROOT, "%." + (1 + more) + "e", number);
    }
}
