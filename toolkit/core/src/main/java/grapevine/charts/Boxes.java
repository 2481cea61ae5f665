package grapevine.charts;

import grapevine.charts.figure.Css;
import grapevine.charts.figure.FigureBuilder;
import grapevine.charts.figure.HoverText;
import grapevine.charts.figure.LogGaps;
import grapevine.charts.figure.Look;
import grapevine.charts.figure.Thinned;
import grapevine.charts.json.ObjectNode;
import grapevine.core.measures.ClientStatistic;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.DoubleFunction;
import java.util.function.IntFunction;

/** Draws box plots from their quartiles, which are NumPy's and not plotly's, so that a figure need not hold every number. */
final class Boxes {

    private static final double FENCE = 1.5; // the longest whisker, in heights of its box
    private static final int MOST_OUTLIERS = 500; // of a box; more would cover each other
    private static final int REACH = 100; // pixels, so that the pointer finds a box from inside it

    private Boxes() {}

    /**
     * Draws a box of this width for each point of a series.
     *
     * @param place what the pointer calls the point with an index
     * @param text how it shows a number
     */
    static void draw(
            FigureBuilder plot,
            Series series,
            double width,
            boolean withOutliers,
            IntFunction<String> place,
            DoubleFunction<String> text) {
        List<HoverText> ofWhiskers = new ArrayList<>(), ofMedians = new ArrayList<>(), ofOutliers = new ArrayList<>();
        List<double[]> boxes = new ArrayList<>(), whiskers = new ArrayList<>(), medians = new ArrayList<>();
        List<double[]> outliers = new ArrayList<>();
        long notPositive = 0;
        for (int k = 0; k < series.points().size(); k++) {
            Series.Point point = series.points().get(k);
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
            for (double[] outlier : Thinned.outline(withOutliers ? beyond : List.of(), MOST_OUTLIERS)) {
                outliers.add(outlier);
                ofOutliers.add(new HoverText(place.apply(k), text.apply(outlier[1])));
            }
            add(boxes, left, first, left, third, right, third, right, first, left, first);
            add(medians, left, median, right, median);
            add(whiskers, at, first, at, low, at - width / 4, low, at + width / 4, low);
            add(whiskers, at, third, at, high, at - width / 4, high, at + width / 4, high);
            HoverText box = new HoverText(
                    place.apply(k),
                    "median " + text.apply(median) + "\nquartiles " + text.apply(first) + " to " + text.apply(third)
                            + "\nwhiskers " + text.apply(low) + " to " + text.apply(high));
            ofWhiskers.addAll(Collections.nCopies(whiskers.size() - ofWhiskers.size(), box));
            ofMedians.addAll(Collections.nCopies(medians.size() - ofMedians.size(), box));
        }
        String color = series.look().color();
        Look solid = new Look(color, "solid", "circle");
        int first = plot.figure.path("data").size();
        plot.curve(series.name(), FigureBuilder.LINES, boxes, solid, 1.4, 0)
                .put("fill", "toself")
                .put("fillcolor", Css.faded(color, 0.35))
                .put("hoverinfo", "skip")
                .put("legendgroup", series.name());
        for (ObjectNode part : List.of(
                plot.silent(series.name(), whiskers, color, 1.4),
                plot.curve(series.name(), FigureBuilder.LINES, medians, solid, 2.6, 0),
                plot.curve(series.name(), FigureBuilder.DOTS, outliers, solid, 0, 4)))
            part.put("showlegend", false).put("legendgroup", series.name());
        List<List<HoverText>> texts = List.of(ofWhiskers, ofMedians, ofOutliers);
        for (int k = 0; k < texts.size(); k++)
            HoverText.write((ObjectNode) plot.figure.at("/data/" + (first + 1 + k)), texts.get(k));
        plot.layout.put("hoverdistance", REACH);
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
