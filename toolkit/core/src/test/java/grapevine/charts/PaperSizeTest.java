package grapevine.charts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.charts.figure.ChartNotes;
import grapevine.charts.figure.FigureBuilder;
import grapevine.charts.figure.StrictJson;
import grapevine.charts.figure.TopologyDrawing;
import grapevine.charts.figure.Words;
import grapevine.charts.json.JsonNode;
import grapevine.charts.render.PageLayout;
import grapevine.charts.render.PointLabels;
import grapevine.fixtures.PrintedChart;
import grapevine.fixtures.SampleHistories;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tech.tablesaw.api.IntColumn;
import tech.tablesaw.api.StringColumn;
import tech.tablesaw.api.Table;
import tech.tablesaw.plotly.components.Figure;
import tech.tablesaw.plotly.components.Layout;
import tech.tablesaw.plotly.traces.ScatterTrace;

/** A paper's size gives a paper's figure. */
class PaperSizeTest {
    private static final Chart CURVES = Curves.of(SampleHistories.two(), "accuracy", "rounds");

    /** Three lines through these heights at 0, 1, ..., for the values of a factor. */
    private static Chart lines(String factor, double... heights) {
        FigureBuilder plot = new FigureBuilder("loss against x: digits", 720, 420);
        Map<String, String> names = new LinkedHashMap<>();
        for (String value : List.of("0.01", "0.03", "0.3")) {
            List<double[]> points = new ArrayList<>();
            for (double height : heights) points.add(new double[] {points.size(), height});
            plot.points(factor + " = " + value, FigureBuilder.LINES, points);
            names.put(factor + " = " + value, value);
        }
        plot.axis("x", "x");
        plot.layout.put("showlegend", true);
        Words.legendTitle(plot.figure, factor, names);
        return Chart.of(plot.figure);
    }

    private static List<String> texts(Chart chart) {
        JsonNode layout = chart.figure().path("layout");
        return List.of(Words.title(layout), Words.subtitle(layout));
    }

    private static List<String> legend(Chart chart) {
        return Words.curves(chart.figure()).stream()
                .map(curve -> curve.path("name").asText())
                .toList();
    }

    private static String corner(Chart chart) {
        JsonNode legend = chart.figure().at("/layout/legend");
        return (legend.path("yanchor").asText() + " " + legend.path("xanchor").asText()).strip();
    }

    @Test
    void theDefaultTitleAndSubtitleGoToTheCaptionButStayOnASlide() {
        for (Size size : List.of(Size.ONE_COLUMN, Size.TWO_COLUMNS.dpi(600), Size.centimetres(8, 6))) {
            Chart paper = CURVES.size(size);
            assertEquals(List.of("", ""), texts(paper));
            assertEquals("accuracy over rounds; mean and range", paper.caption());
            assertEquals("accuracy over rounds", paper.title());
            assertEquals(texts(CURVES), texts(paper.size(Size.SLIDE.fontSize(20))));
        }
    }

    @Test
    void theUsersTextsAndNotesThatLimitTheResultStay() {
        Size size = Size.ONE_COLUMN;
        assertEquals(List.of("mine", ""), texts(CURVES.title("mine").size(size)));
        assertEquals(
                texts(CURVES), texts(CURVES.size(size).title(CURVES.title()).subtitle("mean and range")));
        Figure own = new Figure(
                Layout.builder("mine").build(),
                ScatterTrace.builder(new double[] {0, 1}, new double[] {0, 1}).build());
        assertEquals(List.of("mine", ""), texts(Chart.of(own).size(size)));
        Chart limited = ChartNotes.add(CURVES, List.of("2 of 6 seeds"))
                .changeEach(figure -> Words.addLimit(figure.withObject("/layout"), "1 client crashed"));
        assertEquals(List.of("", "1 client crashed; 2 of 6 seeds"), texts(limited.size(size)));
    }

    @Test
    void panelsKeepTheirTitlesUnlessTheseRepeatTheAxes() {
        Chart graph = Chart.of(TopologyDrawing.of("pair", List.of(List.of(1), List.of(0))));
        Chart row = Chart.row(lines("drop", 0, 1), CURVES.title("loss over rounds"), graph)
                .defaultTitle("all")
                .size(Size.TWO_COLUMNS);
        assertEquals(
                List.of("(a)", "(b) loss over rounds", "(c) pair"),
                row.figure().at("/layout/annotations").findValuesAsText("text"));
        assertEquals("all; (b) mean and range", row.caption());
        assertTrue(row.title("mine").json().contains("\"mine\""));
    }

    @Test
    void theLegendNamesItsFactorOnceWhileCallsTakeTheLongNames() {
        Chart paper = lines("share sent", 0, 1).size(Size.ONE_COLUMN).colors(Map.of("share sent = 0.3", "#FF0000"));
        assertEquals(List.of("0.01", "0.03", "0.3"), legend(paper));
        assertEquals("#FF0000", paper.figure().at("/data/2/line/color").asText());
        for (Chart chart : List.of(paper, Chart.row(paper, paper).size(Size.TWO_COLUMNS))) {
            assertEquals(1, PrintedChart.of(chart).count("share sent"));
            assertEquals(
                    "share sent",
                    StrictJson.read(chart.json())
                            .at("/layout/legend/title/text")
                            .asText());
        }
        assertFalse(paper.names("a", "b", "c").json().contains("legendTitle"));
        assertTrue(legend(Chart.row(paper, lines("drop", 0, 1)).size(Size.TWO_COLUMNS)).stream()
                .allMatch(name -> name.contains(" = ")));
    }

