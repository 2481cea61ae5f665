package grapevine.data.tables;

import grapevine.base.ArrayMath;
import grapevine.base.Records;
import grapevine.base.stored.Persistent;
import grapevine.core.text.NumberText;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The smallest and largest features of the training examples, to recognise new ones that lie far outside. Feature k has
 * the range k modulo their number: a table has one for each feature of a row, and other data one for all.
 */
@Persistent("model files")
public record FeatureRanges(List<Float> low, List<Float> high) {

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

    /** The ranges of a table's columns in their own units; {@code scales} were applied after the encoding, or are empty. */
    public Map<String, TrainingRange> byColumn(TableEncoding table, List<Scaling> scales) {
        Map<String, TrainingRange> ranges = new HashMap<>();
        int k = 0;
        for (ColumnEncoding column : table.columns()) {
            Scaling scaling =
                    scales.isEmpty() ? column.scaling() : column.scaling().andThen(scales.get(k));
            if (column.type() != ColumnEncoding.Type.WORDS && table.bySite() == null)
                ranges.put(column.name(), new TrainingRange(scaling.restore(low.get(k)), scaling.restore(high.get(k))));
            k += column.width();
        }
        return ranges;
    }

    /** A line if features without names lie far outside. */
    public List<String> limits(float[] features) {
        double[] values = ArrayMath.doubles(features);
        return new TrainingRange(low.get(0), high.get(0))
                .limit("a feature", values, FeatureRanges::rounded).stream().toList();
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
        return Double.isFinite(value) ? NumberText.plain(value, DIGITS) : Double.toString(value);
    }
}
