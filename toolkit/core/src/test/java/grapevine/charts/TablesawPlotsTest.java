package grapevine.charts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.charts.json.JsonNode;
import grapevine.fixtures.PrintedChart;
import java.awt.geom.Rectangle2D;
import org.junit.jupiter.api.Test;
import tech.tablesaw.plotly.components.Axis;
import tech.tablesaw.plotly.components.Figure;
import tech.tablesaw.plotly.components.Layout;
import tech.tablesaw.plotly.traces.BarTrace;
import tech.tablesaw.plotly.traces.BoxTrace;
import tech.tablesaw.plotly.traces.HistogramTrace;
import tech.tablesaw.plotly.traces.ScatterTrace;

/** Histograms, box plots, horizontal bars and second axes on paper, measured along their own ticks. */
class TablesawPlotsTest {
    private static final String BLUE = "#0072B2", ORANGE = "#E69F00";

    private static double top(PrintedChart printed, double x) {
        return printed.area(BLUE, x, x + 1).getMinY();
    }

    @Test
    void aHistogramCountsTheNumbersOfEachBin() {
        double[] numbers = {10.1, 10.5, 10.9, 11, 12.2, 12.7}; // 3, 1 and 2 from 10 to 13
        Chart chart =
                Chart.of(new Figure(HistogramTrace.builder(numbers).nBinsX(3).build()));
        assertEquals(
                "{\"start\":10.0,\"end\":13.0,\"size\":1.0}",
                chart.figure().at("/data/0/xbins").toString());
        PrintedChart printed = PrintedChart.of(chart);
        assertEquals(printed.y("3.0"), top(printed, printed.x("10.5")), 1.5);
        assertEquals(printed.y("1.0"), top(printed, printed.x("11.5")), 1.5);
        assertEquals(printed.y("2.0"), top(printed, printed.x("12.5")), 1.5);
        assertEquals(printed.x("13.0"), printed.area(BLUE, 0, 720).getMaxX(), 1);
        PrintedChart shares = PrintedChart.of(Chart.of(new Figure(HistogramTrace.builder(numbers)
                .nBinsX(3)
                .histNorm(HistogramTrace.HistNorm.PERCENT)
                .build())));
        assertEquals(shares.y("50"), top(shares, shares.x("10.5")), 1.5);
    }

    @Test
    void aBoxSpansTheQuartilesAndItsWhiskersLeaveOutAnOutlier() {
        double[] numbers = {1, 3, 4, 5, 6, 14}; // numpy.quantile(..., [0.25, 0.75], method="hazen") is 3 and 6
        Object[] group = {"a", "a", "a", "a", "a", "a"};
        Chart chart =
                Chart.of(new Figure(BoxTrace.builder(group, numbers).build())).y(y -> y.ticks(1, 3, 6, 10, 14));
        PrintedChart printed = PrintedChart.of(chart);
        double middle = printed.x("a");
        Rectangle2D box = printed.area(BLUE, middle + 120, middle + 121),
                whiskers = printed.area(BLUE, middle + 30, middle + 31);
        assertEquals(printed.y("6"), box.getMinY(), 2);
        assertEquals(printed.y("3"), box.getMaxY(), 2);
        assertEquals(printed.y("6"), whiskers.getMinY(), 2);
        assertEquals(printed.y("1"), whiskers.getMaxY(), 2);
        assertEquals(printed.y("14") - 3, top(printed, middle), 2);
    }

    @Test
    void horizontalBarsEndAtTheirNumbers() {
        Chart chart = Chart.of(new Figure(BarTrace.builder(new Object[] {"ring", "star"}, new double[] {2, 5})
                .orientation(BarTrace.Orientation.HORIZONTAL)
                .build()));
        PrintedChart printed = PrintedChart.of(chart);
        Rectangle2D longer = printed.area(BLUE, printed.x("2") + 2, 720);
        assertEquals(printed.y("star"), longer.getCenterY(), 1.5);
        assertEquals(printed.x("5"), longer.getMaxX(), 1);
        assertTrue(printed.area(BLUE, printed.x("2") - 3, printed.x("2") - 2).getMaxY() > printed.y("ring"));
    }

    @Test
    void aSecondAxisHasItsOwnScaleAlsoInAPanel() {
        double[] x = {0, 1};
        Axis second = Axis.builder()
                .title("bytes")
                .side(Axis.Side.right)
                .overlaying(ScatterTrace.YAxis.Y)
                .build();
        Chart chart = Chart.of(new Figure(
                        Layout.builder("", "round", "accuracy").yAxis2(second).build(),
                        ScatterTrace.builder(x, new double[] {10, 20}).name("a").build(),
                        ScatterTrace.builder(x, new double[] {900, 500})
                                .name("b")
                                .yAxis(ScatterTrace.YAxis.Y2)
                                .build()))
                .y(y -> y.range(0, 40))
                .legend(Legend.NONE);
        PrintedChart printed = PrintedChart.of(chart);
        assertEquals(printed.y("20"), printed.area(BLUE, 360, 720).getCenterY(), 1.5);
        assertEquals(printed.y("500"), printed.area(ORANGE, 360, 720).getCenterY(), 1.5);
        assertTrue(printed.x("bytes") > printed.x("500") && printed.x("500") > 600);
        JsonNode row = Chart.row(chart, chart).figure();
        String axis = row.at("/data/3/yaxis").asText().replace("y", "yaxis");
        assertEquals("y2", row.path("layout").path(axis).path("overlaying").asText());
    }

    @Test
    void panelsKeepTheirOwnArrangementOfBarsAndTheirOwnUntitledAxes() {
        BarTrace bars = BarTrace.builder(new Object[] {"a"}, new double[] {3}).build();
        JsonNode row = Chart.row(
                        Chart.of(new Figure(
                                Layout.builder().barMode(Layout.BarMode.GROUP).build(), bars, bars)),
                        Chart.of(new Figure(
                                Layout.builder().barMode(Layout.BarMode.STACK).build(), bars, bars)))
                .figure();
        assertEquals("overlay", row.at("/layout/barmode").asText());
        assertEquals(0.4, row.at("/data/1/width").asDouble());
        assertEquals(0, row.at("/data/1/offset").asDouble());
        assertEquals("[3.0]", row.at("/data/3/base").toString());
        assertTrue(row.at("/layout/yaxis2/showticklabels").asBoolean(true));
    }
}
