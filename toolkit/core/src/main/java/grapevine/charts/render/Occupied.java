package grapevine.charts.render;

import grapevine.charts.figure.FigureBuilder;
import grapevine.charts.figure.Range;
import grapevine.charts.figure.Theme;
import grapevine.charts.internal.text.Typesetter;
import grapevine.charts.json.JsonNode;
import java.awt.geom.Line2D;
import java.awt.geom.Path2D;
import java.awt.geom.Point2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.List;

/** Where a plot has dots, lines, areas and texts, in pixels of its page. Labels and legends avoid them. */
final class Occupied {
    final PageLayout page;
    final List<Rectangle2D> dots = new ArrayList<>(), texts = new ArrayList<>();
    private final List<Line2D> lines = new ArrayList<>();
    private final List<Path2D> areas = new ArrayList<>();

    Occupied(JsonNode original) {
        page = PageLayout.of(original);
        JsonNode figure = page.around().figure();
        for (JsonNode trace : StillAxis.traces(figure, "x"))
            if (trace.has("z")) dots.add(page.plot());
            else add(figure, trace);
        for (JsonNode note : figure.at("/layout/annotations")) {
            if (PointLabels.isUnplaced(note)) continue;
            Point2D at = point(PointLabels.value(note, "x"), PointLabels.value(note, "y"), "y");
            Rectangle2D box = box(Typesetter.of(figure), note, at);
            double right = note.path("xanchor").asText().equals("left") ? box.getWidth() / 2 : 0;
            texts.add(shifted(
                    box,
                    right + note.path("xshift").asDouble(),
                    note.path("yshift").asDouble()));
        }
    }

    private void add(JsonNode figure, JsonNode trace) {
        double[] x = StillAxis.places(figure, trace, "x"), y = StillAxis.places(figure, trace, "y");
        String mode = trace.path("mode").asText("lines"),
                axis = trace.path("yaxis").asText("y");
        Range across = StillAxis.range(figure, "x"), up = StillAxis.range(figure, axis);
        Path2D area = new Path2D.Double();
        Point2D before = null;
        for (int i = 0; i < x.length; i++) {
            Point2D at = point(x[i] > 0 ? x[i] : across.floor(x[i]), y[i] > 0 ? y[i] : up.floor(y[i]), axis);
            if (!Double.isFinite(at.getX() + at.getY())) {
                before = null;
                continue;
            }
            at.setLocation(
                    at.getX() + trace.path("meta").path(FigureBuilder.SHIFT).asDouble(), at.getY());
            double size = StillTraces.each(trace.at("/marker/size"), i).asDouble(6);
            if (!mode.equals("lines")) dots.add(around(at, size, size));
            if (before != null && mode.contains("lines")) lines.add(new Line2D.Double(before, at));
            if (before == null) area.moveTo(at.getX(), at.getY());
            else area.lineTo(at.getX(), at.getY());
            before = at;
        }
        if (trace.path("fill").asText().equals("toself")) areas.add(area);
    }

    /** Whether a rectangle covers nothing; or, if it may, areas and a single line, which leave a text readable. */
    boolean isFree(Rectangle2D box, boolean mayCross) {
        return dots.stream().noneMatch(box::intersects)
                && texts.stream().noneMatch(box::intersects)
                && lines.stream().filter(box::intersectsLine).limit(2).count() <= (mayCross ? 1 : 0)
                && (mayCross || areas.stream().noneMatch(area -> area.intersects(box)));
    }

    /** @param axis y or y2 */
    Point2D point(double x, double y, String axis) {
        return new Point2D.Double(
                page.around().axis("x").position(page.plot(), x),
                page.around().axis(axis).position(page.plot(), y));
    }

    /** The rectangle of an annotation whose middle is at a point. */
    static Rectangle2D box(Typesetter type, JsonNode note, Point2D middle) {
        String text = note.path("text").asText();
        double size = note.at("/font/size").asDouble(Theme.PIXELS);
        return around(
                middle, type.width(text, size), size * (double) text.lines().count());
    }

    static Rectangle2D around(Point2D middle, double width, double height) {
        return new Rectangle2D.Double(middle.getX() - width / 2, middle.getY() - height / 2, width, height);
    }

    private static Rectangle2D shifted(Rectangle2D box, double right, double up) {
        return new Rectangle2D.Double(box.getX() + right, box.getY() - up, box.getWidth(), box.getHeight());
    }
}
