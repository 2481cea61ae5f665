package grapevine.teaching;

import grapevine.base.FailedChecks;
import grapevine.core.measures.Thresholds;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.zip.CRC32;

/**
 * Compares an answer with the right one. In a notebook it prints "Right." or "Not yet", and what it expected:
 *
 * <pre>{@code
 *   Check.near(gap, 0.146)                // Not yet: 0.146 is expected, and yours is 0.5.
 *   Check.near(gap, 0.146).points(2)      // the same, and 2 or 0 points for nbgrader and ./lab grade
 * }</pre>
 *
 * <p>A failed check throws nothing, so a notebook with open exercises runs to its end. Wherever it stands in a cell, it
 * is shown, and a graded cell earns 0. Only {@link #points} gives partial credit, and {@link #right} leaves the decision
 * to the caller.
 *
 * <p>The message names the line of the check. A script prints it at its end and keeps its exit status, so write {@code
 * assert check.right()} to make a script fail.
 *
 * <p>In grading, a check does not count if it stands in a line that the student wrote, or in a static or top-level
 * method of the teacher's that such a line calls. One in a lambda or an object of the teacher's does count.
 *
 * @param right whether the answer is right
 * @param sentence what to tell the student
 */
public record Check(boolean right, String sentence) {
    private static final double TOLERANCE = 0.01;

    private static final int ALL_DIGITS = 17;

    /** A check with a hint of your own: {@code new Check(gap < 0.2, "look at the second chart.")}. */
    public Check(boolean right, String sentence) {
        this.right = right;
        this.sentence = sentence;
        if (!right) FailedChecks.add(this, text());
    }

    /**
     * Expects the same value. Numbers are compared by value, so {@code 80L} is {@code 80.0} and {@code 0.1f} is {@code
     * 0.1}. Arrays, lists, sets and maps are compared by their contents. Use {@link #near} for computed fractions.
     */
    public static Check same(Object yours, Object expected) {
        return Values.same(yours, expected)
                ? new Check(
                        true,
                        Values.text(expected, false) + " is expected, and yours is " + Values.text(yours, false) + ".")
                : new Check(false, Values.difference(yours, expected));
    }

    /** Expects a number that is at most 1 % off. */
    public static Check near(double yours, double expected) {
        return near(yours, expected, Double.isFinite(expected) ? TOLERANCE * Math.abs(expected) : 0);
    }

    /**
     * Expects numbers that are at most this far off. Of several, it names the one that is furthest off.
     *
     * @param yours a number, or an array or list of any dimension, such as {@code run.models()}
     */
    public static Check near(Object yours, Object expected, double tolerance) {
        double[] mine = numbers(yours).toArray(), right = numbers(expected).toArray();
        if (mine.length != right.length)
            return new Check(false, right.length + " numbers are expected, and you have " + mine.length + ".");
        int worst = IntStream.range(0, right.length)
                .boxed()
                .max(Comparator.comparingDouble(k -> distance(mine[k], right[k], tolerance))) // NaN is the largest
                .orElse(-1);
        if (worst < 0 || (right.length > 1 && distance(mine[worst], right[worst], tolerance) <= tolerance))
            return new Check(true, "");
        String entry = right.length == 1 ? "" : "the entry " + indices(yours, worst) + " is furthest off: ";
        String sentence = entry + "%2$s is expected to within " + Law.number(tolerance) + ", and yours is %1$s.";
        return compared(mine[worst], right[worst], (a, b) -> distance(a, b, tolerance) <= tolerance, sentence);
    }

    /** Where the k-th of an array's numbers stands, such as {@code [2][0]}. */
    private static String indices(Object array, long k) {
        if (array instanceof Number) return "";
        List<?> parts = Values.elements(array);
        long before = 0;
        for (int index = 0; ; index++) {
            long size = numbers(parts.get(index)).count();
            if (k < before + size) return "[" + index + "]" + indices(parts.get(index), k - before);
            before += size;
        }
    }

