package grapevine.base.tables;

import it.unimi.dsi.fastutil.ints.IntArrayList;
import java.util.AbstractList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;

/** Rows whose cells share one text, since they would take far more memory as strings. */
public final class CellRows extends AbstractList<CellRow> {
    private final StringBuilder characters = new StringBuilder();
    private final IntArrayList cellStarts = IntArrayList.of(0); // in these, and the end of the last cell
    private final IntArrayList rowStarts = IntArrayList.of(0); // among the cells, and the end of the last row
    private final IntArrayList lines = new IntArrayList();

    void append(long line, String[] cells) {
        for (String cell : cells) cellStarts.add(characters.append(cell).length());
        rowStarts.add(cellStarts.size() - 1);
        lines.add((int) line);
    }

    @Override
    public CellRow get(int row) {
        int first = rowStarts.getInt(row);
        return new CellRow(
                lines.getInt(row),
                view(
                        rowStarts.getInt(row + 1) - first,
                        column -> characters.substring(
                                cellStarts.getInt(first + column), cellStarts.getInt(first + column + 1))));
    }

    @Override
    public int size() {
        return lines.size();
    }

    /** A list whose elements are made when they are asked for. */
    public static <T> List<T> view(int size, IntFunction<T> element) {
        return new AbstractList<>() {
            @Override
            public T get(int k) {
                return element.apply(Objects.checkIndex(k, size));
            }

            @Override
            public int size() {
                return size;
            }
        };
    }
}
