package grapevine.base.tables;

import java.util.List;

/**
 * The cells of a row.
 *
 * @param line on which it ends in its file, from 1
 */
public record CellRow(long line, List<String> cells) {
    /** The cell in a column, from 0; empty beyond the last. */
    public String cell(int column) {
        return column < cells.size() ? cells.get(column) : "";
    }

    /** The number of cells without the empty ones at the end. */
    public int width() {
        int width = cells.size();
        while (width > 0 && cells.get(width - 1).isEmpty()) width--;
        return width;
    }

    /** These cells. */
    public List<String> used() {
        return cells.subList(0, width());
    }

    /** These cells, for an error. */
    public String text() {
        return String.join(", ", used());
    }

    boolean hasNumber() {
        return cells.stream().anyMatch(CellText::isNumber);
    }
}
