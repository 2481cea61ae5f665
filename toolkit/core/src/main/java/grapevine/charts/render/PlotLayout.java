package grapevine.charts.render;

import grapevine.charts.figure.Css;
import grapevine.charts.figure.Theme;
import grapevine.charts.figure.Words;
import grapevine.charts.internal.text.Typesetter;
import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;
import java.awt.geom.Rectangle2D;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** All that stands around a plot of a given size: its title and subtitle, its axes, and its colour scale. */
final class PlotLayout {
    /** The pixels of a plot that can still be read. */
    static final int LEAST_WIDTH = 24, LEAST_HEIGHT = 50;

    /** The share of the height that was asked for which a plot keeps, however much its texts take. */
    private static final double LEAST_SHARE = 0.45;

    private static final int GAP = 4; // below the titles
    private static final int EDGE = 8; // half a label at the end of a vertical axis
    private static final int SCALE = 14; // the width of a colour scale, and its distance from the plot

    private final JsonNode figure;
    private final Typesetter type;
    private final Map<String, AxisLayout> axes = new LinkedHashMap<>();
    private final Optional<StillScale> scale;
    private final Optional<AxisLayout> scaleAxis;
    private final double width;
    private final String title;
    private final String subtitle;

    /** @param beyond the pixels by which the titles may be wider than the plot */
    PlotLayout(JsonNode original, double width, double height, double beyond) {
        this.figure = Shapes.of(original);
        this.type = Typesetter.of(figure);
        this.width = width + beyond;
        axes.put("x", new AxisLayout(figure, "x", width));
        axes.put("y", new AxisLayout(figure, "y", height));
        if (!StillAxis.traces(figure, "y2").isEmpty()) axes.put("y2", new AxisLayout(figure, "y2", height));
        this.scale = StillScale.of(figure);
        this.scaleAxis = scale.map(colors -> new AxisLayout(colors.asAxis(figure), "y2", height));
        this.title = type.wrap(Words.title(figure.path("layout")), titleSize(), this.width);
        this.subtitle = type.wrap(Words.subtitle(figure.path("layout")), Theme.PIXELS, this.width);
    }

    /** The least height of a plot in a figure, or in a row of panels, for which this height was asked. */
    static int leastOf(int asked) {
        return Math.max(LEAST_HEIGHT, (int) (LEAST_SHARE * asked));
    }

    /** The figure with its bars and boxes as shapes. */
    JsonNode figure() {
        return figure;
    }

    AxisLayout axis(String id) {
        return axes.get(id);
    }

    String title() {
        return title;
    }

    private double titleSize() {
        return figure.at("/layout/title/font/size").asInt(Sized.is(figure) ? Theme.PIXELS : 17);
    }

    /** The margins that the plot needs. */
    Frame frame() {
        AxisLayout x = axis("x");
        double titles = type.height(title, titleSize()) + type.height(subtitle, Theme.PIXELS);
        double edge = axis("y").depth() > 0 || scale.isPresent() ? EDGE : 0;
        return new Frame(
                (int) Math.ceil(Math.max(axis("y").depth(), x.overhang(true))),
                (int) Math.ceil(Math.max(Math.max(edge, x.overhang(false)), secondAxis() + scaleWidth())),
                (int) Math.ceil(
                        titles > 0
                                ? titles + (edge > 0 && (secondAxis() > 0 || scale.isPresent()) ? EDGE : GAP)
                                : edge),
                (int) Math.ceil(Math.max(edge, x.depth())));
    }

    private double secondAxis() {
        return axes.containsKey("y2") ? axis("y2").depth() : 0;
    }

    private double scaleWidth() {
        return scaleAxis.map(axis -> 2 * SCALE + axis.depth()).orElse(0.0);
    }

    /** The height at which the plot can be read, and its vertical axes have room for their texts. */
    int leastHeight() {
        double least =
                Math.max(LEAST_HEIGHT, scaleAxis.map(AxisLayout::leastLength).orElse(0.0));
        for (String id : axes.keySet()) if (!id.equals("x")) least = Math.max(least, axis(id).leastLength());
        return (int) Math.ceil(least);
    }

    /** Whether a plot of this width can be read, and has room for its formulas. */
    boolean fits(double plot) {
        return plot >= Math.max(LEAST_WIDTH, axis("x").leastLength())
                && type.widestFormula(title, titleSize()) <= width
                && type.widestFormula(subtitle, Theme.PIXELS) <= width;
    }

    void grid(Surface surface, Rectangle2D plot) {
        axes.values().forEach(axis -> axis.grid(surface, plot));
    }

    void draw(Surface surface, Rectangle2D plot) {
        Surface.Anchor above = new Surface.Anchor(0, 1);
        double titles = type.height(title, titleSize()) + type.height(subtitle, Theme.PIXELS);
        double bottom = plot.getMinY() - frame().top() + titles, left = plot.getMinX();
        double between = bottom - type.height(subtitle, Theme.PIXELS);
        surface.text(type, title, titleSize(), Theme.ink(figure), left, between, above);
        surface.text(type, subtitle, Theme.PIXELS, Css.color(Theme.PALE_INK), left, bottom, above);
        axes.values().forEach(axis -> axis.draw(surface, plot));
        Rectangle2D bar =
                new Rectangle2D.Double(plot.getMaxX() + secondAxis() + SCALE, plot.getY(), SCALE, plot.getHeight());
        scale.ifPresent(colors -> colors.fill(surface.graphics(), bar));
        scaleAxis.ifPresent(axis -> axis.draw(surface, bar));
    }

    /** Tells plotly the labels of the axes. */
    void writeLabels(ObjectNode live) {
        axes.forEach((id, axis) -> {
            if (StillAxis.settings(live, id) instanceof ObjectNode settings) axis.writeLabels(settings);
        });
    }
}
