package grapevine.charts;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.charts.figure.Words;
import grapevine.charts.json.JsonNode;
import grapevine.charts.render.PictureText;
import grapevine.core.History;
import grapevine.fixtures.ChartJson;
import grapevine.fixtures.PrintedChart;
import grapevine.fixtures.SampleHistories;
import java.awt.geom.Rectangle2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.imageio.ImageIO;
import org.apache.fontbox.ttf.TTFParser;
import org.apache.fontbox.ttf.TrueTypeFont;
import org.apache.pdfbox.io.RandomAccessReadBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

class StyleTest {
    private static final Chart CHART = Curves.of(SampleHistories.two(), "accuracy", "rounds");

    @TempDir
    private Path folder;

    /** Horizontal lines at 1, 2, ... of a hundred points each. */
    private static Chart level(String... names) {
        Map<String, History> runs = new LinkedHashMap<>();
        for (String name : names) {
            double[][] rows = new double[100][];
            Arrays.fill(rows, new double[] {runs.size() + 1});
            runs.put(name, SampleHistories.of("loss", rows));
        }
        return Curves.of(runs, "loss", "rounds");
    }

    private static JsonNode curve(Chart chart, String name) {
        return Words.curves(chart.figure()).stream()
                .filter(trace -> trace.path("name").asText().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void theFontIsEmbeddedInPdfAndSvgAndNamedInTheLiveChart() throws Exception {
        assertEquals(Set.of("DejaVuSans"), PrintedChart.of(CHART).fonts());
        Chart serif = CHART.style(Style.SERIF);
        assertEquals(Set.of("LiberationSerif"), PrintedChart.of(serif).fonts());
        assertTrue(serif.json().contains("\"family\":\"Liberation Serif, Times New Roman"));
        Matcher font = Pattern.compile("font-family:Liberation Serif;src:url\\(data:font/ttf;base64,([^)]*)")
                .matcher(Files.readString(serif.save(folder.resolve("a.svg"))));
        assertTrue(font.find());
        try (TrueTypeFont subset = new TTFParser()
                .parse(new RandomAccessReadBuffer(Base64.getDecoder().decode(font.group(1))))) {
            assertNotEquals(0, subset.getUnicodeCmapLookup().getGlyphId('y'));
            assertEquals(0, subset.getUnicodeCmapLookup().getGlyphId('Q'));
        }
    }

    @Test
    void aSignThatTheSerifFontLacksComesFromTheOtherOne() {
        PrintedChart printed = PrintedChart.of(CHART.title("a ★").style(Style.SERIF));
        assertEquals(Set.of("DejaVuSans", "LiberationSerif"), printed.fonts());
        assertEquals(1, printed.count("★"));
    }

    @Test
    void thePngShowsWhatAnotherProgramMakesOfThePdf() throws Exception {
        Chart chart =
                CHART.title("rate $\\eta_t^2$").style(Style.SERIF.math(true).lineWidth(3));
        BufferedImage png = ImageIO.read(new ByteArrayInputStream(chart.png())),
                pdf = PrintedChart.of(chart).image();
        for (int x = 0; x + 16 < png.getWidth(); x += 16)
            for (int y = 0; y + 16 < png.getHeight(); y += 16)
                assertEquals(brightness(pdf, x, y), brightness(png, x, y), 20, x + ", " + y);
    }

    private static double brightness(BufferedImage image, int x, int y) {
        return Arrays.stream(image.getRGB(x, y, 16, 16, null, 0, 16))
                .map(rgb -> rgb >> 8 & 255)
                .average()
                .orElseThrow();
    }

    @Test
    void aLineIsAsWideAsItsStyleSaysInWhicheverOrder() {
        Style solid = Style.SANS.lineStyle("-").color("ours", "red").color("other", "blue");
        for (Style style : List.of(
                solid.lineWidth(2).lineWidth("ours", 4),
                solid.lineWidth("ours", 4).lineWidth(2))) {
            PrintedChart printed = PrintedChart.of(level("other", "ours").style(style));
            assertEquals(6, printed.area("#FF0000", 200, 300).getHeight(), 0.5); // 12 pixels are 8 points
            assertEquals(3, printed.area("#0000FF", 200, 300).getHeight(), 0.5);
        }
    }

    /** How often a colour begins along the horizontal line at a height. */
    private static int stretches(PrintedChart printed, int rgb, double y) {
        BufferedImage image = printed.image();
        int count = 0, row = (int) (2 * y);
        for (int x = 1; x < image.getWidth(); x++)
            if ((image.getRGB(x, row) & 0xFFFFFF) == rgb && (image.getRGB(x - 1, row) & 0xFFFFFF) != rgb) count++;
        return count;
    }

    @Test
    void aLongCurveGetsItsDashesAndADozenMarkers() {
        Style red = Style.SANS.color("ours", "red");
        PrintedChart solid = PrintedChart.of(level("ours").style(red));
        double y = solid.area("#FF0000", 200, 300).getCenterY();
        assertEquals(1, stretches(solid, 0xFF0000, y));
        double length = solid.area("#FF0000", 0, 720).getWidth();
        assertEquals(length / 15, stretches(PrintedChart.of(level("ours").style(red.lineStyle("--"))), 0xFF0000, y), 1);
        Chart marked = level("ours").style(red.marker("ours", "s").markerSize(8));
        assertEquals(12, stretches(PrintedChart.of(marked), 0xFF0000, y + 4));
        assertEquals("square", curve(marked, "ours").at("/marker/symbol").asText());
        assertEquals(
                "lines",
                curve(CHART.style(Style.SANS.marker("")), "first").path("mode").asText());
    }

    @Test
    void aCurveKeepsItsLookWhicheverOthersAChartShows() {
        Style paper = Style.SERIF.curves("SGD", "GT", "ours");
        Chart all = level("SGD", "GT", "ours"), two = level("ours", "SGD");
        assertNotEquals(curve(all, "ours").path("line"), curve(two, "ours").path("line"));
        for (String part : List.of("line", "marker")) {
            assertEquals(
                    curve(all.style(paper), "ours").path(part),
                    curve(two.style(paper), "ours").path(part));
            assertNotEquals(
                    curve(all.style(paper), "ours").path(part),
                    curve(all.style(paper), "GT").path(part));
        }
        assertEquals(1, PrintedChart.of(Chart.row(all, two).style(paper)).count("ours")); // without letters
    }

    @Test
    void theGridCanBeLeftOut() {
        for (boolean grid : List.of(true, false)) {
            Chart chart = level("a").style(Style.SANS.grid(grid));
            PrintedChart printed = PrintedChart.of(chart);
            assertEquals(grid, printed.image().getRGB((int) (2 * printed.x("20")), 200) != -1);
            assertEquals(
                    grid ? "#E4E4E4" : "rgba(0,0,0,0)",
                    chart.figure().at("/layout/xaxis/gridcolor").asText());
        }
    }

    @Test
    void theFontSizeOfAStyleHoldsAtEverySize() {
        Style nine = Style.SERIF.fontSize(9);
        Chart row = Chart.row(CHART, CHART);
        for (Chart chart : List.of(
                CHART.style(nine).size(Size.ONE_COLUMN),
                CHART.size(Size.TWO_COLUMNS).style(nine),
                row.style(nine).size(Size.TWO_COLUMNS)))
            for (PrintedChart.Line line : PrintedChart.of(chart).lines()) assertEquals(9, line.points(), 0.05);
    }

    @Test
    void ticksStandAtTheChosenNumbers() throws Exception {
        Chart chart = level("a").x(x -> x.ticks(75, 0, 25, 1000).range(0, 99));
        PrintedChart printed = PrintedChart.of(chart);
        assertEquals(1 / 3.0, (printed.x("25") - printed.x("0")) / (printed.x("75") - printed.x("0")), 1e-3);
        assertEquals(0, printed.count("50") + printed.count("20") + printed.count("1000"));
        assertEquals(
                "[\"0\",\"25\",\"75\"]",
                ChartJson.parse(chart.json()).at("/layout/xaxis/ticktext").toString());
    }

    @Test
    void aLogarithmicAxisFitsItsNumbersAndHasATickAtEveryDigit() {
        Chart chart = SampleHistories.chart(SampleHistories.of("loss", new double[] {4}, new double[] {0.4}))
                .y(y -> y.log())
                .style(Style.SANS.color("D-SGD", "red"));
        PrintedChart printed = PrintedChart.of(chart);
        assertTrue(printed.area("#FF0000", 0, 720).getHeight() > 0.7 * chart.height());
        Rectangle2D one = printed.box("1");
        double decade = (printed.y("1") - printed.y("2")) / Math.log10(2);
        List<Double> ticks = new ArrayList<>();
        int x = (int) (2 * (one.getMaxX() + 6.5));
        BufferedImage image = printed.image();
        for (int y = 90; y < 730; y++)
            if ((image.getRGB(x, y) & 255) < 128 && (image.getRGB(x, y - 1) & 255) >= 128)
                ticks.add(Math.pow(10, (one.getCenterY() - y / 2.0) / decade));
        assertArrayEquals(
                new double[] {4, 3, 2, 1, 0.9, 0.8, 0.7, 0.6, 0.5, 0.4},
                ticks.stream().mapToDouble(tick -> tick).toArray(),
                0.06);
        assertTrue(chart.json().contains("\"minor\":{\"ticks\":\"outside\",\"dtick\":\"D1\"}"));
    }

    @Test
    void aStyledFigureOfPanelsKeepsItsOrigin() throws Exception {
        Chart panel = CHART.from(() -> "the runs");
        Chart row = Chart.row(panel, panel)
                .style(Style.SERIF)
                .title("a")
                .panel(1, p -> p.title("b"))
                .size(Size.TWO_COLUMNS);
        for (String name : List.of("a.pdf", "a.svg", "a.png"))
            assertEquals("the runs", PictureText.read(Files.readAllBytes(row.save(folder.resolve(name)))));
        Chart mixed = row.panel(1, p -> CHART.from(() -> "other runs"));
        assertFalse(Files.readString(mixed.save(folder.resolve("b.svg"))).contains("the runs"));
    }

    @Test
    void aStylePrintsItsCallsAndRefusesWhatCannotBe() {
        assertEquals(
                "Style.SERIF.grid(false).lineWidth(\"ours\", 2.0)",
                Style.SERIF.grid(false).lineWidth("ours", 2).toString());
        refused(
                "lineWidth(points) needs more than 0 and at most 20 points, got NaN",
                () -> Style.SANS.lineWidth(Double.NaN));
        refused(
                "marker(...) needs one of \"o\", \"s\", \"D\", \"^\", \"v\", \"+\", \"x\", \"\", got \"*\"",
                () -> Style.SANS.marker("a", "*"));
        refused("curves(names) needs one or more names, all different, got [a, a]", () -> Style.SANS.curves("a", "a"));
        refused("lineStyle(curve, ...) needs the name of a curve, got null", () -> Style.SANS.lineStyle(null, ":"));
        refused(
                "fontSize(points) needs 1 to 72 points, got 0.0; fontSize(8) suits a paper",
                () -> Style.SANS.fontSize(0));
        refused(
                "ticks(numbers) needs finite numbers, got [NaN]; ticks(0, 50, 100)",
                () -> CHART.x(x -> x.ticks(Double.NaN)));
    }

    private static void refused(String message, Executable call) {
        assertEquals(message, assertThrows(IllegalArgumentException.class, call).getMessage());
    }
}
