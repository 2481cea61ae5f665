package grapevine.inference;

import static grapevine.base.Records.require;

import grapevine.base.files.FileNames;
import grapevine.charts.csv.SpreadsheetCsv;
import grapevine.data.tables.loading.NewRows;
import grapevine.inference.models.OutputEncoding;
import grapevine.inference.models.OutputEncoding.Kind;
import java.nio.file.Path;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import tech.tablesaw.api.DoubleColumn;
import tech.tablesaw.api.IntColumn;
import tech.tablesaw.api.StringColumn;
import tech.tablesaw.api.Table;

/**
 * What a {@link TrainedModel} predicts for some examples, in their order.
 *
 * <pre>{@code
 *   run.model().predict(Path.of("seven.png")).labels();   // [7]
 * }</pre>
 */
public final class Predictions {
    private static final int SHOWN_ROWS = 20;

    private final OutputEncoding encoding;
    private final List<float[]> outputs;
    private final List<String> files;

    /** The row of the input, from 0, at which each window ends; empty for other models. */
    private final int[] ends;

    /** What limits the predictions, and these with all else that the reader did. */
    private final List<String> limits, notes;

    Predictions(OutputEncoding encoding, List<float[]> outputs, List<String> files, List<String> limits) {
        this(encoding, outputs, files, new int[0], limits, limits);
    }

    Predictions(OutputEncoding encoding, List<float[]> outputs, NewRows rows) {
        this(encoding, outputs, List.of(), rows.ends, rows.report.limits(), rows.report.notes());
    }

    private Predictions(
            OutputEncoding encoding,
            List<float[]> outputs,
            List<String> files,
            int[] ends,
            List<String> limits,
            List<String> notes) {
        this.limits = List.copyOf(limits);
        this.notes = List.copyOf(notes);
        this.ends = ends;
        this.encoding = encoding;
        this.outputs = outputs;
        this.files = files;
        for (int k = 0; k < outputs.size(); k++)
            for (float output : outputs.get(k))
                if (!Float.isFinite(output))
                    throw new IllegalArgumentException(
                            "predict(...) needs numbers like those of the training data, got example " + (k + 1)
                                    + ", for which the model gives " + output);
    }

    /** The number of examples. */
    public int size() {
        return outputs.size();
    }

    /** The name of each image below the folder that was given; empty for other inputs. */
    public List<String> files() {
        return files;
    }

    /** What the reader did, a line each, and which inputs lie far outside those of the training data. */
    public List<String> notes() {
        return notes;
    }

    /**
     * The name of the most probable class of each example.
     *
     * @throws IllegalArgumentException if the model has no classes
     */
    public List<String> labels() {
        requireKind("labels()", "classes", encoding.kind() == Kind.CLASSES);
        return outputs.stream().map(logits -> encoding.names(logits).get(0)).toList();
    }

    /**
     * For each example, the labels whose probability is above 1/2, or the most probable class of each of its tokens.
     *
     * @throws IllegalArgumentException unless the model predicts several labels or a class per token
     */
    public List<List<String>> labelLists() {
        requireKind("labelLists()", "several labels or a class per token", hasLists());
        return outputs.stream().map(encoding::names).toList();
    }

    private boolean hasLists() {
        return encoding.kind() == Kind.LABELS || encoding.kind() == Kind.SEQUENCE;
    }

    /**
     * The probabilities, shape (examples, classes), in the order of {@code model.classes()}. For masks and for the
     * reconstructions of an autoencoder, shape (examples, pixels). For a class per token, a row has those of its
     * first token, then those of the next.
     *
     * @throws IllegalArgumentException if the model predicts numeric targets
     */
    public double[][] probabilities() {
        requireKind("probabilities()", "classes or pixels", encoding.kind() != Kind.TARGETS);
        return decoded();
    }

    /**
     * The numeric target of each example, in the unit of the data.
     *
     * @throws IllegalArgumentException unless the model has exactly one numeric target
     */
    public double[] values() {
        requireKind("values()", "a numeric target", encoding.kind() == Kind.TARGETS && encoding.width() == 1);
        return values(0);
    }

