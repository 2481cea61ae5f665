package grapevine.charts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.charts.figure.ConfusionChart;
import grapevine.charts.figure.LabelsChart;
import grapevine.charts.figure.TopologyDrawing;
import grapevine.fixtures.ChartJson;
import grapevine.fixtures.PrintedChart;
import grapevine.fixtures.SampleHistories;
import java.awt.Color;
import java.awt.geom.Rectangle2D;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import tech.tablesaw.api.DoubleColumn;
import tech.tablesaw.api.StringColumn;
import tech.tablesaw.api.Table;
import tech.tablesaw.plotly.api.BoxPlot;
import tech.tablesaw.plotly.api.HorizontalBarPlot;
import tech.tablesaw.plotly.api.VerticalBarPlot;
import tech.tablesaw.plotly.components.Figure;
import tech.tablesaw.plotly.traces.HistogramTrace;

/** The calls that style curves work on all other charts too, or say why they cannot. */
class EveryChartTest {
    private static final String OURS = "ours $\\beta$";
    private static final Style MATH = Style.SERIF.math(true);
    private static final List<List<Integer>> SQUARE =
            List.of(List.of(1, 3), List.of(0, 2), List.of(1, 3), List.of(2, 0));
    private static final Table TABLE =
            Table.create(StringColumn.create("method", "SGD", OURS, "GT"), DoubleColumn.create("score", 1.0, 2.0, 3.0));
    private static final Chart BARS = Chart.of(VerticalBarPlot.create("", TABLE, "method", "score"));
    private static final Chart BOXES = Chart.of(BoxPlot.create("", TABLE, "method", "score"));
    private static final Chart MAP = HeatMap.byColumn(
            new HeatMap.Parameter("", List.of("SGD", OURS, "GT")),
            new HeatMap.Parameter("", List.of("ring")),
            new double[][] {{1}, {2}, {3}},
            "loss",
            false,
            List.of());

    @Test
    void namesRenameWhatStandsAlongAnAxis() {
        Chart across = Chart.of(HorizontalBarPlot.create("", TABLE, "method", "score"));
        for (Chart chart : List.of(BARS, BOXES, across, MAP)) {
            PrintedChart before = PrintedChart.of(chart), after = PrintedChart.of(chart.names("GT", "SGD", OURS));
            assertEquals(before.x("SGD"), after.x("GT"), 6);
            assertEquals(before.y("SGD"), after.y("GT"), 0.1);
        }
        Chart confusion = Chart.of(ConfusionChart.of("", new int[][] {{5, 6}, {7, 8}}, List.of("g", "h")));
        assertEquals(2, PrintedChart.of(confusion.names("gamma", "hadron")).count("hadron"));
        assertEquals(
                1,
                PrintedChart.of(Chart.of(LabelsChart.of(new int[][] {{1, 2}}, List.of("g", "h")))
                                .names("a", "b"))
                        .count("b"));
        refused(
                "names(names) needs one name for each of 2 names along the axis (g, h), all different, got a",
                () -> confusion.names("a"));
    }

    @Test
    @Tag("slow")
    void barsAndBoxesTakeTheColoursOfTheirNames() {
        for (Chart chart : List.of(BARS, BOXES))
            for (Chart painted : List.of(
                    chart.style(Style.SANS.curves("SGD", "GT").color("GT", "red")),
                    chart.colors("blue", "green", "red"),
                    chart.colors(Map.of("GT", "red")))) {
                PrintedChart printed = PrintedChart.of(painted);
                assertEquals(printed.x("GT"), printed.area("#FF0000", 0, 2000).getCenterX(), 1);
            }
        PrintedChart styled = PrintedChart.of(BARS.style(Style.SANS.curves("GT")));
        assertEquals(styled.x("GT"), styled.area("#0072B2", 0, 2000).getCenterX(), 1);
        PrintedChart alike = PrintedChart.of(BARS.colors("red"));
        assertEquals(alike.x(OURS), alike.area("#FF0000", 0, 2000).getCenterX(), 1);
    }

    @Test
    void aMethodsNameIsAFormulaAlongAnAxisAndInTheLiveChart() {
        for (Chart chart : List.of(
                MAP.style(MATH),
                BARS.style(MATH.curves(OURS)),
                BOXES.names("a", OURS, "b").style(MATH))) {
            assertEquals(1, PrintedChart.of(chart).count("ours "));
            assertTrue(chart.json().contains("ours <span style='--formula:0'>"));
            assertTrue(Chart.row(chart, BARS).json().contains("ours <span style='--formula:0'>"));
        }
        assertEquals(1, PrintedChart.of(BARS.style(MATH)).count(OURS)); // from a table, and not typed
        assertThrows(IllegalArgumentException.class, () -> MAP.style(MATH).names("a", "b", "$\\alhpa$"));
    }

