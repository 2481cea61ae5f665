package grapevine.base.tables;

import java.util.Arrays;
import java.util.List;

/**
 * A way to read the beginning of a file.
 *
 * @param separator between cells
 * @param start the number of lines above the table
 * @param rows its first rows, the header included
 */
public record CsvLayout(String separator, int start, List<String[]> rows) {

    /** Its first row; without cells if the file is empty. */
    public String[] first() {
        return rows.isEmpty() ? new String[0] : rows.get(0);
    }

    /** The rows below the first, unless they repeat it. */
    public List<String[]> body() {
        return rows.stream().skip(1).filter(row -> !Arrays.equals(row, first())).toList();
    }

    /** The number of cells of the first row that are not empty. */
    long filled() {
        return Arrays.stream(first()).filter(cell -> !cell.isEmpty()).count();
    }

    /** The number of rows with exactly as many cells as the first. */
    long equalRows() {
        return rows.stream().filter(row -> row.length == first().length).count();
    }

    /** Whether this row, from 0, is there and has a number. */
    boolean hasNumber(int row) {
        return row < rows.size() && Arrays.stream(rows.get(row)).anyMatch(CellText::isNumber);
    }

    /** Whether most rows are as wide as the first. */
    boolean isRectangular() {
        long fitting = body().stream()
                .filter(row -> row.length >= RowParser.used(first()) && RowParser.used(row) <= first().length)
                .count();
        return 2 * fitting >= body().size() || hasRowNames();
    }

    /** Whether each row begins with a name or number that the header has no cell for, as R's write.table has it. */
    public boolean hasRowNames() {
        List<String[]> body = body();
        return body.size() > 2
                && body.stream().allMatch(row -> row.length == first().length + 1)
                && body.stream().anyMatch(row -> RowParser.used(row) == row.length)
                && body.stream().map(row -> row[0]).distinct().count() == body.size();
    }
}
