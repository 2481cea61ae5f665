package grapevine.data.tables.formats;

import grapevine.base.Notice;
import grapevine.base.tables.TypedCell;
import grapevine.data.tables.Cells;
import grapevine.data.tables.Declared;
import grapevine.data.tables.NumberParser;
import grapevine.data.tables.Report;
import grapevine.data.tables.TextColumn;
import grapevine.data.tables.TextTable;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.stream.IntStream;

/** Fills a table with cells of known types, within the memory budget, and shows the progress of a large one. */
final class TypedRows implements AutoCloseable {
    static final int MAX_COLUMNS = 100_000, MAX_CELLS = 2_000_000_000;
    private static final int CHECK_EVERY = 1 << 18, LARGE = 20_000_000; // characters, and one for each cell

    private final TextTable table;
    private final TableInput input;
    private final String[] unusable;
    private final boolean[] hasNumber, hasLongTime, hasCommaText;
    private long characters, visited, checked;
    private int tenths;

    /** Whether the rows came without a {@link RowFilter}. No option could bring one back, so summaries are only named. */
    private boolean unfiltered;

    /** Applies the selection to an empty table, whose header messages call {@code place}. */
    TypedRows(TextTable table, String place, String remedy, TableInput input) {
        requireWidth(table.name(), table.names().size());
        input.selection().apply(table, place, remedy);
        this.table = table;
        this.input = input;
        unusable = new String[table.names().size()];
        hasNumber = new boolean[unusable.length];
        hasLongTime = new boolean[unusable.length];
        hasCommaText = new boolean[unusable.length];
    }

    static void requireWidth(String name, int columns) {
        if (columns > MAX_COLUMNS)
            throw new IllegalArgumentException(
                    name + " needs at most " + MAX_COLUMNS + " columns, got more; save it with fewer");
    }

    static void requireNoInterrupt() throws InterruptedIOException {
        if (Thread.currentThread().isInterrupted()) throw new InterruptedIOException("reading was interrupted");
    }

    /** Refuses at once if the file announces more rows, or characters in all stored cells, than can fit. */
    void expect(long rows, double characters) {
        int stored = 0;
        for (int c = 0; c < unusable.length; c++) if (table.stores(c)) stored++;
        input.budget().requireCells(table.name(), rows, stored, characters);
        requireCells((double) rows * unusable.length);
    }

    /** Columns that are not stored take no memory, but time. */
    private void requireCells(double cells) {
        if (cells > MAX_CELLS)
            throw new IllegalArgumentException(table.name() + " needs at most " + MAX_CELLS + " cells, got about "
                    + Math.round(cells) + "; save it with fewer columns");
    }

    /** The file says what this column holds. */
    void declare(int column, Declared type) {
        table.column(column).declared = type;
    }

    /** After the last row of JSON, whose cells have types. A writer that gives no number at all may have quoted them. */
    void declareTexts() {
        boolean numbers = IntStream.range(0, hasNumber.length).anyMatch(c -> hasNumber[c]);
        for (int c = 0; c < hasNumber.length; c++)
            if (!hasNumber[c]) declare(c, numbers ? Declared.TEXT : Declared.LOOSE_TEXT);
    }

    /**
     * After the last row of a sheet. People type its words, so only a column of numbers that are all texts tells something.
     *
     * @param timeZero see {@link TextColumn#timeZero}
     */
    void declareSheet(long timeZero) {
        for (int c = 0; c < hasNumber.length; c++) {
            if (hasLongTime[c]) table.column(c).timeZero = timeZero;
            if (!hasNumber[c] && areNumbers(table.column(c))) declare(c, Declared.LOOSE_TEXT);
        }
    }

    private static boolean areNumbers(TextColumn column) {
        NumberParser parser = new NumberParser('.');
        for (TextColumn.Cursor cell = column.cursor(); cell.advance(); )
            if (cell.to > cell.from && Double.isNaN(parser.parse(cell))) return false;
        return true;
    }

    /** Adds a row, after which this share of the file has been read. Null stands for an empty cell. */
    void add(long line, TypedCell[] cells, double share) throws InterruptedIOException {
        table.add(line, texts(cells, share));
        unfiltered = true;
    }

