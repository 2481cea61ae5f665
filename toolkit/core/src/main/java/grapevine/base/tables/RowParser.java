package grapevine.base.tables;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.commons.csv.CSVException;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVRecord;

/** Splits text into rows of stripped cells. Commons CSV reads those with a separator, a quote or a line break in a cell. */
public final class RowParser {
    /** The separator that stands for any run of spaces. */
    public static final String SPACES = " ";

    private static final int NARROW = 3, SAMPLE = 200; // columns, lines

    private final Set<String> known = new HashSet<>(); // the first cells of a narrow table, after their columns
    private final BufferedReader text;
    private final String separator, between;
    private final boolean quotes;
    private Iterator<CSVRecord> records;
    private String pending; // read, but not yet split
    private long lines, firstLine;
    private boolean sawQuote;
    private String joined;

    /** Reads the text after so many lines. Without {@code quotes}, these are text like any other character. */
    public RowParser(BufferedReader text, String separator, int skip, boolean quotes) throws IOException {
        this.text = text;
        this.separator = separator;
        this.quotes = quotes;
        between = separator.length() == 1 ? "\\" + separator : Pattern.quote(separator);
        while (lines < skip && peek() != null) take();
    }

    /** The next line, which stays the next; null at the end. */
    public String peek() throws IOException {
        if (pending == null) pending = text.readLine();
        return pending;
    }

    /** Moves past the next line, and returns it. */
    public String take() throws IOException {
        String line = peek();
        pending = null;
        lines++;
        return line;
    }

    /**
     * The next row; null at the end. A blank line is one empty cell.
     *
     * @throws CSVException if its quotes do not enclose cells
     */
    public String[] next() throws IOException {
        if (peek() == null) return null;
        firstLine = lines + 1;
        String[] cells = pieces(pending);
        if (quotes && pending.indexOf('"') >= 0 && !unquote(cells)) cells = nextRecord();
        else take();
        for (int c = 0; c < cells.length; c++) cells[c] = CellText.strip(cells[c]);
        if (lines < SAMPLE && cells.length <= NARROW)
            for (int c = 0; c < cells.length; c++) known.add(c + ":" + cells[c]);
        if (!separator.equals(SPACES)) return cells;
        if (used(cells) == 0) return new String[] {""};
        return Arrays.stream(cells).filter(cell -> !cell.isEmpty()).toArray(String[]::new);
    }

    /** The next row that is not empty; null at the end. */
    public String[] nextFilled() throws IOException {
        String[] row = next();
        while (row != null && used(row) == 0) row = next();
        return row;
    }

    /** As {@link String#split}, without its growing list. */
    private String[] pieces(String line) {
        if (separator.length() > 1) return line.split(between, -1);
        char mark = separator.charAt(0);
        int count = 1;
        for (int i = 0; i < line.length(); i++) if (line.charAt(i) == mark) count++;
        String[] pieces = new String[count];
        for (int c = 0, from = 0; c < count; from += pieces[c++].length() + 1)
            pieces[c] = line.substring(from, c == count - 1 ? line.length() : line.indexOf(mark, from));
        return pieces;
    }

    /** Removes the quotes around whole pieces of a line; false if it has others. */
    private boolean unquote(String[] pieces) {
        for (int c = 0; c < pieces.length; c++) {
            int first = pieces[c].indexOf('"'), last = pieces[c].length() - 1;
            if (first < 0) continue;
            sawQuote = sawQuote || pieces[c].substring(0, first).isBlank();
            if (first > 0 || pieces[c].indexOf('"', 1) != last) return false;
            pieces[c] = pieces[c].substring(1, last);
        }
        return true;
    }

    private String[] nextRecord() throws IOException {
        sawQuote |= pending.contains(separator + '"');
        if (records == null)
            records = CSVFormat.RFC4180
                    .builder()
                    .setDelimiter(separator)
                    .setIgnoreSurroundingSpaces(true)
                    .get()
                    .parse(new LineByLine())
                    .iterator();
        try {
            String[] cells = records.next().values();
            for (int c = 0; c < cells.length && joined == null && lines > firstLine; c++)
                if (holdsRows(cells, c)) joined = "lines " + firstLine + " to " + lines;
            return cells;
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** A stray quote swallows the rows up to the next one, so that each line of a cell has the separators of a row. */
    private boolean holdsRows(String[] cells, int column) {
        int width = cells.length;
        if (width == 1 || separator.equals(SPACES) || cells[column].indexOf('\n') < 0) return false;
        List<String[]> rows = (separator.repeat(column) + cells[column] + separator.repeat(width - 1 - column))
                .lines()
                .filter(line -> !line.isBlank())
                .map(line -> line.split(between, -1))
                .toList();
        long full = rows.stream().filter(row -> row.length == width).count();
        if (separator.equals("\t")) return rows.size() > 1 && 2 * full > rows.size();
        if (rows.size() < 2 || full < rows.size()) return false;
        // In a narrow table, a text may have these separators by chance, but hardly the values of another column.
        return width > NARROW
                || (width == NARROW && rows.size() > 2)
                || IntStream.range(0, width).filter(c -> c != column).anyMatch(c -> rows.stream()
                        .map(row -> row[c].strip())
                        .anyMatch(piece -> !piece.isEmpty()
                                && (piece.equals(cells[c])
                                        || known.contains(c + ":" + piece)
                                        || (CellText.isNumber(piece) && CellText.isNumber(cells[c])))));
    }

    /** Gives the parser no more than the line that it needs. */
    private final class LineByLine extends Reader {
        private String line = "";
        private int from;

        @Override
        public int read(char[] to, int at, int length) throws IOException {
            if (from == line.length()) {
                if (peek() == null) return -1;
                line = take() + "\n";
                from = 0;
            }
            int count = Math.min(length, line.length() - from);
            line.getChars(from, from + count, to, at);
            from += count;
            return count;
        }

        @Override
        public void close() {}
    }

    /** The first lines that look like rows, but that quotes joined into one, such as "lines 6 to 16"; null if none. */
    public String joined() {
        return joined;
    }

    /** Whether a cell began with a quote. */
    public boolean sawQuote() {
        return sawQuote;
    }

    /** The line on which the last row ended, from 1. */
    public long line() {
        return lines;
    }

    /** The refusal of the row that could not be read, in a file of this name. */
    public IllegalArgumentException brokenQuotes(String name, CSVException cause, String remedy) {
        return new IllegalArgumentException(
                name + " line " + firstLine + " needs quotes that open and close around a field, got "
                        + (cause.getMessage().contains("EOF")
                                ? "a quote that never closes"
                                : "text after a closing quote in line " + lines)
                        + "; " + remedy,
                cause);
    }

    /** Whether the first character could be that of a number. */
    public static boolean beginsLikeNumber(String text) {
        return !text.isEmpty() && text.charAt(0) >= '-' && text.charAt(0) <= '9';
    }

    /** The number of cells up to the last that is not empty. */
    public static int used(String[] cells) {
        int count = cells.length;
        while (count > 0 && cells[count - 1].isEmpty()) count--;
        return count;
    }
}
