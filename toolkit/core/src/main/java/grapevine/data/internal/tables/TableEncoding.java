package grapevine.data.internal.tables;

import grapevine.core.Records;
import grapevine.internal.notes.UserNotes;
import grapevine.internal.stored.Persistent;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tech.tablesaw.api.Table;

/**
 * The encoding that was fitted on the training rows, for new rows. These need the feature columns, by name and in any
 * order; other columns are ignored. Features come row by row, {@link #width} for each.
 *
 * @param label the name of the column of labels
 * @param columns the feature columns
 * @param fillMissing whether cells may be missing
 * @param missing the user's marks for a missing value
 * @param dialect what the user said about the training file
 */
@Persistent("model files and job files")
public record TableEncoding(
        String label, List<ColumnEncoding> columns, boolean fillMissing, List<String> missing, Dialect dialect) {

    public TableEncoding {
        Records.require(
                label != null
                        && columns != null
                        && missing != null
                        && dialect != null
                        && !columns.isEmpty()
                        && columns.stream().allMatch(column -> column != null && column.width() > 0),
                "an encoding needs a label and columns, got none");
        columns = List.copyOf(columns);
        missing = List.copyOf(missing);
    }

    /** The number of features of a row. */
    public int width() {
        return columns.stream().mapToInt(ColumnEncoding::width).sum();
    }

    /** The columns that new rows need. */
    public List<String> columnNames() {
        return columns.stream().map(ColumnEncoding::name).toList();
    }

    /** Such as {@code length} and {@code soil=clay}. */
    public List<String> featureNames() {
        return columns.stream()
                .flatMap(column -> column.words().isEmpty()
                        ? Stream.of(column.name())
                        : column.words().stream().map(word -> column.name() + "=" + word))
                .toList();
    }

    /** The features of the rows of a file in any dialect. */
    public float[] encode(Path file) {
        Report report = new Report();
        return encodeAndTell(TableFiles.read(file, dialect, selection(), MemoryBudget.ofHeap(), report::note), report);
    }

    /** The features of the rows of a table. */
    public float[] encode(Table table) {
        return encodeAndTell(MemoryTable.read(table, selection()), new Report());
    }

    /** The features of rows that map names of columns to numbers, strings or dates. */
    public float[] encode(List<? extends Map<String, ?>> rows) {
        return rows.isEmpty() ? new float[0] : encodeAndTell(MemoryTable.read(rows, selection()), new Report());
    }

    private Selection selection() {
        return new Selection(label, columnNames(), List.of(), null);
    }

    private float[] encodeAndTell(TextTable table, Report report) {
        float[] features = features(table, new CellFormat(null, null, missing), report);
        for (String note : report.notes()) // the options of a source do not apply to new rows
        UserNotes.print(table.name() + ": " + Report.withoutOption(note));
        return features;
    }

    float[] features(TextTable table, CellFormat format, Report report) {
        MemoryBudget.ofHeap().requireFeatures(table.name(), table.rows(), columns);
        List<double[]> values = columns.stream()
                .map(column -> values(column, table, format, report))
                .toList();
        report.requireNoProblems();
        return features(values, IntStream.range(0, table.rows()).toArray());
    }

    private double[] values(ColumnEncoding column, TextTable table, CellFormat format, Report report) {
        TextColumn text = table.column(table.find(column.name()));
        int problems = report.problems();
        double[] values = column.read(text, format, report);
        int[] gaps = IntStream.range(0, values.length)
                .filter(row -> Double.isNaN(values[row]))
                .toArray();
        if (gaps.length > 0 && fillMissing) report.note("filled missing cells in {}", column.name());
        else if (gaps.length > 0 && report.problems() == problems)
            report.problem(text.problem(gaps[0], "a value", "give one, or train with fillMissing(true)"));
        if (column.type() != ColumnEncoding.Type.WORDS) return values;
        int[] unknown = IntStream.range(0, values.length)
                .filter(row -> values[row] == ColumnEncoding.UNKNOWN)
                .toArray();
        if (unknown.length > 0)
            report.note("warning: " + column.name() + " has a word that the training rows lack in "
                    + Cells.count(unknown.length, "row") + ", such as " + Cells.shown(text.cell(unknown[0]))
                    + "; its features are 0 there");
        return values;
    }

    /** The features of some rows, from the values of each column. */
    float[] features(List<double[]> values, int[] rows) {
        int width = width();
        float[] features = new float[rows.length * width];
        int[] starts = new int[values.get(0).length];
        Arrays.fill(starts, -1);
        for (int i = 0; i < rows.length; i++) starts[rows[i]] = i * width;
        for (int row = 0; row < starts.length; row++) { // in file order: a cache miss per row instead of per cell
            if (starts[row] >= 0) write(values, row, features, starts[row]);
        }
        return features;
    }

    private void write(List<double[]> values, int row, float[] features, int start) {
        for (int c = 0, at = start; c < columns.size(); c++) {
            ColumnEncoding column = columns.get(c);
            column.write(values.get(c)[row], features, at);
            at += column.width();
        }
    }
}
