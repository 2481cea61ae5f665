package grapevine.charts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.charts.figure.Look;
import grapevine.charts.json.JsonNode;
import grapevine.core.History;
import grapevine.fixtures.ChartJson;
import grapevine.fixtures.PrintedChart;
import grapevine.fixtures.SampleHistories;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CurvesTest {

    private static JsonNode json(Chart chart) throws Exception {
        return ChartJson.parse(chart.json());
    }

    @Test
    void theCurveIsTheMeanOverClients() throws Exception {
        JsonNode line = json(SampleHistories.chart(SampleHistories.accuracy())).at("/data/1");
        assertEquals("D-SGD", line.path("name").asText());
        assertEquals("[0.0,1.0,2.0]", line.path("x").toString());
        assertEquals(0.15, line.at("/y/0").asDouble(), 1e-12); // (0.1 + 0.2) / 2
        assertEquals(0.8, line.at("/y/2").asDouble(), 1e-12); // (0.7 + 0.9) / 2
    }

    @Test
    void theBandGoesAlongTheHighestAndBackAlongTheLowestClient() throws Exception {
        JsonNode band = json(SampleHistories.chart(SampleHistories.accuracy())).at("/data/0");
        assertEquals("[0.0,1.0,2.0,2.0,1.0,0.0]", band.path("x").toString());
        assertEquals("[0.2,0.6,0.9,0.7,0.4,0.1]", band.path("y").toString());
        assertFalse(band.path("showlegend").asBoolean(true));
    }

    @Test
    void aMetricWithOneNumberHasNoBand() throws Exception {
        History history = SampleHistories.of("accuracy", new double[] {0.1}, new double[] {0.2});
        assertEquals(1, json(SampleHistories.chart(history)).path("data").size());
    }

    @Test
    void aLogarithmicAxisLeavesOutZeros() throws Exception {
        History history =
                SampleHistories.of("consensusDistance", new double[] {0}, new double[] {0.5}, new double[] {0.02});
        JsonNode json = json(SampleHistories.chart(history));
        assertEquals("log", json.at("/layout/yaxis/type").asText());
        assertEquals("[null,0.5,0.02]", json.at("/data/0/y").toString());
        double air = (0.04 + 0.015 * 1.08) * Math.log10(0.5 / 0.02); // 4 %, and then 1.5 % for whole dots
        assertEquals(Math.log10(0.02) - air, json.at("/layout/yaxis/range/0").asDouble(), 1e-12);
        assertEquals(Math.log10(0.5) + air, json.at("/layout/yaxis/range/1").asDouble(), 1e-12);
        PrintedChart printed = PrintedChart.of(SampleHistories.chart(history));
        assertEquals(
                printed.x("1") - 3, printed.area(Look.color("D-SGD"), 0, 720).getMinX(), 1); // the dot of round 1
    }

    private static JsonNode decades(double... ends) throws Exception {
        History history = SampleHistories.of("consensusDistance", new double[] {ends[0]}, new double[] {ends[1]});
        return json(SampleHistories.chart(history)).at("/layout/yaxis/dtick");
    }

    @Test
    void aLogarithmicAxisIsLabelledAtDecadesOrOnAShortOneAtOneTwoAndFive() throws Exception {
        assertEquals("\"D2\"", decades(0.1, 0.7).toString());
        assertEquals("1", decades(0.002, 0.7).toString());
        assertEquals("1", decades(1e-9, 1).toString());
        assertEquals("4", decades(1e-20, 1e15).toString());
    }

    @Test
    void aMetricThatIsAlwaysZeroStandsOnALinearAxis() throws Exception {
        History history = SampleHistories.of("consensusDistance", new double[] {0}, new double[] {0});
        assertEquals(
                "linear",
                json(SampleHistories.chart(history)).at("/layout/yaxis/type").asText());
    }

    @Test
    void theLegendIsThereForSeveralRunsOnly() throws Exception {
        assertFalse(json(SampleHistories.chart(SampleHistories.accuracy()))
                .at("/layout/showlegend")
                .asBoolean());
        assertTrue(json(Curves.of(SampleHistories.two(), "accuracy", "rounds"))
                .at("/layout/showlegend")
                .asBoolean());
    }

    @Test
    void bytesAreShownInTheUnitThatSuitsThem() throws Exception {
        JsonNode json = json(Curves.of(Map.of("run", SampleHistories.accuracy()), "accuracy", "bytes"));
        assertEquals("data sent (kB)", json.at("/layout/xaxis/title").asText());
        assertEquals("[0.0,6.4,12.8]", json.at("/data/1/x").toString());
    }

    @Test
    void aNameIsShownAsTheUserWroteIt() throws Exception {
        String name = "D-SGD <b>'1 & 2'</b> \\ \"3\" \\";
        Chart chart =
                Curves.of(Map.of(name, SampleHistories.of(name, new double[] {1}, new double[] {2})), name, "rounds");
        String escaped = "D-SGD &lt;b&gt;'1 &amp; 2'&lt;/b&gt; \\ \"3\" \\"; // plotly reads HTML in names
        assertEquals(escaped, json(chart).at("/data/0/name").asText());
        assertEquals(escaped, json(chart).at("/layout/yaxis/title").asText());
    }

    @Test
    void theStartAloneIsADot() throws Exception {
        JsonNode json = json(SampleHistories.chart(SampleHistories.of("accuracy", new double[] {0.1, 0.1})));
        assertEquals("markers", json.at("/data/0/mode").asText());
        assertEquals("[-0.015,1.015]", json.at("/layout/xaxis/range").toString());
    }

    @Test
    void aMissingNumberIsAGap() throws Exception {
        History history = SampleHistories.of("loss", new double[] {1}, new double[] {Double.NaN}, new double[] {3});
        assertEquals(
                "[1.0,null,3.0]",
                json(SampleHistories.chart(history)).at("/data/0/y").toString());
        PrintedChart printed = PrintedChart.of(SampleHistories.chart(history));
        assertEquals(0, printed.area(Look.color("D-SGD"), 200, 600).getWidth());
        assertEquals(
                printed.y("3.0"), printed.area(Look.color("D-SGD"), 600, 720).getCenterY(), 1.5);
    }

    @Test
    void anUnknownMetricOrAxisIsRefused() {
        Map<String, History> runs = Map.of("run", SampleHistories.accuracy());
        assertThrows(IllegalArgumentException.class, () -> Curves.of(runs, "acuracy", "rounds"));
        assertThrows(IllegalArgumentException.class, () -> Curves.of(runs, "accuracy", "hours"));
        Exception none = assertThrows(IllegalArgumentException.class, () -> Curves.of(Map.of(), "accuracy", "rounds"));
        assertEquals("curves need at least one run, got none", none.getMessage());
    }

    @Test
    void aScoreOfTheMeanModelIsReadLikeTheScore() throws Exception {
        History history =
                SampleHistories.of("meanModelError", new double[] {10}, new double[] {0.5}, new double[] {0.02});
        JsonNode json = json(Curves.of(Map.of("a", history), "meanModelError", "rounds"));
        assertEquals("log", json.at("/layout/yaxis/type").asText());
        assertEquals(
                "error of the mean model over rounds",
                json.at("/layout/title/text").asText());
        History dice = SampleHistories.of("meanModelDice", new double[] {0.5}, new double[] {0.98});
        JsonNode share = json(Curves.of(Map.of("a", dice), "meanModelDice", "rounds"));
        assertEquals(
                "Dice score of the mean model over rounds",
                share.at("/layout/title/text").asText());
        assertTrue(share.at("/layout/yaxis/range/1").asDouble() < 1.02); // a share is never above 1
    }

    @Test
    void theNegativeElboIsReadInNats() throws Exception {
        History history = SampleHistories.of("negativeElbo", new double[] {300}, new double[] {120});
        JsonNode json = json(Curves.of(Map.of("a", history), "negativeElbo", "rounds"));
        assertEquals("negative ELBO (nats)", json.at("/layout/yaxis/title").asText());
    }
}
