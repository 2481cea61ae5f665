package grapevine.charts;

import grapevine.charts.figure.FigureBuilder;
import grapevine.charts.figure.LogGaps;
import grapevine.charts.figure.Quantity;
import grapevine.charts.figure.Range;
import grapevine.charts.figure.TimeScale;
import grapevine.charts.json.ObjectNode;
import grapevine.charts.tidy.Level;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * An axis of a {@link PlotPanel}: names, or a scale of numbers.
 *
 * @param names those at 0, 1, and so on; empty for a scale
 * @param metric the metric whose limits the scale keeps, such as those of a share; empty for none
 * @param factor whether its numbers were chosen and not measured
 * @param time empty unless its numbers are dates, times or durations
 */
record PlotAxis(
        String title,
        List<String> names,
        boolean log,
        String metric,
        boolean factor,
        Quantity.Unit unit,
        Optional<TimeScale> time) {

    static final Quantity.Unit AS_MEASURED = new Quantity.Unit("", 1, "");

    private static final double FAR = 50; // the highest number of a logarithmic axis, in units of the lowest
    private static final int DIGITS = 6; // of a number under the pointer, at least
    private static final double DAY = 86_400; // seconds on each side of a single date
    private static final int FEW_UNITS = 6; // of an axis, whose ticks would then lie between whole numbers

    static PlotAxis names(String title, List<String> names) {
        return new PlotAxis(title, names, false, "", false, AS_MEASURED, Optional.empty());
    }

    static PlotAxis scale(String title, boolean log, boolean factor) {
        return new PlotAxis(title, List.of(), log, "", factor, AS_MEASURED, Optional.empty());
    }

    /** The scale of a metric, which is logarithmic if the metric usually spreads over decades and all means allow it. */
    static PlotAxis metric(String metric, double[] means) {
        boolean log = Quantity.spreads(metric) && Range.exactly(means).low() > 0;
        return new PlotAxis(Quantity.words(metric), List.of(), log, metric, false, AS_MEASURED, Optional.empty());
    }

    /** Whether numbers lie so far apart that they need a logarithmic axis, on which a factor's 0 has a place too. */
    static boolean spread(double[] numbers, boolean factor) {
        DoubleSummaryStatistics ends = Arrays.stream(numbers)
                .filter(number -> Double.isFinite(number) && !(factor && number == 0))
                .summaryStatistics();
        return ends.getCount() > 1 && ends.getMin() > 0 && ends.getMax() >= FAR * ends.getMin();
    }

    /** Whether rising numbers have more even ratios than differences, unlike 1, 100, 200, 300. */
    static boolean growByFactors(double[] rising) {
        double[] positive = Arrays.stream(rising).filter(number -> number > 0).toArray();
        return spread(rising, true)
                && widestGap(Arrays.stream(positive).map(Math::log).toArray()) <= widestGap(positive);
    }

    private static double widestGap(double[] rising) {
        return IntStream.range(1, rising.length)
                        .mapToDouble(k -> rising[k] - rising[k - 1])
                        .max()
                        .orElseThrow()
                / (rising[rising.length - 1] - rising[0]);
    }

    PlotAxis in(Quantity.Unit shown) {
        return new PlotAxis(title, names, log, metric, factor, shown, time);
    }

    /** The scale of numbers or times. Those at the ends of a double count in a unit, since plotly cannot place them. */
    static PlotAxis column(String title, double[] numbers, boolean log, boolean factor, Optional<TimeScale> time) {
        double largest = Arrays.stream(numbers).map(Math::abs).max().orElse(0);
        Quantity.Unit unit = largest > 1e300
                ? new Quantity.Unit("", 1e100, "× 1e+100")
                : largest > 0 && largest < 1e-290 ? new Quantity.Unit("", 1e-300, "× 1e−300") : AS_MEASURED;
        return new PlotAxis(title, List.of(), log && time.isEmpty(), "", factor, unit, time);
    }

    /** The name, the time or the measured number at a position, with the digits that this range needs. */
    String text(double position, Range range) {
        if (!Double.isFinite(position)) return "none";
        if (hasNames()) return names.get((int) Math.round(position));
        if (time.isPresent()) return time.get().text(position);
        double finer = Math.log10(Math.abs(position) / (range.high() - range.low()));
        int digits = position == Math.rint(position) && Math.abs(position) < 1e15
                ? 15
                : Math.clamp(DIGITS + (long) finer, DIGITS, 17);
        double number = position * unit.size();
        if (Double.isFinite(number))
            number = BigDecimal.valueOf(number).round(new MathContext(digits)).doubleValue();
        return Level.of("", number).label();
    }

    boolean hasNames() {
        return !names.isEmpty();
    }

    /** Its ends around these numbers. */
    Range range(double[] numbers) {
        if (hasNames()) return new Range(-0.5, names.size() - 0.5);
        if (log) return Range.logarithmic(numbers);
        if (time.filter(scale -> scale != TimeScale.CLOCK).isPresent()
                && Arrays.stream(numbers).distinct().count() == 1) return new Range(numbers[0] - DAY, numbers[0] + DAY);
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
        time.ifPresent(scale -> scale.write(axis));
        if (factor) LogGaps.zeroPlace(plot.figure, letter);
        boolean whole = Arrays.stream(numbers).allMatch(value -> value == Math.rint(value));
        if (whole && !range.log() && range.high() - range.low() < FEW_UNITS) axis.put("dtick", 1);
    }
}
