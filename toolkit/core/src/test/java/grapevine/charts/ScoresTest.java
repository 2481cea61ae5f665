package grapevine.charts;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.charts.json.JsonNode;
import grapevine.charts.render.StillAxis;
import grapevine.core.History;
import grapevine.core.Subject;
import grapevine.fixtures.ChartJson;
import grapevine.fixtures.PrintedChart;
import grapevine.fixtures.SampleHistories;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The pictures of a sweep: dots, heat maps and ranks. */
class ScoresTest {

    private static JsonNode json(Chart chart) throws Exception {
        return ChartJson.parse(chart.json());
    }

    /** The last accuracies of some seeds. */
    private static History seeds(String method, double... accuracies) {
        return new History(SampleHistories.of("accuracy", accuracies).rows(), new Subject(method, List.of()));
    }

    @Test
    void scoresAreDotsSettingBySettingWithUprightBars() throws Exception {
        Map<String, Map<String, History>> scores = new LinkedHashMap<>();
        scores.put("SGD", Map.of("harsh", seeds("GossipSgd", 0.5, 0.7)));
        scores.put("KL", Map.of("harsh", seeds("KlAdam", 0.8, 0.8)));
        scores.put("none came through", Map.of());
        Chart chart = Scores.of(List.of("mild", "harsh"), scores, "accuracy", Band.RANGE);
        JsonNode json = json(chart);
        assertEquals("[\"mild\",\"harsh\"]", json.at("/layout/xaxis/ticktext").toString());
        assertEquals(0.93, json.at("/data/0/x/1").asDouble(), 1e-12); // beside each other around place 1
        assertEquals("[0.5,0.7,null]", json.at("/data/0/y").toString());
        assertEquals("markers", json.at("/data/1/mode").asText());
        assertEquals("[0.6]", json.at("/data/1/y").toString());
        assertEquals(1.07, json.at("/data/3/x/0").asDouble(), 1e-12);
        assertEquals("#0072B2", json.at("/data/3/marker/color").asText());
        assertEquals("Chart: accuracy by setting (SGD, KL)", chart.toString());
        PrintedChart printed = PrintedChart.of(chart);
        assertEquals(
                printed.y("0.80"),
                printed.area("#0072B2", printed.x("mild"), printed.x("KL") - 40).getCenterY(),
                1.5);
    }

    @Test
    void namesBelowNumbersStandInTheStillImageWhereTheyStandInTheLiveOne() throws Exception {
        Map<String, Map<String, History>> scores = Map.of("KL", Map.of("harsh", seeds("KlAdam", 0.8, 0.8)));
        JsonNode json = json(Scores.of(List.of("mild", "harsh"), scores, "accuracy", Band.RANGE));
        assertEquals(List.of("mild", "harsh"), StillAxis.names(json, "x"));
        assertEquals(-0.5, StillAxis.range(json, "x").low());
        assertEquals(1.5, StillAxis.range(json, "x").high());
        assertArrayEquals(new double[] {1}, StillAxis.places(json, json.at("/data/1"), "x"));
    }

    @Test
    void aBarThatGoesBelowZeroEndsWhereALogarithmicAxisDoes() throws Exception {
        History history = SampleHistories.of("error", new double[] {0.01, 0.5}); // 0.255 -+ 0.346
        JsonNode json =
                json(Scores.of(List.of("only"), Map.of("SGD", Map.of("only", history)), "error", Band.DEVIATION));
        assertEquals("log", json.at("/layout/yaxis/type").asText());
        double lowest = 0.255 / 2, highest = 0.255 + 0.49 / Math.sqrt(2);
        assertEquals(
                lowest / Math.pow(highest / lowest, 0.04),
                json.at("/data/0/y/0").asDouble(),
                1e-12);
        assertEquals(0.255, json.at("/data/1/y/0").asDouble(), 1e-12);
    }

    @Test
    void aHeatMapHasAShadeOnlyForWhatItsNumbersShow() throws Exception {
        double[][] cells = {{0.5, 0.50001}, {Double.NaN, 0.25}};
        JsonNode json = json(HeatMap.of(
                new HeatMap.Parameter("p", List.of("1", "2")),
                new HeatMap.Parameter("gamma", List.of("0.1", "0.3")),
                cells,
                "accuracy",
                List.of(),
                cells));
        assertEquals("[[0.5,0.5],[null,0.25]]", json.at("/data/0/z").toString());
        assertEquals(
                List.of("0.500", "0.500", "–", "0.250"),
                json.at("/layout/annotations").findValuesAsText("text"));
        assertEquals("gamma", json.at("/layout/xaxis/title").asText());
    }

    @Test
    void ranksAreLinesFromThePapersOrderToOurs() throws Exception {
        Map<String, History> runs = new LinkedHashMap<>();
        runs.put("SGD", seeds("GossipSgd", 0.5));
        runs.put("KL", seeds("KlAdam", 0.8));
        Chart chart = Ranks.of("accuracy", "the paper", List.of("SGD", "KL"), List.of("KL", "SGD"), runs);
        JsonNode json = json(chart);
        assertEquals("[1.0,0.0]", json.at("/data/0/y").toString()); // SGD falls from the top
        assertEquals("[0.0,1.0]", json.at("/data/1/y").toString());
        assertEquals("[\"KL\",\"SGD\"]", json.at("/layout/yaxis/ticktext").toString()); // upwards
        assertEquals(
                "[\"the paper\",\"here\"]", json.at("/layout/xaxis/ticktext").toString());
        PrintedChart printed = PrintedChart.of(chart);
        assertTrue(printed.x("the paper") < printed.x("here"));
        assertTrue(printed.y("SGD") < printed.y("KL")); // the names at the left
    }
}
