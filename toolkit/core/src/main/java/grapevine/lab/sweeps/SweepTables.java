package grapevine.lab.sweeps;

import grapevine.base.Records;
import grapevine.charts.Style;
import grapevine.charts.tidy.Factor;
import grapevine.charts.tidy.Level;
import grapevine.core.text.ColumnNames;
import grapevine.lab.report.Goal;
import grapevine.lab.report.LatexTable;
import grapevine.lab.setup.Arguments;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.DoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tech.tablesaw.api.StringColumn;
import tech.tablesaw.api.Table;

/** The tables of a sweep for people to read, with a text in each cell. */
public record SweepTables(Pivot pivot) {
    /** The mean and the standard deviation over the seeds. */
    public Table scores(String metric) {
        return table((row, cell) -> cell.text(metric));
    }

    public Table scores(String metric, DoubleFunction<String> format) {
        return table((row, cell) -> cell.text(metric, format));
    }

    /** The paired differences from one of the columns. */
    public Table against(String baseline, String metric) {
        return table((row, cell) -> cell.against(row.get(baseline), metric))
                .removeColumns(pivot.named().size() + pivot.columns().indexOf(baseline));
    }

    public Table rates() {
        return table((row, cell) -> cell.tuning.words())
                .setName(Stream.concat(Stream.of("learning rates"), pivot.tuned().stream())
                        .collect(Collectors.joining(", ")));
    }

    public Table failures() {
        return table((row, cell) -> cell.failuresInWords()).setName("failures");
    }

    private Table table(BiFunction<Map<String, SeedRuns>, SeedRuns, String> text) {
        Collection<Map<String, SeedRuns>> rows = pivot.table().values();
        Table table = Table.create("results");
        for (Factor factor : pivot.named())
            table.addColumns(StringColumn.create(
                    factor.key(),
                    rows.stream()
                            .map(row -> row.values().iterator().next().levels.get(factor.key()))
                            .map(factor.key().equals(factor.name()) ? Level::label : Level::name)));
        for (String column : pivot.columns()) {
            List<String> taken = Stream.concat(Stream.of(Factor.SETTING), table.columnNames().stream())
                    .toList();
            table.addColumns(StringColumn.create(
                    ColumnNames.unique(column, taken), rows.stream().map(row -> text.apply(row, row.get(column)))));
        }
        return table;
    }

    /** The table of a metric for a paper; null stands for no goal, and for the usual format. */
    public LatexTable latex(String metric, Goal goal, DoubleFunction<String> format, Style style) {
        Map<String, Map<String, LatexTable.Entry>> entries = new LinkedHashMap<>();
        pivot.table().forEach((name, row) -> entries.put(name, new LinkedHashMap<>(row)));
        String heading = pivot.named().stream()
                .map(Factor::name)
                .filter(name -> !name.equals(Factor.SETTING))
                .collect(Collectors.joining(", "));
        return new LatexTable(
                metric,
                goal,
                heading,
                entries,
                format == null && SeedRuns.isCount(metric) ? SeedRuns.COUNT : format,
                style::latex);
    }

    /** The numbers of a paper, with those measured here below them. */
    public Table beside(String paper, double[][] reported, String metric, DoubleFunction<String> format) {
        List<String> settings = pivot.rows(), algorithms = pivot.columns();
        Map<String, Map<String, SeedRuns>> cells = pivot.table();
        Records.require(
                reported.length == settings.size(),
                "beside(paper, reported) needs a row per setting, " + settings.size() + ", got " + reported.length);
        Table table = Table.create(metric, StringColumn.create("setting"), StringColumn.create("source"));
        algorithms.forEach(
                algorithm -> table.addColumns(StringColumn.create(ColumnNames.unique(algorithm, table.columnNames()))));
        for (int row = 0; row < settings.size(); row++) {
            double[] numbers = Arguments.required("beside", reported[row]);
            Records.require(
                    numbers.length == algorithms.size(),
                    "beside(paper, reported) needs a number per algorithm, " + algorithms.size() + ", got "
                            + numbers.length + (pivot.hasRows() ? " for " + settings.get(row) : ""));
            table.stringColumn(0).append(settings.get(row)).append("");
            table.stringColumn(1).append(paper).append("here");
            for (int k = 0; k < numbers.length; k++)
                table.stringColumn(2 + k)
                        .append(Double.isNaN(numbers[k]) ? "" : format.apply(numbers[k]))
                        .append(cells.get(settings.get(row))
                                .get(algorithms.get(k))
                                .text(metric, format));
        }
        return table;
    }
}
