package grapevine.charts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.charts.figure.LabelsChart;
import grapevine.charts.figure.Look;
import grapevine.charts.figure.TopologyDrawing;
import grapevine.charts.json.JsonNode;
import grapevine.fixtures.PrintedChart;
import grapevine.fixtures.SampleHistories;
import java.awt.geom.Rectangle2D;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Titles, names, legends and axes that are changed in a finished chart. */
class OwnLookTest {

    private static final Chart CHART = Curves.of(SampleHistories.two(), "accuracy", "rounds");

    @Test
    void wordsOfOnesOwnStandInBothPicturesAndTheFirstChartStaysAsItWas(@TempDir Path folder) throws Exception {
        String before = CHART.json();
        Chart own = CHART.title("on a ring")
                .names("gossip SGD", "KL Adam")
                .x(x -> x.title("communication round"))
                .y(y -> y.title("test accuracy"));
        String still = Files.readString(own.save(folder.resolve("a.svg"))), live = own.json();
        for (String word : List.of("on a ring", "gossip SGD", "KL Adam", "communication round", "test accuracy")) {
            assertTrue(still.contains(">" + word + "</text"), word);
            assertTrue(live.contains("\"" + word + "\""), word);
        }
        assertEquals("Chart: on a ring (gossip SGD, KL Adam)", own.toString());
        assertEquals(before, CHART.json());
    }

    @Test
    void coloursOfOnesOwnPaintCurvesAndTheirBandsAlsoUnderOtherNames() {
        JsonNode data =
                CHART.names("a", "b").colors("red", "rgb(0, 0, 255)").figure().path("data");
        assertEquals(List.of("rgba(255,0,0,0.16)", "rgba(0,0,255,0.16)"), data.findValuesAsText("fillcolor"));
        assertEquals("#FF0000", data.at("/1/line/color").asText());
        assertEquals("#0000FF", data.at("/3/marker/color").asText());
        refused(
                "colors(colors) needs one colour for each of 2 curves (first, second), got red",
                () -> CHART.colors("red"));
        for (String bad : new String[] {"rde", "#12", "rgb(1)", "rgb(300,0,0)", "rgba(0,0,0,0.5)", "", null})
            refused(
                    "colors(colors) needs #rrggbb, rgb(r,g,b) or one of black, blue, gray, green, grey, orange, purple, "
                            + "red, white, yellow, got " + bad,
                    () -> CHART.colors("red", bad));
    }

    @Test
    void theLegendStandsWhereItWasPut(@TempDir Path folder) throws Exception {
        double[] right = place(CHART, folder), below = place(CHART.legend(Legend.BELOW), folder);
        double[] inside = place(CHART.legend(Legend.TOP_LEFT), folder);
        double[] corner = place(CHART.legend(Legend.BOTTOM_RIGHT), folder);
        assertTrue(right[0] > 500 && right[1] < 100, right[0] + " " + right[1]);
        assertTrue(below[0] < 500 && below[1] > 350, below[0] + " " + below[1]);
        assertTrue(inside[0] < 200 && inside[1] < 100, inside[0] + " " + inside[1]);
        assertTrue(corner[0] > 500 && corner[1] > 250, corner[0] + " " + corner[1]);
        assertEquals(
                "h",
                CHART.legend(Legend.BELOW)
                        .figure()
                        .at("/layout/legend/orientation")
                        .asText());
        Chart none = CHART.legend(Legend.NONE);
        assertFalse(Files.readString(none.save(folder.resolve("a.svg"))).contains(">first</text"));
        assertFalse(none.figure().at("/layout/showlegend").asBoolean(true));
    }

    /** Where the name of the first curve begins. */
    private static double[] place(Chart chart, Path folder) throws Exception {
        String svg = Files.readString(chart.save(folder.resolve("a.svg")));
        String text = svg.substring(svg.lastIndexOf("<text", svg.indexOf(">first</text")), svg.indexOf(">first</text"));
        return new double[] {number(text, " x=\""), number(text, " y=\"")};
    }

    private static double number(String text, String before) {
        int from = text.indexOf(before) + before.length();
        return Double.parseDouble(text.substring(from, text.indexOf('"', from)));
    }

