package grapevine.charts.render;

import grapevine.charts.figure.Range;
import grapevine.charts.figure.Theme;
import grapevine.charts.figure.Words;
import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The colour scale of a trace or of its markers. */
final class StillScale {
    private static final int STEPS = 200;

    private final Range range;
    private final List<String> colors = new ArrayList<>();
    private final JsonNode bar;

    /**
     * Reads a scale.
     *
     * @param owner a trace or a marker
     * @param letter z for a trace, c for a marker
     */
    StillScale(JsonNode owner, String letter) {
        double low = owner.path(letter + "min").asDouble(),
                high = owner.path(letter + "max").asDouble();
        range = new Range(low, high > low ? high : low + 1);
        for (JsonNode step : owner.path("colorscale")) colors.add(step.path(1).asText());
        bar = owner.path("colorbar");
    }

    /** The scale beside the plot of a figure, if it has one. */
    static Optional<StillScale> of(JsonNode figure) {
        for (JsonNode trace : figure.path("data")) {
            if (trace.path("type").asText().equals("heatmap")
                    && trace.path("showscale").asBoolean(true)) return Optional.of(new StillScale(trace, "z"));
            if (trace.at("/marker/showscale").asBoolean(false))
                return Optional.of(new StillScale(trace.path("marker"), "c"));
        }
        return Optional.empty();
    }

    /** A figure in the font of another one, whose second axis has the numbers and the title of this scale. */
    JsonNode asAxis(JsonNode like) {
        ObjectNode figure = new ObjectNode(), layout = figure.putObject("layout");
        layout.set("font", like.at("/layout/font"));
        layout.putObject("yaxis2")
                .put("title", Words.title(bar))
                .putArray("range")
                .add(range.low())
                .add(range.high());
        for (String key : List.of("tickvals", "ticktext"))
            if (bar.has(key)) layout.withObject("/yaxis2").set(key, bar.get(key));
        return figure;
    }

    /** Fills a bar with its colours, the lowest at the bottom. */
    void fill(Graphics2D graphics, Rectangle2D bar) {
        for (int step = 0; step < STEPS; step++) { // each covers most of the one before, so that no seams show
            double rest = bar.getHeight() * (STEPS - step) / STEPS;
            graphics.setColor(Theme.between(colors, (step + 0.5) / STEPS));
            graphics.fill(new Rectangle2D.Double(bar.getX(), bar.getY(), bar.getWidth(), rest));
        }
    }

    Color color(double value) {
        return Theme.between(colors, range.share(value));
    }
}
