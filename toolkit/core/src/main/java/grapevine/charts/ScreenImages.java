package grapevine.charts;

import grapevine.charts.figure.Panel;
import grapevine.charts.render.PageSize;
import grapevine.charts.render.Palette;
import grapevine.charts.render.Paper;
import grapevine.charts.render.Png;
import java.awt.image.BufferedImage;
import java.util.Base64;
import java.util.List;
import java.util.function.BiFunction;

/**
 * Still images for pages and notebooks, as PNG files of few colours in Base64. The latest is not drawn again: a live chart
 * stays the same between two measurements, and a cell often shows the chart with which its run has ended.
 */
final class ScreenImages {
    /** Images that stay. */
    static final ScreenImages SMALLEST = new ScreenImages(Png::smallest);

    /** Larger but sooner, for images that the next one replaces. */
    static final ScreenImages PREVIEWS = new ScreenImages((image, dots) -> Png.of(image, dots, ""));

    private final BiFunction<BufferedImage, Integer, byte[]> writer;
    private volatile Drawn latest;

    private record Drawn(List<Panel> panels, PageSize size, String base64) {}

    private ScreenImages(BiFunction<BufferedImage, Integer, byte[]> writer) {
        this.writer = writer;
    }

    String of(ChartLayout layout) {
        PageSize size = layout.screen(Double.NaN);
        Drawn drawn = latest;
        if (drawn == null || !drawn.size().equals(size) || !drawn.panels().equals(layout.still)) {
            byte[] png = writer.apply(Palette.reduce(Paper.image(layout.still, size)), size.dots());
            latest = drawn = new Drawn(layout.still, size, Base64.getEncoder().encodeToString(png));
        }
        return drawn.base64();
    }
}
