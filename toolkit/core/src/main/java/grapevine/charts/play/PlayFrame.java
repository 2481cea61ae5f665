package grapevine.charts.play;

import grapevine.charts.figure.Html;
import grapevine.charts.render.Palette;
import grapevine.charts.render.Png;
import grapevine.core.evaluation.TestSample;
import grapevine.core.measures.MetricTable;
import grapevine.core.text.NumberText;
import java.awt.geom.Point2D;
import java.awt.geom.Rectangle2D;
import java.util.Base64;
import java.util.List;
import java.util.function.Consumer;

/**
 * One picture of a playground: the network beside the curves.
 *
 * @param curves the oldest first; the last is that of the run that plays
 */
public record PlayFrame(NetworkState network, String metric, List<Curve> curves) {
    static final int WIDTH = ClientLayout.WIDTH + CurveDrawing.WIDTH, HEIGHT = 400;
    static final int DOTS = 2; // per pixel of the page
    private static final int PIXELS_PER_INCH = 96;
    private static final double SMALLEST = 0.84; // the scale at which labels have 10 pixels

    /**
     * A curve with its name in the legend.
     *
     * @param number chooses its colour
     * @param diverged whether its last numbers are too large to set the range of the axis
     */
    public record Curve(String name, int number, PlayedCurve measured, boolean diverged) {}

    /** The picture for a page, in the colours of its theme, but for its {@link #overlay}. */
    public String svg() {
        SvgCanvas left = new SvgCanvas(ClientLayout.WIDTH, HEIGHT);
        SvgCanvas right = new SvgCanvas(CurveDrawing.WIDTH, CurveDrawing.height(this));
        NetworkDrawing.drawModels(left, network);
        CurveDrawing.draw(right, this);
        return described(halves(left.finish(), right.finish()));
    }

    /** The whole picture as images for a page, which Jupyter also shows in a notebook that is not trusted. */
    String images() {
        return described(halves(
                image(ClientLayout.WIDTH, HEIGHT, this::drawNetwork),
                image(CurveDrawing.WIDTH, CurveDrawing.height(this), canvas -> CurveDrawing.draw(canvas, this))));
    }

    private static String image(int width, int height, Consumer<ImageCanvas> drawing) {
        return "<img alt=\"\" style=\"display:block;width:100%;margin:0\" src=\"data:image/png;base64,"
                + Base64.getEncoder().encodeToString(png(width, height, 1, drawing)) + "\">";
    }

    private String described(String picture) {
        return "<div role=\"img\" aria-label=\"" + Html.escaped(description()) + "\">" + picture + "</div>";
    }

    /** The curves stand beside the network, or below it where their labels would become too small. */
    private static String halves(String network, String curves) {
        return "<div style=\"display:flex;flex-wrap:wrap\">" + half(ClientLayout.WIDTH, network)
                + half(CurveDrawing.WIDTH, curves) + "</div>";
    }

    private static String half(int width, String picture) {
        return "<div style=\"flex:" + width + " 1 " + Math.round(SMALLEST * width) + "px;max-width:" + width + "px\">"
                + picture + "</div>";
    }

    /** The part of the picture that seldom changes, and is then not sent again. */
    public String overlay() {
        SvgCanvas canvas = new SvgCanvas(ClientLayout.WIDTH, HEIGHT);
        NetworkDrawing.drawOverlay(canvas, network);
        double size = network.layout().size();
        for (int i = 0; i < network.clients().size(); i++) {
            Point2D at = network.layout().place(i);
            canvas.button(
                    new Rectangle2D.Double(at.getX() - size / 2, at.getY() - size / 2, size, size),
                    "Inspect client " + i,
                    "grapevineChoose(this, '" + Playable.CLIENT + "', " + (i + 1) + ")");
        }
        return halves(canvas.finish(), "");
    }

    /** The whole picture for a file or a saved notebook, with two dots per pixel. */
    public byte[] png() {
        return png(DOTS);
    }

    byte[] png(int dots) {
        return png(WIDTH, CurveDrawing.height(this), dots, canvas -> {
            drawNetwork(canvas);
            canvas.moveRight(ClientLayout.WIDTH);
            CurveDrawing.draw(canvas, this);
        });
    }

    private static byte[] png(int width, int height, int dots, Consumer<ImageCanvas> drawing) {
        ImageCanvas canvas = new ImageCanvas(width, height, dots);
        drawing.accept(canvas);
        return Png.of(Palette.reduce(canvas.finish()), dots * PIXELS_PER_INCH, "");
    }

    private void drawNetwork(Canvas canvas) {
        NetworkDrawing.drawModels(canvas, network);
        NetworkDrawing.drawOverlay(canvas, network);
    }

    Curve current() {
        return curves.get(curves.size() - 1);
    }

    /** Such as {@code accuracy 0.9312}. */
    String score() {
        return MetricTable.of(metric).label() + " "
                + NumberText.of(current().measured().last().of(metric).mean());
    }

    /** Such as {@code test sample of 1,000}; usually empty. */
    String sample() {
        return TestSample.words(current().measured().last().of(TestSample.SIZE).mean(), metric);
    }

    /** What the picture shows, in words. */
    public String description() {
        return "Round " + current().measured().last().round() + ": " + score()
                + (sample().isEmpty() ? "" : " (" + sample() + ")") + "; " + network.description();
    }
}
