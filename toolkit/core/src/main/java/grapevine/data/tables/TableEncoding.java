package grapevine.data.tables;

import grapevine.base.Records;
import grapevine.base.stored.Added;
import grapevine.base.stored.Persistent;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The encoding that was fitted on the training rows, for new rows. These need the feature columns, by name and in any
 * order; other columns are ignored. Features come row by row, {@link #rowWidth} for each.
 *
 * @param label the name of the column of labels
 * @param columns the feature columns
 * @param fillMissing whether cells may be missing
 * @param missing the user's marks for a missing value
 * @param dialect what the user said about the training file
 * @param edits the user's corrections to cells, or null
 * @param windows how several rows make an example; null if each is one
 * @param clients the column of sites, if corrections or windows depend on it; otherwise null
 * @param bySite null unless each site has its own scaling, which then replaces that of the columns
 * @param asWritten the columns about whose cells no doubt is raised
 * @param bound features lie within plus and minus this, since their scales are noisy estimates; 0 if these are exact
 */
@Persistent("model files and job files")
public record TableEncoding(
        String label,
        List<ColumnEncoding> columns,
        boolean fillMissing,
        List<String> missing,
        Dialect dialect,
        @Added CellEdits edits,
        @Added RowChoices windows,
        @Added String clients,
        @Added SiteScaling bySite,
        @Added("[]") List<String> asWritten,
        @Added("0") double bound) {
    private static final int FEW_WORDS = 6, BOUND = 5;

    public TableEncoding {
        Records.require(
                label != null
                        && columns != null
                        && missing != null
                        && dialect != null
                        && !columns.isEmpty()
                        && columns.stream().allMatch(column -> column != null && column.width() > 0),
                "an encoding needs a label and columns, got none");
        int count = columns.size();
        Records.require(
                bySite == null || bySite.scalings().stream().allMatch(site -> site.size() == count),
                "an encoding needs a scaling for each column at each site, got others");
        columns = List.copyOf(columns);
        missing = List.copyOf(missing);
        asWritten = asWritten == null ? List.of() : List.copyOf(asWritten);
    }

    public static TableEncoding of(
            String label,
            List<ColumnEncoding> columns,
            TableOptions options,
            Dialect dialect,
            SiteScaling bySite,
            boolean noisy) {
        CellEdits edits = options.edits().equals(CellEdits.NONE) ? null : options.edits();
        RowChoices windows = options.rows().hasWindows() ? options.rows() : null;
        return new TableEncoding(
                label,
                columns,
                options.columns().fillMissing(),
                options.format().missing(),
                dialect,
                edits,
                windows,
                edits == null && windows == null ? null : options.clients(),
                bySite,
                options.settled().asWritten(),
                noisy ? BOUND : 0);
    }

    /** The number of features of a row. */
    public int rowWidth() {
        return columns.stream().mapToInt(ColumnEncoding::width).sum();
    }

    /** The shape of an example: (features), or (rows, features) for windows. */
    public List<Integer> shape() {
        return windows == null ? List.of(rowWidth()) : List.of(windows.length(), rowWidth());
    }

    /** The columns that new rows need. */
    public List<String> columnNames() {
        return columns.stream().map(ColumnEncoding::name).toList();
    }

    /** The scaling of a column at a site, which matters only {@link #bySite}. */
    public Scaling scaling(int column, int site) {
        return bySite == null
                ? columns.get(column).scaling()
                : bySite.scalings().get(site).get(column);
    }

    /** The column that names the site of new rows, if their scaling depends on it. */
    public Stream<String> siteColumn() {
        return Stream.ofNullable(bySite).map(scaling -> scaling.sites().name());
    }

    /** Such as {@code length} and {@code soil=clay}. */
    public List<String> featureNames() {
        return columns.stream()
                .flatMap(column -> column.words().isEmpty()
                        ? Stream.of(column.name())
                        : column.words().stream().map(word -> column.name() + "=" + word))
                .toList();
    }

    /** The features of other rows than the training rows, whose {@code ranges} may be known for some columns. */
    public float[] features(TextTable table, CellFormat format, Map<String, TrainingRange> ranges, Report report) {
        MemoryBudget.ofHeap(table.advice).requireFeatures(table.name(), table.rows(), columns);
        List<double[]> values = columns.stream()
                .map(column -> values(column, table.column(column.name()), format, ranges.get(column.name()), report))
                .toList();
        report.requireNoProblems();
        return features(
                values,
                bySite == null ? null : bySite.sitesOf(table, format),
                IntStream.range(0, table.rows()).toArray());
    }

    private double[] values(
            ColumnEncoding column, TextColumn text, CellFormat format, TrainingRange range, Report report) {
        int problems = report.problems();
        double[] values = column.read(text, format, report);
        int[] gaps = IntStream.range(0, values.length)
                .filter(row -> Double.isNaN(values[row]))
                .toArray();
        if (gaps.length > 0 && fillMissing) report.note("filled missing cells in {}", column.name());
        else if (gaps.length > 0 && report.problems() == problems)
            report.problem(text.problem(gaps[0], "a value", "give one, or call " + report.call("fillMissing(true)")));
        if (report.problems() > problems) return values;
        if (column.type() == ColumnEncoding.Type.WORDS) checkWords(column, text, values, report);
        if (range == null) return values;
        if (column.type() == ColumnEncoding.Type.NUMBER) range.doubt(column, text, values, report);
        range.limit(
                        Cells.shown(column.name()),
                        values,
                        value -> FeatureRanges.shown(
                                column, column.scaling(), column.scaling().apply(value)))
                .ifPresent(report::limit);
        return values;
    }

    /** A word that the training rows lack is a new category, unless it looks like one of theirs that does not occur here. */
    private static void checkWords(ColumnEncoding column, TextColumn text, double[] values, Report report) {
        Map<String, Integer> unknown = new LinkedHashMap<>();
        Set<String> unused = new LinkedHashSet<>(column.words());
        int row = 0, rows = 0;
        for (TextColumn.Cursor cell = text.cursor(); cell.advance(); row++)
            if (values[row] >= 0) unused.remove(column.words().get((int) values[row]));
            else if (values[row] == ColumnEncoding.UNKNOWN) {
                unknown.putIfAbsent(cell.text(), row);
                rows++;
            }
        if (unknown.isEmpty()) return;
        boolean otherCodes = unused.size() == column.width()
                && unknown.size() > 1
                && unknown.size() == column.width()
                && column.width() <= FEW_WORDS;
        for (String word : unknown.keySet().stream().limit(FEW_WORDS).toList()) {
            List<String> alike = unused.stream()
                    .filter(known -> Synonyms.areAlike(word, known))
                    .toList();
            if (alike.size() == 1 || otherCodes)
                report.doubt(
                        column.name(),
                        text.finding(unknown.get(word), "one of " + Cells.listed(column.words())),
                        Cells.call("replace", column.name(), word, alike.size() == 1 ? alike.get(0) : "..."),
                        "it means " + (alike.size() == 1 ? "that" : "one of these"));
        }
        report.limit(Cells.shown(column.name()) + " has a word that the training rows lack in "
                + Cells.count(rows, "row") + ", such as "
                + Cells.shown(unknown.keySet().iterator().next()) + "; its features are 0 there");
    }

    /** The features of some rows, from the values of each column; {@code sites} are needed only {@link #bySite}. */
    public float[] features(List<double[]> values, double[] sites, int[] rows) {
        int width = rowWidth();
        float[] features = new float[rows.length * width];
        int[] starts = new int[values.get(0).length];
        Arrays.fill(starts, -1);
        for (int i = 0; i < rows.length; i++) starts[rows[i]] = i * width;
        for (int row = 0; row < starts.length; row++) { // in file order: a cache miss per row instead of per cell
            if (starts[row] >= 0) write(values, row, bySite == null ? -1 : (int) sites[row], features, starts[row]);
        }
        return features;
    }

    private void write(List<double[]> values, int row, int site, float[] features, int start) {
        for (int c = 0, at = start; c < columns.size(); c++) {
            ColumnEncoding column = columns.get(c);
            double value = values.get(c)[row];
            if (site < 0 || column.type() == ColumnEncoding.Type.WORDS) column.write(value, features, at);
            else if (!Double.isNaN(value))
                features[at] = (float) scaling(c, site).apply(column.rounded(value));
            if (bound > 0) features[at] = (float) Math.max(-bound, Math.min(bound, features[at]));
            at += column.width();
        }
    }
}
