package grapevine.data.tables.loading;

import grapevine.base.Change;
import grapevine.base.Records;
import grapevine.data.tables.Advice;
import grapevine.data.tables.Cells;
import grapevine.data.tables.ColumnEncoding;
import grapevine.data.tables.FeatureRanges;
import grapevine.data.tables.Labels;
import grapevine.data.tables.Report;
import grapevine.data.tables.Schema;
import grapevine.data.tables.Selection;
import grapevine.data.tables.TableEncoding;
import grapevine.data.tables.TableOptions;
import grapevine.data.tables.TextColumn;
import grapevine.data.tables.TextTable;
import grapevine.data.tables.TrainingRange;
import grapevine.data.tables.TypedColumn;
import grapevine.data.tables.UnlabelledRows;
import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads the test rows that the user gives, corrected and encoded like the training rows. */
final class TestRows {

    /** A file or a table in memory. */
    interface Input {
        TextTable read(Selection selection, Consumer<String> notes);
    }

    private final List<Input> inputs;

    /** The call that tests on validation files instead; null if there are none. */
    private final String validationCall;

    private final TableOptions options;
    private final Report report;

    /** Whether every row so far belongs to a client of the training rows. */
    private boolean placed = true;

    /** The labels that only test rows have, which the user has declared to be classes. */
    private final List<String> testClasses = new ArrayList<>();

    TestRows(List<Input> inputs, String validationCall, TableOptions options, Report report) {
        this.validationCall = validationCall;
        this.inputs = inputs;
        this.options = options;
        this.report = report;
    }

    boolean areGiven() {
        return !inputs.isEmpty();
    }

    /** The label's encoding with any classes that only test rows have, once these are read. */
    ColumnEncoding withTestClasses(ColumnEncoding label) {
        return Change.of(label, ColumnEncoding::words)
                .to(Stream.concat(label.words().stream(), testClasses.stream()).toList());
    }

    /** The rows as texts. */
    List<TextRows.Row> texts(TextSchema schema, String column) {
        List<TextRows.Row> rows = each(List.of(column), List.of(schema.label.encoding), (table, notes) -> {
                    double[] labels =
                            options.label() == null ? new double[table.rows()] : labels(table, schema.label, notes);
                    return TextSchema.rows(
                            schema.texts(List.of(table), notes), labels, clients(table, schema.clients, notes));
                })
                .stream()
                .flatMap(List::stream)
                .toList();
        return placed
                ? rows
                : rows.stream()
                        .map(row -> new TextRows.Row(row.text(), row.label(), -1))
                        .toList();
    }

    /** The rows as numbers; {@code room} refuses a number of them that cannot fit. */
    EncodedTable.Rows encoded(TableEncoding encoding, Schema schema, EncodedTable.Rows train, LongConsumer room) {
        List<ColumnEncoding> trained = Stream.concat(Stream.of(schema.label.encoding), encoding.columns().stream())
                .toList();
        Map<String, TrainingRange> ranges = encoding.bound() > 0
                ? exactRanges(schema)
                : FeatureRanges.of(train.features, encoding.rowWidth()).byColumn(encoding, List.of());
        long[] rows = {0};
        List<EncodedTable.Rows> parts = each(encoding.columnNames(), trained, (table, notes) -> {
            rows[0] += table.rows();
            room.accept(rows[0]);
            return encoded(table, encoding, ranges, schema, notes);
        });
        FloatBuffer features = FloatBuffer.allocate(
                parts.stream().mapToInt(part -> part.features.length).sum());
        parts.forEach(part -> features.put(part.features));
        Records.require(
                features.capacity() > 0,
                "the test rows need a whole window with a label, got none; choose a shorter Window");
        return new EncodedTable.Rows(
                features.array(),
                parts.stream()
                        .flatMapToDouble(part -> Arrays.stream(part.labels))
                        .toArray(),
                parts.stream()
                        .filter(part -> placed)
                        .flatMapToDouble(part -> Arrays.stream(part.clients).asDoubleStream())
                        .toArray());
    }

    /** Features that are cut off do not show the ranges of their columns. */
    private static Map<String, TrainingRange> exactRanges(Schema schema) {
        Map<String, TrainingRange> ranges = new HashMap<>();
        for (TypedColumn column : schema.features) {
            var known = Arrays.stream(column.values).filter(Double::isFinite).summaryStatistics();
            if (!column.isWords())
                ranges.put(column.encoding.name(), new TrainingRange(known.getMin(), known.getMax()));
        }
        return ranges;
    }

    private EncodedTable.Rows encoded(
            TextTable table, TableEncoding encoding, Map<String, TrainingRange> ranges, Schema schema, Report notes) {
        double[] labels = labels(table, schema.label, notes);
        float[] features = encoding.features(table, options.format(), ranges, notes);
        double[] clients = clients(table, schema.clients, notes);
        if (!options.rows().hasWindows()) return new EncodedTable.Rows(features, labels, clients);
        Series series = Series.of(table, options.rows(), options.clients(), options.format(), notes);
        int[] targets = ExampleRows.labelled(
                series.targets(IntStream.range(0, table.rows()).toArray()), labels);
        return new EncodedTable.Rows(
                series.windows(features, encoding.rowWidth(), series.ends(targets)),
                Arrays.stream(targets).mapToDouble(row -> labels[row]).toArray(),
                Arrays.stream(targets)
                        .filter(row -> clients.length > 0)
                        .mapToDouble(row -> clients[row])
                        .toArray());
    }

