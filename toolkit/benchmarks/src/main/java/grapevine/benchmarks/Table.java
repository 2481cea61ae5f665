package grapevine.benchmarks;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/**
 * All measurements, a row per workload, with the speed of mixing relative to copying.
 *
 * @param rows in the order of the table
 */
record Table(List<Row> rows) {
    private static final List<String> COLUMNS = List.of(
            "workload", "engine", "clients", "ms per round", "+-", "rounds/s", "GB/s", "peak MiB", "ratio", "to");

    Table {
        rows = List.copyOf(rows);
    }

    /** One aligned line per row, with numbers rounded to three digits. */
    String text() {
        return layout().text();
    }

    /** Writes the table with all digits as comma-separated values. */
    void csv(Appendable out) throws IOException {
        layout().csv(out);
    }

    private TextTable layout() {
        return new TextTable(COLUMNS, rows.stream().map(this::cells).toList());
    }

    private List<Object> cells(Row row) {
        double ratio = row.workload().startsWith("mix") ? row.gigabytesPerSecond() / copying() : Double.NaN;
        return Arrays.asList(
                row.workload(),
                row.engine(),
                Double.isNaN(row.clients()) ? "" : Math.round(row.clients()),
                row.milliseconds(),
                row.error(),
                row.roundsPerSecond(),
                row.gigabytesPerSecond(),
                row.mebibytes(),
                ratio,
                Double.isNaN(ratio) ? "" : "copying's GB/s");
    }

    /** The fastest copying in GB/s; NaN if it was not measured. */
    private double copying() {
        return rows.stream()
                .filter(row -> row.workload().startsWith("copy "))
                .mapToDouble(Row::gigabytesPerSecond)
                .max()
                .orElse(Double.NaN);
    }
}
