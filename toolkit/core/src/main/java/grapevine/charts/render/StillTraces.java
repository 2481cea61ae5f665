package grapevine.charts.render;

import grapevine.charts.figure.Css;
import grapevine.charts.figure.FigureBuilder;
import grapevine.charts.figure.Range;
import grapevine.charts.figure.Theme;
import grapevine.charts.json.JsonNode;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.Paint;
import java.awt.Shape;
import java.awt.geom.AffineTransform;
import java.awt.geom.Ellipse2D;
import java.awt.geom.Line2D;
import java.awt.geom.Rectangle2D;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.DoubleStream;
import org.jfree.chart.annotations.XYBoxAnnotation;
import org.jfree.chart.annotations.XYPolygonAnnotation;
import org.jfree.chart.axis.NumberAxis;
import org.jfree.chart.axis.ValueAxis;
import org.jfree.chart.plot.DatasetRenderingOrder;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.renderer.xy.XYLineAndShapeRenderer;
import org.jfree.chart.ui.Layer;
import org.jfree.chart.ui.RectangleInsets;
import org.jfree.chart.util.ShapeUtils;
import org.jfree.data.xy.DefaultXYDataset;

/** Draws the traces of a figure with JFreeChart. */
final class StillTraces {

    private static final float USUAL_WIDTH = 2.2f; // dashes of thicker lines are longer
    private static final Map<String, float[]> DASHES = Map.of(
            "dash", new float[] {9, 6},
            "dot", new float[] {2, 4},
            "dashdot", new float[] {9, 5, 2, 5},
            "longdash", new float[] {18, 5},
            "longdashdot", new float[] {18, 4, 2, 4});

    private final XYPlot plot = new XYPlot();
    private final JsonNode figure;
    private final Rectangle2D area;
    private int thinned; // traces so far that show only some of their dots

    private StillTraces(JsonNode figure, Rectangle2D area) {
        this.area = area;
        this.figure = figure;
    }

    /** Fills an area of the page with a figure whose bars and boxes are {@link Shapes}. */
    static void draw(Graphics2D graphics, JsonNode figure, Rectangle2D area) {
        StillTraces traces = new StillTraces(figure, area);
        XYPlot plot = traces.plot;
        plot.setDomainAxis(unitAxis(figure, "x"));
        plot.setRangeAxis(unitAxis(figure, "y"));
        plot.setRangeAxis(1, unitAxis(figure, "y2"));
        plot.setInsets(RectangleInsets.ZERO_INSETS);
        plot.setAxisOffset(RectangleInsets.ZERO_INSETS);
        plot.setBackgroundPaint(null);
        plot.setOutlineVisible(false);
        plot.setDomainGridlinesVisible(false);
        plot.setRangeGridlinesVisible(false);
        plot.setDatasetRenderingOrder(DatasetRenderingOrder.FORWARD);
        for (JsonNode trace : StillAxis.traces(figure, "x"))
            if (trace.path("type").asText().equals("heatmap")) traces.cells(trace);
            else traces.scatter(trace);
        plot.draw(graphics, (Rectangle2D) area.clone(), null, null, null);
    }

    /** JFreeChart gets positions from 0 to 1, since it fails or hangs on very large and very small numbers. */
    private static ValueAxis unitAxis(JsonNode figure, String id) {
        ValueAxis axis = new NumberAxis();
        axis.setRange(0, 1);
        axis.setInverted(StillAxis.isReversed(figure, id));
        axis.setVisible(false);
        return axis;
    }

    /** The positions of numbers on an axis. What a logarithmic one cannot show is a gap in a line, and its lower end in an area. */
    private double[] shares(String id, double[] numbers, boolean filled) {
        Range ends = StillAxis.range(figure, id, id.equals("x") ? area.getWidth() : area.getHeight());
        return Arrays.stream(numbers)
                .map(number -> ends.log() && number <= 0 ? (filled ? 0 : Double.NaN) : ends.share(number))
                .toArray();
    }

