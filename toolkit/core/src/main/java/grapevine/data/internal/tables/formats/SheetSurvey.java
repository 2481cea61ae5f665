package grapevine.data.internal.tables.formats;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** A first pass over a sheet. It finds the columns in use and the merged cells, which the file lists after all rows. */
final class SheetSurvey {
    static final int HEAD = 100; // rows among which the header is
    private static final int CHECK_EVERY = 1024; // rows

    /** The first rows that are not skipped, with merged cells filled in. */
    final List<SheetRows.Row> head = new ArrayList<>();

    final BitSet hiddenColumns;
    final boolean zeroIsResult;
    int rows;

    private final int[] lastRows = new int[SheetRows.MAX_COLUMNS];
    private final List<SheetRows.Range> merged;

    SheetSurvey(SheetChoice choice, Workbook.Sheet sheet) throws IOException {
        Workbook book = choice.book();
        TableInput input = choice.input();
        long cells = 0;
        try (SheetRows all = new SheetRows(book, sheet, true)) {
            for (SheetRows.Row row = all.next(); row != null; row = all.next()) {
                if (row.number() <= choice.skip()) continue;
                if (rows++ < HEAD) head.add(row);
                for (int column : row.columns()) lastRows[column] = row.number();
                cells += row.cells().size();
                if (rows % CHECK_EVERY == 0)
                    input.budget()
                            .requireProjected(input.name(), rows, (int) (cells / rows), all.share(), input.selection());
            }
            merged = all.merged;
            hiddenColumns = all.hiddenColumns;
            zeroIsResult = all.hasResults || !book.awaitsCalculation;
        }
        merged.sort(Comparator.comparingInt(SheetRows.Range::top));
        Filler filler = new Filler(0);
        head.replaceAll(filler::filled);
    }

    /** The columns that have a value in this row or below it, and with {@code gaps} also those between them. */
    int[] columns(SheetRows.Row first, boolean gaps) {
        int[] used = IntStream.concat(
                        first.columns().stream().mapToInt(column -> column),
                        IntStream.range(0, lastRows.length).filter(column -> lastRows[column] >= first.number()))
                .distinct()
                .sorted()
                .toArray();
        return gaps ? IntStream.rangeClosed(used[0], used[used.length - 1]).toArray() : used;
    }

    /** The text of the merged cell that spans this column and others just above a row; empty if there is none. */
    String groupAbove(int number, int column) {
        for (SheetRows.Range range : merged) {
            if (range.top() >= number) break;
            if (range.bottom() != number - 1 || column < range.left() || column > range.right()) continue;
            for (SheetRows.Row row : head)
                if (row.number() == range.top() && row.columns().contains(range.left()))
                    return row.cells().get(row.columns().indexOf(range.left())).text();
        }
        return "";
    }

    /** The cells of a row in these columns; null where there is none. */
    static TypedCell[] cells(SheetRows.Row row, int[] columns) {
        TypedCell[] cells = new TypedCell[columns.length];
        for (int i = 0; i < row.cells().size(); i++) {
            int at = Arrays.binarySearch(columns, row.columns().get(i));
            if (at >= 0) cells[at] = row.cells().get(i);
        }
        return cells;
    }

    /** Repeats the value of a merged cell in the rows that it spans. It is given the rows in order. */
    final class Filler {
        private final Iterator<SheetRows.Range> ranges;
        private final Map<Integer, TypedCell> values = new HashMap<>();
        private final Map<Integer, Integer> bottoms = new HashMap<>();
        private SheetRows.Range next;
        int firstFilled;

        /** For the merged cells that begin below this row. */
        Filler(int above) {
            ranges = merged.stream()
                    .filter(range -> range.top() > above && range.bottom() > range.top())
                    .iterator();
            next = ranges.hasNext() ? ranges.next() : null;
        }

        SheetRows.Row filled(SheetRows.Row row) {
            bottoms.values().removeIf(bottom -> bottom < row.number());
            if (bottoms.isEmpty() && (next == null || next.top() > row.number())) return row;
            Map<Integer, TypedCell> cells = new TreeMap<>();
            for (int i = 0; i < row.cells().size(); i++)
                cells.put(row.columns().get(i), row.cells().get(i));
            for (int column : bottoms.keySet()) cells.put(column, values.get(column));
            if (firstFilled == 0 && !bottoms.isEmpty()) firstFilled = row.number();
            for (; next != null && next.top() <= row.number(); next = ranges.hasNext() ? ranges.next() : null)
                if (next.top() == row.number() && cells.containsKey(next.left())) {
                    values.put(next.left(), cells.get(next.left()));
                    bottoms.put(next.left(), next.bottom());
                }
            return new SheetRows.Row(
                    row.number(), row.hidden(), List.copyOf(cells.keySet()), List.copyOf(cells.values()));
        }
    }
}
