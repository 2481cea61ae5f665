package grapevine.charts.figure;

import grapevine.charts.json.ArrayNode;
import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;
import grapevine.core.History;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** A figure under construction, in the JSON that plotly reads: a layout with two axes, and traces of points (x, y). */
public final class FigureBuilder {

    private static final int FEW = 25; // points, drawn as dots too
    public static final String LINES = "lines";
    public static final String DOTS = "markers";
    public static final String BOTH = "lines+markers";

    /** The key under which a trace counts its infinite values, which strict JSON cannot hold. */
    public static final String INFINITE = "infinite";

    /** The key under which a trace has the pixels by which a still image moves it to the right. */
    public static final String SHIFT = "shift";

    /** The key under which a line names the axis along which it reaches from end to end. */
    public static final String SPANS = "spans";

    public final ObjectNode figure;
    public final ObjectNode layout;

    /** Goes on with a figure. */
    public FigureBuilder(ObjectNode figure) {
        this.figure = figure;
        layout = figure.withObject("/layout");
    }

    public FigureBuilder(String title, int width, int height) {
        this(new ObjectNode());
        layout.put("title", title).put("width", width).put("height", height);
        layout.put("showlegend", false).put("hovermode", "closest");
    }

    /** A plot of runs, as wide as usual; the title says what they share. */
    public FigureBuilder(String title, Collection<History> runs, int height) {
        this(Words.title(title, runs), Theme.WIDTH, height);
        layout.put("showlegend", runs.size() > 1);
    }

    /** Gives the axis x or y a title. */
    public ObjectNode axis(String letter, String title) {
        return axis(letter).put("title", title);
    }

    /** The axis x or y. */
    public ObjectNode axis(String letter) {
        return layout.withObject("/" + letter + "axis");
    }

    /** Lets a line of two points reach from one end of the axis x or y to the other, whatever its range will be. */
    public static void span(ObjectNode line, String letter) {
        line.put("hoverinfo", "skip").withObject("/meta").put(SPANS, letter);
    }

    /** Shows rounds on the horizontal axis. */
    public void rounds(int last) {
        Range.upTo(last).write(axis("x", "round"));
        if (last < 5) axis("x", "round").put("dtick", 1);
    }

    /** Writes names at 0, 1, ... along the axis x or y, which has these ends. */
    public void names(String letter, List<String> names, double low, double high) {
        ObjectNode axis = layout.withObject("/" + letter + "axis");
        axis.put("showgrid", false).put("zeroline", false).put("tickmode", "array");
        axis.putArray("range").add(low).add(high);
        ArrayNode places = axis.putArray("tickvals"), texts = axis.putArray("ticktext");
        for (String name : names) {
            places.add(places.size());
            texts.add(name);
        }
    }

    /** Ends a line; the next point begins another one. */
    public static double[] gap() {
        return new double[] {Double.NaN, Double.NaN};
    }

    /** How to draw a curve: with dots if its points are few, so that one between two gaps is seen. */
    public static String mode(int points) {
        return points == 1 ? DOTS : points <= FEW ? BOTH : LINES;
    }

    /** Adds points, joined by lines or shown as dots; a number that is not finite leaves a gap. */
    public ObjectNode points(String name, String mode, List<double[]> points) {
        ObjectNode trace = figure.withArray("/data").addObject();
        trace.put("type", "scatter").put("name", name).put("mode", mode);
        ArrayNode x = trace.putArray("x"), y = trace.putArray("y");
        for (double[] point : points) {
            x.add(number(point[0]));
            y.add(number(point[1]));
            if (Double.isInfinite(point[0]) || Double.isInfinite(point[1])) countInfinite(trace);
        }
        return trace;
    }

    /** Counts a value of a trace that is left out because it is infinite. */
    public static void countInfinite(ObjectNode trace) {
        ObjectNode meta = trace.withObject("/meta");
        meta.put(INFINITE, meta.path(INFINITE).asInt() + 1);
    }

    /** Adds a curve that the legend names. */
    public ObjectNode curve(String name, String mode, List<double[]> points, Look look, double width, double dots) {
        ObjectNode trace = points(name, mode, points);
        trace.putObject("line").put("color", look.color()).put("width", width).put("dash", look.dash());
        trace.putObject("marker").put("color", look.color()).put("size", dots).put("symbol", look.symbol());
        return trace;
    }

    /** Adds lines that appear neither in the legend nor under the pointer. */
    public ObjectNode silent(String name, List<double[]> points, String color, double width) {
        ObjectNode trace = points(name, LINES, points);
        trace.put("showlegend", false).put("hoverinfo", "skip");
        trace.putObject("line").put("color", color).put("width", width);
        return trace;
    }

    /** Adds a text. */
    public ObjectNode note(double x, double y, String text, int size) {
        ObjectNode note = layout.withArray("/annotations").addObject();
        note.put("x", x).put("y", y).put("text", text).put("showarrow", false);
        note.putObject("font").put("size", size);
        return note;
    }

    /** A number in strict JSON, which has none that is not finite. */
    public static JsonNode number(double number) {
        return Double.isFinite(number) ? JsonNode.of(number) : JsonNode.NULL;
    }

    /** Copies all values of another node into this one; its other values stay. */
    public static ObjectNode merge(ObjectNode node, ObjectNode changes) {
        for (Map.Entry<String, JsonNode> change : changes.properties())
            if (change.getValue() instanceof ObjectNode more && node.get(change.getKey()) instanceof ObjectNode part)
                merge(part, more);
            else node.set(change.getKey(), change.getValue());
        return node;
    }
}
