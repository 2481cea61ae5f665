package grapevine.data.internal.tables.loading;

import grapevine.base.internal.UserNotes;
import grapevine.core.Records;
import grapevine.data.internal.tables.Advice;
import grapevine.data.internal.tables.CellEdits;
import grapevine.data.internal.tables.CellFormat;
import grapevine.data.internal.tables.Cells;
import grapevine.data.internal.tables.ColumnEncoding;
import grapevine.data.internal.tables.DateParser;
import grapevine.data.internal.tables.MemoryBudget;
import grapevine.data.internal.tables.MemoryTable;
import grapevine.data.internal.tables.NumberParser;
import grapevine.data.internal.tables.Report;
import grapevine.data.internal.tables.RowChoices;
import grapevine.data.internal.tables.RowDependence;
import grapevine.data.internal.tables.Selection;
import grapevine.data.internal.tables.TableEncoding;
import grapevine.data.internal.tables.TextTable;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import tech.tablesaw.api.Table;

/** Rows to predict, encoded like the training rows. Guesses about them are printed. */
public final class NewRows {

    /** Example by example. */
    public final float[] features;

    /** The row, from 0, at which each window ends; empty if each row is an example. */
    public final int[] ends;

    /** The position of each row's class, or its number; empty unless the rows were read {@link #labelled}. */
    public double[] labels = {};

    /** How one row could change the reading of others; empty unless {@link #labelled} was asked for them. */
    public List<RowDependence> dependences = List.of();

    /** Encodes the table; {@code search} is null unless {@link #dependences} are wanted. */
    private NewRows(TableEncoding encoding, TextTable table, Report report, RowDependences search) {
        String name = table.name();
        CellFormat format = format(encoding);

        if (encoding.edits() != null)
            new CellEditor(encoding.edits(), encoding.clients(), format, report).correctLike(table, encoding.columns());
        float[] rows = encoding.features(table, format, report);
        if (search != null) dependences = search.afterCorrections();
        RowChoices windows = encoding.windows();
        if (windows == null) {
            features = rows;
            ends = new int[0];
            return;
        }
        Series series = Series.of(table, windows, encoding.clients(), format, report);
        ends = series.ends();
        Records.require(
                ends.length > 0, name + " needs a series of " + windows.length() + " rows for a window, got fewer");
        MemoryBudget.ofHeap(Advice.NONE)
                .requireFeatures(name, (long) ends.length * windows.length(), encoding.columns());
        features = series.windows(rows, encoding.rowWidth(), ends);
    }

    /** The rows of a file in any dialect. One that has the labels too may need the rules of the training file. */
    public static NewRows of(TableEncoding encoding, Path file) {
        try {
            return read(encoding, file, List.of());
        } catch (IllegalArgumentException refused) {
            return Report.orThrow(refused, () -> read(encoding, file, List.of(encoding.label())));
        }
    }

    /**
     * The rows of a file, with their labels.
     *
     * @param classes their names; empty if the labels are numbers to predict
     * @param dependences whether to look for {@link #dependences}
     * @param rowByRow whether no row may decide if another is read
     * @param totalsByName see {@link Selection#totalsByName}
     */
    public static NewRows labelled(
            TableEncoding encoding,
            Path file,
            List<String> classes,
            boolean dependences,
            boolean rowByRow,
            boolean totalsByName) {
        Report report = new Report();
        Selection selection = selection(encoding, List.of(encoding.label()), totalsByName)
                .knowing(Stream.concat(
                                Stream.of(ColumnEncoding.ofWords(encoding.label(), classes, false)),
                                encoding.columns().stream())
                        .flatMap(ColumnEncoding::categories));
        Map<String, Boolean> known = new HashMap<>();
        if (rowByRow)
            selection = selection.rowByRow(
                    cell -> known.computeIfAbsent(cell, first -> RowDependences.mayBeLabel(cell, encoding, classes)));
        TextTable table = cells(encoding, file, selection, report);
        table.column(encoding.label()).toSeconds(); // which are refused, since a plan does not know its target's unit

        CellFormat format = format(encoding);
        NewRows rows = new NewRows(
                encoding, table, report, dependences ? new RowDependences(table, encoding, classes, format) : null);
        rows.labels = LabelColumn.read(table, encoding.label(), classes, format, report);
        return rows.told(table, report);
    }

