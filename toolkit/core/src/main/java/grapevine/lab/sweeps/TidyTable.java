package grapevine.lab.sweeps;

import grapevine.base.Records;
import grapevine.charts.csv.NumberFormats;
import grapevine.charts.tidy.Factor;
import grapevine.charts.tidy.Level;
import grapevine.core.text.ColumnNames;
import grapevine.lab.running.RunTables;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import tech.tablesaw.api.DoubleColumn;
import tech.tablesaw.api.IntColumn;
import tech.tablesaw.api.LongColumn;
import tech.tablesaw.api.StringColumn;
import tech.tablesaw.api.Table;
import tech.tablesaw.columns.Column;

/** All measurements of a sweep, with a row for each cell, seed and measured round. */
final class TidyTable {
    private final Pivot pivot;
    private Table table;
    private final List<SeedRuns> cells = new ArrayList<>(); // of each row
    private final List<Long> seeds = new ArrayList<>();
    private final List<String> gaps = new ArrayList<>(); // the runs without rows
    private int keys; // the columns before the measurements

    /** With these derived metrics too. Its name counts the runs that have no rows. */
    public TidyTable(Pivot pivot, String... metrics) {
        this(pivot);
        table = measurements();
        addMeasurements(metrics);
    }

    /** The final scores, with a row for each cell, seed and client. Its name says which runs were published without them. */
    public static Table ofClients(Pivot pivot, List<String> metrics) {
        TidyTable all = new TidyTable(pivot);
        ClientScores scores = new ClientScores(metrics);
        Set<String> withoutClients = new LinkedHashSet<>();
        for (SeedRuns cell : pivot.ordered())
            for (long seed : cell.seeds()) {
                int rows = scores.add(cell, seed);
                if (rows == 0) withoutClients.add(cell.toString());
                all.cells.addAll(Collections.nCopies(rows, cell));
                all.seeds.addAll(Collections.nCopies(rows, seed));
            }
        Records.require(
                !all.cells.isEmpty(),
                "clients() needs runs with a score for each client, got only means, as published runs have;"
                        + " run the sweep without reuse(file), or name your own metric in clients(metrics)");

        withoutClients.forEach(cell -> all.gaps.add(cell + ": published without clients"));
        all.table = scores.table();
        return all.typed();
    }

    private TidyTable(Pivot pivot) {
        this.pivot = pivot;
        for (SeedRuns cell : pivot.ordered())
            if (!cell.missingSeeds().isEmpty()) gaps.add(cell + ": " + cell.missingSeeds());
    }

    private void addMeasurements(String... metrics) {
        for (SeedRuns cell : pivot.ordered())
            cell.curves.forEach((seed, run) -> {
                cells.addAll(Collections.nCopies(run.rows().size(), cell));
                seeds.addAll(Collections.nCopies(run.rows().size(), seed));
            });
        for (String metric : metrics)
            if (!table.containsColumn(metric))
                table.addColumns(DoubleColumn.create(
                        metric,
                        pivot.ordered().stream()
                                .flatMap(cell -> cell.with(cell.curves, metric).stream())
                                .flatMap(run -> run.rows().stream())
                                .mapToDouble(row -> row.mean(metric))));
        for (String metric : metrics)
            if (pivot.cells().stream().anyMatch(cell -> cell.interval(metric) > 1))
                table.addColumns(IntColumn.create(
                        ColumnNames.unique(metric + ", rounds between measurements", table.columnNames()),
                        pivot.ordered().stream()
                                .flatMap(cell -> cell.curves.entrySet().stream()
                                        .flatMap(run -> Collections.nCopies(
                                                run.getValue().rows().size(), cell.interval(run.getKey(), metric))
                                                .stream()))
                                .mapToInt(interval -> interval)));
    }

    private Table measurements() {
        List<RunTables.Measured> runs = new ArrayList<>();
        for (SeedRuns cell : pivot.ordered())
            cell.curves
                    .values()
                    .forEach(run -> runs.add(new RunTables.Measured("" + runs.size(), run, cell.setup.get())));
        return RunTables.measurements(runs).removeColumns("run");
    }

    /** With a column for each factor, for what was tuned, and for the seed; those of numbers hold numbers. */
    public Table typed() {
        for (Factor factor : pivot.factors())
            if (!factor.names().equals(List.of(""))) add(factor.name(), cell -> cell.level(factor.key()));
        for (String factor : pivot.tuned()) add(factor, cell -> cell.level(factor));
        if (!table.containsColumn("learningRate")
                && pivot.cells().stream().anyMatch(cell -> !Double.isNaN(cell.tuning.rate())))
            add("learningRate", cell -> cell.number("learningRate").stream()
                    .mapToObj(rate -> Level.of("", rate))
                    .findAny());
        insert(LongColumn.create("seed", seeds.stream().mapToLong(seed -> seed)));
        if (!gaps.isEmpty()) table.setName(table.name() + " (" + String.join("; ", gaps) + ")");
        return NumberFormats.plain(table);
    }

    private void add(String name, Function<SeedRuns, Optional<Level>> value) {
        Map<SeedRuns, Optional<Level>> levels = pivot.cells().stream().collect(Collectors.toMap(cell -> cell, value));
        insert(
                levels.values().stream().flatMap(Optional::stream).allMatch(level -> level.number() != null)
                        ? DoubleColumn.create(name, cells.stream().mapToDouble(cell -> levels.get(cell)
                                .map(Level::number)
                                .orElse(Double.NaN)))
                        : StringColumn.create(name, cells.stream().map(cell -> levels.get(cell)
                                .map(Level::label)
                                .orElse(""))));
    }

    /** A metric of the same name gets a number. */
    private void insert(Column<?> key) {
        for (Column<?> metric : table.columns())
            if (metric.name().equalsIgnoreCase(key.name()))
                metric.setName(ColumnNames.unique(metric.name(), table.columnNames()));
        table.insertColumn(keys++, key);
    }
}