    /** Where each of so many cells along an axis begins, and where the last ends. */
    private double[] edges(String id, int cells) {
        return shares(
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
        int lower = plot.getRangeAxis().isInverted() ? 1 : 0;
        for (int y = 0; y < rows.size(); y++)
            for (int x = 0; x < rows.path(y).size(); x++) {
                JsonNode number = rows.path(y).path(x);
                if (!number.isNumber()) continue;
                Color color = scale.color(number.asDouble());
                BasicStroke rim = new BasicStroke(1); // no white lines between cells
                plot.addAnnotation(new XYBoxAnnotation(
                        across[x], up[y + lower], across[x + 1], up[y + 1 - lower], rim, color, color));
            }
    }

    private void scatter(JsonNode trace) {
        int axis = trace.path("yaxis").asText().equals("y2") ? 1 : 0, index = plot.getDatasetCount();
        boolean filled = isFilled(trace);
        double[] x = shares("x", StillAxis.places(figure, trace, "x"), filled),
                y = shares(axis == 0 ? "y" : "y2", StillAxis.places(figure, trace, "y"), filled);
        XYLineAndShapeRenderer renderer = renderer(trace, x.length);
        double shift = trace.path("meta").path(FigureBuilder.SHIFT).asDouble() / area.getWidth();
        Arrays.setAll(x, i -> x[i] + shift); // so that error bars at one number stand side by side
        DoubleStream.Builder corners = DoubleStream.builder();
        for (int i = 0; i <= x.length && filled; i++) {
            if (i < x.length && Double.isFinite(x[i] + y[i])) corners.add(x[i]).add(y[i]);
            if (i < x.length && !Double.isNaN(x[i])) continue;
            renderer.addAnnotation(
                    new XYPolygonAnnotation(corners.build().toArray(), null, null, fillColor(trace)), Layer.BACKGROUND);
            corners = DoubleStream.builder();
        }
        DefaultXYDataset data = new DefaultXYDataset();
        data.addSeries("", new double[][] {x, y});
        plot.setRenderer(index, renderer);
        plot.setDataset(index, data);
        plot.mapDatasetToRangeAxis(index, axis);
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
        Shape dot = dot(
                marker.path("symbol").asText(), Math.min(12, marker.path("size").asDouble(6)));
        if (hasDots(trace))
            graphics.fill(AffineTransform.getTranslateInstance(x, y).createTransformedShape(dot));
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

    /** A line with dots that may differ in size and colour. Of many dots, it shows those that plotly shows. */
    private XYLineAndShapeRenderer renderer(JsonNode trace, int points) {
        JsonNode marker = trace.path("marker");
        String symbol = marker.path("symbol").asText();
        int most = hasDots(trace) ? marker.path("maxdisplayed").asInt() : 0;
        int step = most > 0 ? Math.max(1, (points + most - 1) / most) : 1;
        long shift = Math.round(thinned * step / 3.0 + Math.floor(thinned / 3.0) * step / 7.1);
        if (most > 0) thinned++;
        XYLineAndShapeRenderer renderer = new XYLineAndShapeRenderer(hasLine(trace), hasDots(trace)) {
            @Override
            public boolean getItemShapeVisible(int series, int i) {
                return super.getItemShapeVisible(series, i) && (i + shift) % step == 0;
            }

            @Override
            public Shape getItemShape(int series, int i) {
                return dot(symbol, each(marker.path("size"), i).asDouble(6));
            }

            @Override
            public Paint getItemFillPaint(int series, int i) {
                JsonNode color = each(marker.path("color"), i);
                if (color.isNumber()) return new StillScale(marker, "c").color(color.asDouble());
                return Css.color(text(color, Css.hex(lineColor(trace))));
            }
        };
        renderer.setDrawSeriesLineAsPath(true);
        renderer.setSeriesPaint(0, lineColor(trace));
        renderer.setSeriesStroke(0, stroke(trace));
        renderer.setUseFillPaint(true);
        renderer.setDrawOutlines(marker.has("line"));
        renderer.setUseOutlinePaint(true);
        renderer.setSeriesOutlinePaint(0, Css.color(text(marker.at("/line/color"), Theme.INK)));
        renderer.setSeriesOutlineStroke(
                0, new BasicStroke((float) marker.at("/line/width").asDouble(1)));
        return renderer;
    }

    /** A dot with plotly's name for its shape; a circle if it has none. */
    private static Shape dot(String symbol, double size) {
        float r = (float) size / 2;
        return switch (symbol) {
            case "square" -> new Rectangle2D.Double(-r, -r, size, size);
            case "diamond" -> ShapeUtils.createDiamond(1.3f * r);
            case "triangle-up" -> ShapeUtils.createUpTriangle(r);
            case "triangle-down" -> ShapeUtils.createDownTriangle(r);
            case "cross" -> ShapeUtils.createRegularCross(1.2f * r, 0.4f * r);
            case "x" -> ShapeUtils.createDiagonalCross(0.8f * r, 0.35f * r);
            default -> new Ellipse2D.Double(-r, -r, size, size);
        };
    }
}