    @Test
    void aCallWithoutMeaningSaysWhatToDo() {
        Chart graph = Chart.of(TopologyDrawing.of("ring", SQUARE));
        refused(
                "names(names) needs curves, or names along bars, boxes or a heat map, got \"ring\", which has none; title(text) changes its title",
                () -> graph.names("a"));
        refused(
                "colors(colors) needs curves, or bars or boxes with names, got \"loss\", whose colours are fixed; leave the call out",
                () -> MAP.colors("red"));
    }

    @Test
    void aFilmsStillPictureTakesASizeALegendAndASubtitle() {
        Chart film = Trajectories.film(SampleHistories.accuracy(), "accuracy", List.of(List.of(1), List.of(0)))
                .subtitle("two clients")
                .panel(0, p -> p.legend(Legend.NONE))
                .size(Size.inches(3.3, 3.3));
        PrintedChart printed = PrintedChart.of(film);
        assertEquals(356, printed.page().getHeight(), 0.5);
        assertEquals(8, printed.lines().get(printed.lines().size() - 1).points(), 0.05);
        assertEquals(
                List.of(1L, 1L, 0L),
                Stream.of("round 2", "two clients", "client 0")
                        .map(printed::count)
                        .toList());
        assertTrue(film.json().contains("two clients") && film.json().contains("\"frames\""));
    }

    @Test
    void aGraphStaysRound() {
        Chart graph = Chart.of(TopologyDrawing.of("", SQUARE));
        for (Chart chart :
                List.of(graph.size(Size.ONE_COLUMN), Chart.row(graph, MAP).size(Size.inches(4, 4)))) {
            Rectangle2D ring = PrintedChart.of(chart).area("#DCEBF7", 0, chart.width() == 356 ? 356 : 170);
            assertEquals(ring.getWidth(), ring.getHeight(), 1.5);
        }
        PrintedChart numbered = PrintedChart.of(graph.size(Size.ONE_COLUMN));
        Rectangle2D discs = numbered.area("#DCEBF7", 0, 356);
        assertEquals(discs.getCenterX(), numbered.x("0"), 1);
        assertEquals(numbered.y("2") - numbered.y("0"), numbered.x("1") - numbered.x("3"), 1);
        assertEquals(
                "x2",
                Chart.row(MAP, graph).figure().at("/layout/yaxis2/scaleanchor").asText());
    }

    @Test
    void aLongLegendMakesTheFigureHigherAndNotThePlotLower() {
        Chart chart = Curves.of(SampleHistories.two(), "accuracy", "rounds")
                .names("a long name ".repeat(8), "another long name ".repeat(4))
                .y(y -> y.range(0, 1).ticks(0, 1));
        for (Chart any : List.of(chart, Chart.row(chart, chart))) {
            PrintedChart printed = PrintedChart.of(any.x(x -> x.ticks(2)).size(Size.ONE_COLUMN));
            assertTrue(printed.y("0") - printed.y("1") > 0.95 * 108, "an inch has 108 pixels");
        }
    }

    @Test
    void theNumbersOfAnAxisHaveEqualDecimals() {
        Chart chart = SampleHistories.chart(SampleHistories.of("loss", new double[] {0.72}, new double[] {0.88}))
                .size(Size.ONE_COLUMN);
        for (Chart any : List.of(chart, chart.y(y -> y.log()), chart.y(y -> y.ticks(0.75, 0.8))))
            assertEquals(1, PrintedChart.of(any).count("0.80"));
        assertTrue(chart.json().contains("{\"value\":\".2f\",\"dtickrange\":[0.009,0.06]}"));
    }

    @Test
    void aLiveBoxPlotHasNoLegendAndBinsHaveEdges() throws Exception {
        assertFalse(ChartJson.parse(BOXES.json()).at("/layout/showlegend").asBoolean(true));
        double[] numbers = {10.5, 11.5, 12.5};
        PrintedChart printed = PrintedChart.of(
                Chart.of(new Figure(HistogramTrace.builder(numbers).nBinsX(3).build()))
                        .x(x -> x.ticks(11)));
        int edge = (int) (2 * printed.x("11")), darkest = 255;
        for (int x = edge - 2; x <= edge + 2; x++)
            darkest = Math.min(darkest, new Color(printed.image().getRGB(x, 400)).getBlue());
        assertTrue(darkest < 130, "the bars have a blue of 178, and their edge " + darkest);
    }

    private static void refused(String message, Executable call) {
        assertEquals(message, assertThrows(IllegalArgumentException.class, call).getMessage());
    }
}
