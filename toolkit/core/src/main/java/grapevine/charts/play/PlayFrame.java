package grapevine.charts.play;

import grapevine.charts.render.Palette;
import grapevine.charts.render.Png;
import grapevine.core.evaluation.TestSample;
import grapevine.core.measures.MetricTable;
import grapevine.core.text.NumberText;
import java.awt.geom.Point2D;
import java.awt.geom.Rectangle2D;
import java.util.List;

/**
 * One picture of a playground: the network beside the curves.
 *
 * @param curves the oldest first; the last is that of the run that plays
 */
public record PlayFrame(NetworkState network, String metric, List<Curve> curves) {
    static final int WIDTH = 980, HEIGHT = 400;
    static final int DOTS = 2; // per pixel of the page
    private static final int PIXELS_PER_INCH = 96;

    /**
     * A curve with its name in the legend.
     *
     * @param number chooses its colour
     * @param diverged whether its last numbers are too large to set the range of the axis
     */
    public record Curve(String name, int number, PlayedCurve measured, boolean diverged) {}

    /** The picture for a page, in the colours of its theme, but for its {@link #overlay}. */
    public String svg() {
        SvgCanvas canvas = new SvgCanvas(WIDTH, HEIGHT, description());
        draw(canvas);
        return canvas.finish();
    }

    /** The part of the picture that seldom changes, and is then not sent again. */
    public String overlay() {
        SvgCanvas canvas = new SvgCanvas(WIDTH, HEIGHT, "");
        NetworkDrawing.drawOverlay(canvas, network);
        double size = network.layout().size();
        for (int i = 0; i < network.clients().size(); i++) {
            Point2D at = network.layout().place(i);
            canvas.button(
                    new Rectangle2D.Double(at.getX() - size / 2, at.getY() - size / 2, size, size),
                    "Inspect client " + i,
                    "grapevineChoose(this, '" + Playable.CLIENT + "', " + (i + 1) + ")");
        }
        return canvas.finish();
    }

    /** The whole picture for a file or a saved notebook, with two dots per pixel. */
    public byte[] png() {
        return png(DOTS);
    }

    byte[] png(int dots) {
        ImageCanvas canvas = new ImageCanvas(WIDTH, HEIGHT, dots);
        draw(canvas);
        NetworkDrawing.drawOverlay(canvas, network);
        return Png.of(Palette.reduce(canvas.finish()), dots * PIXELS_PER_INCH, "");
    }

    private void draw(Canvas canvas) {
        NetworkDrawing.drawModels(canvas, network);
        CurveDrawing.draw(canvas, this);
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
