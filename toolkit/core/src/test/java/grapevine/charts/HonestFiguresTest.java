package grapevine.charts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.charts.figure.Words;
import grapevine.charts.json.JsonNode;
import grapevine.charts.render.Palette;
import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.fixtures.PrintedChart;
import grapevine.fixtures.SampleHistories;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tech.tablesaw.plotly.components.Figure;
import tech.tablesaw.plotly.traces.HistogramTrace;

/** A figure shows no number that was not measured, and ignores no call in silence. */
class HonestFiguresTest {
    private static final Chart CHART = Curves.of(SampleHistories.two(), "accuracy", "rounds");

    @TempDir
    private Path folder;

    /** What saving a chart as a PDF and as an SVG prints. */
    private String warnings(Chart chart) {
        PrintStream before = System.err;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setErr(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            chart.save(folder.resolve("a.pdf"));
            chart.save(folder.resolve("a.svg"));
        } finally {
            System.setErr(before);
        }
        return printed.toString(StandardCharsets.UTF_8).strip();
    }

    @Test
    void aLogarithmicAxisIsRefusedForAHistogramThatWouldLoseNegativeNumbers() {
        Chart chart = Chart.of(tech.tablesaw.plotly.api.Histogram.create("", new double[] {-5, 1, 10, 100}));
        assertEquals(
                "log() needs a histogram without negative numbers, got some; leave them out, or use linear()",
                assertThrows(IllegalArgumentException.class, () -> chart.x(x -> x.log()))
                        .getMessage());
    }

    @Test
    void twoPaleBandsKeepTheirColoursInANotebook() {
        BufferedImage image = new BufferedImage(100, 20, BufferedImage.TYPE_INT_RGB);
        int orange = 0xFFF8E5D6, yellow = 0xFFFBF0D6;
        for (int i = 0; i < 2000; i++) image.setRGB(i % 100, i / 100, i < 1200 ? orange : yellow);
        BufferedImage reduced = Palette.reduce(image);
        assertEquals(List.of(orange, yellow), List.of(reduced.getRGB(0, 0), reduced.getRGB(99, 19)));
    }

    @Test
    void curvesWithoutMarkersAreNamedOnceInWhicheverOrderPanelsHaveThem() {
        Style plain =
                Style.SANS.color("a", "black").color("b", "red").lineStyle("-").marker("");
        Chart row = Chart.row(CHART.names("a", "b"), CHART.names("b", "a")).style(plain);
        assertTrue(row.toString().endsWith("(a, b)"), row.toString());
    }

    @Test
    void noCurveLooksLikeOneThatTheStyleNames() {
        List<String> names = List.of("a", "b", "c", "d", "e");
        Map<String, History> runs = new LinkedHashMap<>();
        names.forEach(name -> runs.put(name, SampleHistories.accuracy()));
        Chart chart = Curves.of(runs, "accuracy", "rounds");
        for (String first : names)
            for (String second : names) {
                if (first.equals(second)) continue;
                List<JsonNode> curves = Words.curves(
                        chart.style(Style.SANS.curves(first, second)).figure());
                assertEquals(
                        "#0072B2",
                        curves.get(names.indexOf(first)).at("/line/color").asText());
                for (String part : List.of("/line/color", "/line/dash", "/marker/symbol"))
                    assertEquals(
                            5,
                            curves.stream()
                                    .map(curve -> curve.at(part))
                                    .distinct()
                                    .count(),
                            first + second + part);
            }
        String taken = Words.curves(chart.figure()).get(1).at("/line/color").asText();
        List<JsonNode> solid = Words.curves(
                chart.style(Style.SANS.color("a", taken).lineStyle("-")).figure());
        assertNotEquals(taken, solid.get(1).at("/line/color").asText());
        assertEquals("solid", solid.get(1).at("/line/dash").asText());
    }

    @Test
    void aTitleKeepsTheUnitInWhichRangeAndTicksAreGiven() {
        Chart bytes = Curves.of(SampleHistories.two(), "accuracy", "bytes"); // up to 12,800 bytes
        PrintedChart printed =
                PrintedChart.of(bytes.x(x -> x.title("traffic").range(0, 20).ticks(0, 12.8)));
        assertEquals(1, printed.count("traffic (kB)"));
        String color = Words.curves(bytes.figure()).get(0).at("/line/color").asText();
        assertEquals(printed.x("12.8"), printed.area(color, 0, 560).getMaxX() - 3, 1.5);
        assertEquals(1, PrintedChart.of(bytes.x(x -> x.title("kB sent"))).count("kB sent"));
        assertEquals(1, PrintedChart.of(bytes.x(x -> x.title(""))).count("kB"));
        assertEquals(
                "ticks(numbers) needs numbers in kB, the unit of this axis, got 10,000; the axis ends near 13",
                assertThrows(IllegalArgumentException.class, () -> bytes.x(x -> x.ticks(0, 10_000)))
                        .getMessage());
        History slow = new History(List.of(new Measurement(1, 20_000, 0, 9000, Map.of("loss", new double[] {1}))));
        Map.of("seconds", "a (hours)", "messages", "a (thousands)", "rounds", "a")
                .forEach((axis, title) -> assertEquals(
                        title,
                        Words.title(Curves.of(Map.of("run", slow), "loss", axis)
                                .x(x -> x.title("a"))
                                .figure()
                                .at("/layout/xaxis"))));
    }

