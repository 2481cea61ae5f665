package grapevine.data.tables;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Refuses a table that cannot fit into a heap of so many bytes, before the memory is taken. */
public record MemoryBudget(long heap, Advice advice) {
    private static final int ROW_BYTES = 70; // line number, order, hash and the like
    private static final double USABLE = 0.8, MEGABYTE = 1 << 20;
    private static final int MAX_ARRAY = Integer.MAX_VALUE - 8, NAMED = 3;

    public static MemoryBudget ofHeap(Advice advice) {
        return new MemoryBudget(Runtime.getRuntime().maxMemory(), advice);
    }

    /** What is left beside a table that has been read. */
    public MemoryBudget minus(TextTable table) {
        return new MemoryBudget(heap - (long) (bytes(table) / USABLE), advice);
    }

    /** A cell is text first, and later a double and a float. */
    private static double bytes(TextTable table) {
        return (double) ROW_BYTES * table.rows()
                + columns(table)
                        .mapToDouble(
                                column -> (double) Math.max(column.characters() + column.size(), 12L * column.size()))
                        .sum();
    }

    private static Stream<TextColumn> columns(TextTable table) {
        return IntStream.range(0, table.names().size()).mapToObj(table::column).filter(column -> column.size() > 0);
    }

    /** Checks a file of which this share has been read. The projection is given a margin, since rows vary. */
    public void requireText(TextTable table, double share) {
        double bytes = bytes(table);
        if (Math.max(bytes, bytes / share / 1.25) <= USABLE * heap) return;
        throw refusal(
                table.name(),
                bytes / share,
                "about " + Math.round(table.rows() / share) + " rows",
                columns(table)
                        .sorted(Comparator.comparingLong(TextColumn::characters).reversed())
                        .map(column -> column.name() + " ("
                                + Cells.count(column.characters() / column.size(), "character") + ")"));
    }

    /** Checks the size that a file announces, before its cells are read. */
    public void requireCells(String name, long rows, int columns, double characters) {
        double cells = (double) rows * columns;
        double bytes = (double) ROW_BYTES * (double) rows + Math.max(characters + cells, 12 * cells);
        if (bytes > USABLE * heap || rows > MAX_ARRAY / 2)
            throw refusal(name, bytes, rows + " rows of " + columns + " columns", fewer());
    }

    /** Checks a first pass that has seen this share of a file, and so many rows with these columns. */
    public void requireProjected(String name, long rows, int columns, double share, Selection selection) {
        int stored = selection.leaveOut() == null || !selection.only().isEmpty()
                ? selection.needed().size()
                : Math.max(1, columns - selection.leaveOut().size());
        double bytes = (double) rows * (ROW_BYTES + 12.0 * stored);
        if (Math.max(bytes, bytes / share / 1.25) > USABLE * heap)
            throw refusal(
                    name,
                    bytes / share,
                    "about " + Math.round((double) rows / share) + " rows of " + stored + " columns",
                    fewer());
    }

    /** Checks what a reader holds beside the cells, such as the texts of a workbook. */
    public void requireBytes(String name, long bytes, String what, String remedy) {
        if (bytes > USABLE * heap / 2) throw refusal(name, 2.0 * (double) bytes, what, remedy);
    }

    /** Checks the features of so many rows. */
    public void requireFeatures(String name, long rows, List<ColumnEncoding> columns) {
        long width = columns.stream().mapToLong(ColumnEncoding::width).sum();
        double bytes =
                (double) rows * (double) (Float.BYTES * width + (long) Double.BYTES * columns.size() + ROW_BYTES);
        if (bytes <= USABLE * heap && rows * width <= MAX_ARRAY) return;
        throw refusal(
                name,
                bytes,
                rows + " rows of " + width + " features"
                        + (rows * width > MAX_ARRAY ? ", which is also more than an array holds" : ""),
                columns.stream()
                        .sorted(Comparator.comparingInt(ColumnEncoding::width).reversed())
                        .map(column -> column.name() + " (" + Cells.count(column.width(), "feature") + ")"));
    }

    private String fewer() {
        return (advice == Advice.NONE ? "" : "call leaveOut(columns), ") + "take fewer rows";
    }

    private IllegalArgumentException refusal(String name, double bytes, String size, Stream<String> widest) {
        return refusal(
                name,
                bytes,
                size,
                "the widest columns are " + Cells.listed(widest.limit(NAMED).toList()) + "; " + fewer());
    }

    private IllegalArgumentException refusal(String name, double bytes, String size, String remedy) {
        return new IllegalArgumentException(
                name + " needs " + (long) Math.ceil(bytes / USABLE / MEGABYTE) + " MB of memory for " + size + ", got "
                        + Math.round(heap / MEGABYTE) + " MB; " + remedy + ", or give Java more memory with -Xmx");
    }
}
