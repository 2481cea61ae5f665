package grapevine.charts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.charts.render.Palette;
import grapevine.charts.render.Png;
import grapevine.fixtures.SampleHistories;
import java.awt.Color;
import java.awt.image.BufferedImage;
import java.awt.image.IndexColorModel;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;

class PaletteTest {

    private static BufferedImage picture(int width, int height) {
        return new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
    }

    private static double distance(int one, int other) {
        Color a = new Color(one), b = new Color(other);
        return Math.hypot(Math.hypot(a.getRed() - b.getRed(), a.getGreen() - b.getGreen()), a.getBlue() - b.getBlue());
    }

    private static double farthest(BufferedImage one, BufferedImage other) {
        double farthest = 0;
        for (int x = 0; x < one.getWidth(); x++)
            for (int y = 0; y < one.getHeight(); y++)
                farthest = Math.max(farthest, distance(one.getRGB(x, y), other.getRGB(x, y)));
        return farthest;
    }

    @Test
    void coloursThatDifferStayAsTheyAre() {
        BufferedImage picture = picture(3, 2);
        picture.setRGB(1, 0, 0xFF0000);
        picture.setRGB(2, 1, 0x00FF80);
        assertEquals(0, farthest(picture, Palette.reduce(picture)));
    }

    @Test
    void aPictureWithThousandsOfColoursKeeps256() {
        BufferedImage picture = picture(256, 256);
        for (int x = 0; x < 256; x++) for (int y = 0; y < 256; y++) picture.setRGB(x, y, x << 16 | y << 8 | (x ^ y));
        BufferedImage reduced = Palette.reduce(picture);
        assertTrue(
                assertInstanceOf(IndexColorModel.class, reduced.getColorModel()).getMapSize() <= 256);
        assertTrue(farthest(picture, reduced) < 64);
    }

    @Test
    void aPngWithAPaletteKeepsEveryPixelAndIsSmallerThanThatOfImageIo() throws IOException {
        byte[] chart = SampleHistories.chart(SampleHistories.accuracy()).png();
        BufferedImage picture = picture(701, 403);
        picture.getGraphics().drawImage(ImageIO.read(new ByteArrayInputStream(chart)), 0, 0, 701, 403, null);
        BufferedImage reduced = Palette.reduce(picture);
        byte[] png = Png.of(reduced, 96, "");
        assertEquals(0, farthest(reduced, ImageIO.read(new ByteArrayInputStream(png))));
        ByteArrayOutputStream usual = new ByteArrayOutputStream();
        ImageIO.write(reduced, "png", usual);
        assertTrue(png.length < usual.size(), png.length + " of " + usual.size());
    }

    @Test
    void aChartInANotebookTakesHalfTheRoomAndLooksTheSame() throws IOException {
        Chart chart = SampleHistories.chart(SampleHistories.accuracy());
        byte[] whole = chart.png(), few = Base64.getDecoder().decode(chart.base64());
        assertTrue(few.length < whole.length / 2, few.length + " of " + whole.length);
        double farthest =
                farthest(ImageIO.read(new ByteArrayInputStream(whole)), ImageIO.read(new ByteArrayInputStream(few)));
        assertTrue(farthest < 16, "colours differ by " + farthest);
    }

    @Test
    void onlyAnEqualChartGetsThePictureThatWasDrawnLast() {
        Supplier<Chart> chart = () -> SampleHistories.chart(SampleHistories.accuracy());
        for (Function<Chart, String> picture : List.<Function<Chart, String>>of(Chart::base64, Chart::preview)) {
            String first = picture.apply(chart.get());
            assertSame(first, picture.apply(chart.get()));
            for (Chart other : List.of(chart.get().title("other"), chart.get().size(Size.ONE_COLUMN))) {
                assertNotEquals(first, picture.apply(other));
                assertEquals(first, picture.apply(chart.get()));
            }
        }
    }

    @Test
    void aGradientGetsNoStripes() {
        var random = new SplittableRandom(0);
        BufferedImage bar = new BufferedImage(256, 20, BufferedImage.TYPE_INT_RGB);
        for (int x = 0; x < 256; x++) // some shades are more frequent than others
        for (int y = random.nextInt(20); y >= 0; y--) bar.setRGB(x, y, x * 0x010101);
        BufferedImage reduced = Palette.reduce(bar);
        for (int x = 1; x < 256; x++)
            assertTrue((reduced.getRGB(x - 1, 0) & 255) <= (reduced.getRGB(x, 0) & 255), "a stripe at " + x);
    }
}
