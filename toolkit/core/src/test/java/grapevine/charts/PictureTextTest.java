package grapevine.charts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import grapevine.charts.figure.Panel;
import grapevine.charts.render.Paper;
import grapevine.charts.render.PictureText;
import grapevine.charts.render.Png;
import grapevine.fixtures.SampleHistories;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import javax.imageio.ImageIO;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.junit.jupiter.api.Test;
import org.w3c.dom.NodeList;

/** Texts in the metadata of pictures. */
class PictureTextTest {
    private static final String TEXT = "{\"call\": \"a < b && c > 'd' \\\\ é α 😀\", \"x\": [1, 2]}";
    private static final Size SMALL = Size.inches(2, 2);
    private static final List<Panel> CHART = List.of(new Panel(
            SampleHistories.chart(SampleHistories.accuracy()).size(SMALL).figure(), 0, 0));

    private static byte[] png(String text) {
        return Png.of(Paper.image(CHART, SMALL.page(SMALL.across(), SMALL.down())), 96, text);
    }

    private static List<byte[]> pictures(String text) {
        return List.of(
                png(text),
                Paper.pdf(CHART, SMALL.page(SMALL.across(), SMALL.down()), text),
                Paper.svg(CHART, SMALL.page(SMALL.across(), SMALL.down()), text));
    }

    @Test
    void aTextComesBackFromEveryKindOfPicture() {
        for (byte[] picture : pictures("")) assertNull(PictureText.read(picture));
        for (byte[] picture : pictures(TEXT)) assertEquals(TEXT, PictureText.read(picture));
    }

    /** Other programs find it, too: here Java's own reader, and the one of PDFBox. */
    @Test
    void aPictureWithATextIsStillThatPicture() throws Exception {
        byte[] png = png(TEXT);
        assertEquals(600, ImageIO.read(new ByteArrayInputStream(png)).getWidth());
        var reader = ImageIO.getImageReadersByFormatName("png").next();
        reader.setInput(ImageIO.createImageInputStream(new ByteArrayInputStream(png)));
        NodeList found = ((org.w3c.dom.Element) reader.getImageMetadata(0).getAsTree("javax_imageio_png_1.0"))
                .getElementsByTagName("iTXtEntry");
        assertEquals(TEXT, found.item(0).getAttributes().getNamedItem("text").getNodeValue());
        try (PDDocument document = Loader.loadPDF(pictures(TEXT).get(1))) {
            assertEquals(1, document.getNumberOfPages());
        }
        String svg = new String(pictures(TEXT).get(2), StandardCharsets.UTF_8);
        assertEquals(
                new String(pictures("").get(2), StandardCharsets.UTF_8),
                svg.replaceFirst("(?s)<metadata.*</metadata\\s*>", ""));
    }

    @Test
    void aFileThatIsNoPictureHasNoText() {
        for (String other : List.of("{}", "<!DOCTYPE html><html><svg></svg></html>", "", "a <svg>"))
            assertNull(PictureText.read(other.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void aDamagedPictureHasNoText() {
        for (byte[] picture : pictures(TEXT))
            for (int length = 0; length < 100; length++) assertNull(PictureText.read(Arrays.copyOf(picture, length)));
        byte[] long_ = png("");
        Arrays.fill(long_, 8, 12, (byte) 0x7f); // a chunk of two gigabytes
        assertNull(PictureText.read(long_));
    }

    /** The entity would be the text of a file, and the other one would fill the memory. */
    @Test
    void anSvgIsReadWithoutWhatItNames() {
        for (String entity : List.of("SYSTEM \"file:///etc/hostname\"", "\"" + "x".repeat(100_000) + "\"")) {
            String svg = "<!DOCTYPE svg [<!ENTITY e " + entity + ">]><svg><metadata id=\"Grapevine\">a"
                    + "&e;".repeat(9) + "</metadata></svg>";
            assertNull(PictureText.read(svg.getBytes(StandardCharsets.UTF_8)));
        }
    }
}
