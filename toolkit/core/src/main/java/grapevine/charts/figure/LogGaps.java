package grapevine.charts.figure;

import grapevine.charts.json.ArrayNode;
import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;

/**
 * The zeros and negative numbers of a logarithmic axis. A chart keeps them, and changes only the copy that is drawn:
 * the zeros of a factor get their own place before a break in the axis, and all others become gaps in their lines.
 */
public final class LogGaps {
    /** The keys under which a drawn axis has the numbers at which its zeros and its break stand. */
    public static final String ZERO = "zeroAt", BREAK = "breakAt";

    /** The key by which an axis says that its chosen range begins above 0. */
    public static final String WITHOUT_ZERO = "withoutZero";

    /** The key, before x or y, under which a trace that draws no single numbers counts those of 0 or less. */
    static final String NOT_POSITIVE = "notPositive";

    private static final String FACTOR = "factor", RUNS = "runs";
    private static final double TO_BREAK = 0.035, TO_ZERO = 0.13, TO_END = 0.18; // of the axis without them

    private LogGaps() {}

    /** Declares that the axis x or y shows a factor, whose zeros have their own place while it is logarithmic. */
    public static void zeroPlace(ObjectNode figure, String letter) {
        figure.withObject("/layout/" + letter + "axis").put(FACTOR, true);
    }

    /** Declares how many values of 0 or less a trace stands for, whose other axis has names. */
    public static void declareNotPositive(JsonNode trace, long count) {
        trace.withObject("/meta").put(NOT_POSITIVE + "x", count).put(NOT_POSITIVE + "y", count);
    }

    /** Declares that each curve begins at the start of a run, where a 0 is usual and is not counted as hidden. */
    public static void declareRuns(FigureBuilder plot) {
        plot.layout.withObject("/meta").put(RUNS, true);
    }

    /** Whether the axis x or y is logarithmic and shows a factor. */
    public static boolean isFactor(JsonNode figure, String letter) {
        JsonNode axis = figure.at("/layout/" + letter + "axis");
        return axis.path(FACTOR).asBoolean() && axis.path("type").asText().equals("log");
    }

    /** Lengthens an axis with these ends by a place for zeros, and returns its new ends. */
    public static Range makePlace(ObjectNode axis, Range ends) {
        double low = Math.log10(ends.low()), high = Math.log10(ends.high()), length = high - low;
        axis.put(ZERO, Math.pow(10, low - TO_ZERO * length)).put(BREAK, Math.pow(10, low - TO_BREAK * length));
        axis.putArray("range").add(low - TO_END * length).add(high);
        return new Range(Math.pow(10, low - TO_END * length), ends.high(), true);
    }

    /**
     * Moves the zeros of a trace along the axis x or y to their place, if there is one, and makes the gaps.
     *
     * @param lowest the end of the axis, down to which bands and error bars reach
     * @return the number of values that are not shown
     */
    public static int hide(JsonNode figure, JsonNode trace, String letter, JsonNode axis, double lowest) {
        if (!(trace.path(letter) instanceof ArrayNode numbers)) return 0;
        JsonNode others = trace.path(letter.equals("x") ? "y" : "x");
        boolean band = trace.path("fill").asText().equals("toself"), data = isData(trace);
        int hidden = 0;
        for (int i = numbers.size() - 1; i >= 0; i--) {
            double number = numbers.path(i).asDouble();
            if (!numbers.path(i).isNumber() || number > 0) continue;
            if (number == 0 && axis.has(ZERO)) {
                numbers.set(i, axis.get(ZERO));
                continue;
            }
            boolean start =
                    i == 0 && number == 0 && figure.at("/layout/meta/" + RUNS).asBoolean();
            if (data && !start && !others.path(i).isNull()) hidden++;
            if (!trace.path("type").asText("scatter").equals("scatter")) continue;
            boolean bar = !data && (isEndOfBar(numbers, others, i, i - 1) || isEndOfBar(numbers, others, i, i + 1));
            if (band && letter.equals("x")) {
                numbers.remove(i);
                ((ArrayNode) others).remove(i);
            } else if (band || bar) numbers.set(i, lowest);
            else numbers.set(i, JsonNode.NULL);
        }
        return trace.path("meta").path(NOT_POSITIVE + letter).asInt(hidden);
    }

    /** Whether a straight line along the axis leads from a point to its neighbour, which the axis shows. */
    private static boolean isEndOfBar(JsonNode numbers, JsonNode others, int i, int neighbor) {
        return numbers.path(neighbor).asDouble() > 0 && others.path(i).equals(others.path(neighbor));
    }

    /** Whether a trace shows values, unlike bands, error bars and lines without a name. */
    public static boolean isData(JsonNode trace) {
        return (!trace.path("hoverinfo").asText().equals("skip")
                        || trace.path("showlegend").asBoolean())
                && !trace.path("fill").asText().equals("toself");
    }
}