    @Test
    void aBandOnALogarithmicAxisBeginsAtTheFirstRound() {
        JsonNode band = CHART.x(x -> x.log()).figure().at("/data/0");
        assertEquals("[1.0,2.0,2.0,1.0]", band.path("x").toString());
        assertEquals("[0.6,0.9,0.7,0.4]", band.path("y").toString());
    }

    @Test
    void rankingsShowTheirNewNamesApartFromTheirDots() {
        Chart ranks =
                Ranks.of("", "paper", List.of("first", "second"), List.of("second", "first"), SampleHistories.two());
        PrintedChart printed = PrintedChart.of(ranks.names("second", "new").size(Size.ONE_COLUMN));
        assertEquals(
                List.of(0L, 2L, 2L),
                Stream.of("first", "second", "new").map(printed::count).toList());
        assertTrue(printed.y("second") < printed.y("new")); // at the left
        for (PrintedChart.Line line : printed.lines())
            if (line.text().equals("new"))
                assertTrue(Math.abs(line.box().getBounds2D().getX() - printed.x("here")) > 8);
    }

    @Test
    void anAxisGrowsToItsTicksOrSavingNamesThoseThatAreMissing() {
        Chart wide = CHART.y(y -> y.ticks(-1, 2));
        assertEquals(1, PrintedChart.of(wide).count("−1"));
        assertEquals("", warnings(wide));
        assertEquals(
                1,
                PrintedChart.of(CHART.y(y -> y.ticks(0.5, 30)).y(y -> y.log())).count("30"));
        String advice = ". Choose fewer ticks or names, all within its range, or a larger size.";
        assertEquals(
                "The y axis of this figure has no room for the labels 2" + advice,
                warnings(CHART.y(y -> y.ticks(0, 2).range(0, 1))));
        assertEquals(
                "The x axis of this figure has no room for the labels 1" + advice,
                warnings(Chart.row(CHART, CHART).x(x -> x.ticks(0, 1, 500))));
    }

    @Test
    void aColourBarSaysWhereItIsCutOffAndCanBeRemoved() {
        double[][] cells = {{0.9}, {0.89}, {0.88}, {0.87}, {0.86}, {0.1}};
        Chart map = HeatMap.byColumn(
                new HeatMap.Parameter("", List.of("a", "b", "c", "d", "e", "f")),
                new HeatMap.Parameter("", List.of("ring")),
                cells,
                "accuracy",
                true,
                List.of());
        PrintedChart printed = PrintedChart.of(map);
        assertEquals(printed.y("−0.02"), (printed.y("0") + printed.y("≤ −0.04")) / 2, 0.5);
        assertEquals(0, PrintedChart.of(map.legend(Legend.NONE)).count("0"));
        assertEquals(
                1, PrintedChart.of(map.legend(Legend.NONE).legend(Legend.RIGHT)).count("0"));
    }

    @Test
    void aHistogramOnALogarithmicAxisKeepsTheBinThatBeginsAtZero() {
        double[] numbers = {0.2, 0.3, 0.4, 1.5, 2.5}; // 3, 1 and 1
        Chart chart = Chart.of(
                        new Figure(HistogramTrace.builder(numbers).nBinsX(3).build()))
                .x(x -> x.log());
        PrintedChart printed = PrintedChart.of(chart.y(y -> y.ticks(3)));
        assertEquals(
                printed.y("3"),
                printed.area("#0072B2", printed.x("0.5"), printed.x("0.5") + 1).getMinY(),
                1.5);
    }

    @Test
    @Tag("slow")
    void aFigureThatIsTooNarrowGetsASmallerFontAndSaysSoOnce() {
        Chart loss = SampleHistories.chart(SampleHistories.of("loss", new double[] {1}, new double[] {2}));
        Chart narrow = Chart.row(CHART, loss, CHART, loss).size(Size.inches(1.5, 2));
        double points = 12 * 72 * 1.5 / narrow.width(); // a font of 12 pixels
        assertEquals(
                String.format(
                                Locale.ROOT,
                                "This figure has a font of %.1f points instead of 8, so that its texts fit a width of 1.5 inches.",
                                points)
                        + " Choose a wider size, fewer columns, shorter names or legend(Legend.BELOW).",
                warnings(narrow));
        for (PrintedChart.Line line : PrintedChart.of(narrow).lines()) assertEquals(points, line.points(), 0.02);
        assertEquals("", warnings(narrow.size(Size.TWO_COLUMNS)));
        Chart formula = CHART.title("$" + "x + ".repeat(30) + "x$").style(Style.SERIF.math(true));
        assertTrue(formula.size(Size.ONE_COLUMN).width() > 356);
        assertEquals(356, formula.size(Size.ONE_COLUMN).title("").width());
        Chart unsized = Chart.row(formula, formula);
        assertTrue(unsized.width() > 840);
        assertEquals("", warnings(unsized));
    }
}