    @Test
    void theLegendTakesAFreeCornerOrStandsOutsideAndTheDataFillTheHeight() {
        Chart rising = lines("drop", 0, 1), falling = lines("drop", 1, 0), full = lines("drop", 0, 1, 0, 1, 0, 1, 0, 1);
        assertEquals("top left", corner(rising.size(Size.ONE_COLUMN)));
        assertEquals("top right", corner(falling.size(Size.ONE_COLUMN)));
        assertEquals("", corner(full.size(Size.ONE_COLUMN)));
        assertEquals("top right", corner(rising.size(Size.ONE_COLUMN).legend(Legend.TOP_RIGHT)));
        for (Chart chart : List.of(rising, full)) {
            Chart paper = chart.size(Size.ONE_COLUMN);
            assertTrue(PageLayout.of(paper.figure()).plot().getHeight() > 0.75 * paper.height());
        }
        JsonNode row = Chart.row(full, rising).size(Size.TWO_COLUMNS).figure().path("layout");
        assertEquals(row.at("/xaxis2/domain/0").asDouble(), row.at("/legend/x").asDouble(), 0.02);
    }

    @Test
    void aNamedSizeGrowsWithTheRowsAndAGivenOneDoesNot() {
        Chart grid = Chart.grid(2, CURVES, CURVES, CURVES, CURVES);
        assertEquals(
                Size.TWO_COLUMNS.down(),
                Chart.row(CURVES, CURVES).size(Size.TWO_COLUMNS).height());
        assertTrue(grid.size(Size.TWO_COLUMNS).height() > 1.6 * Size.TWO_COLUMNS.down());
        assertEquals(Size.inches(6.9, 3).down(), grid.size(Size.inches(6.9, 3)).height());
    }

    private static List<String> warnings(Plot plot) {
        return new Export(Size.ONE_COLUMN, Double.NaN, Export.NOWHERE)
                .warnings(ChartLayout.of(plot.chart().plots().getFirst(), Size.ONE_COLUMN), 1, 1);
    }

    private static Table sites(int count) {
        return Table.create(
                StringColumn.create("site", IntStream.range(0, count).mapToObj(i -> "S" + (7 * i + 3))),
                IntColumn.indexColumn("gain", count, 0));
    }

    @Test
    void aFigureKeepsItsSizeAndAllNamesOrSaysWhatDoesNotFit() {
        assertEquals(List.of(), warnings(Plot.of(sites(8), "gain", "site")));
        for (Plot plot : List.of(Plot.of(sites(45), "gain", "site"), Plot.of(sites(45), "site", "gain"))) {
            assertEquals(
                    45,
                    PrintedChart.of(plot.chart().size(Size.ONE_COLUMN)).lines().stream()
                            .filter(line -> line.text().matches("S\\d+"))
                            .count());
            assertTrue(warnings(plot).getFirst().matches("This figure (is .* high instead of 2.30|has a font of).*"));
        }
        assertTrue(warnings(Plot.of(sites(150), "site", "gain")).getFirst().contains("no room for the labels S10, "));
    }

    @Test
    void aLongLegendStandsInColumns() {
        Plot curves = Plot.of("s0", new int[] {0, 1}, new int[] {0, 1});
        for (int i = 1; i < 100; i++) curves = curves.and("s" + i, new int[] {0, 1}, new int[] {i, i + 1});
        assertTrue(curves.chart().size(Size.ONE_COLUMN).height() < 2 * Size.ONE_COLUMN.down());
    }

    @Test
    void aCurveThatAStyleDoesNotNameTakesOtherDashesThanThoseItNames() {
        Chart chart = Plot.of("one", new int[] {0, 1}, new int[] {0, 1})
                .and("two", new int[] {0, 1}, new int[] {1, 2})
                .chart()
                .style(Style.SERIF.lineStyle("one", "--"));
        List<String> dashes = Words.curves(chart.figure()).stream()
                .map(curve -> curve.at("/line/dash").asText())
                .toList();
        assertEquals(1, Collections.frequency(dashes, "dash"), dashes.toString());
    }

    @Test
    void labelsThatWouldOverlapAreLeftOutWithAWarning() {
        FigureBuilder plot = new FigureBuilder("", 720, 420);
        List<double[]> dots = new ArrayList<>(List.of(new double[] {-30, -30}, new double[] {50, 50}));
        for (int i = 0; i < 20; i++) {
            dots.add(new double[] {i, i});
            PointLabels.mark(plot.note(i, i, "n = v" + i, 11), 3);
        }
        plot.points("", FigureBuilder.DOTS, dots);
        Chart chart = Chart.of(plot.figure).size(Size.ONE_COLUMN);
        List<PrintedChart.Line> labels = PrintedChart.of(chart).lines().stream()
                .filter(line -> line.text().contains("v"))
                .toList();
        for (PrintedChart.Line label : labels) {
            Rectangle2D box = label.box().getBounds2D();
            assertEquals(
                    1,
                    labels.stream().filter(other -> other.box().intersects(box)).count());
        }
        assertTrue(labels.size() > 2
                && labels.stream().allMatch(label -> label.text().startsWith("v")));
        assertEquals(List.of("", "labels: n"), texts(chart));
        List<String> warnings = new Export(Size.ONE_COLUMN, Double.NaN, Export.NOWHERE)
                .warnings(ChartLayout.of(chart.plots().get(0), Size.ONE_COLUMN), 1, 1);
        assertTrue(
                warnings.get(0)
                        .startsWith("This figure has no room for the labels of " + (20 - labels.size()) + " dots"),
                warnings.toString());
    }
}