    @Test
    void anAxisHasTheEndsThatWereAskedFor() {
        JsonNode range = CHART.y(y -> y.range(0, 1)).figure().at("/layout/yaxis/range");
        assertEquals(0, range.path(0).asDouble(), 0.02);
        assertEquals(1, range.path(1).asDouble(), 0.02);
    }

    @Test
    void anyMetricCanStandOnALogarithmicAxisAndBack() {
        Chart log = CHART.y(y -> y.log()), linear = log.y(y -> y.linear());
        assertEquals("log", log.figure().at("/layout/yaxis/type").asText());
        double air = (0.04 + 0.015 * 1.08) * Math.log10(0.9 / 0.1); // 4 %, and then 1.5 % for whole dots
        JsonNode range = log.figure().at("/layout/yaxis/range");
        assertEquals(Math.log10(0.1) - air, range.path(0).asDouble(), 1e-12);
        assertEquals(Math.log10(0.9) + air, range.path(1).asDouble(), 1e-12);
        assertEquals("linear", linear.figure().at("/layout/yaxis/type").asText());
        assertFalse(linear.figure().at("/layout/yaxis").has("dtick"));
    }

    @Test
    void zerosAreGapsOnALogarithmicAxis() {
        Chart log = SampleHistories.chart(SampleHistories.of("loss", new double[] {0}, new double[] {2}))
                .y(y -> y.log());
        assertEquals("[null,2.0]", log.figure().at("/data/0/y").toString());
        PrintedChart printed = PrintedChart.of(log);
        Rectangle2D dot = printed.area(Look.color("D-SGD"), 0, log.width());
        assertEquals(printed.y("2"), dot.getCenterY(), 1.5);
        assertTrue(dot.getWidth() < 8, "one dot and no line: " + dot);
    }

    @Test
    void whatCannotBeIsRefused() {
        refused(
                "names(names) needs one name for each of 2 curves (first, second), all different, got a",
                () -> CHART.names("a"));
        refused(
                "names(names) needs one name for each of 2 curves (first, second), all different, got a, b, c",
                () -> CHART.names("a", "b", "c"));
        refused("title(text) needs a text, got null; title(\"\") is none", () -> CHART.title(null));
        refused(
                "range(low, high) needs two numbers, the smaller one first, got 1.0 and 0.5; range(0.5, 1.0)",
                () -> CHART.y(y -> y.range(1, 0.5)));
        refused(
                "range(low, high) needs two numbers, the smaller one first, got NaN and 1.0; range(0, 1)",
                () -> CHART.y(y -> y.range(Double.NaN, 1)));
        refused(
                "range(low, high) needs numbers above 0 on a logarithmic axis, got 0.0 and 1.0; linear() shows all numbers",
                () -> CHART.y(y -> y.range(0, 1).log()));
        Chart labels = Chart.of(LabelsChart.of(new int[][] {{1, 2}}, List.of("a", "b")));
        refused(
                "x(change) needs an axis of numbers for a range or a scale, got one of names: a, b",
                () -> labels.x(x -> x.log()));
        Chart graph = Chart.of(TopologyDrawing.of("two", List.of(List.of(1), List.of(0))));
        refused("x(change) needs a chart with axes, got \"two\" without", () -> graph.x(x -> x.title("a")));
        refused("log() needs numbers above 0, got none; linear() shows all numbers", () -> SampleHistories.chart(
                        SampleHistories.of("loss", new double[] {0}))
                .y(y -> y.log()));
    }

    private static void refused(String message, Executable call) {
        assertEquals(message, assertThrows(IllegalArgumentException.class, call).getMessage());
    }

    @Test
    void coloursByNameChangeOnlyTheseCurvesAndOneMustBeThere() {
        JsonNode data =
                CHART.colors(Map.of("second", "red", "third", "blue")).figure().path("data");
        assertEquals(CHART.figure().at("/data/1"), data.path(1));
        assertEquals("#FF0000", data.at("/3/line/color").asText());
        assertEquals("rgba(255,0,0,0.16)", data.at("/2/fillcolor").asText());
        refused(
                "colors(byName) needs a colour for one of first, second, got [frist]",
                () -> CHART.colors(Map.of("frist", "red")));
    }
}
