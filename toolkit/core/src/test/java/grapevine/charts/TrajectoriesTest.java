package grapevine.charts;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.charts.figure.Thinned;
import grapevine.charts.json.JsonNode;
import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.fixtures.ChartImage;
import grapevine.fixtures.ChartJson;
import grapevine.fixtures.SampleHistories;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TrajectoriesTest {

    private static JsonNode json(Chart chart) throws Exception {
        return ChartJson.parse(chart.json());
    }

    /** Client i of n stands at i * (t + 1) in round t. */
    private static History fan(int clients, int rounds) {
        return SampleHistories.of(
                "value",
                IntStream.range(0, rounds)
                        .mapToObj(t -> IntStream.range(0, clients)
                                .mapToDouble(i -> i * (t + 1))
                                .toArray())
                        .toArray(double[][]::new));
    }

    @Test
    void everyClientHasALineAndTheirMeanADashedOne() throws Exception {
        JsonNode json = json(Trajectories.of(fan(3, 2), "value", 3)), mean = json.at("/data/3");
        assertEquals(4, json.path("data").size());
        assertEquals("client 2", json.at("/data/2/name").asText());
        assertEquals("[0.0,1.0]", json.at("/data/2/x").toString());
        assertEquals("[2.0,4.0]", json.at("/data/2/y").toString());
        assertEquals("mean", mean.path("name").asText());
        assertEquals("[1.0,2.0]", mean.path("y").toString()); // (0 + 1 + 2) / 3, twice as much
        assertEquals("dash", mean.at("/line/dash").asText());
        assertEquals("round", json.at("/layout/xaxis/title").asText());
        assertEquals("value", json.at("/layout/yaxis/title").asText());
    }

    @Test
    void tenClientsHaveALegendAndColoursOrDotsOfTheirOwnAndElevenHaveThinLines() throws Exception {
        JsonNode ten = json(Trajectories.of(fan(10, 2), "value", 10)),
                eleven = json(Trajectories.of(fan(11, 2), "value", 11));
        assertTrue(ten.at("/layout/showlegend").asBoolean());
        assertFalse(eleven.at("/layout/showlegend").asBoolean());
        assertTrue(eleven.at("/data/0/line/width").asDouble()
                < ten.at("/data/0/line/width").asDouble());
        long looks = IntStream.range(0, 11)
                .mapToObj(i -> ten.at("/data/" + i + "/line/color").asText()
                        + ten.at("/data/" + i + "/line/dash").asText())
                .distinct()
                .count();
        assertEquals(11, looks);
    }

    @Test
    void aClientWithoutANumberLeavesAGapAndSoDoesTheMean() throws Exception {
        double infinite = Double.POSITIVE_INFINITY;
        History history = SampleHistories.of(
                "value", new double[] {1, 3}, new double[] {1, Double.NaN}, new double[] {1, infinite});
        Chart chart = Trajectories.of(history, "value", 2);
        assertEquals("[1.0,1.0,1.0]", json(chart).at("/data/0/y").toString());
        assertEquals("[3.0,null,null]", json(chart).at("/data/1/y").toString());
        assertEquals("[2.0,null,null]", json(chart).at("/data/2/y").toString());
        assertEquals("lines+markers", json(chart).at("/data/1/mode").asText()); // so that the lone number is seen
        assertArrayEquals(new double[] {1, 1, 1, 3, 2}, new ChartImage(chart).markers("y"));
    }

    @Test
    void aClientAloneHasNoMeanAndTheStartAloneIsADot() throws Exception {
        JsonNode alone =
                json(Trajectories.of(SampleHistories.of("value", new double[] {1}, new double[] {2}), "value", 1));
        assertEquals(1, alone.path("data").size());
        assertEquals("value of the client", alone.at("/layout/title/text").asText());
        JsonNode start = json(Trajectories.of(fan(2, 1), "value", 2));
        assertEquals("markers", start.at("/data/1/mode").asText());
    }

    @Test
    void aMetricThatSpreadsStandsOnALogarithmicAxis() throws Exception {
        History history = SampleHistories.of("error", new double[] {1, 10}, new double[] {0.001, 0});
        JsonNode json = json(Trajectories.of(history, "error", 2));
        assertEquals("log", json.at("/layout/yaxis/type").asText());
        assertEquals("[10.0,null]", json.at("/data/1/y").toString());
    }

    @Test
    void aMetricWithOneNumberForAllIsRefused() {
        History history = new History(List.of(new Measurement(0, 0, 0, 0, Map.of("V", new double[] {1}))));
        Exception e = assertThrows(IllegalArgumentException.class, () -> Trajectories.of(history, "V", 8));
        assertEquals(
                "trajectories(metric) needs a metric with one number per client (8), got V with 1; "
                        + "chart(\"V\") draws it",
                e.getMessage());
        Exception unknown = assertThrows(IllegalArgumentException.class, () -> Trajectories.of(history, "W", 8));
        assertEquals("a metric needs to be one of V, got W", unknown.getMessage());
    }

    @Test
    void aZigzagOfManyRoundsKeepsItsWidthItsEndsAndItsGap() {
        List<double[]> line = IntStream.rangeClosed(0, 10_000)
                .mapToObj(t -> new double[] {t, t == 5000 ? Double.NaN : t % 2 == 0 ? t : -t})
                .toList();
        List<double[]> outline = Thinned.outline(line, 300);
        assertTrue(outline.size() <= 305, outline.size() + " points");
        assertSame(line.get(0), outline.get(0));
        assertSame(line.get(10_000), outline.get(outline.size() - 1));
        assertTrue(outline.contains(line.get(5000)));
        // a hundred stretches, nearly all of them
        assertTrue(outline.stream().filter(point -> point[1] > 0).count() > 90);
        assertTrue(outline.stream().filter(point -> point[1] < 0).count() > 90);
    }

    @Test
    void pointsSpreadEvenlyIncludeTheFirstAndTheLast() {
        List<Integer> ten = IntStream.range(0, 10).boxed().toList();
        assertEquals(List.of(0, 3, 6, 9), Thinned.evenly(ten, 4));
        assertEquals(ten, Thinned.evenly(ten, 11));
    }

    @Test
    void aLineOfTooManyPointsForAPageIsThinnedInTheChart() throws Exception {
        JsonNode line = json(Trajectories.of(fan(64, 500), "value", 64)).at("/data/63");
        assertTrue(line.path("x").size() <= 300, line.path("x").size() + " points");
        assertEquals(63, line.at("/y/0").asDouble());
        assertEquals(31500, line.path("y").path(line.path("y").size() - 1).asDouble());
        assertEquals(
                500,
                json(Trajectories.of(fan(8, 500), "value", 8)).at("/data/7/x").size());
    }
}
