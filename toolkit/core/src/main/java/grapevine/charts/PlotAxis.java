package grapevine.charts;

import grapevine.charts.figure.FigureBuilder;
import grapevine.charts.figure.LogGaps;
import grapevine.charts.figure.Quantity;
import grapevine.charts.figure.Range;
import grapevine.charts.json.ObjectNode;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;

/**
 * An axis of a {@link PlotPanel}: names, or a scale of numbers.
 *
 * @param names those at 0, 1, and so on; empty for a scale
 * @param metric the metric whose limits the scale keeps, such as those of a share; empty for none
 * @param factor whether its numbers were chosen and not measured
 */
record PlotAxis(String title, List<String> names, boolean log, String metric, boolean factor, Quantity.Unit unit) {

    static final Quantity.Unit AS_MEASURED = new Quantity.Unit("", 1, "");

    private static final double FAR = 50; // the highest number of a logarithmic axis, in units of the lowest
    private static final int FEW_UNITS = 6; // of an axis, whose ticks would then lie between whole numbers

    static PlotAxis names(String title, List<String> names) {
        return new PlotAxis(title, names, false, "", false, AS_MEASURED);
    }

    static PlotAxis scale(String title, boolean log, boolean factor) {
        return new PlotAxis(title, List.of(), log, "", factor, AS_MEASURED);
    }

    /** The scale of a metric, which is logarithmic if the metric usually spreads over decades and all means allow it. */
    static PlotAxis metric(String metric, double[] means) {
        boolean log = Quantity.spreads(metric) && Range.exactly(means).low() > 0;
        return new PlotAxis(Quantity.words(metric), List.of(), log, metric, false, AS_MEASURED);
    }

    /** Whether numbers lie so far apart that they need a logarithmic axis, on which a factor's 0 has a place too. */
    static boolean spread(double[] numbers, boolean factor) {
        DoubleSummaryStatistics ends = Arrays.stream(numbers)
                .filter(number -> Double.isFinite(number) && !(factor && number == 0))
                .summaryStatistics();
        return ends.getCount() > 1 && ends.getMin() > 0 && ends.getMax() >= FAR * ends.getMin();
    }

    PlotAxis in(Quantity.Unit shown) {
        return new PlotAxis(title, names, log, metric, factor, shown);
    }

    boolean hasNames() {
        return !names.isEmpty();
    }

    /** Its ends around these numbers. */
    Range range(double[] numbers) {
        if (hasNames()) return new Range(-0.5, names.size() - 0.5);
        if (log) return Range.logarithmic(numbers);
        return metric.isEmpty() || Range.exactly(numbers).low() < -0.5
                ? Range.around(numbers)
                : Range.linear(metric, numbers);
    }

    /** Makes it the axis x or y of a figure. Names run from the left, or from the top. */
    void write(FigureBuilder plot, String letter, Range range, double[] numbers) {
        if (hasNames()) {
            boolean down = letter.equals("y");
            plot.names(letter, names, down ? range.high() : range.low(), down ? range.low() : range.high());
            if (!title.isEmpty()) plot.axis(letter, title);
            return;
        }
        ObjectNode axis = plot.axis(letter, "");
        unit.write(axis);
        axis.put("title", Quantity.Unit.title(axis, title).replaceFirst("^bytes(?=.*\\([kMG]B\\)$)", "data sent"));
        range.write(axis);
        if (factor) LogGaps.zeroPlace(plot.figure, letter);
        boolean whole = factor && Arrays.stream(numbers).allMatch(value -> value == Math.rint(value));
        if (whole && !range.log() && range.high() - range.low() < FEW_UNITS) axis.put("dtick", 1);
    }
}
