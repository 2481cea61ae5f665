package grapevine.data.internal.tables.formats;

import grapevine.data.internal.tables.Cells;
import grapevine.data.internal.tables.TextTable;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Iterator;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.apache.commons.io.input.SequenceReader;

/**
 * Splits text into rows of stripped cells, and skips empty rows. Simple lines are split directly, which is several times
 * faster. Commons CSV reads on from the first line with an escaped quote, a line break in a cell or a fault.
 */
final class RowParser {
    /** The separator that stands for any run of spaces. */
    static final String SPACES = " ";

    private final BufferedReader text;
    private final String separator;
    private final boolean quotes;
    private String[] buffer = new String[16];
    private int lines;
    private String pending; // read, but not yet split
    private CSVParser parser;
    private long firstGap;
    private boolean sawQuote;
    private String joined;

    /** Reads the text after so many lines. Without {@code quotes}, these are text like any other character. */
    RowParser(BufferedReader text, String separator, int skip, boolean quotes) throws IOException {
        this.quotes = quotes;
        this.text = text;
        this.separator = separator;
        while (lines < skip && text.readLine() != null) lines++;
    }

    /** The next row; null at the end. */
    String[] next() throws IOException {
        String[] cells;
        long empty = 0;
        while ((cells = parser == null ? nextLine() : nextRecord()) != null && used(cells) == 0)
            if (empty == 0) empty = line();
        if (cells != null && firstGap == 0) firstGap = empty;
        if (cells == null || !separator.equals(SPACES)) return cells;
        return Arrays.stream(cells).filter(cell -> !cell.isEmpty()).toArray(String[]::new);
    }

    /**
     * Adds up to so many lines to the table without making strings of their cells, as long as they are plain: full rows
     * in ASCII without spaces or quotes that begin like a number. Large tables mostly consist of such lines.
     */
    void addPlainLines(TextTable table, int most) throws IOException {
        if (parser != null || separator.length() > 1 || separator.equals(SPACES)) return;
        int[] ends = new int[table.names().size()];
        for (int i = 0; i < most; i++) {
            pending = text.readLine();
            if (pending == null || !beginsLikeNumber(pending)) return;
            byte[] line = pending.getBytes(StandardCharsets.UTF_8);
            if (!findEnds(line, separator.charAt(0), ends)) return;
            table.add(++lines, line, ends);
            pending = null;
        }
    }

    static boolean beginsLikeNumber(String text) {
        return !text.isEmpty() && text.charAt(0) >= '-' && text.charAt(0) <= '9';
    }

    private static boolean findEnds(byte[] line, char separator, int[] ends) {
        int cell = 0;
        for (int i = 0; i < line.length; i++) {
            if (line[i] == separator) {
                ends[cell++] = i;
                if (cell == ends.length) return false;
            } else if (line[i] <= '"') return false; // bytes beyond ASCII are negative
        }
        ends[cell] = line.length;
        return cell == ends.length - 1;
    }

    private String[] nextLine() throws IOException {
        String line = pending != null ? pending : text.readLine();
        pending = null;
        if (line == null) return null;
        String[] cells = split(line);
        if (cells != null) {
            lines++;
            return cells;
        }
        Reader again = new StringReader("\n".repeat(lines) + line + "\n"); // so that its line numbers are the file's
        parser = CSVFormat.DEFAULT
                .builder()
                .setDelimiter(separator)
                .setIgnoreSurroundingSpaces(true)
                .get()
                .parse(new SequenceReader(again, text));
        return nextRecord();
    }

    /** Null if a cell begins with a quote and does not end with the next one. */
    private String[] split(String line) {
        int count = 0;
        for (int from = 0; from <= line.length(); ) {
            int end = separator.length() == 1 ? line.indexOf(separator.charAt(0), from) : line.indexOf(separator, from);
            if (end < 0) end = line.length();
            String cell = Cells.strip(line.substring(from, end));
            if (quotes && !cell.isEmpty() && cell.charAt(0) == '"') {
                sawQuote = true;
                end = line.indexOf('"', from + 1) + 1;
                if (line.charAt(from) != '"' || end == 0 || (end < line.length() && !line.startsWith(separator, end)))
                    return null;
                cell = Cells.strip(line.substring(from + 1, end - 1));
            }
            if (count == buffer.length) buffer = Arrays.copyOf(buffer, 2 * count);
            buffer[count++] = cell;
            from = end + separator.length();
        }
        return Arrays.copyOf(buffer, count);
    }

    private String[] nextRecord() throws IOException {
        try {
            Iterator<CSVRecord> records = parser.iterator();
            if (!records.hasNext()) return null;
            String[] cells = records.next().values();
            for (int c = 0; c < cells.length; c++)
                cells[c] = Cells.strip(cells[c]).replace("\r\n", "\n").replace('\r', '\n');
            if (joined == null) joined = joined(cells);
            return cells;
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** A stray quote swallows rows up to the next one. The cell then has a row's separators for each of its line breaks. */
    private String joined(String[] cells) {
        long breaks = 0;
        boolean likeRows = false;
        for (String cell : cells) {
            if (cell.indexOf('\n') < 0) continue;
            String[] parts = cell.split("\n", -1);
            int separators = (cell.length() - cell.replace(separator, "").length()) / separator.length();
            breaks += parts.length - 1;
            likeRows |= !separator.equals(SPACES)
                    && cells.length > 1
                    && separators >= (parts.length - 1L) * (cells.length - 1)
                    && (separator.equals("\t") || !cell.contains(separator + " ") || parts.length > 3);
        }
        return likeRows ? "lines " + (line() - breaks) + " to " + line() : null;
    }

    /** The first lines that look like rows, but that quotes joined into one, such as "lines 6 to 16"; null if none. */
    String joined() {
        return joined;
    }

    /** Whether a cell began with a quote. */
    boolean sawQuote() {
        return sawQuote;
    }

    /** The line of the first empty row that other rows follow; 0 if there is none. */
    long firstGap() {
        return firstGap;
    }

    /** The line on which the last row ended, from 1. */
    long line() {
        return parser == null ? lines : parser.getCurrentLineNumber();
    }

    /** The number of cells up to the last that is not empty. */
    static int used(String[] cells) {
        int count = cells.length;
        while (count > 0 && cells[count - 1].isEmpty()) count--;
        return count;
    }
}
