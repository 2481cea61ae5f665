package grapevine.data.internal.tables;

import grapevine.base.internal.stored.Persistent;
import grapevine.core.Records;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleFunction;
import java.util.stream.IntStream;

/**
 * The smallest and largest features of the training examples, to warn of new ones that lie far outside. Feature k has
 * the range k modulo their number: a table has one for each feature of a row, and other data one for all.
 */
@Persistent("model files")
public record FeatureRanges(List<Float> low, List<Float> high) {

    private static final double FAR = 1, VERY_FAR = 10, MANY = 0.1; // widths of the range; a share of the rows
    private static final int MIN_ROWS = 10;
    private static final MathContext DIGITS = new MathContext(4, RoundingMode.HALF_UP);

    public FeatureRanges {
        low = List.copyOf(low);
        high = List.copyOf(high);
        Records.require(!low.isEmpty() && low.size() == high.size(), "a model needs both ends of its ranges");
    }

    /** So many ranges of these features. */
    public static FeatureRanges of(float[] features, int count) {
        float[] low = new float[count], high = new float[count];
        for (int at = 0; at < features.length; at += count)
            for (int k = 0; k < count; k++) {
                if (at == 0 || features[at + k] < low[k]) low[k] = features[at + k];
                if (at == 0 || features[at + k] > high[k]) high[k] = features[at + k];
            }
        return new FeatureRanges(
                IntStream.range(0, count).mapToObj(k -> low[k]).toList(),
                IntStream.range(0, count).mapToObj(k -> high[k]).toList());
    }

    /** A warning for each column of numbers or dates; {@code scales} were applied after the encoding, or are empty. */
    public List<String> warnings(float[] features, TableEncoding table, List<Scaling> scales) {
        List<String> warnings = new ArrayList<>();
        int k = 0;
        for (ColumnEncoding column : table.columns()) {
            if (column.type() != ColumnEncoding.Type.WORDS && table.bySite() != null)
                warnings.addAll(
                        warning(features, k, Cells.shown(column.name()) + ", scaled by site,", FeatureRanges::rounded));
            else if (column.type() != ColumnEncoding.Type.WORDS) {
                Scaling scaling =
                        scales.isEmpty() ? column.scaling() : column.scaling().andThen(scales.get(k));
                warnings.addAll(
                        warning(features, k, Cells.shown(column.name()), feature -> shown(column, scaling, feature)));
            }
            k += column.width();
        }
        return warnings;
    }

    /** A warning for features without names. */
    public List<String> warnings(float[] features) {
        return warning(features, 0, "a feature", FeatureRanges::rounded);
    }

    private List<String> warning(float[] features, int k, String name, DoubleFunction<String> shown) {
        double from = low.get(k), to = high.get(k), width = to > from ? to - from : 1e-3, worst = 0, furthest = 0;
        int all = 0, outside = 0, far = 0;
        for (int at = k; at < features.length; at += low.size(), all++) {
            double beyond = Math.max(from - features[at], features[at] - to) / width;
            if (beyond > 1e-3) outside++;
            if (beyond > FAR) far++;
            if (beyond > furthest) {
                furthest = beyond;
                worst = features[at];
            }
        }
        if (furthest <= VERY_FAR && (far == 0 || far < MANY * all) && (all < MIN_ROWS || 2 * outside <= all))
            return List.of();
        return List.of("warning: " + name + " is " + shown.apply(from) + " to " + shown.apply(to)
                + " in the training data, but here "
                + (all == 1 ? "" : outside + " of " + all + " values lie outside, as far as ")
                + shown.apply(worst) + "; predictions there are unreliable");
    }

    /** A feature as the number or the date that it stands for. */
    public static String shown(ColumnEncoding column, Scaling scaling, double feature) {
        double value = scaling.restore(feature);
        if (column.type() == ColumnEncoding.Type.DATE && Math.abs(value) > 1 && Math.abs(value) < 1e7)
            return LocalDate.ofEpochDay((long) Math.floor(value + 1e-2)).toString();
        return rounded(Math.abs(value) < 1e-6 * scaling.deviation() ? 0 : value);
    }

    /** A number with four significant digits. */
    public static String rounded(double value) {
        return Double.isFinite(value)
                ? BigDecimal.valueOf(value).round(DIGITS).stripTrailingZeros().toPlainString()
                : Double.toString(value);
    }
}
