package grapevine.inference.models;

import static grapevine.base.Records.require;

import grapevine.base.Change;
import grapevine.base.Quoted;
import grapevine.base.stored.Added;
import grapevine.base.stored.Persistent;
import grapevine.data.Dataset;
import grapevine.data.Derived;
import grapevine.data.LibSvm;
import grapevine.data.Source;
import grapevine.data.tables.ColumnEncoding;
import grapevine.data.tables.FeatureRanges;
import grapevine.data.tables.Metadata;
import grapevine.data.tables.Scaling;
import grapevine.data.tables.TableChoices;
import grapevine.data.tables.TableCorrections;
import grapevine.data.tables.TableEncoding;
import grapevine.data.tables.loading.NewRows;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * How new examples become features, exactly as the training examples did.
 *
 * @param shape of one example
 * @param table how named columns are encoded; null for the other kinds
 * @param firstIndex the number of the first feature in LIBSVM files
 * @param scales applied last, one per feature; empty for none
 * @param ranges of the training features, for tables and other numbers; otherwise null
 */
@Persistent("model files")
public record InputEncoding(
        Kind kind,
        List<Integer> shape,
        TableEncoding table,
        int firstIndex,
        List<Scaling> scales,
        @Added FeatureRanges ranges) {
    private static final int MAX_FEATURES = 1 << 24;
    private static final int MAX_RANK = 8;
    private static final double ROUNDING = 1e-4; // of a pixel

    /** What the training data were. */
    public enum Kind {
        TABLE,
        LIBSVM,
        /** Pixels in [0, 1]. */
        IMAGE,
        /** Features without names. */
        NUMBERS,
        /** Features that a pretrained model computed. */
        PRETRAINED,
        /** Features that the user's code changed, which cannot be repeated here. */
        CUSTOM
    }

    public InputEncoding {
        shape = List.copyOf(shape);
        scales = List.copyOf(scales);
        require(shape.size() <= MAX_RANK, "a model needs examples of at most " + MAX_RANK + " dimensions");
        double width = shape.stream().mapToDouble(side -> Math.max(0, side)).reduce(1, (a, b) -> a * b);
        require(
                width >= 1 && width <= MAX_FEATURES,
                "a model needs 1 to " + MAX_FEATURES + " features, got the shape " + shape);
        require(
                kind != null
                        && (kind == Kind.TABLE ? table != null && shape.equals(table.shape()) : table == null)
                        && (scales.isEmpty() || scales.size() == width)
                        && (ranges == null || ranges.low().size() == (table == null ? 1 : table.rowWidth()))
                        && (firstIndex == 0 || firstIndex == 1),
                "a model needs an encoding that fits the shape " + shape);
    }

    /** An encoding that knows no ranges. */
    public InputEncoding(Kind kind, List<Integer> shape, TableEncoding table, int firstIndex, List<Scaling> scales) {
        this(kind, shape, table, firstIndex, scales, null);
    }

    /** The encoding of a source's data. The supplier reads no files. Its {@code ranges} show single rows. */
    public static Supplier<InputEncoding> of(Source source, Dataset data, boolean ranges) {
        Source origin = source;
        while (origin instanceof Derived derived && !appliesPretrainedModel(derived)) {
            if (changesFeaturesUnrecorded(derived))
                return () -> new InputEncoding(Kind.CUSTOM, data.shape(), null, 1, List.of());
            origin = derived.source();
        }
        boolean libSvm = origin instanceof LibSvm;
        return () -> recorded(data, libSvm, ranges);
    }

    private static InputEncoding recorded(Dataset data, boolean libSvm, boolean withRanges) {
        Metadata known = data.metadata();
        Kind kind = known.pretrained() != null
                ? Kind.PRETRAINED
                : known.encoding() != null
                        ? Kind.TABLE
                        : libSvm ? Kind.LIBSVM : hasPixels(data) ? Kind.IMAGE : Kind.NUMBERS;
        FeatureRanges ranges = kind == Kind.IMAGE || kind == Kind.PRETRAINED || !withRanges
                ? null
                : FeatureRanges.of(
                        data.train().features(),
                        kind == Kind.TABLE ? known.encoding().rowWidth() : 1);
        return new InputEncoding(
                kind, data.shape(), known.encoding(), known.firstIndex(), known.featureScales(), ranges);
    }

    /** New examples enter after a pretrained model, so what comes before it does not matter. */
    private static boolean appliesPretrainedModel(Derived derived) {
        return derived.getClass().getPackageName().equals("grapevine.pretrained");
    }

    /** The toolkit's own sources record what they do; others may change features or drop what was recorded. */
    private static boolean changesFeaturesUnrecorded(Derived derived) {
        if (derived.getClass().getPackageName().equals(Derived.class.getPackageName())) return false;
        Dataset before = derived.source().load(), after = derived.load();
        return !Arrays.equals(before.test().features(), after.test().features())
                || !before.metadata().featureScales().equals(after.metadata().featureScales())
                || (before.metadata().encoding() != null && after.metadata().encoding() == null);
    }

    private static boolean hasPixels(Dataset data) {
        float[] features = data.test().features();
        List<Scaling> scales = data.metadata().featureScales();
        return data.shape().size() == 3
                && IntStream.range(0, features.length)
                        .allMatch(k -> isPixel(
                                scales.isEmpty()
                                        ? features[k]
                                        : scales.get(k % scales.size()).restore(features[k])));
    }

    private static boolean isPixel(double value) {
        return value >= -ROUNDING && value <= 1 + ROUNDING;
    }

    /** The number of features of one example. */
    public int width() {
        return shape.stream().reduce(1, Math::multiplyExact);
    }

    /** The reader of new rows, which are then encoded but not yet {@link #scale scaled}. */
    public NewRows.Reader rows(String call) {
        return new NewRows.Reader(namedColumns(call), ranges == null ? Map.of() : ranges.byColumn(table, scales));
    }

    /** A line if features without names lie far outside those of the training data. */
    public List<String> limits(float[] features) {
        return ranges == null || table != null ? List.of() : ranges.limits(features);
    }

    /** Rows with values by column name. Numbers that are typed into a call are in the model's units, so none is doubted. */
    public NewRows read(List<? extends Map<String, ?>> rows) {
        NewRows.Reader reader = rows("predict(row)");
        TableChoices trusting = Change.inGroup(TableChoices.NONE, TableCorrections::asWritten)
                .to(List.copyOf(reader.ranges().keySet()));
        return reader.with(trusting).read(rows);
    }

    /** The features of examples given as numbers. */
    public float[] encode(double[][] examples) {
        if (kind != Kind.PRETRAINED) requireRepeatable("predict(examples)");
        int length = table == null ? width() : table.columnNames().size();
        for (double[] example : examples)
            if (example == null || example.length != length)
                throw new IllegalArgumentException("predict(examples) needs " + length + " numbers per example, got "
                        + (example == null ? null : example.length) + "; the model takes " + this);
        if (table != null) return scale(examples.length == 0 ? new float[0] : read(byName(examples)).features);
        float[] features = new float[Math.multiplyExact(examples.length, length)];
        for (int k = 0; k < features.length; k++) features[k] = (float) examples[k / length][k % length];
        return scale(features);
    }

    /** For each number of an example, the change that raises its feature by 1. Columns must hold numbers. */
    public double[] units() {
        require(
                table == null || table.windows() == null,
                "gradient(example, factors) needs a model of single rows, got one of windows");
        require(
                table == null || table.bySite() == null,
                "gradient(example, factors) needs a model with one scaling, got one with scaleBySite(true)");
        double[] units = new double[width()];
        Arrays.setAll(units, k -> scales.isEmpty() ? 1 : scales.get(k).deviation());
        for (int k = 0; table != null && k < table.columns().size(); k++) {
            ColumnEncoding column = table.columns().get(k);
            require(
                    column.type() == ColumnEncoding.Type.NUMBER,
                    "gradient(example, factors) needs a model whose columns hold numbers, got words or dates in "
                            + Quoted.of(column.name()));
            units[k] *= column.scaling().deviation();
        }
        return units;
    }

    private List<Map<String, Double>> byName(double[][] examples) {
        List<String> names = table.columnNames();
        List<Map<String, Double>> rows = new ArrayList<>();
        for (double[] example : examples) {
            Map<String, Double> row = new HashMap<>();
            for (int c = 0; c < example.length; c++) row.put(names.get(c), example[c]);
            rows.add(row);
        }
        return rows;
    }

    private TableEncoding namedColumns(String call) {
        requireRepeatable(call);
        require(
                table != null,
                call + " needs a model trained on named columns, got one for " + this
                        + "; call predict(new double[] {...})");
        return table;
    }

    void requireRepeatable(String call) {
        require(kind != Kind.PRETRAINED, call + " needs a model that reads such examples, got one for " + this);
        require(
                kind != Kind.CUSTOM,
                call + " needs an encoding that it can repeat, got data that your own Derived source made;"
                        + " encode new examples as it does and call predict(samples)");
    }

    /** Checks features as they were read, and scales them in place. */
    public float[] scale(float[] features) {
        int width = width();
        for (int k = 0; k < features.length; k++) {
            if (kind == Kind.IMAGE ? !isPixel(features[k]) : !Float.isFinite(features[k]))
                throw new IllegalArgumentException(
                        "predict(...) needs " + (kind == Kind.IMAGE ? "pixels in [0, 1]" : "finite numbers") + ", got "
                                + features[k] + " in example " + (k / width + 1));
            if (!scales.isEmpty()) features[k] = (float) scales.get(k % width).apply(features[k]);
        }
        return features;
    }

    @Override
    public String toString() {
        if (table != null) return "the columns " + Quoted.of(table.columnNames().toString());
        if (kind == Kind.PRETRAINED)
            return width() + " features of a pretrained model, as in predict(features.encode(...))";
        if (shape.size() == 1) return width() + (width() == 1 ? " feature" : " features");
        return (kind == Kind.IMAGE ? "images" : "arrays") + " of the shape " + shape;
    }
}
