package grapevine.charts;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.charts.figure.LabelsChart;
import grapevine.charts.figure.TopologyDrawing;
import grapevine.fixtures.SampleHistories;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import javax.imageio.ImageIO;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDResources;
import org.apache.pdfbox.pdmodel.font.PDFont;
import org.apache.pdfbox.pdmodel.graphics.PDXObject;
import org.apache.pdfbox.pdmodel.graphics.form.PDFormXObject;
import org.apache.pdfbox.text.PDFTextStripper;
import org.apache.pdfbox.text.TextPosition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import tech.tablesaw.api.DoubleColumn;
import tech.tablesaw.api.StringColumn;
import tech.tablesaw.plotly.components.Axis;
import tech.tablesaw.plotly.components.Figure;
import tech.tablesaw.plotly.components.Layout;
import tech.tablesaw.plotly.traces.BarTrace;
import tech.tablesaw.plotly.traces.ScatterTrace;

class PaperTest {

    private static Map<String, Chart> kinds() {
        List<List<Integer>> ring = List.of(List.of(1, 2), List.of(0, 2), List.of(0, 1));
        StringColumn names = StringColumn.create("name", "ring", "torus");
        Map<String, Chart> kinds = new LinkedHashMap<>();
        kinds.put("accuracy over rounds", Curves.of(SampleHistories.two(), "accuracy", "rounds"));
        kinds.put("client 0", Trajectories.of(SampleHistories.accuracy(), "accuracy", 2));
        kinds.put("three", Chart.of(TopologyDrawing.of("three", ring)));
        kinds.put(
                "samples per client and class",
                Chart.of(LabelsChart.of(new int[][] {{1, 2}, {3, 4}}, List.of("a", "b"))));
        kinds.put(
                "rounds to 90 %",
                Chart.of(new Figure(
                        Layout.builder("rounds to 90 %").build(),
                        BarTrace.builder(names, DoubleColumn.create("n", 3, 2)).build())));
        kinds.put("(b)", Chart.row(kinds.get("accuracy over rounds"), kinds.get("three")));
        return kinds;
    }

    @Test
    void everyKindOfChartIsAPdfWithAnEmbeddedFontAndWithoutBitmaps(@TempDir Path folder) throws Exception {
        for (Map.Entry<String, Chart> kind : kinds().entrySet())
            for (Chart chart : List.of(
                    kind.getValue(), kind.getValue().title(kind.getKey()).size(Size.ONE_COLUMN)))
                try (PDDocument pdf =
                        Loader.loadPDF(chart.save(folder.resolve("a.pdf")).toFile())) {
                    String text = new PDFTextStripper().getText(pdf);
                    assertTrue(text.contains(kind.getKey()), kind.getKey() + " is not in " + text);
                    TreeSet<String> parts = new TreeSet<>();
                    collect(pdf.getPage(0).getResources(), parts);
                    assertEquals("[embedded font]", parts.toString());
                }
    }

    /** What a page is made of, besides lines and areas. */
    private static void collect(PDResources resources, TreeSet<String> parts) throws Exception {
        for (COSName name : resources.getFontNames()) {
            PDFont font = resources.getFont(name);
            parts.add(font.isEmbedded() ? "embedded font" : font.getName());
        }
        for (COSName name : resources.getXObjectNames()) {
            PDXObject part = resources.getXObject(name);
            if (part instanceof PDFormXObject form) collect(form.getResources(), parts);
            else parts.add("bitmap");
        }
    }

    @Test
    void aChartIsAsLargeAsItsSizeSays(@TempDir Path folder) throws Exception {
        Chart chart = SampleHistories.chart(SampleHistories.accuracy())
                .size(Size.inches(3.3, 2.3).dpi(600));
        try (PDDocument pdf = Loader.loadPDF(chart.save(folder.resolve("a.pdf")).toFile())) {
            PDPage page = pdf.getPage(0);
            assertEquals(3.3 * 72, page.getMediaBox().getWidth(), 1e-3);
            assertEquals(2.3 * 72, page.getMediaBox().getHeight(), 1e-3);
        }
        assertTrue(Files.readString(chart.save(folder.resolve("a.svg"))).contains("width=\"3.3in\""));
        BufferedImage image = ImageIO.read(new ByteArrayInputStream(chart.png()));
        assertEquals(1980, image.getWidth());
        assertEquals(1380, image.getHeight());
        assertEquals(Size.inches(2, 4), Size.centimetres(5.08, 10.16));
    }