    /** Reads and corrects each table, makes something of it, and passes on the notes about it. */
    private <T> List<T> each(List<String> columns, List<ColumnEncoding> trained, BiFunction<TextTable, Report, T> use) {
        List<String> needed =
                Stream.concat(options.labels().stream(), columns.stream()).toList();
        Selection selection = Selection.of(options, needed, options.otherColumns(), Advice.IN_ERRORS)
                .knowing(trained.stream().flatMap(ColumnEncoding::categories));
        List<T> results = new ArrayList<>();
        for (Input input : inputs) {
            Report notes = report.beside();
            TextTable table = input.read(selection, notes::note);
            options.settled().drop(table, notes);
            Records.require(table.rows() > 0, table.name() + " needs at least 1 row, got none");
            if (!options.earlier()) table.durationsToSeconds();
            new CellEditor(options.edits(), options.clients(), options.format(), notes).correctLike(table, trained);
            results.add(use.apply(table, notes));
            notes.requireNoProblems();
            for (String note : notes.notes()) report.note("{}: " + note, table.name());
        }
        return results;
    }

    /** Rows without a label are refused or leave the table. For windows they stay, with the label NaN. */
    private double[] labels(TextTable table, TypedColumn label, Report notes) {
        TextColumn text = table.column(label.encoding.name());
        double[] labels = label.encoding.read(text, options.format(), notes);
        if (notes.problems() > 0) return labels;
        BitSet missing = UnlabelledRows.of(text, options.format(), label.encoding.literal()), unusable = new BitSet();
        boolean unknown = label.isWords() && Arrays.stream(labels).noneMatch(value -> value >= 0);
        if (label.isWords() && !options.lenient() && !(unknown && validationCall != null))
            addClasses(text, label.encoding.width(), labels, missing, notes);
        if (notes.problems() > 0) return labels;
        for (int row = 0; row < labels.length; row++)
            unusable.set(
                    row,
                    missing.get(row)
                            || Double.isNaN(labels[row])
                            || (label.isWords() && labels[row] == ColumnEncoding.UNKNOWN));
        if (unusable.isEmpty()) return labels;
        boolean hidden = validationCall != null && unusable.cardinality() == labels.length;
        if (hidden || !options.dropUnlabelled()) {
            notes.problem(text.problem(
                    unusable.nextSetBit(0),
                    label.isWords() ? "a label of the training rows" : "a number to predict",
                    hidden
                            ? "if its labels are hidden, call " + validationCall + " to test on the validation rows"
                            : "correct it, or " + UnlabelledRows.remedy(unusable.cardinality())));
            return labels;
        }
        UnlabelledRows.note(unusable.cardinality(), notes);
        Records.require(
                unusable.cardinality() < labels.length,
                table.name() + " needs a label of the training rows in at least 1 row, got none");
        unusable.stream().forEach(row -> labels[row] = Double.NaN);
        if (options.rows().hasWindows()) return labels;
        table.remove(unusable);
        return Arrays.stream(labels).filter(value -> !Double.isNaN(value)).toArray();
    }

    /** Makes classes of the labels that no training row has. Leaving their rows out would flatter the model. */
    private void addClasses(TextColumn text, int trained, double[] labels, BitSet missing, Report notes) {
        int row = 0;
        for (TextColumn.Cursor cell = text.cursor(); cell.advance() && notes.problems() == 0; row++) {
            if (labels[row] != ColumnEncoding.UNKNOWN || missing.get(row)) continue;
            if (!testClasses.contains(cell.text())) {
                testClasses.add(cell.text());
                notes.doubt(
                        text.name(),
                        text.finding(row, "a label of the training rows"),
                        Cells.call("replace", text.name(), cell.text(), "..."),
                        "it means one of these");
                notes.note("only test rows have the label " + Cells.shown(cell.text()) + ", so they count as errors");
                Records.require(
                        trained + testClasses.size() <= Labels.MAX_CLASSES,
                        text.finding(row, "at most " + Labels.MAX_CLASSES + " different labels"));
            }
            labels[row] = trained + testClasses.indexOf(cell.text());
        }
    }

    /** By the column of clients, or else by the name of the file; empty unless all are clients of the training rows. */
    private double[] clients(TextTable table, TypedColumn clients, Report notes) {
        if (clients == null) return new double[0];
        boolean named = options.clients() != null && table.stores(options.clients());
        TextColumn sites = named ? table.column(options.clients()) : TextColumn.of(table.sites(null));
        double[] found = clients.encoding.read(sites, options.format(), notes);
        if (Arrays.stream(found).allMatch(client -> client >= 0)) return found;
        placed = false;
        if (named) notes.note("some rows name no client of the training rows, so the test rows belong to none");
        else if (inputs.size() > 1) notes.note("no training file has this site, so the test rows belong to no client");
        return new double[0];
    }
}
