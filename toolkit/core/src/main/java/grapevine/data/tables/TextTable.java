package grapevine.data.tables;

import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The cells of one file or table as text, by column. */
public final class TextTable {
    private static final Pattern NO_NAME = Pattern.compile("|Unnamed: [\\d.]+|\\.\\.\\.\\d+");

    private static final int SAMPLE = 200; // rows that show the decimal mark of the table

    /** So many cells are kept of a column that is left out, unless it may decide the test rows. */
    public static final int SAMPLED_ROWS = 2000;

    private static final int SAMPLED_LENGTH = 130;

    /** What messages count, "line" or "row". */
    public final String unit;

    final Advice advice;
    private final String name;
    private final List<String> header = new ArrayList<>(), names = new ArrayList<>();
    private final Map<String, Integer> positions = new HashMap<>();
    private TextColumn[] columns = {}, samples = {};
    private boolean[] skipped = {};
    private int[] sampledRows = {};
    private long[] lines = new long[16];
    private int rows;

    /** How its reader let rows depend on each other. */
    public final List<RowDependence> dependences = new ArrayList<>();

    /** The encoding in which its file was read since it is not UTF-8; otherwise null. */
    public Charset guessedCharset;

    /** Whether quotes were read as text since some of them enclose no cell. */
    public boolean guessedQuotesAsText;

    /** The names of the last rows that were skipped as means, whatever their numbers. */
    public final List<Category> skippedMeans = new ArrayList<>();

    /** The site that its file stands for; empty if none. */
    public String site = "";

    /** An empty table. */
    public TextTable(String name, List<String> header, String unit, Advice advice) {
        this.advice = advice;
        this.name = name;
        this.unit = unit;
        widen(header);
    }

    /** Whether some row has this category. */
    public boolean has(Category category) {
        int c = find(category.column());
        return c >= 0
                && stores(c)
                && !column(c).rowsWith(category.word()::equalsIgnoreCase).isEmpty();
    }

    private void widen(List<String> more) {
        int width = names.size() + more.size();
        columns = Arrays.copyOf(columns, width);
        samples = Arrays.copyOf(samples, width);
        skipped = Arrays.copyOf(skipped, width);
        sampledRows = Arrays.copyOf(sampledRows, width);
        for (String cell : more) {
            int c = names.size();
            header.add(cell);
            names.add(cell.isEmpty() ? defaultName(c) : cell);
            columns[c] = new TextColumn(names.get(c), this::place);
            columns[c].advice = advice;
            columns[c].site = () -> site;
            positions.putIfAbsent(names.get(c), c);
        }
    }

    /** Appends a column that has the name of a folder in all rows so far. Its writer kept the words apart. */
    public void addColumn(String column, String cell, boolean stored) {
        int c = names.size();
        widen(List.of(column));
        columns[c].declared = Declared.LOOSE_TEXT;
        if (!stored) skip(c, true);
        for (int row = 0; row < (stored ? rows : Math.min(rows, sampledRows[c])); row++)
            (stored ? columns[c] : samples[c]).add(cell);
    }

    /** Appends a column of another table, of which each row takes the cell of its partner. Messages name that table's lines. */
    public void addColumn(TextTable other, int column, int[] partners) {
        long[] now = Arrays.copyOf(lines, rows); // rows may be removed later
        widen(List.of(other.names.get(column)));
        columns[columns.length - 1] =
                other.columns[column].at(partners, row -> other.place(partners[Arrays.binarySearch(now, lines[row])]));
    }

    /** Leaves out a column that has been stored. */
    public void leaveOut(int column) {
        skipped[column] = true;
        samples[column] = columns[column];
    }

    public static String defaultName(int position) {
        return "column " + (position + 1);
    }

    /** Does not store the cells of this column, except for a {@link #sample}, which may have to be {@code whole}. */
    void skip(int column, boolean whole) {
        skipped[column] = true;
        samples[column] = new TextColumn(names.get(column), this::place);
        sampledRows[column] = whole ? Integer.MAX_VALUE : SAMPLED_ROWS;
    }

    /** Such as {@code own.csv line 3}. */
    public String place(int row) {
        return name + " " + unit + " " + lines[row];
    }

    /** The {@link #place} of a row that is counted through several tables. */
    public static String place(List<TextTable> tables, int row) {
        int table = 0, rest = row;
        while (rest >= tables.get(table).rows) rest -= tables.get(table++).rows;
        return tables.get(table).place(rest);
    }

    public boolean stores(int column) {
        return !skipped[column];
    }

    /** Adds stripped cells; those that lack at the end are empty. */
    public void add(long line, String[] cells) {
        addLine(line);
        for (int c = 0; c < columns.length; c++) {
            String cell = c < cells.length ? cells[c] : "";
            if (skipped[c] && rows == 1 && KeyColumns.mayDecideSplit(names.get(c), cell))
                sampledRows[c] = Integer.MAX_VALUE;
            if (!skipped[c]) columns[c].add(cell);
            else if (rows <= sampledRows[c])
                samples[c].add(cell.length() > SAMPLED_LENGTH || cell.indexOf(0) >= 0 ? "" : cell);
        }
    }

