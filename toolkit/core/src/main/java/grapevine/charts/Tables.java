package grapevine.charts;

import grapevine.base.Records;
import grapevine.base.files.FileNames;
import grapevine.charts.csv.NumberFormats;
import grapevine.charts.csv.SpreadsheetCsv;
import grapevine.charts.latex.Tabular;
import grapevine.charts.render.Paper;
import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.core.text.ColumnNames;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import tech.tablesaw.api.DoubleColumn;
import tech.tablesaw.api.IntColumn;
import tech.tablesaw.api.LongColumn;
import tech.tablesaw.api.StringColumn;
import tech.tablesaw.api.Table;

/**
 * Runs as tables, and tables as CSV and LaTeX files.
 *
 * <p>A table has a row per evaluated round. A metric such as {@code accuracy} has the column {@code accuracy}, the mean
 * over clients; if there is a number per client, also {@code accuracy_min} and {@code accuracy_max}. Cells are empty if
 * nothing was measured. A metric whose name is taken gets a number, as in {@code Bytes (2)}.
 */
public final class Tables {

    private Tables() {}

    /** A run: round, messages, bytes, seconds, virtual time if it is not the round, and metrics. */
    public static Table of(History history) {
        return of(Map.of("", history)).removeColumns("run");
    }

    /** Several runs below each other, told apart by the column {@code run}. */
    public static Table of(Map<String, History> runs) {
        List<String> names = new ArrayList<>();
        List<Measurement> rows = new ArrayList<>();
        Set<String> metrics = new LinkedHashSet<>();
        runs.forEach((name, history) -> {
            history.rows().forEach(row -> names.add(name));
            rows.addAll(history.rows());
            metrics.addAll(history.metrics());
        });
        Table table = Table.create(
                "runs",
                StringColumn.create("run", names),
                IntColumn.create("round", rows.stream().mapToInt(Measurement::round)),
                LongColumn.create("messages", rows.stream().mapToLong(Measurement::messages)),
                LongColumn.create("bytes", rows.stream().mapToLong(Measurement::bytes)),
                numbers("seconds", rows, Measurement::seconds));
        if (rows.stream().anyMatch(row -> row.time() != row.round()))
            table.addColumns(numbers("time", rows, Measurement::time));
        if (rows.stream().anyMatch(row -> row.crashed() != null))
            table.addColumns(IntColumn.create(
                    "clients_left_out",
                    rows.stream()
                            .mapToInt(row -> row.crashed() == null
                                    ? 0
                                    : row.crashed().clients().size())));
        for (String metric : metrics) {
            add(table, numbers(metric, rows, row -> row.mean(metric)));
            if (rows.stream().anyMatch(row -> row.values().getOrDefault(metric, new double[0]).length > 1))
                add(
                        table,
                        numbers(metric + "_min", rows, row -> row.min(metric)),
                        numbers(metric + "_max", rows, row -> row.max(metric)));
        }
        return NumberFormats.plain(table);
    }

    private static void add(Table table, DoubleColumn... metrics) {
        for (DoubleColumn metric : metrics)
            table.addColumns(metric.setName(ColumnNames.unique(metric.name(), table.columnNames())));
    }

    private static DoubleColumn numbers(String name, List<Measurement> rows, ToDoubleFunction<Measurement> number) {
        return DoubleColumn.create(name, rows.stream().mapToDouble(number).toArray());
    }

    /** One measurement, with a row per client. A number shared by all clients is repeated in each row. */
    public static Table measured(Map<String, double[]> values) {
        int rows = values.values().stream().mapToInt(v -> v.length).max().orElse(0);
        Table table = Table.create("measured", IntColumn.create("client", IntStream.range(0, rows)));
        values.forEach((metric, numbers) -> {
            IntStream clients = IntStream.range(0, rows);
            double[] each = clients.mapToDouble(i -> numbers[Math.min(i, numbers.length - 1)])
                    .toArray();
            add(table, DoubleColumn.create(metric, each));
        });
        return NumberFormats.plain(rows == 1 ? table.removeColumns("client") : table);
    }

    /**
     * Writes a table as CSV or as LaTeX, completely or not at all. In CSV, a text that a spreadsheet would take for a
     * formula gets an apostrophe in front: {@code '=1+1}. LaTeX is a table for {@code \input}, whose numbers have at
     * most four decimals and whose first lines name its packages.
     *
     * @param file a name that ends in {@code .csv} or {@code .tex}
     * @return the file
     */
    public static Path save(Table table, Path file) {
        return save(table, file, Style.SANS);
    }

    /** Writes a table with the formulas of a style: {@code Tables.save(table, Path.of("a.tex"), Style.SERIF.math(true))}. */
    public static Path save(Table table, Path file, Style style) {
        String call = "save(table, file)";
        Records.require(table != null && table.columnCount() > 0, call + " needs a table with columns, got none");
        Records.require(style != null, "save(table, file, style) needs a style, got null; Style.SERIF.math(true)");
        if (FileNames.ending(call, file, "csv", "tex").equals("csv")) return SpreadsheetCsv.save(table, file);
        return Paper.save(
                "a table needs", file, Tabular.of(table, style::latex).file().getBytes(StandardCharsets.UTF_8));
    }
}
