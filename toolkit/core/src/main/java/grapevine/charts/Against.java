package grapevine.charts;

import grapevine.base.Quoted;
import grapevine.charts.figure.Css;
import grapevine.charts.figure.FigureBuilder;
import grapevine.charts.figure.LogGaps;
import grapevine.charts.figure.Look;
import grapevine.charts.figure.MissingSeeds;
import grapevine.charts.figure.Quantity;
import grapevine.charts.figure.Range;
import grapevine.charts.figure.Theme;
import grapevine.charts.figure.Thinned;
import grapevine.charts.figure.Words;
import grapevine.charts.json.ArrayNode;
import grapevine.charts.json.ObjectNode;
import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.core.measures.MetricInfo;
import grapevine.core.measures.MetricTable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One metric against another, both as means over clients, with a dot for each measured round and a colour for each run.
 * A metric that spreads over decades has a logarithmic axis, which leaves out zeros. Epsilon only grows, so lines join the
 * dots along it.
 */
final class Against {

    private static final int DOTS = 500; // per run
    private static final double FAR = 100; // the highest number of a logarithmic axis, in units of the lowest

    private Against() {}

    /**
     * Draws the dots.
     *
     * @param runs the measurements, by name in the legend
     * @param metric the metric on the vertical axis, which all runs measured
     * @param other the metric on the horizontal axis
     */
    static Chart of(Map<String, History> runs, String metric, String other, Map<String, Look> looks) {
        Map<String, List<Measurement>> rows = new LinkedHashMap<>();
        MissingSeeds.shown(runs).forEach((name, history) -> {
            if (!history.metrics().contains(other))
                throw new IllegalArgumentException("an axis needs to be one of " + String.join(", ", Quantity.AXES)
                        + ", or a metric (" + String.join(", ", history.metrics()) + "), got " + Quoted.of(other));
            List<Measurement> both = Curves.measured(history, metric).stream()
                    .filter(row -> row.values().containsKey(other))
                    .toList();
            rows.put(name, Thinned.evenly(both, DOTS));
        });
        Range width = range(rows, other), height = range(rows, metric);
        String up = Quantity.words(metric), below = Quantity.words(other);
        FigureBuilder plot = new FigureBuilder(up + " against " + below, runs.values(), Theme.HEIGHT);
        width.write(plot.axis("x", below));
        height.write(plot.axis("y", up));

        boolean grows = MetricTable.of(other).scale() == MetricInfo.Scale.CUMULATIVE;
        rows.forEach((name, measured) -> {
            Look look = looks.get(name);
            List<double[]> dots = measured.stream()
                    .map(row -> new double[] {row.mean(other), row.mean(metric)})
                    .toList();
            Look faded = new Look(Css.faded(look.color(), 0.75), look.dash(), look.symbol());
            ObjectNode trace = grows
                    ? plot.curve(name, FigureBuilder.BOTH, dots, look, 2, 5)
                    : plot.curve(name, FigureBuilder.DOTS, dots, faded, 0, 7);
            trace.put("cliponaxis", false).put("hovertemplate", "round %{customdata}: %{y} at %{x}");
            ArrayNode rounds = trace.putArray("customdata");
            measured.forEach(row -> rounds.add(row.round()));
        });
        Words.noteTestSamples(plot.layout, runs, metric, other);
        Words.noteCrashes(plot.layout, runs.values());
        LogGaps.declareRuns(plot);
        MissingSeeds.note(plot.layout, runs, metric);
        return Chart.of(plot.figure);
    }

    /** Logarithmic if the metric usually spreads over decades, or does so here. */
    private static Range range(Map<String, List<Measurement>> rows, String metric) {
        double[] numbers = rows.values().stream()
                .flatMap(List::stream)
                .mapToDouble(row -> row.mean(metric))
                .toArray();
        Range exactly = Range.exactly(numbers);
        boolean far = exactly.low() > 0 && exactly.high() >= FAR * exactly.low();
        return far ? Range.logarithmic(numbers) : Range.of(metric, numbers);
    }
}