    /** Adds a line of cells that end at these positions, with one byte between them. */
    public void add(long line, byte[] text, int[] ends) {
        addLine(line);
        for (int c = 0; c < columns.length; c++)
            if (!skipped[c] || rows <= sampledRows[c])
                (skipped[c] ? samples[c] : columns[c]).add(text, c == 0 ? 0 : ends[c - 1] + 1, ends[c]);
    }

    private void addLine(long line) {
        if (rows == lines.length) lines = Arrays.copyOf(lines, 2 * rows);
        lines[rows++] = line;
    }

    /** Takes these rows out. The others keep their lines. */
    public void remove(BitSet some) {
        if (some.isEmpty()) return;
        for (int c = 0; c < columns.length; c++)
            (skipped[c] ? samples[c] : columns[c]).rewrite((cell, row) -> some.get(row) ? null : cell);
        int kept = 0;
        for (int row = 0; row < rows; row++) if (!some.get(row)) lines[kept++] = lines[row];
        rows = kept;
    }

    /** The site of each row: the cell in this column, if it is given and stored, or else that of the file. */
    public List<String> sites(String column) {
        if (column == null || !stores(column)) return Collections.nCopies(rows, site);
        Map<String, String> shared = new HashMap<>();
        List<String> sites = new ArrayList<>();
        for (TextColumn.Cursor cell = columns[find(column)].cursor(); cell.advance(); )
            sites.add(shared.computeIfAbsent(cell.text(), text -> text));
        return sites;
    }

    /** Whether it has the cells of this column. */
    public boolean stores(String column) {
        return find(column) >= 0 && !skipped[find(column)];
    }

    /** The cells of a column; of one that is left out, the short ones in the first rows, or in all if it may decide the test rows. */
    public TextColumn sample(String column) {
        return stores(column) ? columns[find(column)] : samples[find(column)];
    }

    /** A column from each of these tables. */
    public static List<TextColumn> parts(List<TextTable> tables, String column) {
        return tables.stream().map(table -> table.column(column)).toList();
    }

    /** The {@link #sample} of a column from each of these tables. */
    public static List<TextColumn> samples(List<TextTable> tables, String column) {
        return tables.stream().map(table -> table.sample(column)).toList();
    }

    /** Whether each of these tables has a cell of this column in its {@link #sample} for each row. */
    public static boolean haveAllCells(List<TextTable> tables, String column) {
        return tables.stream()
                .allMatch(
                        table -> table.find(column) >= 0 && table.sample(column).size() == table.rows);
    }

    /** Takes the cells of a row below the header for the units of their columns. */
    public void setUnits(List<String> cells) {
        for (int c = 0; c < Math.min(cells.size(), columns.length); c++) {
            String unit = Cells.strip(cells.get(c).replaceFirst("^[\\[(](.*)[])]$", "$1"));
            columns[c].unit = CellFormat.AUTO.isMissingNumber(unit) ? "" : unit;
        }
    }

    /** Tells each column the table's decimal mark, for a column that does not show its own, such as 1.234 alone. */
    public void finish(String separator) {
        boolean point = false, comma = false;
        for (TextColumn column : columns) {
            if (column.typed) continue;
            TextColumn.Cursor cells = column.cursor();
            boolean allPoint = true, allComma = true;
            for (int i = 0; i < SAMPLE && allPoint && allComma && cells.advance(); i++) {
                String cell = cells.text();
                if (cell.indexOf('.') < 0 && cell.indexOf(',') < 0) continue;
                boolean withPoint = NumberParser.isNumber(cell, '.'), withComma = NumberParser.isNumber(cell, ',');
                allPoint &= withPoint || !withComma;
                allComma &= withComma || !withPoint;
            }
            point |= !allComma;
            comma |= !allPoint;
        }
        for (TextColumn column : columns) {
            column.separator = separator;
            if (column.tableDecimal == 0 && point != comma) column.tableDecimal = point ? '.' : ',';
        }
    }

    /** See {@link TextColumn#toSeconds}. */
    public void durationsToSeconds() {
        for (TextColumn column : columns) column.toSeconds();
    }

    /** The position of a column, or -1. The empty name means the first column without a name. */
    public int find(String column) {
        if (column == null) return -1;
        if (positions.containsKey(column)) return positions.get(column);
        return column.isEmpty() ? header.indexOf("") : Cells.find(names, column);
    }

    /** Whether the header leaves this column without a name, as pandas and R do for their index. */
    public boolean isUnnamed(int column) {
        return NO_NAME.matcher(header.get(column)).matches();
    }

    public TextColumn column(int position) {
        return columns[position];
    }

    public TextColumn column(String column) {
        return columns[find(column)];
    }

    /** The line of a row in its file. */
    public long line(int row) {
        return lines[row];
    }

    /** Such as "line 3, 8". */
    public String listed(Stream<Long> some) {
        return unit + " " + Cells.listed(some.sorted().map(String::valueOf).toList());
    }

    public String name() {
        return name;
    }

    public List<String> names() {
        return Collections.unmodifiableList(names);
    }

    public int rows() {
        return rows;
    }
}
