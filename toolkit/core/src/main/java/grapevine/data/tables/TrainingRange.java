package grapevine.data.tables;

import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.function.IntPredicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The smallest and largest number of a column in the training rows, with which those of other rows are compared. */
public record TrainingRange(double low, double high) {
    private static final double FAR = 1, VERY_FAR = 10, MARGIN = 0.25; // widths of the range
    private static final double MANY = 0.1, MOST = 0.9; // shares of the rows
    private static final int MIN_ROWS = 10, FEW_ROWS = 5;

    /** How far a value lies outside, in widths of the range. */
    private double beyond(double value) {
        return Math.max(low - value, value - high) / (high > low ? high - low : 1e-3);
    }

    private long countBeyond(double[] values, double widths) {
        return Arrays.stream(values).filter(value -> beyond(value) > widths).count();
    }

    /** A line if a tenth of the values lie far outside, one lies very far, or most of many lie outside. */
    Optional<String> limit(String name, double[] values, DoubleFunction<String> shown) {
        long outside = countBeyond(values, 1e-3), far = countBeyond(values, FAR);
        if (countBeyond(values, VERY_FAR) == 0
                && (far == 0 || far < MANY * values.length)
                && (values.length < MIN_ROWS || 2 * outside <= values.length)) return Optional.empty();
        double worst = Arrays.stream(values)
                .filter(Double::isFinite)
                .reduce((a, b) -> beyond(b) > beyond(a) ? b : a)
                .orElseThrow();
        return Optional.of(name + " is " + shown.apply(low) + " to " + shown.apply(high)
                + " in the training data, but here "
                + (values.length == 1 ? "" : outside + " of " + values.length + " values lie outside, as far as ")
                + shown.apply(worst));
    }

    /** Refuses a code for gaps far outside, and numbers that a common conversion would bring inside. */
    void doubt(ColumnEncoding column, TextColumn text, double[] values, Report report) {
        if (high == low) return;
        String name = column.name(),
                needs =
                        "a number like those of the training rows, " + FeatureRanges.rounded(low) + " to "
                                + FeatureRanges.rounded(high) + ",";
        double[] known =
                Arrays.stream(values).filter(value -> Math.abs(value) > 0).toArray();
        Optional<UnitConversion> conversion = conversion(column, known);
        IntPredicate doubtful = conversion.isPresent()
                ? row -> beyond(values[row]) > 0
                : row ->
                        (beyond(values[row]) > FAR || (low >= 0 && values[row] < -1)) && GapCodes.isCommon(values[row]);
        IntStream.range(0, values.length)
                .filter(doubtful)
                .findFirst()
                .ifPresent(row -> report.doubt(
                        name,
                        text.finding(row, needs),
                        conversion
                                .map(one -> one.call(name, ""))
                                .orElse(Cells.call("missingIn", name, text.cell(row)) + ".fillMissing(true)"),
                        conversion.isPresent() ? "the unit differs" : "it marks a gap"));
    }

    /** Few rows must lie very far outside. Of more, half must lie outside, and their mean become that of the training rows. */
    private Optional<UnitConversion> conversion(ColumnEncoding column, double[] known) {
        boolean few = known.length < FEW_ROWS;
        double mean = Arrays.stream(known).average().orElse(0);
        boolean apart = countBeyond(known, VERY_FAR) == known.length || (low > 0 && Math.abs(mean) < low / VERY_FAR);
        if (known.length == 0 || (few ? !apart : 2 * countBeyond(known, 1e-3) < known.length)) return Optional.empty();
        ToDoubleFunction<UnitConversion> distance =
                one -> Math.abs(column.scaling().apply(one.apply(mean)));
        return UnitConversion.suiting(column.name())
                .flatMap(one -> Stream.of(one, one.inverse()))
                .filter(one -> countBeyond(Arrays.stream(known).map(one::apply).toArray(), MARGIN)
                        <= (1 - MOST) * known.length)
                .filter(one -> apart
                        || (distance.applyAsDouble(one) <= 1
                                && agree(one.apply(mean), column.scaling().mean())))
                .min(Comparator.comparing((UnitConversion one) -> !one.isPowerOfTen())
                        .thenComparingDouble(distance));
    }

    /** Whether two means differ by less than a third. */
    private static boolean agree(double a, double b) {
        return Math.abs(Math.log(a / b)) < Math.log(4.0 / 3);
    }
}
