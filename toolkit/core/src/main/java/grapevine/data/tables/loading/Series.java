package grapevine.data.tables.loading;

import grapevine.data.tables.CellFormat;
import grapevine.data.tables.Cells;
import grapevine.data.tables.Report;
import grapevine.data.tables.RowChoices;
import grapevine.data.tables.TextTable;
import it.unimi.dsi.fastutil.ints.IntArrays;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Links each row to the one before it in its series, and so makes windows. No window crosses from one series to another. */
final class Series {

    private static final double LONG_STEP = 1.5;

    /** A smaller share of the rows may repeat a time, as when clocks are put back. */
    private static final double TIES = 0.1;

    private final RowChoices choices;
    private final int[] previous, before;

    /**
     * Rows belong to one series if they agree in all {@code ids}.
     *
     * @param times the columns of time; empty if the rows are in order
     */
    Series(RowChoices choices, List<int[]> ids, List<double[]> times, int rows, Report report) {
        this.choices = choices;
        int[] ranks = RowKeys.ranks(times, rows),
                order = IntStream.range(0, rows).toArray();
        IntArrays.mergeSort(
                order, (a, b) -> compare(ids, a, b) != 0 ? compare(ids, a, b) : Integer.compare(ranks[a], ranks[b]));
        previous = new int[rows];
        before = new int[rows];
        for (int i = 0; i < rows; i++) {
            boolean follows = i > 0 && compare(ids, order[i - 1], order[i]) == 0;
            previous[order[i]] = follows ? order[i - 1] : -1;
            before[order[i]] = follows ? before[order[i - 1]] + 1 : 0;
        }
        int[] later = IntStream.range(0, rows).filter(row -> previous[row] >= 0).toArray();
        long ties = Arrays.stream(later)
                .filter(row -> ranks[row] == ranks[previous[row]])
                .count();
        if (ties > TIES * rows)
            report.doubt(
                    choices.times().get(0),
                    "windows need one row for each " + Cells.listed(choices.times())
                            + ", got that of the row before in " + Cells.count(ties, "row"),
                    "window(new Window(" + choices.length() + ").per(column))",
                    "a column tells several series apart");
        else if (ties > 0) report.note("the time of the row before stands in " + Cells.count(ties, "row"));
        else if (times.size() == 1)
            noteGaps(
                    Arrays.stream(later)
                            .mapToDouble(row -> times.get(0)[row] - times.get(0)[previous[row]])
                            .sorted()
                            .toArray(),
                    report);
    }

    /** The series of test rows or new rows: one for each value of those columns that the table has. */
    static Series of(TextTable table, RowChoices choices, String clients, CellFormat format, Report report) {
        List<TextTable> tables = List.of(table);
        List<int[]> ids = new ArrayList<>();
        if (clients != null && table.stores(clients)) ids.add(RowKeys.ids(tables, clients, report));
        for (String column : choices.ids())
            if (table.stores(column)) ids.add(RowKeys.ids(tables, column, report));
            else report.note("took the rows for one series, since they lack {}", column);
        boolean timed = choices.times().stream().allMatch(table::stores);
        if (!timed) report.note("took the rows in their order, since they lack " + Cells.listed(choices.times()));
        List<double[]> times = choices.times().stream()
                .filter(column -> timed)
                .map(column -> RowKeys.times(tables, column, format, report))
                .toList();
        report.requireNoProblems();
        return new Series(choices, ids, times, table.rows(), report);
    }

    private static int compare(List<int[]> ids, int a, int b) {
        for (int[] id : ids) if (id[a] != id[b]) return Integer.compare(id[a], id[b]);
        return 0;
    }

    private static void noteGaps(double[] steps, Report report) {
        long gaps = Arrays.stream(steps)
                .filter(step -> step > LONG_STEP * steps[steps.length / 2])
                .count();
        if (gaps > 0) report.note("windows count rows, not time, which jumps before " + Cells.count(gaps, "row"));
    }

    /** Those of these rows whose label has a whole window before it. */
    int[] targets(int[] rows) {
        return Arrays.stream(rows)
                .filter(row -> before[row] >= (long) choices.length() - 1 + choices.horizon())
                .toArray();
    }

    /** The last row of each target's window. */
    int[] ends(int[] targets) {
        int[] ends = targets.clone();
        for (int i = 0; i < ends.length; i++) for (int k = 0; k < choices.horizon(); k++) ends[i] = previous[ends[i]];
        return ends;
    }

    /** All rows that end a whole window. */
    int[] ends() {
        return IntStream.range(0, before.length)
                .filter(row -> before[row] >= choices.length() - 1)
                .toArray();
    }

    /** The windows that end at these rows, oldest row first, from the features of all rows. */
    float[] windows(float[] features, int width, int[] ends) {
        int length = choices.length();
        float[] windows = new float[ends.length * length * width];
        for (int i = 0; i < ends.length; i++)
            for (int k = length - 1, row = ends[i]; k >= 0; k--, row = previous[row])
                System.arraycopy(features, row * width, windows, (i * length + k) * width, width);
        return windows;
    }
}
