package grapevine.charts.figure;

import grapevine.charts.json.ArrayNode;
import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;

/** The marks of runs without a score. They stand in rows at the edge of the worst scores, whatever the range is. */
public final class Crosses {
    private static final String MARK = "withoutScore", ABOVE = "above";
    private static final double ROW = 0.045; // of the vertical axis

    private Crosses() {}

    /** Declares that a trace holds such marks, above the scores or below them. */
    public static ObjectNode declare(ObjectNode trace, boolean above) {
        trace.withObject("/meta").put(MARK, above ? ABOVE : "below");
        return trace;
    }

    /** Moves them to their edge of the figure's present range, and the first of them nearest to the scores. */
    public static void pin(ObjectNode figure) {
        JsonNode axis = figure.at("/layout/yaxis"), data = figure.path("data");
        double low = axis.at("/range/0").asDouble(), high = axis.at("/range/1").asDouble(), share = ROW / 2;
        for (int i = data.size() - 1; i >= 0; i--) {
            if (!data.path(i).path("meta").has(MARK)) continue;
            boolean above = data.path(i).path("meta").path(MARK).asText().equals(ABOVE);
            double place = low + (above ? 1 - share : share) * (high - low);
            ArrayNode heights = data.path(i).withArray("/y");
            for (int k = 0; k < heights.size(); k++)
                heights.set(k, axis.path("type").asText().equals("log") ? Math.pow(10, place) : place);
            share += ROW;
        }
    }
}
