package grapevine.charts.internal.render;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.charts.internal.text.Typesetter;
import java.awt.geom.Line2D;
import java.awt.geom.Point2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Puts the labels of dots where they cover no dot, line or other label. A label without such a place is left out. */
public final class PointLabels {
    private static final String RADIUS = "dotRadius", ABOVE = "aboveDot", ALWAYS = "alwaysShown", VALUE = "valueOn";
    private static final double GAP = 2; // pixels around a label

    /** From a dot to a label that should stand above it, to the right and upwards; the best place first. */
    private static final double[][] PLACES = {
        {0, 1}, {-0.5, 1}, {-1, 1}, {-1, 0}, {0, -1}, {0.5, -1}, {1, -1}, {1, 0}, {0.5, 1}, {-0.5, -1}
    };

    private final PageLayout page;
    private final List<String> logarithmic;
    private final List<Rectangle2D> boxes = new ArrayList<>();
    private final List<Line2D> lines = new ArrayList<>();

    private PointLabels(JsonNode figure) {
        page = PageLayout.of(figure);
        logarithmic = Stream.of("x", "y")
                .filter(letter ->
                        figure.at("/layout/" + letter + "axis/type").asText().equals("log"))
                .toList();
        for (JsonNode trace : figure.path("data")) {
            double[] x = StillAxis.places(figure, trace, "x"), y = StillAxis.places(figure, trace, "y");
            boolean dots = trace.path("mode").asText().contains("markers");
            for (int i = 0; i < x.length; i++) {
                double size = StillTraces.each(trace.at("/marker/size"), i).asDouble();
                if (dots) boxes.add(around(point(x[i], y[i]), size, size));
                if ((!dots || trace.path("mode").asText().contains("lines"))
                        && i > 0
                        && Double.isFinite(x[i - 1] + y[i - 1] + x[i] + y[i]))
                    lines.add(new Line2D.Double(point(x[i - 1], y[i - 1]), point(x[i], y[i])));
            }
        }
    }

    /** Makes an annotation the label of a dot of this radius, which should stand above it or below it. */
    public static void mark(ObjectNode note, double radius, boolean above) {
        note.put(RADIUS, radius).put(ABOVE, above);
    }

    /** Marks a label that stays even if it has to cross a line or another label. */
    public static void markAlways(ObjectNode note, double radius) {
        mark(note.put(ALWAYS, true), radius, true);
    }

    /** The figure with its labels in their places; the same one if it has none. */
    static JsonNode placed(JsonNode original) {
        if (original.at("/layout/annotations").findValue(RADIUS) == null) return original;
        ObjectNode figure = original.deepCopy();
        PointLabels labels = new PointLabels(original);
        ArrayNode notes = figure.withObject("/layout").putArray("annotations");
        for (JsonNode note : original.at("/layout/annotations")) {
            ObjectNode copy = note.deepCopy();
            if (!note.has(RADIUS) || labels.place(copy, Typesetter.of(figure))) notes.add(copy);
        }
        return figure;
    }

    /** Shifts a label to the first free place, and says whether there was one. */
    private boolean place(ObjectNode note, Typesetter type) {
        Point2D dot = point(note.path("x").asDouble(), note.path("y").asDouble());
        double height = note.at("/font/size").asDouble(),
                width = type.width(note.path("text").asText(), height);
        double radius = note.remove(RADIUS).asDouble(),
                side = note.remove(ABOVE).asBoolean() ? 1 : -1;
        boolean always = note.remove(ALWAYS) != null;
        for (String letter : logarithmic) { // plotly places a text by its logarithm
            double value = note.path(letter).asDouble();
            note.put(VALUE + letter, value).put(letter, Math.log10(value));
        }
        for (int tolerance = 0; tolerance < (always ? 3 : 1); tolerance++)
            for (double away : new double[] {radius + 2 * GAP, radius + GAP + height})
                for (double[] place : PLACES) {
                    double right = Math.rint(side * place[0] * (width / 2 + away)),
                            up = Math.rint(side * place[1] * (height / 2 + away));
                    Rectangle2D box = around(
                            new Point2D.Double(dot.getX() + right, dot.getY() - up), width + 2 * GAP, height + GAP);
                    if (!isFree(box, tolerance)) continue;
                    note.put("xshift", right).put("yshift", up);
                    boxes.add(box);
                    return true;
                }
        return false;
    }

    private boolean isFree(Rectangle2D box, int tolerance) {
        return page.plot().contains(box)
                && (tolerance > 1 || boxes.stream().noneMatch(box::intersects))
                && (tolerance > 0 || lines.stream().noneMatch(box::intersectsLine));
    }

    private Point2D point(double x, double y) {
        return new Point2D.Double(
                page.around().axis("x").position(page.plot(), x),
                page.around().axis("y").position(page.plot(), y));
    }

    private static Rectangle2D around(Point2D middle, double width, double height) {
        return new Rectangle2D.Double(middle.getX() - width / 2, middle.getY() - height / 2, width, height);
    }

    /** The value at which a text stands on the axis x or y. */
    static double value(JsonNode note, String letter) {
        return note.path(note.has(VALUE + letter) ? VALUE + letter : letter).asDouble();
    }
}