    /** The texts of a row that the caller may add to the table. */
    String[] texts(TypedCell[] cells, double share) throws InterruptedIOException {
        visited += cells.length;
        if (characters + visited >= checked + CHECK_EVERY) check(share);
        String[] texts = new String[cells.length];
        long before = characters;
        for (int c = 0; c < cells.length; c++) {
            TypedCell cell = cells[c] == null ? TypedCell.EMPTY : cells[c];
            texts[c] = cell.text();
            hasNumber[c] |= cell.kind() == TypedCell.Kind.NUMBER;
            if (!table.stores(c)) continue;
            characters += 1 + texts[c].length();
            if (cell.kind() == TypedCell.Kind.UNUSABLE) unusable[c] = texts[c];
            else if (cell.kind() == TypedCell.Kind.TEXT) hasCommaText[c] |= texts[c].indexOf(',') >= 0;
            else if (cell.kind() == TypedCell.Kind.LONG_TIME) hasLongTime[c] = true;
            else if (texts[c].indexOf('.') >= 0) table.column(c).typed = true;
        }
        if (characters - before > CHECK_EVERY) expect(table.rows() + 1L, (double) characters);
        return texts;
    }

    private void check(double share) throws InterruptedIOException {
        checked = characters + visited;
        requireCells((double) visited / share / 1.25);
        requireNoInterrupt();
        input.budget().requireText(table, share);
        if (characters >= LARGE * share && (int) (10 * share) > tenths) {
            tenths = (int) (10 * share);
            Notice.READING_TABLE.write("\rReading " + input.file().getFileName() + ": " + 10 * tenths + " %");
        }
    }

    /** What to do about a column that cannot be read: only training can do without it. */
    String orLeaveOut(String remedy, int column) {
        String name = table.names().get(column);
        boolean label = column == table.find(input.selection().label());
        return input.selection().leaveOut() == null || label
                ? remedy
                : remedy + ", or call " + Cells.call("leaveOut", name);
    }

    /** Ends the table; {@code remedy} is for unusable cells. */
    TextTable finish(String remedy) {
        Report report = new Report();
        for (int c = 0; c < unusable.length; c++) {
            TextColumn column = table.column(c);
            if (column.typed) column.tableDecimal = '.';
            if (column.typed && hasCommaText[c] && column.declared != Declared.CATEGORIES)
                requirePoints(column, report);
            if (input.selection().earlier()) forgetDeclaration(column);
            int row = unusable[c] == null
                    ? -1
                    : column.rowsWith(unusable[c]::equals).nextSetBit(0);
            if (row >= 0) report.problem(column.problem(row, "a number, date or word", orLeaveOut(remedy, c)));
        }
        report.requireNoProblems();
        table.finish("");

        SummaryRows summaries = unfiltered ? SummaryRows.of(table, input) : null;
        if (summaries != null) summaries.sift(false, table.rows());
        return table;
    }

    /** Heeds only categories that look like numbers, dates or missing values. */
    private static void forgetDeclaration(TextColumn column) {
        column.nominal = column.declared == Declared.CATEGORIES
                && Declared.words(List.of(column)).stream().anyMatch(Declared::looksLikeNoWord);
        column.declared = Declared.NOTHING;
    }

    /** Beside the text 3,5, the number 2.125 would pass for 2125. */
    private static void requirePoints(TextColumn column, Report report) {
        NumberParser point = new NumberParser('.'), comma = new NumberParser(',');
        int row = 0, first = -1;
        for (TextColumn.Cursor cell = column.cursor(); cell.advance(); row++) {
            boolean withPoint = !Double.isNaN(point.parse(cell)), withComma = !Double.isNaN(comma.parse(cell));
            if (withPoint && !withComma) return; // which settles the decimal mark
            if (withComma && !withPoint && first < 0) first = row;
        }
        if (first >= 0) report.problem(column.problem(first, "a number, not a text,", "enter it as a number"));
    }

    @Override
    public void close() {
        if (tenths > 0)
            Notice.READING_TABLE.print("\rReading " + input.file().getFileName() + ": " + table.rows() + " rows");
    }
}