    /** Beyond the tolerance it is computed in decimals, since in binary 1.01 is more than 0.01 away from 1. */
    private static double distance(double a, double b, double tolerance) {
        double binary = a == b ? 0 : Math.abs(a - b);
        if (binary <= tolerance || !Double.isFinite(binary)) return binary;
        return BigDecimal.valueOf(a).subtract(BigDecimal.valueOf(b)).abs().doubleValue();
    }

    /** Expects an amount that is no larger than this, such as the bytes that a run has sent. */
    public static Check within(double amount, double most) {
        return compared(amount, most, Thresholds::atMost, "at most %2$s is allowed, and yours is %1$s.");
    }

    /** Expects an amount that is no smaller than this: {@code Check.atLeast(run.accuracy(), 0.5)}. */
    public static Check atLeast(double amount, double least) {
        return compared(amount, least, Thresholds::atLeast, "at least %2$s is needed, and yours is %1$s.");
    }

    /**
     * A checksum of numbers that are rounded to three significant digits, for a check that does not show its answer:
     * {@code new Check(Check.fingerprint(links).equals("76bd0a84"), "count both directions.")}. Anybody can try
     * numbers until one fits, so answers that earn marks belong in hidden tests.
     */
    public static String fingerprint(double... numbers) {
        String rounded = DoubleStream.of(numbers)
                .mapToObj(x -> String.format(Locale.ROOT, "%.2e", x + 0.0)) // -0.0 + 0.0 is 0.0
                .collect(Collectors.joining(" "));
        CRC32 checksum = new CRC32();
        checksum.update(rounded.getBytes(StandardCharsets.UTF_8));
        return String.format(Locale.ROOT, "%08x", checksum.getValue());
    }

    /**
     * Names what is checked: {@code Check.atLeast(0.42, 0.5).about("the accuracy")} prints "Not yet: for the accuracy,
     * at least 0.5 is needed, and yours is 0.42."
     *
     * @throws IllegalArgumentException if the name is null or blank
     */
    public Check about(String quantity) {
        if (quantity == null || quantity.isBlank())
            throw new IllegalArgumentException("about(quantity) needs a name such as \"the accuracy\", got none");
        FailedChecks.remove(this);
        return new Check(right, "for " + quantity + ", " + sentence);
    }

    /** Prints both numbers with so many digits that the rounded ones give the same verdict. */
    private static Check compared(double yours, double other, BiPredicate<Double, Double> passes, String sentence) {
        boolean right = passes.test(yours, other);
        for (int digits = Law.DIGITS; ; digits++) {
            String a = Law.number(yours, digits), b = Law.number(other, digits);
            if (digits == ALL_DIGITS || passes.test(Double.valueOf(a), Double.valueOf(b)) == right)
                return new Check(right, String.format(Locale.ROOT, sentence, a, b));
        }
    }

    private static DoubleStream numbers(Object value) {
        if (value instanceof Number number) return DoubleStream.of(number.doubleValue());
        if (!Values.isSequence(value))
            throw new IllegalArgumentException("Check.near needs numbers or arrays of them, got " + value);
        return Values.elements(value).stream().flatMapToDouble(Check::numbers);
    }

    /** Whether the answer is right. A cell that asks this decides for itself what a failure costs. */
    @Override
    public boolean right() {
        if (!right) FailedChecks.remove(this);
        return right;
    }

    /** Prints the result, and returns these points or 0. */
    public double points(double points) {
        System.out.println(text());
        if (!right) FailedChecks.addScored(this, text());
        return right ? points : 0;
    }

    /** The result in a sentence. */
    @Override
    public String toString() {
        // If it was inspected before, the cell still must not show "Not yet" and earn all its points.
        if (!right && !FailedChecks.markShown(this)) FailedChecks.addScored(this, text());
        return text();
    }

    private String text() {
        return right ? "Right." : "Not yet: " + sentence;
    }
}
