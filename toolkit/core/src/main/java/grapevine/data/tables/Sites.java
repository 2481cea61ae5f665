package grapevine.data.tables;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The rows of each site, for the checks that compare sites. */
public final class Sites {

    /** Sites with fewer values show too little to be compared. */
    static final int MIN_ROWS = 5;

    private static final int MAX_SITES = 1000, SAMPLED_ROWS = 2000;

    private final List<TextTable> tables;
    private final List<String> names;
    private final List<int[]> rows = new ArrayList<>();

    /** {@code clients} is null if the table names none. Of a large site, evenly spaced rows are taken. */
    public Sites(List<TextTable> tables, TypedColumn clients) {
        this.tables = tables;
        int count = clients == null ? 0 : clients.encoding.width();
        names = count < 2 || count > MAX_SITES ? List.of() : clients.encoding.words();
        if (names.isEmpty()) return;
        int[] sizes = new int[count], seen = new int[count];
        for (double site : clients.values) if (site >= 0) sizes[(int) site]++;
        for (int size : sizes) rows.add(new int[Math.min(size, SAMPLED_ROWS)]);
        for (int row = 0; row < clients.values.length; row++) {
            if (!(clients.values[row] >= 0)) continue;
            int site = (int) clients.values[row];
            rows.get(site)[(int) ((long) seen[site]++ * rows.get(site).length / sizes[site])] = row;
        }
    }

    int count() {
        return names.size();
    }

    IntStream rows(List<Integer> sites) {
        return sites.stream().flatMapToInt(site -> IntStream.of(rows.get(site)));
    }

    /** The file and line of the first row of these sites. */
    String place(List<Integer> sites) {
        return TextTable.place(tables, rows(sites).min().orElseThrow());
    }

    /** The file and line of a row. */
    String place(int row) {
        return TextTable.place(tables, row);
    }

    /** The values of a column at these sites, sorted and without gaps. */
    double[] values(TypedColumn column, List<Integer> sites) {
        return rows(sites)
                .mapToDouble(row -> column.values[row])
                .filter(value -> !Double.isNaN(value))
                .sorted()
                .toArray();
    }

    List<String> names(List<Integer> sites) {
        return sites.stream().sorted().map(names::get).toList();
    }

    String listed(List<Integer> sites) {
        return Cells.listed(names(sites));
    }
}
