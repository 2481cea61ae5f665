package grapevine.charts;

import grapevine.charts.figure.Css;
import grapevine.charts.figure.FigureBuilder;
import grapevine.charts.figure.LogGaps;
import grapevine.charts.figure.Look;
import grapevine.charts.figure.Thinned;
import grapevine.charts.json.ObjectNode;
import grapevine.core.measures.ClientStatistic;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Draws box plots from their quartiles, which are NumPy's and not plotly's, so that a figure need not hold every number. */
final class Boxes {

    private static final double FENCE = 1.5; // the longest whisker, in heights of its box
    private static final int MOST_OUTLIERS = 500; // of a box; more would cover each other

    private Boxes() {}

    /** Draws a box of this width for each point of a series. */
    static void draw(FigureBuilder plot, Series series, double width, boolean withOutliers) {
        List<double[]> boxes = new ArrayList<>(), whiskers = new ArrayList<>(), medians = new ArrayList<>();
        List<double[]> outliers = new ArrayList<>();
        long notPositive = 0;
        for (Series.Point point : series.points()) {
            double[] sorted = Arrays.stream(point.numbers())
                    .filter(Double::isFinite)
                    .sorted()
                    .toArray();
            if (sorted.length == 0) continue;
            notPositive += Arrays.stream(sorted).filter(number -> number <= 0).count();
            double first = statistic("p25", sorted),
                    median = statistic("median", sorted),
                    third = statistic("p75", sorted);
            double at = point.x(), left = at - width / 2, right = at + width / 2, low = first, high = third;
            double reach = FENCE * (third - first);
            List<double[]> beyond = new ArrayList<>();
            for (double number : sorted)
                if (number < first - reach || number > third + reach) beyond.add(new double[] {at, number});
                else {
                    low = Math.min(low, number);
                    high = Math.max(high, number);
                }
            if (withOutliers) outliers.addAll(Thinned.outline(beyond, MOST_OUTLIERS));
            add(boxes, left, first, left, third, right, third, right, first, left, first);
            add(medians, left, median, right, median);
            add(whiskers, at, first, at, low, at - width / 4, low, at + width / 4, low);
            add(whiskers, at, third, at, high, at - width / 4, high, at + width / 4, high);
        }
        String color = series.look().color();
        Look solid = new Look(color, "solid", "circle");
        int first = plot.figure.path("data").size();
        plot.curve(series.name(), FigureBuilder.LINES, boxes, solid, 1.4, 0)
                .put("fill", "toself")
                .put("fillcolor", Css.faded(color, 0.35))
                .put("hoveron", "points")
                .put("legendgroup", series.name());
        for (ObjectNode part : List.of(
                plot.silent(series.name(), whiskers, color, 1.4),
                plot.curve(series.name(), FigureBuilder.LINES, medians, solid, 2.6, 0),
                plot.curve(series.name(), FigureBuilder.DOTS, outliers, solid, 0, 4)))
            part.put("showlegend", false).put("legendgroup", series.name());
        for (int k = first; k < plot.figure.path("data").size(); k++)
            LogGaps.declareNotPositive(plot.figure.at("/data/" + k), k == first ? notPositive : 0);
    }

    private static double statistic(String kind, double[] numbers) {
        return new ClientStatistic("", kind).value(numbers);
    }

    /** Adds pairs of a place and a value, and a gap after them. */
    private static void add(List<double[]> line, double... pairs) {
        for (int k = 0; k < pairs.length; k += 2) line.add(new double[] {pairs[k], pairs[k + 1]});
        line.add(FigureBuilder.gap());
    }
}
