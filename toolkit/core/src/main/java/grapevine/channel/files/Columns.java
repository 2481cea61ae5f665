package grapevine.channel.files;

import grapevine.base.Quoted;
import grapevine.base.tables.CellRow;
import grapevine.core.text.NumberText;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The lines of a file as columns.
 *
 * @param header without cells if the columns have no names
 */
record Columns(NetworkTable csv, CellRow header, List<CellRow> body) {
    private static final int SAMPLE = 100; // lines that tell what a column holds

    /** The first line is the header, unless a comment is one that passes the test. */
    static Columns named(NetworkTable csv, Predicate<CellRow> isHeader) {
        List<CellRow> all = csv.filled();
        return csv.commentAbove()
                .filter(isHeader)
                .map(comment -> new Columns(csv, comment, all))
                .orElseGet(() -> new Columns(csv, all.get(0), all.subList(1, all.size())));
    }

    static Columns nameless(NetworkTable csv) {
        return new Columns(csv, new CellRow(0, List.of()), csv.filled());
    }

    boolean hasHeader() {
        return !header.cells().isEmpty();
    }

    int width() {
        return hasHeader()
                ? header.width()
                : body.stream().mapToInt(CellRow::width).max().orElse(0);
    }

    int[] where(IntPredicate test) {
        return IntStream.range(0, width()).filter(test).toArray();
    }

    Stream<String> cells(int column) {
        return body.stream().map(row -> row.cell(column));
    }

    /** Whether most of the first cells pass, so that a damaged one is later refused with its line. */
    boolean mostly(int column, Predicate<String> test) {
        return 2
                        * cells(column)
                                .limit(SAMPLE)
                                .filter(cell -> !cell.isEmpty() && test.test(cell))
                                .count()
                > Math.min(SAMPLE, body.size());
    }

    /** A column as notes name it. */
    String shown(int column) {
        return "column " + (header.cell(column).isEmpty() ? "" + csv.position(column) : Quoted.of(header.cell(column)));
    }

    /** Refuses a line whose cells may have moved to other columns. */
    void requireFullLines() {
        if (body.isEmpty()) throw csv.error("lines below its header", "none");
        int width = width();
        for (CellRow row : body)
            if (row.cells().size() < width || row.width() > width)
                throw csv.error(
                        row, NumberText.count(width, "cell"), row.cells().size() + "; correct or remove this line");
    }
}
