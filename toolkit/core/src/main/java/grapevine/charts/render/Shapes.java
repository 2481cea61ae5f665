package grapevine.charts.render;

import grapevine.charts.figure.Css;
import grapevine.charts.figure.FigureBuilder;
import grapevine.charts.figure.Histograms;
import grapevine.charts.json.ArrayNode;
import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.DoubleStream;

/** Turns the bars, histograms and box plots of a figure into areas, lines and dots, where plotly draws them. */
public final class Shapes {
    private static final String MARK = "shapes";
    private static final double BAR = 0.8, BOX = 0.49; // of the distance between two places
    private static final double FENCE = 1.5; // the longest whisker, in heights of its box

    private final ObjectNode figure;
    private final Map<List<Object>, Double> stacks = new HashMap<>();

    private Shapes(ObjectNode figure) {
        this.figure = figure;
    }

    /** Whether a trace was made here. Its numbers are positions, also along an axis of names. */
    static boolean is(JsonNode trace) {
        return trace.has(MARK);
    }

    /** What such a trace is a part of: bar or box; empty for another trace. */
    static String kind(JsonNode trace) {
        return trace.path(MARK).asText();
    }

    /** A figure of scatter traces and heat maps only; the same one if it has no others. */
    public static JsonNode of(JsonNode original) {
        return of(original, false);
    }

    /** The same figure with the width and base of each bar. Plotly has only one way to arrange the bars of all panels. */
    static ObjectNode withPlacedBars(ObjectNode original) {
        return (ObjectNode) of(original, true);
    }

    private static JsonNode of(JsonNode original, boolean live) {
        boolean any = false;
        for (JsonNode trace : original.path("data"))
            any |= trace.path("type").asText().matches("bar|histogram|box");
        if (!any) return original;
        ObjectNode figure = (ObjectNode) original.deepCopy();
        List<JsonNode> traces = new ArrayList<>();
        for (JsonNode trace : StillAxis.traces(figure, "x")) traces.add(prepared((ObjectNode) trace, traces.size()));
        figure.putArray("data").addAll(traces);
        for (String id : List.of("x", "y")) {
            List<String> names = StillAxis.names(figure, id);
            if (!names.isEmpty())
                names.forEach(figure.withObject("/layout/" + id + "axis").putArray("categoryarray")::add);
        }
        Shapes shapes = new Shapes(figure);
        List<JsonNode> drawn = new ArrayList<>();
        for (JsonNode trace : traces)
            switch (trace.path("type").asText()) {
                case "bar" -> drawn.add(shapes.bars(trace));
                case "box" -> drawn.addAll(shapes.boxes(trace));
                default -> drawn.add(trace);
            }
        figure.putArray("data").addAll(live ? traces : drawn);
        return figure;
    }

    /** A histogram as bars, and a box plot with a place for each of its numbers. */
    private static JsonNode prepared(ObjectNode trace, int index) {
        String type = trace.path("type").asText();
        if (type.equals("histogram")) return Histograms.asBars(trace);
        if (!type.equals("box")) return trace;
        if (trace.path("y").isEmpty()) trace.put("orientation", "h");
        String name = trace.path("name").asText();
        if (trace.path(along(trace)).isEmpty()) {
            ArrayNode places = trace.putArray(along(trace));
            trace.path(up(trace)).forEach(number -> places.add(name.isEmpty() ? "trace " + index : name));
        }
        return trace;
    }

    /** The axis along which a trace's bars or boxes stand. */
    private static String along(JsonNode trace) {
        return trace.path("orientation").asText().equals("h") ? "y" : "x";
    }

    private static String up(JsonNode trace) {
        return along(trace).equals("x") ? "y" : "x";
    }

    /** The traces of the same kind on the same axes. */
    private List<JsonNode> siblings(JsonNode trace) {
        return StillAxis.traces(figure, trace.path("yaxis").asText("y")).stream()
                .filter(other -> other.path("type").equals(trace.path("type")))
                .toList();
    }

    /** The least distance between two places of these traces. */
    private double distance(List<JsonNode> traces) {
        double[] places = traces.stream()
                .flatMapToDouble(trace -> DoubleStream.of(StillAxis.places(figure, trace, along(trace))))
                .filter(Double::isFinite)
                .distinct()
                .sorted()
                .toArray();
        double least = places.length < 2 ? 1 : Double.POSITIVE_INFINITY;
        for (int i = 1; i < places.length; i++) least = Math.min(least, places[i] - places[i - 1]);
        return least;
    }

