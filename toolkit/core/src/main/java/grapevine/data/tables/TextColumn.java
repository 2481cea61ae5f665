package grapevine.data.tables;

import grapevine.base.Quoted;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** The cells of a column before its type is known, packed as UTF-8. */
public final class TextColumn {
    /** Ends each cell, and occurs in none. */
    private static final byte END = 0;

    private static final int CHUNK = 1 << 13;
    private static final Predicate<String> CODE = Pattern.compile("0\\d{3,}").asMatchPredicate();

    private final String name;
    private final IntFunction<String> place;
    private final List<byte[]> chunks = new ArrayList<>();
    private byte[] open = new byte[0];
    private int size, filled;
    private long characters;

    /** The decimal mark that the rest of its table shows; 0 if unknown. */
    public char tableDecimal;

    /** Whether its cells were numbers in memory, whose text has a decimal point. */
    public boolean typed;

    /** What its file says about its cells. */
    public Declared declared = Declared.NOTHING;

    /** Instead of that, for the reader of 0.4.0: whether it has declared categories that look like no words. */
    public boolean nominal;

    /** The day, counted from 1970, at which its times of 24 hours or more begin; 0 if it has none. */
    public long timeZero;

    /** What its cells count if they are durations that are not yet written in seconds; otherwise null. */
    public TimeUnit duration;

    /** Whether its cells are durations that {@link #toSeconds} has written. */
    public boolean inSeconds;

    /** The unit that a row below the header gives it; empty if none. */
    public String unit = "";

    /** The site that its file stands for; empty if none. */
    Supplier<String> site = () -> "";

    /** The separator of its file; empty for a table in memory. */
    public String separator = "";

    /** Which messages about it may name options. */
    public Advice advice = Advice.ALL;

    /** A column whose messages name a row by {@code place}, such as {@code own.csv line 3}. */
    TextColumn(String name, IntFunction<String> place) {
        this.name = name;
        this.place = place;
    }

    /** A column of these cells, about which no message is made. */
    public static TextColumn of(List<String> cells) {
        TextColumn column = new TextColumn("", row -> "");
        cells.forEach(column::add);
        return column;
    }

    /** A copy of the first cells. */
    public TextColumn head(int rows) {
        TextColumn head = new TextColumn(name, place);
        head.tableDecimal = tableDecimal;
        for (Cursor cell = cursor(); head.size < rows && cell.advance(); ) head.add(cell.bytes, cell.from, cell.to);
        return head;
    }

    /** A copy of the cells of these rows, whose messages name a row by {@code place}. */
    TextColumn at(int[] rows, IntFunction<String> place) {
        TextColumn some = new TextColumn(name, place);
        byte[][] chunk = new byte[size][];
        int[] from = new int[size], to = new int[size];
        Cursor cell = cursor();
        for (int row = 0; cell.advance(); row++) {
            chunk[row] = cell.bytes;
            from[row] = cell.from;
            to[row] = cell.to;
        }
        for (int row : rows) some.add(chunk[row], from[row], to[row]);
        some.tableDecimal = tableDecimal;
        some.typed = typed;
        some.declared = declared;
        some.timeZero = timeZero;
        some.inSeconds = inSeconds;
        some.unit = unit;
        some.separator = separator;
        return some;
    }

    /** Replaces each cell by what a function makes of it and its row, or drops it for null. */
    public void rewrite(BiFunction<String, Integer, String> change) {
        TextColumn next = new TextColumn(name, place);
        int row = 0;
        for (Cursor cell = cursor(); cell.advance(); ) {
            String text = change.apply(cell.text(), row++);
            if (text != null) next.add(text);
        }
        next.closeChunk();
        chunks.clear();
        chunks.addAll(next.chunks);
        size = next.size;
        characters = next.characters;
    }

    /** Writes durations as 1.5 s, so that files agree whatever they count. */
    public void toSeconds() {
        if (duration == null) return;
        BigDecimal step = BigDecimal.valueOf(duration.toNanos(1), 9);
        rewrite((cell, row) -> cell.isEmpty()
                ? cell
                : new BigDecimal(cell).multiply(step).stripTrailingZeros().toPlainString() + " s");
        duration = null;
        inSeconds = typed = true;
        tableDecimal = '.';
    }

