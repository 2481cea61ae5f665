package grapevine.lab.sweeps;

import static grapevine.base.Records.require;

import grapevine.charts.Band;
import grapevine.charts.Chart;
import grapevine.charts.Curves;
import grapevine.charts.HeatMap;
import grapevine.charts.Ranks;
import grapevine.charts.Scores;
import grapevine.charts.SweepPlot;
import grapevine.charts.figure.ChartNotes;
import grapevine.charts.figure.MissingSeeds;
import grapevine.charts.figure.Words;
import grapevine.charts.tidy.Combination;
import grapevine.charts.tidy.Factor;
import grapevine.charts.tidy.Level;
import grapevine.charts.tidy.PlotData;
import grapevine.charts.tidy.PlotRoles;
import grapevine.charts.tidy.SeedAverages;
import grapevine.core.History;
import grapevine.core.measures.MetricTable;
import grapevine.core.measures.TargetCost;
import grapevine.core.text.NumberText;
import grapevine.lab.report.Goal;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The charts of a sweep. Except for those of ranks, of tuning and of progress, they are short forms of {@link SweepPlot}.
 *
 * @param goal the metric that the user has chosen for tuning
 */
record SweepCharts(Pivot pivot, Optional<Goal> goal, Supplier<String> origin) {
    /** The cells with their factors under the names that the user sees. */
    public PlotData data() {
        return new PlotData(
                pivot.factors().stream().map(Factor::name).toList(),
                pivot.tuned(),
                pivot.ordered().stream()
                        .map(cell -> new Combination(levels(cell), cell))
                        .toList(),
                pivot.histories()
                        .flatMap(run -> run.metrics().stream())
                        .collect(Collectors.toCollection(LinkedHashSet::new)),
                metric -> goal.filter(chosen -> chosen.metric().equals(metric))
                        .orElse(Goal.of(metric))
                        .highest(),
                origin);
    }

    private Map<String, Level> levels(SeedRuns cell) {
        Map<String, Level> levels = new HashMap<>(cell.tuning.chosen());
        for (Factor factor : pivot.factors())
            levels.put(
                    factor.name(),
                    factor.levels()
                            .get(factor.names()
                                    .indexOf(cell.levels.get(factor.key()).name())));
        return levels;
    }

    /** Curves if x grows within a run, and otherwise the final scores. */
    public SweepPlot plot(String x, String... ys) {
        PlotData data = data();
        Stream.concat(Stream.of(x), Stream.of(ys)).forEach(column -> data.require("plot(x, y)", column));
        boolean metrics = Stream.of(ys).allMatch(data::isMeasure);
        require(
                ys.length == 1 || metrics,
                "plot(x, y) needs metrics if it has several for y, got " + String.join(", ", ys)
                        + "; colour(columns) and panel(columns) take factors");
        return new SweepPlot(data, PlotRoles.of(x, Stream.of(ys).distinct().toList(), metrics && data.isAxis(x)));
    }

    /** A dot for each row and column or, if there is only one row, a curve for each column. */
    public Chart main(String metric) {
        if (pivot.rows().size() == 1) {
            SweepPlot curves = new SweepPlot(data(), PlotRoles.of("rounds", List.of(metric), true));
            return named(
                    curves.colour(pivot.across().name()).chart(), pivot.rows().get(0));
        }
        Factor x = pivot.down().stream()
                .filter(factor -> factor.levels().size() > 1)
                .findFirst()
                .orElse(pivot.down().get(0));
        return plot(x.name(), metric)
                .colour(pivot.across().name())
                .band(Band.DEVIATION)
                .chart();
    }

    /** The charts of one row. */
    private SweepCharts row(String name) {
        return new SweepCharts(
                new Pivot(
                        pivot.down(),
                        pivot.across(),
                        List.copyOf(pivot.table().get(name).values())),
                goal,
                origin);
    }

    /** A row for each column of the table, shaded by the distance from the best. */
    public Chart relativeHeatMap(String metric, boolean highest) {
        Collection<Map<String, SeedRuns>> rows = pivot.table().values();
        double[][] means = pivot.columns().stream()
                .map(column -> rows.stream()
                        .mapToDouble(row -> row.get(column).mean(metric))
                        .toArray())
                .toArray(double[][]::new);
        Chart map = HeatMap.byColumn(
                new HeatMap.Parameter("", pivot.columns()),
                new HeatMap.Parameter("", pivot.rows()),
                means,
                metric,
                highest,
                pivot.cells().stream().map(cell -> score(cell, metric)).toList());
        List<String> limits = Stream.concat(
                        pivot.sample(metric).stream(), SeedAverages.limits(pivot.cells(), List.of(metric)).stream())
                .toList();
        return ChartNotes.add(map, limits).from(origin);
    }

