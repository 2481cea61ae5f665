package grapevine.charts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.charts.internal.figure.Range;
import grapevine.charts.internal.figure.Words;
import grapevine.charts.internal.render.StillAxis;
import grapevine.core.Quoted;
import java.util.Arrays;
import java.util.List;

/**
 * Changes to an axis, for {@link Chart#x} and {@link Chart#y}. Immutable; the order of calls does not matter.
 *
 * <pre>{@code
 * chart.y(y -> y.title("test accuracy").range(0.5, 1));
 * chart.y(y -> y.log());
 * }</pre>
 */
public final class ChartAxis {

    /** Nothing to change. */
    static final ChartAxis SAME = new ChartAxis(null, null, null);

    private final String title;
    private final Range range;
    private final Boolean log;

    private ChartAxis(String title, Range range, Boolean log) {
        this.title = title;
        this.range = range;
        this.log = log;
    }

    /** The title of the axis; empty for none. */
    public ChartAxis title(String text) {
        return new ChartAxis(Words.text(text), range, log);
    }

    /** The numbers at the two ends. */
    public ChartAxis range(double low, double high) {
        if (!(low < high) || Double.isInfinite(high - low))
            throw new IllegalArgumentException("range(low, high) needs two numbers, the smaller one first, got " + low
                    + " and " + high + "; " + (high < low ? "range(" + high + ", " + low + ")" : "range(0, 1)"));
        return new ChartAxis(title, new Range(low, high), log);
    }

    /** A logarithmic axis, which leaves out zeros and negative numbers. */
    public ChartAxis log() {
        return new ChartAxis(title, range, true);
    }

    /** A linear axis. */
    public ChartAxis linear() {
        return new ChartAxis(title, range, false);
    }

    /** Changes the axis of a figure. */
    void change(ObjectNode figure, String letter) {
        ObjectNode axis = figure.withObject("/layout/" + letter + "axis");
        if (!axis.path("visible").asBoolean(true))
            throw new IllegalArgumentException(letter + "(change) needs a chart with axes, got \""
                    + Words.title(figure.path("layout")) + "\" without");
        if (title != null) Words.title(axis, title);
        if (range == null && log == null) return;
        if (!StillAxis.names(figure, letter).isEmpty())
            throw new IllegalArgumentException(letter + "(change) needs an axis of numbers for a range or a scale, got "
                    + "one of names: " + String.join(", ", StillAxis.names(figure, letter)));
        if (log == Boolean.TRUE && figure.at("/layout/barmode").asText().matches("stack|relative"))
            throw new IllegalArgumentException("log() needs bars side by side, got bars on top of each other");
        boolean was = axis.path("type").asText().equals("log"), now = log == null ? was : log;
        if (range == null && now == was) return;
        double[] numbers = StillAxis.numbers(figure, letter);
        if (range == null && now && Arrays.stream(numbers).noneMatch(number -> number > 0))
            throw new IllegalArgumentException("log() needs numbers above 0, got none; linear() shows all numbers");
        Range ends = range != null ? range : now ? Range.decades(numbers) : Range.around(numbers);
        if (now && ends.low() <= 0)
            throw new IllegalArgumentException("range(low, high) needs numbers above 0 on a logarithmic axis, got "
                    + ends.low() + " and " + ends.high() + "; linear() shows all numbers");
        axis.remove(List.of("dtick", "autorange"));
        new Range(ends.low(), ends.high(), now).write(axis);
        for (JsonNode trace : figure.path("data")) {
            if (range != null) ((ObjectNode) trace).put("cliponaxis", true);
            if (now) positive((ObjectNode) trace, letter, ends.low());
        }
    }

    /** Turns zeros and negative numbers into gaps; in the outline of a band, into the lower end of the axis. */
    private static void positive(ObjectNode trace, String letter, double lowest) {
        ArrayNode numbers = trace.withArray("/" + letter);
        for (int i = 0; i < numbers.size(); i++) {
            if (!numbers.get(i).isNumber() || numbers.get(i).asDouble() > 0) continue;
            if (trace.has("fill")) numbers.set(i, numbers.numberNode(lowest));
            else numbers.setNull(i);
        }
    }

    /** What it changes. */
    @Override
    public String toString() {
        return "ChartAxis" + (title == null ? "" : " " + Quoted.of(title))
                + (range == null ? "" : " from " + range.low() + " to " + range.high())
                + (log == null ? "" : log ? ", logarithmic" : ", linear");
    }
}
