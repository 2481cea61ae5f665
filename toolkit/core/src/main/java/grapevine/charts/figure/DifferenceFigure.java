package grapevine.charts.figure;

import grapevine.core.ConfidenceInterval;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import tech.tablesaw.plotly.components.Figure;
import tech.tablesaw.plotly.components.Line;
import tech.tablesaw.plotly.components.Marker;
import tech.tablesaw.plotly.traces.ScatterTrace;
import tech.tablesaw.plotly.traces.Trace;

/** The figure of paired differences: a dot for each seed, their mean in its interval, and the line that it must clear. */
public final class DifferenceFigure {
    private static final String MEAN = "#0072B2";

    private DifferenceFigure() {}

    /** The differences at 1, 2, ..., with a dashed line at the threshold. An interval without ends is left out. */
    public static Figure of(double[] differences, ConfidenceInterval mean, double threshold) {
        double left = 0.5, right = differences.length + 0.5;
        List<Trace> traces = new ArrayList<>();
        if (Double.isFinite(mean.low()))
            traces.add(ScatterTrace.builder(
                            new double[] {left, right, right, left},
                            new double[] {mean.low(), mean.low(), mean.high(), mean.high()})
                    .name("95 % interval")
                    .showLegend(false)
                    .mode(ScatterTrace.Mode.LINE)
                    .line(Line.builder().color(Theme.NO_COLOR).build())
                    .fill(ScatterTrace.Fill.TO_SELF)
                    .fillColor(Css.faded(MEAN, 0.2))
                    .build());
        traces.add(level(
                "mean", left, right, mean.mean(), Line.builder().color(MEAN).build()));
        traces.add(level(
                "threshold",
                left,
                right,
                threshold,
                Line.builder().color(Theme.INK).dash(Line.Dash.DASH).build()));
        double[] places =
                IntStream.rangeClosed(1, differences.length).asDoubleStream().toArray();
        traces.add(ScatterTrace.builder(places, differences)
                .name("seed")
                .showLegend(false)
                .marker(Marker.builder().color(Theme.PALE_INK).build())
                .build());
        return new Figure(traces.toArray(Trace[]::new));
    }

    /** The ends of a linear axis for that figure, so far apart that the frame does not hide a threshold of 0. */
    public static Range height(double[] differences, ConfidenceInterval mean, double threshold) {
        DoubleStream lines = DoubleStream.of(mean.low(), mean.high(), threshold);
        return Range.around(
                        DoubleStream.concat(DoubleStream.of(differences), lines).toArray())
                .widened(0.05);
    }

    private static Trace level(String name, double left, double right, double y, Line line) {
        return ScatterTrace.builder(new double[] {left, right}, new double[] {y, y})
                .name(name)
                .showLegend(false)
                .mode(ScatterTrace.Mode.LINE)
                .line(line)
                .build();
    }
}
