package grapevine.data.internal.tables.formats;

import grapevine.data.internal.tables.CellFormat;
import grapevine.data.internal.tables.NumberParser;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A way to read the beginning of a file.
 *
 * @param separator between cells
 * @param start the number of lines above the table
 * @param rows its first rows, the header included
 */
record CsvLayout(String separator, int start, List<String[]> rows) {

    String[] first() {
        return rows.isEmpty() ? new String[0] : rows.get(0);
    }

    private List<String[]> body() {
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

    /** Whether most rows are as wide as the first. */
    boolean isRectangular() {
        long fitting = body().stream()
                .filter(row -> row.length >= RowParser.used(first()) && RowParser.used(row) <= first().length)
                .count();
        return 2 * fitting >= body().size() || hasRowNames();
    }

    /** Whether each row begins with a name or number that the header has no cell for, as R's write.table has it. */
    boolean hasRowNames() {
        List<String[]> body = body();
        return body.size() > 2
                && body.stream().allMatch(row -> row.length == first().length + 1)
                && body.stream().anyMatch(row -> RowParser.used(row) == row.length)
                && body.stream().map(row -> row[0]).distinct().count() == body.size();
    }

    /** Whether the first row looks like the others, at this column and at most of the rest. */
    boolean beginsWithData(int column) {
        String[] first = first();
        List<String> numbers =
                Arrays.stream(first).filter(NumberParser::isNumber).toList();
        for (int base = 0; base <= 1; base++) // pandas numbers columns that have no names
        if (numbers.size() > 1
                    && numbers.equals(IntStream.range(base, base + numbers.size())
                            .mapToObj(Integer::toString)
                            .toList())) return false;
        List<String[]> body = body();
        int[] alike = IntStream.range(0, first.length)
                .filter(c -> NumberParser.isNumber(first[c])
                        || body.stream()
                                .anyMatch(row -> c < row.length && row[c].equals(first[c]) && !row[c].isEmpty()))
                .toArray();
        return 2 * alike.length > first.length && Arrays.binarySearch(alike, column) >= 0;
    }

    /** Whether the first row has no number, and a word above a column of numbers. */
    boolean beginsWithNames() {
        String[] first = first();
        List<String[]> body = body();

        return !body.isEmpty()
                && Arrays.stream(first).noneMatch(NumberParser::isNumber)
                && IntStream.range(0, first.length)
                        .filter(c -> !CellFormat.AUTO.isMissingNumber(first[c]))
                        .anyMatch(c -> body.stream().allMatch(row -> c < row.length && NumberParser.isNumber(row[c])));
    }
}