    @Test
    void lettersHaveTheSizeThatWasAskedFor(@TempDir Path folder) throws Exception {
        Chart chart = SampleHistories.chart(SampleHistories.accuracy()).size(Size.ONE_COLUMN.fontSize(9));
        TreeSet<Long> sizes = new TreeSet<>();
        try (PDDocument pdf = Loader.loadPDF(chart.save(folder.resolve("a.pdf")).toFile())) {
            new PDFTextStripper() {
                @Override
                protected void processTextPosition(TextPosition letter) {
                    sizes.add(Math.round(10
                            * Math.hypot(
                                    letter.getTextMatrix().getScaleY(),
                                    letter.getTextMatrix().getShearY())));
                }
            }.getText(pdf);
        }
        assertEquals("[90]", sizes.toString());
    }

    @Test
    void cellsTooSmallForTheirNumbersHaveNone() {
        Chart few = Chart.of(LabelsChart.of(new int[8][10], List.of("0123456789".split("")))),
                many = Chart.of(LabelsChart.of(new int[40][10], List.of("0123456789".split(""))));
        assertEquals(
                80, few.size(Size.ONE_COLUMN).figure().at("/layout/annotations").size());
        assertEquals(
                0, many.size(Size.ONE_COLUMN).figure().at("/layout/annotations").size());
    }

    @Test
    void aFigureWithoutAxesNeedsNoDiscs() {
        Layout hidden = Layout.builder("dots")
                .xAxis(Axis.builder().visible(false).build())
                .build();
        double[] places = {1, 2};
        Chart chart =
                Chart.of(new Figure(hidden, ScatterTrace.builder(places, places).build()));
        assertEquals(356, chart.size(Size.ONE_COLUMN).width());
    }

    @Test
    @Tag("slow")
    void aChartOfManyCurvesMayBeHigherThanAnyPaper() throws Exception {
        Layout high = Layout.builder("high").width(300).height(12_000).build();
        double[] places = {1, 2};
        Chart chart =
                Chart.of(new Figure(high, ScatterTrace.builder(places, places).build()));
        BufferedImage image = ImageIO.read(new ByteArrayInputStream(chart.png()));
        assertEquals(List.of(600, 24_000), List.of(image.getWidth(), image.getHeight()));
    }

    @Test
    void aPngSaysHowLargeItIsOnPaper() {
        byte[] png = SampleHistories.chart(SampleHistories.accuracy())
                .size(Size.ONE_COLUMN)
                .png();
        String text = new String(png, StandardCharsets.ISO_8859_1);
        int dots = text.indexOf("pHYs") + 4;
        assertEquals(11811, (png[dots + 2] & 255) << 8 | png[dots + 3] & 255); // 300 per inch, in dots per metre
    }

    @Test
    void theTextOfAnSvgIsText(@TempDir Path folder) throws Exception {
        String svg = Files.readString(
                SampleHistories.chart(SampleHistories.accuracy()).save(folder.resolve("a.svg")));
        assertTrue(svg.contains(">accuracy over rounds</text"));
        assertTrue(!svg.contains("<image"));
    }

    @Test
    void theSameChartIsTheSameFile(@TempDir Path folder) throws Exception {
        for (String name : List.of("a.pdf", "a.svg", "a.png"))
            assertArrayEquals(
                    Files.readAllBytes(
                            SampleHistories.chart(SampleHistories.accuracy()).save(folder.resolve(name))),
                    Files.readAllBytes(
                            SampleHistories.chart(SampleHistories.accuracy()).save(folder.resolve(name))),
                    name);
    }

    @Test
    void sizesThatCannotBeAreRefused() {
        refused(
                "inches(width, height) needs a width and a height from 1.2 to 50.0, got 0.0 and 2.0; "
                        + "Size.ONE_COLUMN suits a paper",
                () -> Size.inches(0, 2));
        refused(
                "centimetres(width, height) needs a width and a height from 3.048 to 127.0, got 8.0 and NaN; "
                        + "Size.ONE_COLUMN suits a paper",
                () -> Size.centimetres(8, Double.NaN));
        refused(
                "fontSize(points) needs 1 to 16.5 points in 3.3 by 2.3 inches, got NaN; fontSize(8) suits a paper",
                () -> Size.ONE_COLUMN.fontSize(Double.NaN));
        refused(
                "new Size(width, height, letters, dots) needs numbers above 0, got 3.0, 2.0, 8.0, 0; "
                        + "Size.ONE_COLUMN suits a paper",
                () -> new Size(3, 2, 8, 0));
        refused(
                "dpi(perInch) needs 1 to 6060 in 3.3 by 2.3 inches, got 0; dpi(300) suits a paper",
                () -> Size.ONE_COLUMN.dpi(0));
    }

    private static void refused(String message, Executable call) {
        assertEquals(message, assertThrows(IllegalArgumentException.class, call).getMessage());
    }
}
