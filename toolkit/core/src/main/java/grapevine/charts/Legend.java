package grapevine.charts;

import grapevine.charts.figure.Theme;
import grapevine.charts.figure.Words;
import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;
import grapevine.charts.render.Sized;

/**
 * The place of a chart's legend, for {@link Chart#legend}.
 *
 * <p>A colour bar is always at the right, and {@code NONE} removes it. Several panels have one legend, which stands
 * below them on a screen. It names the panel where different curves look alike, or where the same curve looks
 * different.
 */
public enum Legend {
    /** Beside the plot. */
    RIGHT,
    /** Below the plot, side by side. */
    BELOW,
    /** Inside the plot, at its upper left. */
    TOP_LEFT,
    /** Inside the plot, at its upper right. */
    TOP_RIGHT,
    /** Inside the plot, at its lower left. */
    BOTTOM_LEFT,
    /** Inside the plot, at its lower right. */
    BOTTOM_RIGHT,
    /** No legend, and no colour bar beside a heat map or a graph. */
    NONE;

    static Legend corner(boolean left, boolean top) {
        return top ? (left ? TOP_LEFT : TOP_RIGHT) : left ? BOTTOM_LEFT : BOTTOM_RIGHT;
    }

    /** Writes the place into a figure. A colour bar is the legend of a figure without curves, and stays at the right. */
    void place(ObjectNode figure) {
        for (JsonNode trace : figure.path("data")) {
            boolean map = trace.path("type").asText().equals("heatmap");
            if (map && (this == NONE || trace.has("colorbar"))) ((ObjectNode) trace).put("showscale", this != NONE);
            if (trace.path("marker").has("colorbar") && Words.curves(figure).isEmpty())
                trace.withObject("/marker").put("showscale", this != NONE);
        }
        ObjectNode layout = figure.withObject("/layout");
        layout.put("showlegend", this != NONE);
        ObjectNode legend = layout.putObject("legend");
        if (this == BELOW) Sized.below(layout);
        else if (name().contains("_")) {
            boolean left = name().endsWith("LEFT"), top = name().startsWith("TOP");
            legend.put("x", left ? 0.02 : 0.98).put("xanchor", left ? "left" : "right");
            legend.put("y", top ? 0.98 : 0.02).put("yanchor", top ? "top" : "bottom");
            legend.put("bgcolor", "rgba(255,255,255,0.8)")
                    .put("bordercolor", Theme.FRAME)
                    .put("borderwidth", 0.8);
        }
    }
}
