package grapevine.base.internal.tables;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.commons.csv.CSVException;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVRecord;

/** Splits text into rows of stripped cells. Commons CSV reads the rows with quotes; the others need no parser. */
public final class RowParser {
    /** The separator that stands for any run of spaces. */
    public static final String SPACES = " ";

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
        String[] cells = quotes && pending.indexOf('"') >= 0 ? nextRecord() : take().split(between, -1);
        for (int c = 0; c < cells.length; c++) cells[c] = CellText.strip(cells[c]);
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

    private String[] nextRecord() throws IOException {
        sawQuote |= pending.stripLeading().startsWith("\"") || pending.contains(separator + '"');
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
                if (holdsRows(cells[c], c, cells.length)) joined = "lines " + firstLine + " to " + lines;
            return cells;
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** A stray quote swallows the rows up to the next one, so that each line of a cell has the separators of a row. */
    private boolean holdsRows(String cell, int column, int width) {
        if (width == 1 || separator.equals(SPACES) || cell.indexOf('\n') < 0) return false;
        String[] pieces = cell.split(between + "|\n", -1);
        List<String> parts = (separator.repeat(column) + cell + separator.repeat(width - 1 - column))
                .lines()
                .filter(line -> !line.isBlank())
                .toList();
        long full = parts.stream()
                .filter(line -> line.split(between, -1).length == width)
                .count();
        if (separator.equals("\t")) return parts.size() > 1 && 2 * full > parts.size();
        long spaced = cell.split(between + "(?=\\s)", -1).length - 1L, all = cell.split(between, -1).length - 1L;
        boolean prose = width <= 3
                && 2 * spaced > all
                && Arrays.stream(pieces).map(String::strip).noneMatch(CellText::isNumber);
        return parts.size() > 1 && full == parts.size() && !prose;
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
