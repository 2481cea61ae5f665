package grapevine.charts.render;

import grapevine.charts.figure.Css;
import grapevine.charts.figure.Panel;
import grapevine.charts.figure.Words;
import grapevine.charts.internal.text.Typesetter;
import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The common legend of several figures. A curve that looks the same in all of them is named once. If names or looks are
 * ambiguous, names begin with the letters of their figures.
 */
final class CommonLegend {
    private static final String PLOT = "plotWidth";

    private CommonLegend() {}

    /** The last of the figures whose legend is not below it, but in a corner or at the right; -1 if there is none. */
    static int holder(List<ObjectNode> figures) {
        for (int i = figures.size() - 1; i >= 0; i--) {
            LegendBox.Place place = LegendBox.Place.of(figures.get(i));
            boolean chosen = figures.get(i).path("layout").has("legend");
            if (chosen && (place == LegendBox.Place.INSIDE || place == LegendBox.Place.RIGHT)) return i;
        }
        return -1;
    }

    /**
     * Moves the legends to a separate figure.
     *
     * @param holder the figure that says where the legend stands; null for below all
     */
    static ObjectNode of(List<ObjectNode> figures, JsonNode holder, int width) {
        Map<String, String> letters = letters(figures);
        Map<String, ObjectNode> entries = new LinkedHashMap<>();
        for (ObjectNode figure : figures) {
            for (JsonNode curve : named(figure)) {
                String name = letters.getOrDefault(key(curve), "")
                        + curve.path("name").asText();
                ((ObjectNode) curve).put("name", name);
                entries.computeIfAbsent(name, key -> entry(curve));
            }
            figure.withObject("/layout").put("showlegend", false);
        }
        ObjectNode legend = new ObjectNode(), layout = legend.withObject("/layout");
        legend.put(PLOT, width).putArray("data").addAll(entries.values());
        layout.put("width", width)
                .put("showlegend", true)
                .set("font", figures.get(0).at("/layout/font").deepCopy());
        Typesetter.of(figures.get(0)).write(legend);
        for (ObjectNode figure : figures)
            if (figure.at("/layout/meta").has(Words.LEGEND_TITLE))
                layout.withObject("/meta")
                        .set(Words.LEGEND_TITLE, figure.at("/layout/meta").get(Words.LEGEND_TITLE));
        if (holder == null) layout.putObject("legend").put("orientation", "h");
        else layout.set("legend", holder.at("/layout/legend"));
        return legend;
    }

    static boolean is(Panel panel) {
        return panel.figure().has(PLOT);
    }

    /** Says how wide the plot is that may hold this legend. */
    static void fitInto(ObjectNode legend, int plot) {
        legend.put(PLOT, plot);
    }

    static LegendBox box(JsonNode legend) {
        return new LegendBox(legend, legend.path(PLOT).asDouble());
    }

    private static List<JsonNode> named(JsonNode figure) {
        return LegendBox.Place.of(figure) == LegendBox.Place.NONE ? List.of() : Words.curves(figure);
    }

    /** For each curve the letters of the figures that have it, such as "(a, b) "; nothing if all have it, or if no letters are needed. */
    private static Map<String, String> letters(List<ObjectNode> figures) {
        Map<String, String> letters = new HashMap<>();
        Set<String> names = new HashSet<>(), looks = new HashSet<>();
        for (int i = 0; i < figures.size(); i++)
            for (JsonNode curve : named(figures.get(i))) {
                names.add(curve.path("name").asText());
                looks.add(look(curve));
                letters.merge(
                        key(curve),
                        Grid.letter(i) + " ",
                        (before, now) -> before.replace(") ", ", ") + now.substring(1));
            }
        boolean mistaken = figures.stream() // a curve without a legend that looks like one of another name
                .flatMap(figure -> Words.curves(figure).stream())
                .anyMatch(curve -> !letters.containsKey(key(curve)) && looks.contains(look(curve)));
        letters.replaceAll((key, some) -> some.split(",").length == figures.size() ? "" : some);
        return names.size() == letters.size() && looks.size() == letters.size() && !mistaken ? Map.of() : letters;
    }

    private static String key(JsonNode curve) {
        return curve.path("name").asText() + look(curve);
    }

    private static String look(JsonNode curve) {
        return Css.hex(StillTraces.lineColor(curve))
                + curve.at("/line/dash").asText("solid")
                + (curve.path("mode").asText().equals("lines")
                        ? ""
                        : curve.at("/marker/symbol").asText("circle"));
    }

    /** A curve without a point that could be drawn. */
    private static ObjectNode entry(JsonNode curve) {
        ObjectNode entry = (ObjectNode) curve.deepCopy();
        entry.remove(List.of("xaxis", "yaxis"));
        entry.putArray("x").add(0);
        entry.putArray("y").addNull();
        return entry.put("showlegend", true);
    }
}