    /** With the labels, a last total that cannot be encoded is skipped, since the model may have been trained without it. */
    private static NewRows read(TableEncoding encoding, Path file, List<String> more) {
        Report report = new Report();
        return encoded(encoding, cells(encoding, file, selection(encoding, more, true), report), report);
    }

    private static TextTable cells(TableEncoding encoding, Path file, Selection selection, Report report) {
        TextTable table = SiteFile.alone(file)
                .read(encoding.dialect(), selection, MemoryBudget.ofHeap(Advice.NONE), report::note);
        for (ColumnEncoding column : encoding.columns())
            if (!column.unit().isEmpty()) table.column(column.name()).toSeconds();
        skipUnits(table, encoding, selection.labels() != null, report);
        return table;
    }

    /** The rows of a table. */
    public static NewRows of(TableEncoding encoding, Table table) {
        return encoded(encoding, MemoryTable.read(table, selection(encoding, List.of(), false)), new Report());
    }

    /** Rows that map names of columns to numbers, strings or dates. */
    public static NewRows of(TableEncoding encoding, List<? extends Map<String, ?>> rows) {
        return encoded(encoding, MemoryTable.read(rows, selection(encoding, List.of(), false)), new Report());
    }

    private static Selection selection(TableEncoding encoding, List<String> more, boolean totalsByName) {
        return new Selection(
                encoding.label(),
                Stream.concat(more.stream(), encoding.columnNames().stream()).toList(),
                Stream.concat(
                                Stream.concat(Stream.ofNullable(encoding.clients()), encoding.siteColumn()),
                                Objects.requireNonNullElse(encoding.windows(), RowChoices.NONE).columns().stream())
                        .toList(),
                Selection.Totals.LAST,
                totalsByName);
    }

    private static CellFormat format(TableEncoding encoding) {
        return new CellFormat(null, null, encoding.missing());
    }

    private static NewRows encoded(TableEncoding encoding, TextTable table, Report report) {
        return new NewRows(encoding, table, report, null).told(table, report);
    }

    private NewRows told(TextTable table, Report report) {
        for (String note : report.notes()) UserNotes.print(table.name() + ": " + note);
        return this;
    }

    /** Skips a first row of units. Further down, such a row is refused, unless corrections make an example of it. */
    private static void skipUnits(TextTable table, TableEncoding encoding, boolean rowByRow, Report report) {
        if (table.rows() < 2) return;
        CellEdits edits = Objects.requireNonNullElse(encoding.edits(), CellEdits.NONE);
        List<String> first = units(table, encoding);
        boolean corrected = first.stream()
                .anyMatch(cell -> edits.columns().stream().anyMatch(column -> edits.mentions(column, cell)));
        if (first.isEmpty() || (rowByRow && corrected)) return;
        table.remove(BitSet.valueOf(new long[] {1}));
        report.note("skipped the units in the first row: " + Cells.listed(first));
    }

    /** A row of units has no digit where numbers belong, and two texts there or one in brackets; others give none. */
    private static List<String> units(TextTable table, TableEncoding encoding) {
        List<String> cells = encoding.columns().stream()
                .filter(column -> column.type() != ColumnEncoding.Type.WORDS)
                .map(column -> table.column(column.name()).cell(0))
                .filter(cell -> !format(encoding).isMissingNumber(cell))
                .toList();
        if (cells.stream().anyMatch(cell -> cell.matches("[^\\p{L}(\\[]*\\d.*"))) return List.of();
        if (cells.size() < 2 && cells.stream().noneMatch(cell -> cell.matches("\\[.*]|\\(\\D.*\\)"))) return List.of();
        if (cells.stream().anyMatch(cell -> NumberParser.isNumber(cell) || !Double.isNaN(DateParser.parse(cell, true))))
            return List.of();
        return cells;
    }
}
