package grapevine.charts;

import grapevine.charts.figure.Css;
import grapevine.charts.figure.FigureBuilder;
import grapevine.charts.figure.Look;
import grapevine.charts.figure.Range;
import grapevine.charts.figure.Thinned;
import grapevine.charts.json.ObjectNode;
import grapevine.core.Measurement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/** A curve of means, with the numbers behind each mean: those of all clients, or of all seeds. */
record Series(String name, Look look, List<Point> points) {

    private static final int THIN = 200; // points of a thin line

    /**
     * The numbers at one position on the horizontal axis.
     *
     * @param lines the same with NaN for each crashed client, so that the others keep their lines
     * @param across the numbers behind x, such as those of all seeds, or the edges of a bin
     * @param interval its two ends if they were given, and not computed from the numbers; else empty
     */
    record Point(double x, double[] numbers, double[] lines, double[] across, double[] interval, String label) {
        private static final double[] NONE = {};

        Point(double x, double... numbers) {
            this(x, numbers, numbers);
        }

        private Point(double x, double[] numbers, double[] lines) {
            this(x, numbers, lines, new double[] {x}, NONE, "");
        }

        /** The same at the mean of these numbers. */
        Point across(double... places) {
            return new Point(
                    Arrays.stream(places).average().orElse(Double.NaN), numbers, lines, places, interval, label);
        }

        Point between(double low, double high) {
            return new Point(x, numbers, lines, across, new double[] {low, high}, label);
        }

        Point labelled(String text) {
            return new Point(x, numbers, lines, across, interval, text);
        }

        /** The lower and the upper end of its interval. */
        double[] around(Band band) {
            return interval.length > 0 ? interval : band.around(numbers);
        }

        boolean hasInterval(Band band) {
            double[] ends = around(band);
            return ends[0] < ends[1];
        }

        static Point of(double x, Measurement row, String metric) {
            double[] all = row.values().get(metric);
            if (row.crashed() == null) return new Point(x, row.counted(metric), all);
            BitSet leftOut = row.crashed().leftOut(metric);
            double[] lines = new double[all.length];
            Arrays.setAll(lines, k -> leftOut.get(k) ? Double.NaN : all[k]);
            return new Point(x, row.counted(metric), lines);
        }

        double mean() {
            return numbers.length == 1
                    ? numbers[0]
                    : Arrays.stream(numbers).average().orElse(Double.NaN);
        }
    }

    /** The same points, moved along the horizontal axis. */
    Series moved(double by) {
        return by == 0
                ? this
                : new Series(
                        name,
                        look,
                        points.stream().map(point -> point.across(point.x + by)).toList());
    }

    /** The place and the mean of each point. */
    List<double[]> means() {
        return points.stream()
                .map(point -> new double[] {point.x, point.mean()})
                .toList();
    }

    /** Draws the means. */
    ObjectNode means(FigureBuilder plot, String mode, double width, double dots) {
        return plot.curve(name, mode, means(), look, width, dots)
                .put("legendgroup", name)
                .put("cliponaxis", false);
    }

    /** Draws a small dot for each number, spread over this width so that equal ones are seen. */
    ObjectNode each(FigureBuilder plot, double width) {
        List<double[]> dots = new ArrayList<>();
        for (Point point : points)
            for (int k = 0; k < point.numbers.length; k++)
                dots.add(new double[] {point.x + width * ((k + 0.5) / point.numbers.length - 0.5), point.numbers[k]});
        return plot.curve(
                        name,
                        FigureBuilder.DOTS,
                        dots,
                        new Look(Css.faded(look.color(), 0.5), "solid", look.symbol()),
                        0,
                        4)
                .put("showlegend", false)
                .put("legendgroup", name);
    }

    /** Draws a vertical bar at each position. */
    ObjectNode bars(FigureBuilder plot, Band band, Range height, String color) {
        List<double[]> bars = new ArrayList<>();
        for (Point point : points) {
            double[] ends = point.around(band);
            if (points.size() > THIN && !(ends[0] < ends[1])) continue;
            bars.add(new double[] {point.x, height.floor(ends[0])});
            bars.add(new double[] {point.x, ends[1]});
            bars.add(new double[] {point.x, Double.NaN});
        }
        return plot.silent("", bars, color, 1.6).put("legendgroup", name);
    }

    /** Draws a band or thin lines, unless all numbers of each place are equal. */
    boolean surroundings(FigureBuilder plot, Band band, Range height) {
        if (points.stream().noneMatch(point -> point.hasInterval(Band.RANGE))) return false;
        if (band.filled())
            plot.silent("", outline(band, height), Css.faded(look.color(), 0.5), 0)
                    .put("legendgroup", name)
                    .put("fill", "toself")
                    .put("fillcolor", Css.faded(look.color(), 0.16));
        else plot.silent("", thin(band), Css.faded(look.color(), 0.5), 0.8).put("legendgroup", name);
        return true;
    }

    /** Along the upper edge, and back along the lower one. */
    private List<double[]> outline(Band band, Range height) {
        List<double[]> outline = new ArrayList<>(), lower = new ArrayList<>();
        for (Point point : points) {
            double[] ends = point.around(band);
            if (Double.isNaN(height.shown(ends[1]))) continue;
            outline.add(new double[] {point.x, ends[1]});
            lower.add(new double[] {point.x, height.floor(ends[0])});
        }
        outline.addAll(lower.reversed());
        return outline;
    }

    /** One line after the other, with a gap in between. */
    private List<double[]> thin(Band band) {
        List<double[]> lines = new ArrayList<>();
        List<Point> shown = Thinned.evenly(points, THIN);
        int most = points.stream().mapToInt(point -> point.lines.length).max().orElse(0);
        for (int line = 0; line < (band == Band.EDGES ? 2 : most); line++) {
            for (Point point : shown) {
                double[] each = band == Band.EDGES ? band.around(point.numbers) : point.lines;
                lines.add(new double[] {point.x, line < each.length ? each[line] : Double.NaN});
            }
            lines.add(new double[] {points.get(points.size() - 1).x, Double.NaN});
        }
        return lines;
    }
}
