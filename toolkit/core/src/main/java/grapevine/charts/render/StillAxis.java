package grapevine.charts.render;

import grapevine.charts.figure.Histograms;
import grapevine.charts.figure.Range;
import grapevine.charts.json.JsonNode;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Reads the axes of a figure, which are called x, y and y2. */
public final class StillAxis {

    /** The pixels that a dot at an end of an axis needs. */
    static final double DOT = 4;

    private StillAxis() {}

    static JsonNode settings(JsonNode figure, String id) {
        return figure.at("/layout/" + id.charAt(0) + "axis" + id.substring(1));
    }

    public static boolean isLog(JsonNode figure, String id) {
        return settings(figure, id).path("type").asText().equals("log");
    }

    public static boolean isReversed(JsonNode figure, String id) {
        JsonNode settings = settings(figure, id);
        return settings.path("autorange").asText().equals("reversed")
                || settings.at("/range/0").asDouble() > settings.at("/range/1").asDouble();
    }

    /** The traces that are drawn along an axis. */
    public static List<JsonNode> traces(JsonNode figure, String id) {
        String letter = id.substring(0, 1);
        List<JsonNode> traces = new ArrayList<>();
        for (JsonNode trace : figure.path("data"))
            if (trace.path("visible").asBoolean(!trace.has("visible"))
                    && trace.path(letter + "axis").asText(letter).equals(id)) traces.add(trace);
        return traces;
    }

    /** The names along an axis: those that it has, or the texts of the traces. */
    public static List<String> names(JsonNode figure, String id) {
        JsonNode settings = settings(figure, id);
        String letter = id.substring(0, 1);
        boolean category = settings.path("type").asText().equals("category");
        Set<String> names = new LinkedHashSet<>();
        for (String key : List.of("categoryarray", "ticktext"))
            for (JsonNode name : settings.path(key)) names.add(name.asText());
        for (JsonNode trace : traces(figure, id)) {
            if (Shapes.is(trace)) continue;
            boolean map = trace.path("type").asText().equals("heatmap");
            for (JsonNode value : trace.path(letter))
                if (category || map || value.isTextual()) names.add(value.asText());
            int cells = (letter.equals("x") ? trace.at("/z/0") : trace.path("z")).size();
            for (int i = 0; i < cells && trace.path(letter).isEmpty(); i++) names.add(Integer.toString(i));
        }
        return List.copyOf(names);
    }

    /** The positions of a trace's points along x or y: the numbers, or the positions of the names; NaN for gaps. */
    public static double[] places(JsonNode figure, JsonNode trace, String letter) {
        String id = trace.path(letter + "axis").asText(letter);
        boolean numbers = Shapes.is(trace) || settings(figure, id).has("tickvals"); // below which names are written
        List<String> names = numbers ? List.of() : names(figure, id);
        JsonNode values = trace.path(letter);
        return IntStream.range(
                        0, Math.max(trace.path("x").size(), trace.path("y").size()))
                .mapToDouble(i -> values.isEmpty()
                        ? i
                        : names.isEmpty()
                                ? values.path(i).asDouble(Double.NaN)
                                : names.indexOf(values.path(i).asText()))
                .toArray();
    }

    /** The ends of an axis: its own, or those of its names or numbers. */
    public static Range range(JsonNode figure, String id) {
        JsonNode range = settings(figure, id).path("range");
        boolean log = isLog(figure, id);
        double from = range.path(0).asDouble(), to = range.path(1).asDouble();
        double low = Math.min(from, to), high = Math.max(from, to);
        if (low < high)
            return log
                    ? new Range(Math.pow(10, Math.max(-323, low)), Math.pow(10, Math.min(308, high)), true)
                    : new Range(low, high);
        int names = names(figure, id).size();
        if (names > 0) return new Range(-0.5, names - 0.5);
        return log ? Range.logarithmic(numbers(figure, id)) : Range.around(numbers(figure, id));
    }

    /** The same on an axis of this many pixels, with room for whole dots; plotly draws those over the edge. */
    static Range range(JsonNode figure, String id, double length) {
        Range ends = range(figure, id);
        boolean visible = settings(figure, id).path("visible").asBoolean(true);
        double air = visible && hasDots(figure, id) ? DOT / length - Range.RIM : 0;
        return air > 0 ? ends.widened(air) : ends;
    }

    /** Whether dots along an axis have to be whole. */
    static boolean hasDots(JsonNode figure, String id) {
        return traces(figure, id).stream()
                .anyMatch(trace -> trace.path("mode").asText().contains("markers")
                        && !trace.path("cliponaxis").asBoolean(true));
    }

    /** All numbers along an axis; 0, 1, ... for a trace without any. */
    public static double[] numbers(JsonNode figure, String id) {
        String letter = id.substring(0, 1);
        List<Double> numbers = new ArrayList<>();
        for (JsonNode trace : traces(figure, id)) {
            for (JsonNode number : trace.path(letter)) if (number.isNumber()) numbers.add(number.asDouble());
            if (trace.has(Histograms.LEAST + letter))
                numbers.add(trace.get(Histograms.LEAST + letter).asDouble());
            for (int i = 0; i < trace.path("y").size() && trace.path(letter).isEmpty(); i++) numbers.add((double) i);
        }
        return numbers.stream().mapToDouble(number -> number).toArray();
    }
}