    /** The curves of a row so far, and that of the run that is being computed. */
    public Chart growing(String row, String name, History run, int rounds) {
        String metric = MetricTable.mainMetric(run.metrics());
        Map<String, History> curves = averages(row, metric);
        Map<String, SeedRuns> cells = pivot.table().get(row);
        curves.keySet().removeIf(column -> cells.get(column).awaitsFirstSeed());
        curves.put(name, run);
        return Curves.growing(curves, metric, rounds);
    }

    /** The chart with its setting in its title, if that has a name. */
    private static Chart named(Chart chart, String setting) {
        return ChartNotes.defaultTitle(chart, Words.inSetting(chart.title(), setting));
    }

    /** The curves of a setting. An algorithm without a run is marked as left out. */
    private Map<String, History> averages(String setting, String metric) {
        Map<String, History> averages = new LinkedHashMap<>();
        pivot.table().get(setting).forEach((algorithm, cell) -> {
            if (cell.measured(metric)) averages.put(algorithm, cell.averageCurves());
            else if (cell.runs.isEmpty()) averages.put(algorithm, score(cell, metric));
        });
        return averages;
    }

    /** The average of a cell, which is marked as left out unless all seeds have a score. */
    private static History score(SeedRuns cell, String metric) {
        String missing = cell.missingSeeds(metric);
        return missing.isEmpty() ? cell.average() : MissingSeeds.leftOut(cell.average(), missing);
    }

    /** Compares a paper's ranking with that in one setting, without algorithms that lack a number in either. */
    public Chart ranks(String paper, String setting, String metric, boolean highest, double... reported) {
        List<String> all = pivot.columns();
        Map<String, History> runs = averages(setting, metric);
        ToDoubleFunction<String> there = name -> reported[all.indexOf(name)],
                here = name -> pivot.table().get(setting).get(name).mean(metric);
        runs.keySet().removeIf(name -> Double.isNaN(there.applyAsDouble(name)));
        runs.replaceAll((name, curves) -> score(pivot.table().get(setting).get(name), metric));
        Set<String> ranked = MissingSeeds.shown(runs).keySet();
        require(
                !ranked.isEmpty(),
                "ranks(paper, setting, reported) needs an algorithm with a number there and here, got none");
        Chart ranks = Ranks.of(
                metric + ", best at the top",
                paper,
                order(ranked.stream(), there, highest),
                order(ranked.stream(), here, highest),
                runs);
        return ChartNotes.add(
                named(ranks, setting), SeedAverages.limits(row(setting).pivot.cells(), List.of(metric)));
    }

    /** A score for which higher is better, in the unit of the metric. */
    private static double signed(double score, Goal goal) {
        return goal.highest() ? score : -score;
    }

    /** The scores of the rates in one row, by {@code usual} if no rate of this setting has a score */
    public Chart tuning(String setting, Goal usual) {
        Goal goal = pivot.table().get(setting).values().stream()
                .flatMap(cell -> cell.tuning.goal().stream())
                .findFirst()
                .orElse(usual);
        Map<String, SortedMap<Double, double[]>> scores = new LinkedHashMap<>();
        Map<String, History> runs = new LinkedHashMap<>();
        pivot.table().get(setting).forEach((algorithm, cell) -> {
            SortedMap<Double, double[]> tried = new TreeMap<>();
            cell.tuning.scores().forEach((rate, score) -> tried.put(rate, new double[] {signed(score, goal)}));
            scores.put(algorithm, tried);
            if (!cell.tuning.goal().orElse(goal).equals(goal)) return; // the chart says that it has no such score
            String note = cell.missingSeeds(goal.metric());
            if (!note.isEmpty() && !Double.isNaN(cell.tuning.rate()))
                note += " at the chosen rate " + NumberText.asTyped(cell.tuning.rate());
            runs.put(algorithm, MissingSeeds.with(cell.averageCurves(), note));
        });
        Chart chart = ChartNotes.add(
                named(Scores.along(goal.metric(), "learning rate", scores, runs), setting),
                pivot.table().get(setting).values().stream()
                        .map(cell -> TargetCost.coarseness(cell.tuning.interval))
                        .filter(words -> !words.isEmpty())
                        .distinct()
                        .toList());
        boolean positive = scores.values().stream().allMatch(rates -> rates.isEmpty() || rates.firstKey() > 0);
        return positive ? chart.x(x -> x.log()) : chart;
    }

    private static List<String> order(Stream<String> names, ToDoubleFunction<String> score, boolean highest) {
        Comparator<String> upwards = Comparator.comparingDouble(score);
        return names.sorted(highest ? upwards.reversed() : upwards).toList();
    }
}
