package grapevine.charts.render;

import grapevine.charts.figure.Css;
import grapevine.charts.figure.FigureBuilder;
import grapevine.charts.figure.Range;
import grapevine.charts.figure.Theme;
import grapevine.charts.json.JsonNode;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.Polygon;
import java.awt.Shape;
import java.awt.geom.AffineTransform;
import java.awt.geom.Area;
import java.awt.geom.Ellipse2D;
import java.awt.geom.Line2D;
import java.awt.geom.Path2D;
import java.awt.geom.Rectangle2D;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;

/** Draws the areas, lines, dots and cells of a figure. */
final class StillTraces {

    private static final float USUAL_WIDTH = 2.2f; // dashes of thicker lines are longer
    private static final double FAR = 1e4; // lengths of an axis; a PDF cannot hold every double
    private static final Map<String, float[]> DASHES = Map.of(
            "dash", new float[] {9, 6},
            "dot", new float[] {2, 4},
            "dashdot", new float[] {9, 5, 2, 5},
            "longdash", new float[] {18, 5},
            "longdashdot", new float[] {18, 4, 2, 4});

    private final Graphics2D graphics;
    private final JsonNode figure;
    private final Rectangle2D area;
    private int thinned; // traces so far that show only some of their dots

    private StillTraces(Graphics2D graphics, JsonNode figure, Rectangle2D area) {
        this.graphics = graphics;
        this.area = area;
        this.figure = figure;
    }

    /** Fills an area of the page with a figure whose bars and boxes are {@link Shapes}. */
    static void draw(Graphics2D graphics, JsonNode figure, Rectangle2D area) {
        StillTraces still = new StillTraces(graphics, figure, area);
        List<JsonNode> traces = StillAxis.traces(figure, "x");
        Shape whole = graphics.getClip();
        graphics.clip(area);
        for (JsonNode trace : traces)
            if (trace.has("z")) still.cells(trace);
            else if (isFilled(trace)) still.fill(trace);
        for (JsonNode trace : traces) if (!trace.has("z")) still.scatter(trace);
        graphics.setClip(whole);
    }

    /** The positions of numbers on an axis. What a logarithmic one cannot show is a gap in a line, and its lower end in an area. */
    private double[] pixels(String id, double[] numbers, boolean filled) {
        boolean across = id.equals("x");
        double start = across ? area.getX() : area.getY(), length = across ? area.getWidth() : area.getHeight();
        boolean rises = across != StillAxis.isReversed(figure, id);
        Range ends = StillAxis.range(figure, id, length);
        return Arrays.stream(numbers)
                .map(number -> ends.log() && number <= 0 ? (filled ? 0 : Double.NaN) : ends.share(number))
                .map(share -> start + length * Math.clamp(rises ? share : 1 - share, -FAR, FAR))
                .toArray();
    }

    private double[] pixels(JsonNode trace, String letter) {
        String id = trace.path(letter + "axis").asText(letter);
        return pixels(id, StillAxis.places(figure, trace, letter), isFilled(trace));
    }

    /** Where each of so many cells along an axis begins, and where the last ends. */
    private double[] edges(String id, int cells) {
        return pixels(
                id,
                DoubleStream.iterate(-0.5, edge -> edge + 1).limit(cells + 1L).toArray(),
                true);
    }

    private void cells(JsonNode trace) {
        StillScale scale = new StillScale(trace, "z");
        JsonNode rows = trace.path("z");
        double[]
                across = edges("x", rows.stream().mapToInt(JsonNode::size).max().orElse(0)),
                up = edges("y", rows.size());
        graphics.setStroke(new BasicStroke(1)); // no white lines between cells
        for (int y = 0; y < rows.size(); y++)
            for (int x = 0; x < rows.path(y).size(); x++) {
                JsonNode number = rows.path(y).path(x);
                if (!number.isNumber()) continue;
                Rectangle2D cell = new Rectangle2D.Double();
                cell.setFrameFromDiagonal(across[x], up[y], across[x + 1], up[y + 1]);
                graphics.setColor(scale.color(number.asDouble()));
                graphics.fill(cell);
                graphics.draw(cell);
            }
    }

    private void fill(JsonNode trace) {
        graphics.setColor(fillColor(trace));
        graphics.fill(path(pixels(trace, "x"), pixels(trace, "y"), true));
    }

    private void scatter(JsonNode trace) {
        double[] x = pixels(trace, "x"), y = pixels(trace, "y");
        double shift = trace.path("meta").path(FigureBuilder.SHIFT).asDouble();
        Arrays.setAll(x, i -> x[i] + shift); // so that error bars at one number stand side by side
        graphics.setColor(lineColor(trace));
        graphics.setStroke(stroke(trace));
        if (hasLine(trace)) graphics.draw(path(x, y, false));
        if (hasDots(trace)) dots(trace, x, y);
    }

    /** Joins points. A missing x or y interrupts a line, but only a missing x ends an area. */
    private static Path2D path(double[] x, double[] y, boolean filled) {
        Path2D path = new Path2D.Double();
        boolean joined = false;
        for (int i = 0; i < x.length; i++) {
            boolean known = !Double.isNaN(x[i] + y[i]);
            if (known && joined) path.lineTo(x[i], y[i]);
            else if (known) path.moveTo(x[i], y[i]);
            joined = known || (joined && filled && !Double.isNaN(x[i]));
        }
        return path;
    }

