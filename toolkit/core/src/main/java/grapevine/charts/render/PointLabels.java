package grapevine.charts.render;

import grapevine.charts.figure.Words;
import grapevine.charts.internal.text.Typesetter;
import grapevine.charts.json.ArrayNode;
import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;
import java.awt.geom.Point2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.List;

/** Puts the labels of dots where they cover no dot, line or other label. A label without such a place is left out. */
public final class PointLabels {
    private static final String RADIUS = "dotRadius", ABOVE = "aboveDot", CROSS = "mayCrossLines", VALUE = "valueOn";
    private static final double GAP = 2; // pixels around a label

    /** From a dot to a label that should stand above it, to the right and upwards; the best place first. */
    private static final double[][] PLACES = {
        {0, 1},
        {-0.5, 1},
        {-1, 1},
        {-1, 0},
        {0, -1},
        {0.5, -1},
        {1, -1},
        {1, 0},
        {0.5, 1},
        {-0.5, -1},
        {-0.2, 1},
        {0.2, 1},
        {-0.2, -1},
        {0.2, -1},
        {-1, 0.5},
        {1, 0.5},
        {-1, -0.5},
        {1, -0.5}
    };

    private final Occupied occupied;
    private final List<String> missing = new ArrayList<>();
    private final ObjectNode figure;

    private PointLabels(JsonNode original) {
        occupied = new Occupied(original);
        figure = (ObjectNode) original.deepCopy();
        if (occupied.page.legend().place() == LegendBox.Place.INSIDE)
            occupied.texts.add(occupied.page.legend().inside(occupied.page.plot()));
        ArrayNode notes = figure.withObject("/layout").putArray("annotations");
        for (JsonNode note : original.at("/layout/annotations")) {
            ObjectNode copy = (ObjectNode) note.deepCopy();
            if (!isUnplaced(note) || place(copy)) notes.add(copy);
            else if (occupied.page.plot().contains(dot(note)))
                missing.add(note.path("text").asText());
        }
    }

    /** Moves a factor that all labels name, as in "drop = 0.1", to the subtitle. */
    public static void shorten(ObjectNode figure) {
        List<JsonNode> labels = figure.at("/layout/annotations").findParents(RADIUS);
        List<String> factors = labels.stream()
                .map(note -> note.path("text").asText().replaceFirst("(?s)^(?:([^$=]+) = )?.*", "$1"))
                .distinct()
                .toList();
        if (labels.size() < 2 || factors.size() > 1 || factors.get(0).isEmpty()) return;
        int start = (factors.get(0) + " = ").length();
        for (JsonNode note : labels)
            ((ObjectNode) note).put("text", note.path("text").asText().substring(start));
        Words.addToSubtitle(figure.withObject("/layout"), "labels: " + factors.get(0));
    }

    /** Makes an annotation the label of a dot of this radius, which should stand above it or below it. */
    public static void mark(ObjectNode note, double radius, boolean above) {
        note.put(RADIUS, radius).put(ABOVE, above);
    }

    /** Makes an annotation the label of a dot, which may cross a line if it has no better place. */
    public static void mark(ObjectNode note, double radius) {
        mark(note.put(CROSS, true), radius, true);
    }

    static boolean isUnplaced(JsonNode note) {
        return note.has(RADIUS);
    }

    /** The figure with its labels in their places; the same one if it has none. */
    static JsonNode placed(JsonNode original) {
        return original.at("/layout/annotations").findValues(RADIUS).isEmpty()
                ? original
                : new PointLabels(original).figure;
    }

    /** The labels of a figure that have no place. */
    public static List<String> missing(JsonNode figure) {
        return figure.at("/layout/annotations").findValues(RADIUS).isEmpty()
                ? List.of()
                : new PointLabels(figure).missing;
    }

    /** Shifts a label to the first free place, and says whether there was one. */
    private boolean place(ObjectNode note) {
        Point2D dot = dot(note);
        if (!Occupied.around(dot, 1, 1).intersects(occupied.page.plot())) return false;
        Rectangle2D text = Occupied.box(Typesetter.of(figure), note, dot);
        double width = text.getWidth(), height = text.getHeight();
        double radius = note.remove(RADIUS).asDouble(),
                side = note.remove(ABOVE).asBoolean() ? 1 : -1;
        boolean mayCross = !note.remove(CROSS).isMissingNode();
        for (String letter : List.of("x", "y")) {
            if (!StillAxis.isLog(figure, letter)) continue; // there, plotly places a text by its logarithm
            double value = note.path(letter).asDouble();
            note.put(VALUE + letter, value).put(letter, Math.log10(value));
        }
        for (int pass = 0; pass < (mayCross ? 4 : 2); pass++) // the even ones ask for a clear lead of its own dot
        for (double away : new double[] {radius + 2 * GAP, radius + GAP + height})
                for (double[] place : PLACES) {
                    double right = Math.rint(side * place[0] * (width / 2 + away)),
                            up = Math.rint(side * place[1] * (height / 2 + away));
                    Rectangle2D box = Occupied.around(
                            new Point2D.Double(dot.getX() + right, dot.getY() - up), width + 2 * GAP, height + GAP);
                    if (!occupied.page.plot().contains(box)
                            || !occupied.isFree(box, pass > 1)
                            || misleads(box, dot, radius)
                            || (pass % 2 == 0 && isAmbiguous(box, dot))) continue;
                    note.put("xshift", right).put("yshift", up);
                    occupied.texts.add(box);
                    return true;
                }
        return false;
    }

    private Point2D dot(JsonNode note) {
        return occupied.point(note.path("x").asDouble(), note.path("y").asDouble(), "y");
    }

    /** Whether the edge or the middle of a label would be clearly closer to another dot than to its own. */
    private boolean misleads(Rectangle2D label, Point2D dot, double radius) {
        Point2D middle = new Point2D.Double(label.getCenterX(), label.getCenterY());
        double edge = distance(label, dot.getX(), dot.getY()) - radius - GAP,
                centre = middle.distance(dot) - radius - GAP;
        return occupied.dots.stream()
                .anyMatch(other -> distance(label, other.getCenterX(), other.getCenterY()) - other.getWidth() / 2 < edge
                        || middle.distance(other.getCenterX(), other.getCenterY()) - other.getWidth() / 2 < centre);
    }

    /** Whether another dot is about as close to a label as its own. */
    private boolean isAmbiguous(Rectangle2D label, Point2D dot) {
        double own = remoteness(label, dot.getX(), dot.getY());
        return occupied.dots.stream()
                .anyMatch(other -> dot.distance(other.getCenterX(), other.getCenterY()) > GAP
                        && remoteness(label, other.getCenterX(), other.getCenterY()) < own + GAP);
    }

    /** A distance in which height counts more, since a reader gives a label to the dot that is level with it. */
    private static double remoteness(Rectangle2D label, double x, double y) {
        return Math.hypot(distance(label, x, label.getCenterY()), 1.5 * (y - label.getCenterY()));
    }

    private static double distance(Rectangle2D box, double x, double y) {
        return Math.hypot(
                Math.max(0, Math.abs(x - box.getCenterX()) - box.getWidth() / 2),
                Math.max(0, Math.abs(y - box.getCenterY()) - box.getHeight() / 2));
    }

    /** The value at which a text stands on the axis x or y. */
    static double value(JsonNode note, String letter) {
        return note.path(note.has(VALUE + letter) ? VALUE + letter : letter).asDouble();
    }
}
