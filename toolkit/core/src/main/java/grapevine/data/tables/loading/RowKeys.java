package grapevine.data.tables.loading;

import grapevine.data.privacy.RowHashes;
import grapevine.data.tables.CellFormat;
import grapevine.data.tables.KeyColumns;
import grapevine.data.tables.NumericColumn;
import grapevine.data.tables.Report;
import grapevine.data.tables.TextColumn;
import grapevine.data.tables.TextTable;
import grapevine.data.tables.WordColumn;
import it.unimi.dsi.fastutil.ints.IntArrays;
import it.unimi.dsi.fastutil.ints.IntComparator;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Reads the columns that say when a row was taken, and whose it is. */
final class RowKeys {

    private RowKeys() {}

    /** A column of dates or numbers without gaps. */
    static double[] times(List<TextTable> tables, String column, CellFormat format, Report report) {
        List<TextColumn> parts = TextTable.samples(tables, column);
        NumericColumn times = NumericColumn.numbers(parts, format);
        if (!times.isValid()) {
            NumericColumn dates = NumericColumn.dates(parts, format);
            if (dates.valid() >= times.valid()) times = dates;
        }
        String or = parts.get(0).advice.orCall("holdOutLastRows(true) instead if the rows are in order of time");
        times.report(report, "write it as 2024-12-31 18:30" + or);
        times.reportMissing(report, "a time", cell -> "give one" + or);
        return times.values();
    }

    /** The rank of each row by these columns, of which the first counts most; without any, its position. */
    static int[] ranks(List<double[]> times, int rows) {
        int[] order = IntStream.range(0, rows).toArray();
        if (times.isEmpty()) return order;
        IntComparator earlier = (a, b) -> {
            for (double[] time : times) if (time[a] != time[b]) return Double.compare(time[a], time[b]);
            return 0;
        };
        IntArrays.mergeSort(order, earlier);
        int[] ranks = new int[rows];
        for (int i = 1; i < rows; i++)
            ranks[order[i]] = ranks[order[i - 1]] + (earlier.compare(order[i - 1], order[i]) == 0 ? 0 : 1);
        return ranks;
    }

    /** A number for the site of each row, which a column of this name or else its file gives. */
    static int[] sites(List<TextTable> tables, String column) {
        Map<String, Integer> numbers = new HashMap<>();
        return tables.stream()
                .flatMap(table -> table.sites(column).stream())
                .mapToInt(site -> numbers.computeIfAbsent(site, first -> numbers.size()))
                .toArray();
    }

    /** The columns that are left out and named like ids, each as {@link #hashes}. */
    static List<double[]> leftOutIds(List<TextTable> tables) {
        return tables.get(0).names().stream()
                .filter(KeyColumns::isId)
                .filter(name -> tables.stream().allMatch(table -> table.find(name) >= 0 && !table.stores(name)))
                .map(name -> hashes(tables, name))
                .toList();
    }

    /** A hash of each row's id, the same for all its spellings; null for a row without one. */
    static List<Long> idHashes(List<TextTable> tables, String column) {
        return TextTable.samples(tables, column).stream()
                .flatMap(part -> part.cells().stream())
                .map(cell -> cell.isEmpty() ? null : RowHashes.of(WordColumn.key(cell)))
                .toList();
    }

    /** A hash of each cell of a column. Empty cells differ from all others. */
    private static double[] hashes(List<TextTable> tables, String name) {
        double[] hashes = new double[tables.stream().mapToInt(TextTable::rows).sum()];
        Arrays.setAll(hashes, row -> row + 0.5);
        int start = 0;
        for (TextTable table : tables) {
            int row = start;
            for (TextColumn.Cursor cell = table.sample(name).cursor(); cell.advance(); row++)
                if (cell.from < cell.to) hashes[row] = cell.text().hashCode();
            start += table.rows();
        }
        return hashes;
    }

    /** A number from 0 for each row, the same for all spellings of an id. A row without one is refused, and has its own number. */
    static int[] ids(List<TextTable> tables, String column, Report report) {
        int[] ids = new int[tables.stream().mapToInt(TextTable::rows).sum()];
        Map<String, Integer> byCell = new HashMap<>(), byKey = new HashMap<>();
        int at = 0;
        for (TextColumn part : TextTable.samples(tables, column)) {
            int row = 0, problems = report.problems();
            for (TextColumn.Cursor cell = part.cursor(); cell.advance(); row++) {
                if (cell.from == cell.to && report.problems() == problems)
                    report.problem(part.problem(row, "an id", "give one, or remove the row"));
                ids[at] = byCell.computeIfAbsent(
                        cell.from == cell.to ? "\0" + at : cell.text(),
                        text -> byKey.computeIfAbsent(WordColumn.key(text), key -> byKey.size()));
                at++;
            }
        }
        return ids;
    }
}