    /**
     * One of several numeric targets, counted from 0, for each example.
     *
     * @throws IllegalArgumentException if the model has no such target
     */
    public double[] values(int target) {
        requireKind("values(target)", "numeric targets", encoding.kind() == Kind.TARGETS);
        require(
                target >= 0 && target < encoding.width(),
                "values(target) needs a target in 0 .. " + (encoding.width() - 1) + ", got " + target);
        return column(decoded(), target);
    }

    /** A row per example for any kind of model: its probabilities, or its targets in the unit of the data. */
    public double[][] numbers() {
        return decoded();
    }

    /** The network's own outputs, a row per example: logits, or targets as they were scaled for training. */
    public float[][] outputs() {
        return outputs.stream().map(float[]::clone).toArray(float[][]::new);
    }

    /**
     * A row per example: its {@code file} if it is an image, the last {@code row} if it is a window, the {@code prediction}, and {@code p(class)} for each class.
     * Several labels stand between commas, and the classes of tokens between spaces, without probabilities.
     *
     * @throws IllegalArgumentException if the model predicts pixels
     */
    public Table table() {
        requireKind("table()", "classes or numeric targets", encoding.kind() != Kind.PIXELS);
        boolean classes = encoding.kind() != Kind.TARGETS, tokens = encoding.kind() == Kind.SEQUENCE;
        Table table = Table.create("predictions");
        if (!files.isEmpty()) table.addColumns(StringColumn.create("file", files));
        if (ends.length > 0) table.addColumns(IntColumn.create("row", ends));
        if (classes)
            table.addColumns(StringColumn.create(
                    "prediction",
                    outputs.stream().map(logits -> String.join(tokens ? " " : ", ", encoding.names(logits)))));
        if (tokens) return table;
        double[][] decoded = decoded();
        var format =
                new DecimalFormat(classes ? "0.000" : "0.#########", DecimalFormatSymbols.getInstance(Locale.ROOT));
        for (int k = 0; k < encoding.width(); k++) {
            String name = classes
                    ? "p(" + encoding.classes().get(k) + ")"
                    : encoding.width() == 1 ? "prediction" : "prediction " + k;
            boolean taken = table.containsColumn(name); // tablesaw ignores case, and "a" and "A" may both be classes
            DoubleColumn column = DoubleColumn.create(taken ? name + " " + k : name, column(decoded, k));
            column.setPrintFormatter(format, "");
            table.addColumns(column);
        }
        return table;
    }

    /**
     * Writes {@link #table()} to a CSV file, completely or not at all.
     *
     * @throws java.io.UncheckedIOException if it cannot be written
     */
    public Predictions csv(Path path) {
        SpreadsheetCsv.save(table(), path);
        return this;
    }

    /** As {@link #csv(Path)}, by the file's name: {@code csv("predictions.csv")}. */
    public Predictions csv(String path) {
        return csv(FileNames.path("csv(path)", path));
    }

    private double[][] decoded() {
        return outputs.stream().map(encoding::decode).toArray(double[][]::new);
    }

    private static double[] column(double[][] rows, int k) {
        return Arrays.stream(rows).mapToDouble(row -> row[k]).toArray();
    }

    private void requireKind(String call, String needed, boolean fits) {
        String remedy =
                switch (encoding.kind()) {
                    case CLASSES -> "labels() or probabilities()";
                    case TARGETS -> encoding.width() == 1 ? "values()" : "values(target)";
                    case LABELS, SEQUENCE -> "labelLists() or probabilities()";
                    case PIXELS, TOKENS -> "probabilities()";
                };
        require(
                fits,
                call + " needs a model that predicts " + needed + ", got one for " + encoding + "; call " + remedy);
    }

    /** The first and last rows of {@link #table()}, and any inputs that the model has never seen the like of. */
    @Override
    public String toString() {
        String rows = encoding.kind() == Kind.PIXELS
                ? "probabilities of " + size() + " x " + encoding
                : table().print(SHOWN_ROWS);
        return limits.isEmpty() ? rows : rows + "\n" + String.join("\n", limits);
    }
}
