package grapevine.charts.figure;

import grapevine.charts.json.ArrayNode;
import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;
import java.util.List;

/**
 * What the pointer shows at a mark, beside the name of its curve. Plotly would show where the mark is drawn, which is
 * not its value if it is stacked, shifted or part of a box, or stands at a name or a date.
 */
public record HoverText(String place, String value) {
    static final String PLACES = "hovertext", VALUES = "customdata";

    /** Gives a trace a text for each of its points. */
    public static void write(ObjectNode trace, List<HoverText> texts) {
        ArrayNode places = trace.putArray(PLACES), values = trace.putArray(VALUES);
        for (HoverText text : texts) {
            places.add(text.place);
            values.add(text.value);
        }
        boolean placed = texts.stream().anyMatch(text -> !text.place.isEmpty());
        trace.put("hovertemplate", placed ? "%{hovertext}: %{customdata}" : "%{customdata}");
    }

    /** Adds a line with a user's name, and with the value that plotly finds under a key. */
    public static void addLine(JsonNode trace, String name, String key) {
        String line = (name.isEmpty() ? "" : PlotlyText.escape(name) + ": ") + "%{" + key + "}";
        String before = trace.has("hovertemplate") ? trace.path("hovertemplate").asText() + "<br>" : "";
        ((ObjectNode) trace).put("hovertemplate", before + line);
    }
}
