package grapevine.charts;

import grapevine.charts.figure.FigureBuilder;
import grapevine.charts.figure.Look;
import grapevine.charts.figure.MissingSeeds;
import grapevine.charts.figure.Quantity;
import grapevine.charts.figure.Theme;
import grapevine.charts.figure.Words;
import grapevine.charts.tidy.PlotKind;
import grapevine.core.History;
import grapevine.core.measures.MetricTable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/** The last scores of several algorithms: their means over seeds, and bars that show how much the seeds differ. */
public final class Scores {
    private Scores() {}

    /**
     * Draws a dot for each algorithm in each setting. No line joins them, since nothing lies between two settings.
     *
     * @param settings the names along the axis
     * @param algorithms the measurements of each algorithm in each setting, by its name in the legend; a metric has a
     *     number per seed
     * @param metric the score
     * @param band what the bars show
     */
    public static Chart of(
            List<String> settings, Map<String, Map<String, History>> algorithms, String metric, Band band) {
        Map<String, History> examples = new LinkedHashMap<>();
        algorithms.forEach((name, row) -> row.values().stream().limit(1).forEach(one -> examples.put(name, one)));
        Map<String, Look> looks = Look.byName(examples);
        Map<String, Map<String, History>> shown = new LinkedHashMap<>();
        algorithms.forEach((name, row) -> shown.put(name, MissingSeeds.shown(row)));
        shown.values().removeIf(Map::isEmpty);
        List<Series> scores = new ArrayList<>();
        shown.forEach((name, row) -> {
            List<Series.Point> points = new ArrayList<>();
            row.forEach((setting, history) -> points.add(
                    new Series.Point(settings.indexOf(setting), history.last().counted(metric))));
            scores.add(new Series(name, looks.get(name), points));
            examples.put(name, row.values().iterator().next());
        });
        List<History> all =
                shown.values().stream().flatMap(row -> row.values().stream()).toList();
        FigureBuilder plot =
                new FigureBuilder(Quantity.words(metric) + " by setting", all, Theme.height(scores.size()));
        PlotAxis values = PlotAxis.metric(
                metric, points(scores).stream().mapToDouble(Series.Point::mean).toArray());
        PlotPanel panel = new PlotPanel(plot, PlotAxis.names("", settings), values, false);
        draw(plot, panel, all, metric, scores, band.filled() ? band : Band.RANGE, PlotKind.DOTS);
        Words.noteTestSamples(plot.layout, examples, metric);
        algorithms.forEach((name, row) -> MissingSeeds.note(plot.layout, name, MissingSeeds.text(row, metric, "in")));
        return Chart.of(plot.figure);
    }

    /**
     * Draws a line for each algorithm along a number that was varied, such as the learning rate.
     *
     * @param metric the score
     * @param across what was varied; its axis is logarithmic if its values are far apart
     * @param scores for each algorithm the score of each seed, by the number that was varied; NaN where it
     *     diverged or failed, which a cross at the edge of the worst scores marks: below them if the metric is known to be
     *     best when highest, else above them. Negative infinity puts the cross below, and positive infinity above
     * @param runs a history of each algorithm, which decides its colour
     */
    public static Chart along(
            String metric, String across, Map<String, SortedMap<Double, double[]>> scores, Map<String, History> runs) {
        if (runs.isEmpty())
            throw new IllegalStateException("a chart along " + across
                    + " needs an algorithm that came through, got none; table() and failures() say why");
        Map<String, Look> looks = Look.byName(runs);
        List<Series> lines = new ArrayList<>();
        for (String name : runs.keySet())
            if (!scores.get(name).isEmpty())
                lines.add(new Series(
                        name,
                        looks.get(name),
                        scores.get(name).entrySet().stream()
                                .map(score -> new Series.Point(score.getKey(), score.getValue()))
                                .toList()));
        FigureBuilder plot = new FigureBuilder(
                Quantity.words(metric) + " against " + across, runs.values(), Theme.height(runs.size()));
        boolean log = PlotAxis.spread(
                points(lines).stream().mapToDouble(Series.Point::x).toArray(), true);
        PlotPanel panel = new PlotPanel(
                plot, PlotAxis.scale(across, log, true), PlotAxis.metric(metric, new double[] {0}), false);
        draw(plot, panel, runs.values(), metric, lines, Band.DEVIATION, PlotKind.JOINED_DOTS);
        panel.markFailures(failuresAbove(metric, lines), "diverged or failed");
        scores.forEach((name, tried) -> {
            if (!runs.containsKey(name) && !tried.isEmpty()) Words.addLimit(plot.layout, name + " has no score");
        });
        runs.forEach((name, run) ->
                MissingSeeds.note(plot.layout, name, run.subject().missingSeeds()));
        return Chart.of(plot.figure);
    }

    /** Whether the worst scores are the highest. */
    private static boolean failuresAbove(String metric, List<Series> lines) {
        return points(lines).stream()
                .map(Series.Point::mean)
                .filter(mean -> mean.isInfinite())
                .map(mean -> mean > 0)
                .findFirst()
                .orElse(!MetricTable.of(metric).highestIsBest().orElse(false));
    }

    private static List<Series.Point> points(List<Series> all) {
        return all.stream().flatMap(series -> series.points().stream()).toList();
    }

    /** Draws the scores, and says what their bars span. */
    private static void draw(
            FigureBuilder plot,
            PlotPanel panel,
            Collection<History> runs,
            String metric,
            List<Series> scores,
            Band band,
            PlotKind kind) {
        scores.forEach(series -> panel.add(series, kind, band));
        panel.draw();
        boolean bars = points(scores).stream().anyMatch(point -> point.numbers().length > 1);
        if (bars) Words.subtitle(plot.layout, band.describe(runs, points(scores)));
        if (!MetricTable.coversCrashed(metric)) Words.noteCrashes(plot.layout, runs);
        plot.layout.put("showlegend", true);
    }
}
