package grapevine.charts.figure;

import grapevine.charts.json.ArrayNode;
import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.DoubleStream;

/** The bins of a figure's histograms. They are chosen here and not by plotly, so that both pictures agree. */
public final class Histograms {

    /** The key of the least number above 0 in a histogram. A logarithmic axis must reach it, if its bin begins at 0. */
    public static final String LEAST = "least";

    private static final int MOST_WITH_EDGES = 80; // bins; edges would cover narrower ones

    private Histograms() {}

    /** The axis along which a histogram has its bins. */
    private static String along(JsonNode trace) {
        return trace.path("x").isEmpty() || trace.path("orientation").asText().equals("h") ? "y" : "x";
    }

    /** Whether a histogram has its bins along this axis, and a number below 0. */
    public static boolean hasNegative(JsonNode figure, String letter) {
        for (JsonNode trace : figure.path("data"))
            if (trace.path("type").asText().equals("histogram") && along(trace).equals(letter))
                for (JsonNode number : trace.path(letter)) if (number.isNumber() && number.asDouble() < 0) return true;
        return false;
    }

    /** Gives all histograms of numbers the same bins of a round width; about as many as asked, or by Rice's rule. */
    static void chooseBins(ObjectNode figure) {
        List<ObjectNode> traces = new ArrayList<>();
        DoubleStream.Builder all = DoubleStream.builder();
        int asked = 0;
        for (JsonNode trace : figure.path("data")) {
            if (!trace.path("type").asText().equals("histogram")) continue;
            boolean any = false;
            for (JsonNode number : trace.path(along(trace))) {
                if (number.isNumber()) all.accept(number.asDouble());
                any |= number.isNumber();
            }
            asked = Math.max(asked, trace.path("nbins" + along(trace)).asInt());
            if (any) traces.add((ObjectNode) trace);
        }
        if (traces.isEmpty()) return;
        Bins bins = Bins.round(all.build().toArray(), asked);
        for (ObjectNode trace : traces) {
            trace.remove(List.of("nbinsx", "nbinsy", "autobinx", "autobiny"));
            if (bins.count() <= MOST_WITH_EDGES && !trace.path("marker").has("line"))
                trace.withObject("/marker/line").put("color", Theme.INK).put("width", 0.6);
            trace.putObject(along(trace) + "bins")
                    .put("start", bins.start())
                    .put("end", bins.edge(bins.count()))
                    .put("size", bins.size());
        }
    }

    /** A histogram as a trace of bars. */
    public static ObjectNode asBars(ObjectNode trace) {
        String along = along(trace), up = along.equals("x") ? "y" : "x";
        JsonNode values = trace.path(along), bins = trace.path(along + "bins");
        double start = bins.path("start").asDouble(), size = bins.path("size").asDouble(1);
        Map<JsonNode, DoubleSummaryStatistics> groups = new LinkedHashMap<>();
        for (int i = 0; i < values.size(); i++) {
            JsonNode value = values.path(i), weight = trace.path(up).path(i);
            if (value.isNull() || weight.isNull()) continue;
            if (bins.isObject())
                value = FigureBuilder.number(start + size * (Bins.index(value.asDouble(), start, size) + 0.5));
            groups.computeIfAbsent(value, place -> new DoubleSummaryStatistics())
                    .accept(weight.asDouble(1));
        }
        String function = trace.path("histfunc").asText().toLowerCase(Locale.ROOT),
                norm = trace.path("histnorm").asText();
        double total = groups.values().stream()
                .mapToDouble(group -> height(group, function))
                .sum();
        double unit = (norm.contains("probability") ? total : norm.equals("percent") ? total / 100 : 1)
                * (norm.contains("density") ? size : 1);
        ObjectNode bars = new ObjectNode().setAll(trace);
        bars.put("type", "bar").put("orientation", along.equals("x") ? "v" : "h");
        if (bins.isObject()) bars.put("width", size);
        for (JsonNode value : values)
            if (value.asDouble() > 0 && value.asDouble() < bars.path(LEAST).asDouble(Double.POSITIVE_INFINITY))
                bars.put(LEAST, value.asDouble());
        ArrayNode places = bars.putArray(along), heights = bars.putArray(up);
        groups.forEach((place, group) -> {
            places.add(place);
            heights.add(FigureBuilder.number(height(group, function) / unit));
        });
        return bars;
    }

    private static double height(DoubleSummaryStatistics group, String function) {
        return switch (function) {
            case "sum" -> group.getSum();
            case "avg" -> group.getAverage();
            case "min" -> group.getMin();
            case "max" -> group.getMax();
            default -> (double) group.getCount();
        };
    }
}