    /** Bars side by side, in front of each other or on top of each other, as the figure asks. */
    private JsonNode bars(JsonNode trace) {
        String mode = figure.at("/layout/barmode").asText("group");
        List<JsonNode> all = siblings(trace);
        double width = trace.path("width").asDouble(BAR * distance(all)), left = -width / 2;
        if (mode.equals("group")) {
            width /= all.size();
            for (int i = 0; !all.get(i).isSame(trace); i++)
                left += width; // two with equal numbers still stand side by side
        }
        JsonNode widths = trace.path("width"); // an array for bins that differ
        if (!widths.isArray()) ((ObjectNode) trace).put("width", width).put("offset", left);
        ObjectNode shape = area(
                trace,
                trace.path("opacity").asDouble(1) * trace.at("/marker/opacity").asDouble(1),
                0);
        if (trace.at("/marker/line") instanceof ObjectNode edge
                && edge.has("width")
                && edge.path("color").isTextual()) shape.set("line", edge);
        if (trace.has(Histograms.LEAST)) shape.set(Histograms.LEAST + along(trace), trace.get(Histograms.LEAST));
        double[] places = StillAxis.places(figure, trace, along(trace)),
                heights = StillAxis.places(figure, trace, up(trace));
        if (!trace.has("hovertemplate")) // plotly would add the base of a stacked bar to its number
        ((ObjectNode) trace).put("hovertemplate", "%{label}: %{customdata}").set("customdata", trace.path(up(trace)));
        for (int i = 0; i < places.length; i++) {
            boolean finite = Double.isFinite(places[i] + heights[i]);
            double base = mode.matches("stack|relative")
                    ? 0
                    : trace.path("base").path(i).asDouble();
            if (mode.matches("stack|relative")) {
                List<Object> stack =
                        List.of(trace.path("yaxis").asText(), places[i], mode.equals("relative") && heights[i] < 0);
                base = stacks.getOrDefault(stack, 0.0);
                if (finite) stacks.put(stack, base + heights[i]);
                ((ObjectNode) trace).withArray("/base").add(base);
            }
            double wide = widths.path(i).asDouble(width), from = places[i] + (widths.isArray() ? -wide / 2 : left);
            if (finite) rectangle(shape, trace, from, from + wide, base, base + heights[i]);
        }
        return shape;
    }

    /** Boxes from the first to the third quartile, with the median, whiskers, and a dot for each number beyond them. */
    private List<JsonNode> boxes(JsonNode trace) {
        double[] places = StillAxis.places(figure, trace, along(trace)),
                numbers = StillAxis.places(figure, trace, up(trace));
        Map<Double, DoubleStream.Builder> groups = new TreeMap<>();
        for (int i = 0; i < places.length; i++)
            if (Double.isFinite(places[i] + numbers[i]))
                groups.computeIfAbsent(places[i], place -> DoubleStream.builder())
                        .add(numbers[i]);
        ObjectNode boxes = area(trace, 0.5, 2),
                lines = shape(trace, "lines", 2).put("showlegend", false),
                dots = shape(trace, "markers", 0).put("showlegend", false);
        double half = BOX * distance(siblings(trace)) / 2;
        groups.forEach((at, group) -> {
            double[] sorted = group.build().sorted().toArray();
            double first = quantile(sorted, 0.25), median = quantile(sorted, 0.5), third = quantile(sorted, 0.75);
            double reach = FENCE * (third - first), low = first, high = third;
            for (double number : sorted) {
                if (number < first - reach || number > third + reach) add(dots, trace, at, number);
                else {
                    low = Math.min(low, number);
                    high = Math.max(high, number);
                }
            }
            rectangle(boxes, trace, at - half, at + half, first, third);
            add(lines, trace, at - half, median, at + half, median);
            add(lines, trace, at, first, at, low, at - half / 2, low, at + half / 2, low);
            add(lines, trace, at, third, at, high, at - half / 2, high, at + half / 2, high);
        });
        return List.of(boxes, lines, dots);
    }

    /** Hazen's quantile, which plotly takes. */
    private static double quantile(double[] sorted, double share) {
        double place = Math.max(0, Math.min(sorted.length - 1, share * sorted.length - 0.5));
        int below = (int) place, above = (int) Math.ceil(place);
        return sorted[below] + (place - below) * (sorted[above] - sorted[below]);
    }

    private ObjectNode shape(JsonNode trace, String mode, double line) {
        ObjectNode shape =
                new ObjectNode().put(MARK, trace.path("type").asText()).put("mode", mode);
        for (String key : List.of("name", "showlegend", "yaxis")) if (trace.has(key)) shape.set(key, trace.get(key));
        shape.putObject("line")
                .put("color", Css.hex(StillTraces.lineColor(trace)))
                .put("width", line);
        shape.putArray("x").addNull();
        shape.putArray("y").addNull();
        return shape;
    }

    private ObjectNode area(JsonNode trace, double opacity, double line) {
        return shape(trace, "lines", line)
                .put("fill", "toself")
                .put("fillcolor", Css.faded(Css.hex(StillTraces.lineColor(trace)), opacity));
    }

    private static void rectangle(ObjectNode shape, JsonNode trace, double from, double to, double low, double high) {
        add(shape, trace, from, low, from, high, to, high, to, low, from, low);
    }

    /** Adds pairs of a place and a height, and a gap after them. */
    private static void add(ObjectNode shape, JsonNode trace, double... pairs) {
        ArrayNode places = shape.withArray("/" + along(trace)), heights = shape.withArray("/" + up(trace));
        for (int i = 0; i < pairs.length; i++) (i % 2 == 0 ? places : heights).add(FigureBuilder.number(pairs[i]));
        places.addNull();
        heights.addNull();
    }
}
