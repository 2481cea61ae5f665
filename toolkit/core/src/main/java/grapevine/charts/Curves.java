package grapevine.charts;

import grapevine.charts.figure.FigureBuilder;
import grapevine.charts.figure.LogGaps;
import grapevine.charts.figure.Look;
import grapevine.charts.figure.MissingSeeds;
import grapevine.charts.figure.Quantity;
import grapevine.charts.figure.Range;
import grapevine.charts.figure.Theme;
import grapevine.charts.figure.Words;
import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.core.evaluation.DerivedMetrics;
import grapevine.core.measures.MetricTable;
import grapevine.core.measures.TargetCost;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;

/**
 * Plots one metric of one or more runs, with a curve for each.
 *
 * <p>The curve is the mean over clients. If the metric has a number per client, a band reaches from the lowest to the
 * highest; with four or more curves, clients get no band, and seeds get thin lines. Metrics that spread over decades, such as the
 * consensus distance, have a logarithmic axis, which leaves out zeros. Of forked runs, the common past is drawn once,
 * and dotted lines mark the changes. The subtitle says if the average of a sweep lacks seeds.
 */
public final class Curves {

    private static final String LOG = "log ";

    private Curves() {}

    /**
     * Draws a metric.
     *
     * @param runs the measurements, by name in the legend
     * @param metric a metric that all runs measured
     * @param axis {@code rounds, messages, bytes, seconds, time}, with {@code log } before it for a logarithmic axis,
     *     which leaves out the start; or another metric, against which this one is drawn as dots
     */
    public static Chart of(Map<String, History> runs, String metric, String axis) {
        return of(runs, metric, axis, null);
    }

    /** The same with a band of your choice; null chooses one that suits the number of curves. Dots have none. */
    public static Chart of(Map<String, History> runs, String metric, String axis, Band band) {
        Map<String, History> derived = new LinkedHashMap<>(runs);
        derived.replaceAll((name, run) -> with(run, metric));
        return of(derived, metric, axis, band, Look.byName(runs));
    }

    /** A history alone cannot be repeated, so a note says how coarse the cost of a target is. */
    private static History with(History run, String metric) {
        History all = DerivedMetrics.with(run, metric, false);
        if (run.rows().isEmpty() || all.metrics().equals(run.metrics())) return all;
        return TargetCost.of(metric)
                .map(target ->
                        MissingSeeds.with(all, TargetCost.coarseness(DerivedMetrics.interval(target, all.rows()))))
                .orElse(all);
    }

    /** Draws a metric of some runs, with a given look for each name. */
    static Chart of(Map<String, History> runs, String metric, String axis, Band band, Map<String, Look> looks) {
        if (runs.isEmpty()) throw new IllegalArgumentException("curves need at least one run, got none");
        for (History history : MissingSeeds.shown(runs).values()) history.require(metric);
        if (axis == null) throw new IllegalArgumentException("chart(metric, axis) needs an axis, got null");
        boolean log = axis.startsWith(LOG);
        String below = log ? axis.substring(LOG.length()) : axis;
        if (!Quantity.AXES.contains(below)) return Against.of(runs, metric, axis, looks);
        return chart(runs, metric, below, log, band, 0, looks);
    }

    /**
     * A metric of experiments that are still running, over the rounds. The axis does not change while they go on.
     *
     * @param runs the measurements so far, by name in the legend
     * @param metric a metric that all runs measured
     * @param until the last round that is expected, or 0
     */
    public static Chart growing(Map<String, History> runs, String metric, int until) {
        return chart(runs, metric, "rounds", false, null, until, Look.byName(runs));
    }

    private static Chart chart(
            Map<String, History> all,
            String metric,
            String axis,
            boolean log,
            Band chosen,
            int until,
            Map<String, Look> looks) {
        Map<String, History> runs = MissingSeeds.shown(all);
        double last = runs.values().stream()
                .mapToDouble(history -> history.last().on(axis))
                .max()
                .orElse(0);
        Quantity.Unit unit = Quantity.unit(axis, last);

        List<Series> curves = new ArrayList<>();
        Branches.ownRows(runs, metric)
                .forEach((name, rows) -> curves.add(new Series(
                        name,
                        looks.get(name),
                        rows.stream()
                                .filter(row -> !log || row.on(axis) > 0)
                                .map(row -> Series.Point.of(row.on(axis) / unit.size(), row, metric))
                                .toList())));
        String title = Quantity.words(metric) + " over " + Quantity.over(axis);
        FigureBuilder plot = new FigureBuilder(title, all.values(), Theme.height(runs.size()));
        plot.layout.put("hovermode", "x");
        Range height = draw(plot, runs, curves, metric, chosen);
        String marks = Branches.mark(plot, runs, row -> row.on(axis) / unit.size(), height);
        String bands = Words.subtitle(plot.layout);
        Words.subtitle(plot.layout, bands.isEmpty() || marks.isEmpty() ? bands + marks : bands + "; " + marks);
        double[] places = curves.stream()
                .flatMap(curve -> curve.points().stream())
                .mapToDouble(Series.Point::x)
                .toArray();
        if (log) Range.logarithmic(places).write(plot.axis("x", unit.words()));
        else if (axis.equals("rounds")) plot.rounds((int) Math.max(until, last));
        else Range.upTo(last / unit.size()).write(plot.axis("x", unit.words()));
        unit.write(plot.layout.withObject("/xaxis"));
        LogGaps.declareRuns(plot);
        MissingSeeds.note(plot.layout, all, metric);
        return Chart.of(plot.figure);
    }

    /** Draws the curves with their bands, and the axis beside them, whose range it returns. */
    private static Range draw(
            FigureBuilder plot, Map<String, History> runs, List<Series> curves, String metric, Band chosen) {
        List<Series.Point> points =
                curves.stream().flatMap(curve -> curve.points().stream()).toList();
        Band band = chosen != null ? chosen : Band.of(curves.size(), points);
        boolean meansOnly = chosen == null && Band.crowded(runs.values());
        double[] ends = points.stream()
                .flatMapToDouble(point ->
                        meansOnly ? DoubleStream.of(point.mean()) : DoubleStream.of(band.around(point.numbers())))
                .toArray();
        Range height = Range.of(metric, ends);
        boolean surrounded = false;
        for (Series curve : curves) {
            surrounded |= !meansOnly && curve.surroundings(plot, band, height);
            int rows = curve.points().size();
            History history = runs.get(curve.name());
            boolean branch = rows > 1 && !history.subject().changes().isEmpty(); // has dots if its whole run would
            curve.means(
                    plot, FigureBuilder.mode(branch ? measured(history, metric).size() : rows), 2.2, rows == 1 ? 9 : 6);
        }
        height.write(plot.axis("y", Quantity.words(metric)));
        if (meansOnly && points.stream().anyMatch(point -> point.numbers().length > 1))
            Words.subtitle(plot.layout, "mean over the clients");
        if (surrounded) Words.subtitle(plot.layout, band.describe(runs.values(), points));
        if (!MetricTable.coversCrashed(metric)) Words.noteCrashes(plot.layout, runs.values());
        Words.noteTestSamples(plot.layout, runs, metric);
        return height;
    }

    /** The rounds at which the metric was measured; the others must not leave gaps in its curve. */
    static List<Measurement> measured(History history, String metric) {
        return history.rows().stream()
                .filter(row -> row.values().containsKey(metric))
                .toList();
    }
}
