package grapevine.charts.render;

import grapevine.charts.figure.FigureBuilder;
import grapevine.charts.figure.LogGaps;
import grapevine.charts.figure.Range;
import grapevine.charts.figure.Words;
import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Counts in the subtitle of a figure what its axes cannot show. */
public final class HiddenValues {
    private static final List<String> AXES = List.of("x", "y", "y2");
    private static final Rectangle2D PLOT = new Rectangle2D.Double(-1e-9, -1e-9, 1 + 2e-9, 1 + 2e-9);

    private final ObjectNode figure;
    private final Map<String, Integer> counts = new LinkedHashMap<>(); // by their words, with | where a plural ends

    private HiddenValues(ObjectNode figure) {
        this.figure = figure;
    }

    /** The figure as it is drawn; the same one if its axes show everything. */
    public static ObjectNode noted(ObjectNode original) {
        boolean limited = AXES.stream().anyMatch(id -> StillAxis.isLog(original, id) || isChosen(original, id));
        if (!limited
                && infinities(original) == 0
                && original.findValues(FigureBuilder.SPANS).isEmpty()) return original;
        ObjectNode figure = original.deepCopy();
        note(List.of(figure));
        return figure;
    }

    /** Changes panels in place. If one has a place for the zeros of a factor, so have all others with that factor. */
    static void note(List<ObjectNode> panels) {
        List<String> withZeros = new ArrayList<>();
        for (ObjectNode panel : panels)
            for (String id : AXES)
                if (LogGaps.isFactor(panel, id)
                        && Arrays.stream(StillAxis.numbers(panel, id)).anyMatch(number -> number == 0))
                    withZeros.add(factor(panel, id));
        for (ObjectNode panel : panels) new HiddenValues(panel).change(withZeros);
    }

    private static String factor(JsonNode panel, String id) {
        JsonNode axis = StillAxis.settings(panel, id);
        return id + axis.path(Grid.SHARED_TITLE).asText(Words.title(axis));
    }

    private void change(List<String> withZeros) {
        for (String id : AXES) {
            if (!StillAxis.isLog(figure, id)) continue;
            ObjectNode axis = (ObjectNode) StillAxis.settings(figure, id);
            Range ends = StillAxis.range(Shapes.of(figure), id);
            if (LogGaps.isFactor(figure, id)
                    && withZeros.contains(factor(figure, id))
                    && !axis.has(LogGaps.WITHOUT_ZERO)) ends = LogGaps.makePlace(axis, ends);
            for (JsonNode note : figure.at("/layout/annotations"))
                if (axis.has(LogGaps.ZERO)
                        && PointLabels.isUnplaced(note)
                        && note.path(id).asDouble(1) == 0) ((ObjectNode) note).set(id, axis.get(LogGaps.ZERO));
            for (JsonNode trace : StillAxis.traces(figure, id))
                count("value| of 0 or less", LogGaps.hide(figure, trace, id.substring(0, 1), axis, ends.low()));
        }
        for (JsonNode trace : figure.path("data")) {
            String letter = trace.path("meta").path(FigureBuilder.SPANS).asText();
            if (letter.isEmpty()) continue;
            Range ends = StillAxis.range(Shapes.of(figure), letter);
            ((ObjectNode) trace).putArray(letter).add(ends.low()).add(ends.high());
        }
        count("infinite value|", infinities(figure));
        if (AXES.stream().anyMatch(id -> isChosen(figure, id))) {
            JsonNode drawn = Shapes.of(figure);
            for (JsonNode trace : StillAxis.traces(drawn, "x")) countOutside(drawn, trace);
        }
        List<String> parts = new ArrayList<>();
        counts.forEach((words, count) -> parts.add(count + " "
                + words.replace("box|", count == 1 ? "box" : "boxes").replace("|", count == 1 ? "" : "s")));
        boolean one = List.copyOf(counts.values()).equals(List.of(1));
        if (!parts.isEmpty())
            Words.addToSubtitle(
                    figure.withObject("/layout"), String.join(" and ", parts) + (one ? " is" : " are") + " not shown");
    }

    private void count(String words, int count) {
        if (count > 0) counts.merge(words, count, Integer::sum);
    }

    /** Counts the dots, curves, bars and boxes of which no part is seen. A line that leaves the plot speaks for itself. */
    private void countOutside(JsonNode drawn, JsonNode trace) {
        String mode = trace.path("mode").asText("lines"), kind = Shapes.kind(trace);
        boolean area = !kind.isEmpty() && trace.has("fill"), dots = !mode.contains("lines");
        if (trace.has("z") || !(area || dots || kind.isEmpty()) || !(area || LogGaps.isData(trace))) return;
        double[] x = shares(drawn, trace, "x"), y = shares(drawn, trace, "y");
        int outside = 0, seen = 0;
        Rectangle2D bounds = null; // of a dot, a bar, a box or a piece of a line
        boolean visible = false;
        for (int i = 0; i < x.length; i++) {
            if (Double.isNaN(x[i] + y[i])) continue;
            visible |= PLOT.contains(x[i], y[i])
                    || (bounds != null && PLOT.intersectsLine(x[i - 1], y[i - 1], x[i], y[i]));
            if (bounds == null) bounds = new Rectangle2D.Double(x[i], y[i], 0, 0);
            bounds.add(x[i], y[i]);
            if (!dots && i + 1 < x.length && !Double.isNaN(x[i + 1] + y[i + 1])) continue;
            if (visible || bounds.contains(PLOT)) seen++;
            else if (!area || !bounds.isEmpty()) outside++; // an empty bin hides nothing
            bounds = null;
            visible = false;
        }
        count(
                (area ? kind : dots ? "dot" : "curve") + "| outside the axes",
                area || dots ? outside : seen == 0 && outside > 0 ? 1 : 0);
    }

    /** Where the points of a trace lie along x or y, from 0 at one end of the axis to 1 at the other. */
    private static double[] shares(JsonNode drawn, JsonNode trace, String letter) {
        Range ends = StillAxis.range(drawn, trace.path(letter + "axis").asText(letter));
        return Arrays.stream(StillAxis.places(drawn, trace, letter))
                .map(number -> ends.share(number <= 0 ? ends.floor(number) : number))
                .toArray();
    }

    private static int infinities(JsonNode figure) {
        return StillAxis.traces(figure, "x").stream()
                .filter(LogGaps::isData)
                .mapToInt(
                        trace -> trace.path("meta").path(FigureBuilder.INFINITE).asInt())
                .sum();
    }

    private static boolean isChosen(JsonNode figure, String id) {
        return StillAxis.settings(figure, id).path("autorange").asText().equals("false");
    }
}