    void add(String cell) {
        if (cell.indexOf(END) >= 0)
            throw new IllegalArgumentException(
                    place.apply(size) + " needs UTF-8 text in " + name + ", got " + Quoted.of(cell));
        byte[] bytes = cell.getBytes(StandardCharsets.UTF_8);
        add(bytes, 0, bytes.length);
    }

    void add(byte[] text, int from, int to) {
        int length = to - from;
        if (filled + length >= open.length) makeRoom(length);
        System.arraycopy(text, from, open, filled, length);
        filled += length;
        open[filled++] = END;
        size++;
        characters += length;
    }

    private void makeRoom(int length) {
        if (filled >= CHUNK) closeChunk();
        if (filled + length >= open.length) open = Arrays.copyOf(open, 2 * filled + length + 1);
    }

    private void closeChunk() {
        if (filled > 0) chunks.add(Arrays.copyOf(open, filled));
        filled = 0;
    }

    public String name() {
        return name;
    }

    public int size() {
        return size;
    }

    public long characters() {
        return characters;
    }

    /** Frees the cells once they are converted. */
    void release() {
        chunks.clear();
    }

    public List<String> cells() {
        List<String> cells = new ArrayList<>();
        for (Cursor cell = cursor(); cell.advance(); ) cells.add(cell.text());
        return cells;
    }

    public BitSet rowsWith(Predicate<String> holds) {
        BitSet rows = new BitSet();
        int row = 0;
        for (Cursor cell = cursor(); cell.advance(); ) rows.set(row++, holds.test(cell.text()));
        return rows;
    }

    /** Whether any cell has a point or a comma. */
    boolean hasMarks() {
        for (Cursor cell = cursor(); cell.advance(); ) if (cell.has(c -> c == '.' || c == ',')) return true;
        return false;
    }

    /** The first row like the postcode 01067, near the top; -1 if there is none. Shorter ones are usually months or hours. */
    public int firstCode() {
        Cursor cell = cursor();
        for (int row = 0; row < 1000 && cell.advance(); row++)
            if (cell.bytes[cell.from] == '0' && CODE.test(cell.text())) return row;
        return -1;
    }

    /** One cell, in linear time: for messages. */
    public String cell(int row) {
        Cursor cells = cursor();
        for (int i = 0; i <= row; i++) cells.advance();
        return cells.text();
    }

    /** The message about a cell that cannot be used. */
    public String problem(int row, String needs, String remedy) {
        return finding(row, needs) + "; " + remedy;
    }

    /** Such as {@code own.csv line 3 needs a date in day, got soon}. */
    public String finding(int row, String needs) {
        return place.apply(row) + " needs " + needs + " in " + Cells.shown(name) + ", got " + Cells.shown(cell(row));
    }

    /** A cursor before the first cell. */
    public Cursor cursor() {
        closeChunk();
        open = new byte[0];
        return new Cursor(chunks.iterator());
    }

    /** Walks over the cells. The current one is in {@code bytes}, between {@code from} and {@code to}. */
    public static final class Cursor {
        private final Iterator<byte[]> chunks;
        public byte[] bytes = new byte[0];
        public int from, to = -1;

        private Cursor(Iterator<byte[]> chunks) {
            this.chunks = chunks;
        }

        /** A cursor on this one cell. */
        public static Cursor on(String cell) {
            Cursor cursor = new Cursor(List.of((cell + (char) END).getBytes(StandardCharsets.UTF_8))
                    .iterator());
            cursor.advance();
            return cursor;
        }

        /** Moves to the next cell; false if there is none. */
        public boolean advance() {
            from = to + 1;
            if (from == bytes.length) {
                if (!chunks.hasNext()) return false;
                bytes = chunks.next();
                from = 0;
            }
            int end = from;
            while (bytes[end] != END) end++;
            to = end;
            return true;
        }

        /** Whether a byte of the cell passes a test; those beyond ASCII are negative. */
        public boolean has(IntPredicate test) {
            for (int at = from; at < to; at++) if (test.test(bytes[at])) return true;
            return false;
        }

        public String text() {
            return new String(bytes, from, to - from, StandardCharsets.UTF_8);
        }
    }
}
