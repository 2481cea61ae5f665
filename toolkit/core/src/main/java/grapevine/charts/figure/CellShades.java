package grapevine.charts.figure;

import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;
import java.awt.Color;
import java.util.List;

/** The colour scale of a heat map, and the ink of the numbers in its cells. */
public final class CellShades {
    private static final int DARK = 135; // of 255, the brightness below which a cell gets white numbers

    private CellShades() {}

    /** Whether a figure is a heat map. */
    public static boolean isMap(JsonNode figure) {
        return figure.at("/data/0/type").asText().equals("heatmap");
    }

    /** Shades a heat map by these colours, in equal steps. A middle one stands for 0 if there are numbers of both signs. */
    public static void paint(ObjectNode figure, List<String> colours) {
        ObjectNode map = figure.withObject("/data/0");
        Theme.writeScale(map.putArray("colorscale"), colours);
        double low = map.path("zmin").asDouble(), high = map.path("zmax").asDouble();
        if (colours.size() % 2 == 1 && low < 0 && high > 0) {
            high = Math.max(high, -low);
            low = -high;
            map.put("zmin", low).put("zmax", high);
        }
        for (JsonNode note : figure.at("/layout/annotations")) {
            JsonNode value = map.path("z")
                    .path(note.path("y").asInt())
                    .path(note.path("x").asInt());
            if (!value.isNumber()) continue;
            Color cell = Theme.between(colours, high > low ? (value.asDouble() - low) / (high - low) : 0);
            boolean dark = 0.3 * cell.getRed() + 0.59 * cell.getGreen() + 0.11 * cell.getBlue() < DARK;
            note.withObject("/font").put("color", dark ? "#FFFFFF" : "#222222");
        }
    }
}
