package grapevine.charts.render;

import grapevine.charts.figure.Css;
import grapevine.charts.figure.Panel;
import grapevine.charts.figure.Theme;
import grapevine.charts.internal.text.Typesetter;
import grapevine.charts.json.JsonNode;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.geom.Rectangle2D;
import java.util.List;
import java.util.Set;

/** The still image of a figure, drawn from the JSON that plotly reads, so that both show the same. */
public final class Still {

    private static final Set<String> KINDS = Set.of("scatter", "bar", "histogram", "box", "heatmap");
    static final double SMALLEST = 7; // pixels of the numbers in a heat map

    private Still() {}

    /** Whether all traces are of kinds that can be drawn here. */
    public static boolean knows(JsonNode figure) {
        return unknown(figure).isEmpty();
    }

    /** Rejects a figure that cannot be drawn here. */
    public static void require(JsonNode figure) {
        if (!knows(figure))
            throw new IllegalArgumentException(
                    "a still image needs scatter traces, bars, histograms, box plots or a heat map, got "
                            + unknown(figure) + "; chart.save(Path.of(\"chart.html\")) writes the live chart");
    }

    /** The first kind of trace that is not drawn here as plotly draws it, or nothing. */
    private static String unknown(JsonNode figure) {
        boolean second = figure.at("/layout/yaxis2/overlaying").asText().equals("y")
                && figure.at("/layout/yaxis2/side").asText().equals("right");
        for (JsonNode trace : figure.path("data")) {
            String kind = trace.path("type").asText("scatter"),
                    axis = trace.path("yaxis").asText("y");
            if (!KINDS.contains(kind)) return kind;
            if (!trace.path("xaxis").asText("x").equals("x") || !axis.matches("y2?"))
                return kind + " on a further axis";
            if (axis.equals("y2") && (!second || kind.equals("heatmap")))
                return kind + " on a second axis that does not overlay the first at its right side";
            if (!trace.path("fill").asText("none").matches("none|toself")) return "areas below lines";
        }
        return "";
    }

    /** The chosen ticks whose labels the axis x or y leaves out in any of these panels. */
    public static List<String> missingLabels(List<Panel> panels, String letter) {
        return panels.stream()
                .map(Panel::figure)
                .filter(figure -> StillAxis.settings(figure, letter).has("tickvals")
                        || !StillAxis.names(figure, letter).isEmpty())
                .flatMap(figure -> PageLayout.of(figure).around().axis(letter).missingLabels().stream())
                .distinct()
                .toList();
    }

    /** Draws all panels onto a white page, in pixels of the page. */
    static void draw(Surface surface, List<Panel> panels, int width, int height) {
        Graphics2D graphics = surface.graphics();
        graphics.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
        graphics.setRenderingHint(RenderingHints.KEY_FRACTIONALMETRICS, RenderingHints.VALUE_FRACTIONALMETRICS_ON);
        graphics.setRenderingHint(RenderingHints.KEY_STROKE_CONTROL, RenderingHints.VALUE_STROKE_PURE);
        graphics.setColor(Color.WHITE);
        graphics.fillRect(0, 0, width, height);
        for (Panel panel : panels) {
            if (CommonText.is(panel)) CommonText.draw(surface, panel);
            else if (CommonLegend.is(panel)) CommonLegend.box(panel.figure()).draw(surface, panel.left(), panel.top());
            else draw(surface, panel);
        }
    }

    private static void draw(Surface surface, Panel panel) {
        require(panel.figure());
        JsonNode figure = Labels.withRoomForNotes(panel.figure());
        PageLayout page = PageLayout.of(figure);
        Rectangle2D plot = (Rectangle2D) page.plot().clone(),
                legend = page.legendArea(figure.at("/layout/width").asInt());
        plot.setRect(panel.left() + plot.getX(), panel.top() + plot.getY(), plot.getWidth(), plot.getHeight());
        page.around().grid(surface, plot);
        JsonNode y = StillAxis.settings(figure, "y");
        Rectangle2D area = y.has("scaleanchor") && !y.path("visible").asBoolean(true) ? square(plot) : plot;
        StillTraces.draw(surface.graphics(), page.around().figure(), area);
        texts(surface, page.around(), area);
        notes(surface, page.around(), area);
        page.around().draw(surface, plot);
        page.legend().draw(surface, panel.left() + legend.getX(), panel.top() + legend.getY());
    }

    /** The largest square in the middle of a plot. */
    private static Rectangle2D square(Rectangle2D plot) {
        double side = Math.min(plot.getWidth(), plot.getHeight());
        return new Rectangle2D.Double(plot.getCenterX() - side / 2, plot.getCenterY() - side / 2, side, side);
    }

    /** Writes the texts that traces have at their points. */
    private static void texts(Surface surface, PlotLayout layout, Rectangle2D plot) {
        JsonNode figure = layout.figure();
        Typesetter plain = new Typesetter(Typesetter.of(figure).face(), false);
        for (JsonNode trace : StillAxis.traces(figure, "x")) {
            if (!trace.path("mode").asText().contains("text")) continue;
            double[] x = StillAxis.places(figure, trace, "x"), y = StillAxis.places(figure, trace, "y");
            AxisLayout vertical = layout.axis(trace.path("yaxis").asText("y"));
            for (int i = 0; i < x.length; i++) {
                double left = layout.axis("x").position(plot, x[i]), top = vertical.position(plot, y[i]);
                if (!plot.contains(left, top)) continue;
                JsonNode color = StillTraces.each(trace.at("/textfont/color"), i);
                surface.text(
                        plain,
                        StillTraces.each(trace.path("text"), i).asText(),
                        trace.at("/textfont/size").asInt(Theme.PIXELS),
                        color.isTextual() ? Css.color(color.asText()) : Theme.ink(figure),
                        left,
                        top,
                        new Surface.Anchor(0.5, 0.5));
            }
        }
    }

    /** Writes the annotations. Those of a heat map shrink to fit their cells, and are left out if they get too small. */
    private static void notes(Surface surface, PlotLayout layout, Rectangle2D plot) {
        JsonNode figure = layout.figure(), notes = figure.at("/layout/annotations"), cells = figure.at("/data/0/z");
        Typesetter type = Typesetter.of(figure);
        double scale = 1,
                given =
                        cells.isEmpty()
                                ? Theme.PIXELS
                                : notes.at("/0/font/size").asInt(Theme.PIXELS);
        if (!cells.isEmpty() && !notes.isEmpty()) {
            double widest = type.width(String.join("\n", notes.findValuesAsText("text")), given);
            scale = Math.min(scale, (plot.getWidth() / cells.path(0).size() - 2) / widest);
            scale = Math.min(scale, plot.getHeight() / cells.size() / given);
        }
        if (scale * given < SMALLEST && !Sized.is(figure)) return;
        for (JsonNode note : notes) {
            double x = layout.axis("x").position(plot, PointLabels.value(note, "x")),
                    y = layout.axis("y").position(plot, PointLabels.value(note, "y"));
            if (!plot.contains(x, y)) continue;
            double size = scale * note.at("/font/size").asInt(Theme.PIXELS);
            JsonNode color = note.at("/font/color");
            surface.text(
                    type,
                    note.path("text").asText(),
                    size,
                    color.isTextual() ? Css.color(color.asText()) : Theme.ink(figure),
                    x + note.path("xshift").asDouble(),
                    y - note.path("yshift").asDouble(),
                    new Surface.Anchor(note.path("xanchor").asText().equals("left") ? 0 : 0.5, 0.5));
        }
    }
}
