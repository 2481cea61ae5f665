package grapevine.charts;

import grapevine.base.Notice;
import grapevine.base.Quoted;
import grapevine.charts.figure.Crosses;
import grapevine.charts.figure.Histograms;
import grapevine.charts.figure.LogBins;
import grapevine.charts.figure.LogGaps;
import grapevine.charts.figure.Quantity;
import grapevine.charts.figure.Range;
import grapevine.charts.figure.Words;
import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;
import grapevine.charts.render.Shapes;
import grapevine.charts.render.StillAxis;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Changes to an axis, for {@link Chart#x} and {@link Chart#y}. Immutable; the order of calls does not matter.
 *
 * <pre>{@code
 * chart.y(y -> y.title("test accuracy").range(0.5, 1));
 * chart.y(y -> y.log());
 * }</pre>
 *
 * <p>An axis of bytes, messages or seconds may count in a larger unit, such as kB, which its title names. Its range and
 * its ticks are given in that unit.
 */
public final class ChartAxis {

    /** Nothing to change. */
    static final ChartAxis SAME = new ChartAxis(null, null, null, null);

    private static final double FAR = 100; // times the end of an axis: a tick there was meant in a smaller unit

    private final String title;
    private final Range range;
    private final Boolean log;
    private final List<Double> ticks;

    private ChartAxis(String title, Range range, Boolean log, List<Double> ticks) {
        this.ticks = ticks;
        this.title = title;
        this.range = range;
        this.log = log;
    }

    /** The title of the axis; empty for none. A larger unit, such as kB, is added unless the title names it. */
    public ChartAxis title(String text) {
        return new ChartAxis(Words.text(text), range, log, ticks);
    }

    /**
     * The numbers at the two ends, in the unit that the axis shows.
     *
     * <p>The subtitle counts the dots, curves, bars and boxes that lie wholly outside this range.
     */
    public ChartAxis range(double low, double high) {
        if (!(low < high) || Double.isInfinite(high - low))
            throw new IllegalArgumentException("range(low, high) needs two numbers, the smaller one first, got " + low
                    + " and " + high + "; " + (high < low ? "range(" + high + ", " + low + ")" : "range(0, 1)"));
        return new ChartAxis(title, new Range(low, high), log, ticks);
    }

    /**
     * A logarithmic axis. The 0 of a factor gets its own place, before a break in the axis. Other zeros and negative
     * numbers are left out, and the figure says how many. The bins of a histogram get equal ratios.
     *
     * <p>The axis has plain numbers such as 0.1, 0.2 and 0.5 if it is short, and powers of ten beyond three decades.
     */
    public ChartAxis log() {
        return new ChartAxis(title, range, true, ticks);
    }

    /** A linear axis. */
    public ChartAxis linear() {
        return new ChartAxis(title, range, false, ticks);
    }

    /**
     * Ticks at these numbers only, in the unit that the axis shows: {@code ticks(0, 50, 100)}. The axis grows to hold
     * them, unless its range was chosen.
     */
    public ChartAxis ticks(double... numbers) {
        if (numbers == null || !Arrays.stream(numbers).allMatch(Double::isFinite))
            throw new IllegalArgumentException(
                    "ticks(numbers) needs finite numbers, got " + Arrays.toString(numbers) + "; ticks(0, 50, 100)");
        return new ChartAxis(
                title,
                range,
                log,
                Arrays.stream(numbers).sorted().distinct().boxed().toList());
    }

    /** Changes this axis in all figures that have axes, of which there must be one. */
    void change(List<ObjectNode> figures, String letter) {
        List<ObjectNode> plots = figures.stream()
                .filter(figure ->
                        figure.at("/layout/" + letter + "axis/visible").asBoolean(true))
                .toList();
        if (plots.isEmpty())
            throw new IllegalArgumentException(letter + "(change) needs a chart with axes, got \""
                    + Words.title(figures.get(0).path("layout")) + "\" without");
        List<ObjectNode> rebinned = new ArrayList<>();
        for (ObjectNode plot : plots)
            if (letter.equals("x") && log != null && log != StillAxis.isLog(plot, "x") && LogBins.exchange(plot))
                rebinned.add(plot);
        for (ObjectNode plot : plots) change(plot, letter);
        double[] heights = rebinned.stream()
                .flatMapToDouble(plot -> Arrays.stream(StillAxis.numbers(Shapes.of(plot), "y")))
                .toArray();
        for (ObjectNode plot : rebinned) {
            ObjectNode axis = plot.withObject("/layout/yaxis");
            if (!axis.path("autorange").asBoolean(true) || heights.length == 0) continue;
            axis.remove("dtick");
            (StillAxis.isLog(plot, "y")
                            ? Range.logarithmic(heights)
                            : new Range(0, Range.around(heights).high()))
                    .write(axis);
        }
    }

    private void change(ObjectNode figure, String letter) {
        ObjectNode axis = figure.withObject("/layout/" + letter + "axis");
        if (title != null) Words.title(axis, Quantity.Unit.title(axis, title));
        if (range == null && log == null && ticks == null) return;
        JsonNode drawn = Shapes.of(figure);
        if (!StillAxis.names(drawn, letter).isEmpty())
            throw new IllegalArgumentException(letter + "(change) needs an axis of numbers for "
                    + (range == null && log == null ? "ticks" : "a range or a scale") + ", got " + "one of names: "
                    + String.join(", ", StillAxis.names(drawn, letter)));
        if (log == Boolean.TRUE && figure.at("/layout/barmode").asText().matches("stack|relative"))
            throw new IllegalArgumentException("log() needs bars side by side, got bars on top of each other");
        if (log == Boolean.TRUE && Histograms.hasNegative(figure, letter))
            throw new IllegalArgumentException(
                    "log() needs a histogram without negative numbers, got some; leave them out, or use linear()");
        scale(figure, drawn, letter);
        if (ticks != null) ticks.forEach(axis.put("tickmode", "array").putArray("tickvals")::add);
        if (axis.path("autorange").asBoolean(true)) holdTicks(figure, letter);
        if (letter.equals("y")) Crosses.pin(figure);
    }

    /** Sets the range, and whether the axis is logarithmic. */
    private void scale(ObjectNode figure, JsonNode drawn, String letter) {
        ObjectNode axis = figure.withObject("/layout/" + letter + "axis");
        boolean was = StillAxis.isLog(figure, letter), now = log == null ? was : log;
        if (range == null && now == was) return;
        double[] numbers = StillAxis.numbers(drawn, letter);
        boolean empty = figure.path("data").isEmpty(); // a panel of a sweep in which no run ended
        if (range == null && now && !empty && Arrays.stream(numbers).noneMatch(number -> number > 0))
            throw new IllegalArgumentException("log() needs numbers above 0, got none; linear() shows all numbers");
        Range ends = range != null ? range : now ? Range.logarithmic(numbers) : Range.around(numbers);
        boolean fromZero = now && ends.low() == 0 && axis.path("factor").asBoolean();
        if (fromZero) ends = new Range(Math.min(Range.logarithmic(numbers).low(), ends.high() / 10), ends.high());
        if (now && ends.low() <= 0)
            throw new IllegalArgumentException("range(low, high) needs numbers above 0 on a logarithmic axis, got "
                    + ends.low() + " and " + ends.high() + "; linear() shows all numbers");
        String unit = Quantity.Unit.of(axis);
        if (range != null
                && !unit.isEmpty()
                && range.high() > FAR * Range.around(numbers).high())
            Notice.RANGE_UNIT.print("range(low, high) is in " + unit
                    + ", the unit of this axis, whose numbers are far below " + Quantity.number(range.high()) + ".");
        axis.remove(List.of("dtick", "autorange", LogGaps.WITHOUT_ZERO));
        new Range(ends.low(), ends.high(), now).write(axis);
        if (range == null) return;
        axis.put("autorange", false); // so that only panels with the same range share the axis
        if (now && !fromZero) axis.put(LogGaps.WITHOUT_ZERO, true);
        for (JsonNode trace : StillAxis.traces(figure, letter)) ((ObjectNode) trace).put("cliponaxis", true);
    }

    /** Widens an axis to its chosen ticks. */
    private static void holdTicks(ObjectNode figure, String letter) {
        ObjectNode axis = figure.withObject("/layout/" + letter + "axis");
        Range ends = StillAxis.range(Shapes.of(figure), letter);
        String unit = Quantity.Unit.of(axis);
        double low = ends.low(), high = ends.high();
        for (JsonNode tick : axis.path("tickvals")) {
            double number = ends.shown(tick.asDouble());
            if (!unit.isEmpty() && number > FAR * ends.high())
                throw new IllegalArgumentException("ticks(numbers) needs numbers in " + unit
                        + ", the unit of this axis, got " + Quantity.number(number) + "; the axis ends near "
                        + Quantity.number(Math.ceil(ends.high())));
            if (number < low) low = number;
            if (number > high) high = number;
        }
        if (low == ends.low() && high == ends.high()) return;
        boolean reversed = StillAxis.isReversed(figure, letter);
        axis.remove("autorange");
        new Range(low, high, ends.log()).write(axis);
        if (reversed) axis.withArray("/range").add(axis.withArray("/range").remove(0));
    }

    /** What it changes. */
    @Override
    public String toString() {
        return "ChartAxis" + (title == null ? "" : " " + Quoted.of(title))
                + (range == null ? "" : " from " + range.low() + " to " + range.high())
                + (log == null ? "" : log ? ", logarithmic" : ", linear")
                + (ticks == null ? "" : ", ticks " + ticks);
    }
}