    /** Draws dots that may differ in size and colour. Of many dots, it shows those that plotly shows. */
    private void dots(JsonNode trace, double[] x, double[] y) {
        JsonNode marker = trace.path("marker");
        int most = marker.path("maxdisplayed").asInt();
        int step = most > 0 ? Math.max(1, Math.ceilDiv(x.length, most)) : 1;
        long shift = Math.round(thinned * step / 3.0 + Math.floor(thinned / 3.0) * step / 7.1);
        if (most > 0) thinned++;
        StillScale scale = new StillScale(marker, "c");
        graphics.setStroke(new BasicStroke((float) marker.at("/line/width").asDouble(1)));
        for (int i = Math.floorMod(-shift, step); i < x.length; i += step) {
            if (Double.isNaN(x[i] + y[i])) continue;
            Shape dot = dot(marker, each(marker.path("size"), i).asDouble(6), x[i], y[i]);
            if (!dot.intersects(area)) continue;
            JsonNode color = each(marker.path("color"), i);
            graphics.setColor(
                    color.isNumber()
                            ? scale.color(color.asDouble())
                            : Css.color(text(color, Css.hex(lineColor(trace)))));
            graphics.fill(dot);
            if (!marker.has("line")) continue;
            graphics.setColor(Css.color(text(marker.at("/line/color"), Theme.INK)));
            graphics.draw(dot);
        }
    }

    /** Draws the sample of a trace in a legend, around a point. */
    static void symbol(Graphics2D graphics, JsonNode trace, double x, double y, double length) {
        if (isFilled(trace)) {
            graphics.setColor(fillColor(trace));
            graphics.fill(new Rectangle2D.Double(x - 6, y - 6, 12, 12));
            return;
        }
        graphics.setColor(lineColor(trace));
        graphics.setStroke(stroke(trace));
        if (hasLine(trace)) graphics.draw(new Line2D.Double(x - length / 2, y, x + length / 2, y));
        JsonNode marker = trace.path("marker");
        if (hasDots(trace))
            graphics.fill(dot(marker, Math.min(12, marker.path("size").asDouble(6)), x, y));
    }

    /** Whether that sample is a line. */
    static boolean hasLineSymbol(JsonNode trace) {
        return hasLine(trace) && !isFilled(trace);
    }

    /** The i-th element of an array, or the single value for all. */
    static JsonNode each(JsonNode node, int i) {
        return node.isArray() ? node.path(i) : node;
    }

    private static String text(JsonNode node, String otherwise) {
        return node.isTextual() ? node.asText() : otherwise;
    }

    private static boolean isFilled(JsonNode trace) {
        return trace.path("fill").asText().equals("toself");
    }

    private static boolean hasLine(JsonNode trace) {
        return trace.path("mode").asText("lines").contains("lines")
                && trace.at("/line/width").asDouble(2) > 0;
    }

    private static boolean hasDots(JsonNode trace) {
        return trace.path("mode").asText().contains("markers");
    }

    /** The colour of a trace's line, and of its dots unless they have their own. */
    static Color lineColor(JsonNode trace) {
        return Css.color(text(trace.at("/line/color"), text(trace.at("/marker/color"), Theme.PALETTE.get(0))));
    }

    private static Color fillColor(JsonNode trace) {
        return Css.color(text(trace.path("fillcolor"), Css.faded(Css.hex(lineColor(trace)), 0.3)));
    }

    private static BasicStroke stroke(JsonNode trace) {
        float width = (float) trace.at("/line/width").asDouble(2);
        float[] dashes = DASHES.get(trace.at("/line/dash").asText());
        if (dashes != null) {
            dashes = dashes.clone();
            for (int i = 0; i < dashes.length; i++) dashes[i] *= Math.max(0.75f, width / USUAL_WIDTH);
        }
        return new BasicStroke(width, BasicStroke.CAP_BUTT, BasicStroke.JOIN_ROUND, 10, dashes, 0);
    }

    /** A dot with plotly's name for its shape; a circle if it has none. */
    private static Shape dot(JsonNode marker, double size, double x, double y) {
        String symbol = marker.path("symbol").asText();
        AffineTransform place = new AffineTransform(size / 2, 0, 0, size / 2, x, y);
        if (symbol.equals("diamond") || symbol.equals("x")) place.rotate(Math.PI / 4);
        return place.createTransformedShape(
                switch (symbol) {
                    case "square" -> new Rectangle2D.Double(-1, -1, 2, 2);
                    case "diamond" -> new Rectangle2D.Double(-0.92, -0.92, 1.84, 1.84);
                    case "triangle-up" -> new Polygon(new int[] {0, 1, -1}, new int[] {-1, 1, 1}, 3);
                    case "triangle-down" -> new Polygon(new int[] {0, 1, -1}, new int[] {1, -1, -1}, 3);
                    case "cross", "x" -> {
                        Area cross = new Area(new Rectangle2D.Double(-1.2, -0.4, 2.4, 0.8));
                        cross.add(new Area(new Rectangle2D.Double(-0.4, -1.2, 0.8, 2.4)));
                        yield cross;
                    }
                    default -> new Ellipse2D.Double(-1, -1, 2, 2);
                });
    }
}
