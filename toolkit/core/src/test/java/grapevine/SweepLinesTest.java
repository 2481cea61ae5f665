package grapevine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.charts.Chart;
import grapevine.charts.Size;
import grapevine.charts.Style;
import grapevine.charts.json.JsonNode;
import grapevine.fixtures.ChartJson;
import grapevine.graph.Topology;
import grapevine.tasks.Quadratic;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Charts of sweeps whose axis is a number. */
class SweepLinesTest {
    private static final double[][] ONE = {{1}, {1}, {1}};

    /** Clients that want to go to 1, 2 and 3: from 0, a step of eta leads to 2 eta, and the error to 4 (1 - eta)^2. */
    private static final Experiment BOWL =
            Experiment.complete(3).task(Quadratic.of(ONE, new double[][] {{1}, {2}, {3}}));

    private static JsonNode json(Chart chart) throws Exception {
        return ChartJson.parse(chart.json());
    }

    @Test
    void aFactorOfNumbersIsWalkedAlong() throws Exception {
        Sweep sweep = Sweep.of(BOWL)
                .vary("share of rounds", (e, share) -> e.localSteps((int) (1 / share)), 1.0, 0.5)
                .algorithm("SGD", e -> e.gossipSgd(0.5))
                .seeds(0, 1);
        JsonNode chart =
                json(sweep.run(1).plot("share of rounds").colour("algorithm").chart());
        assertEquals("[0.5,1.0]", chart.at("/data/1/x").toString());
        assertEquals("SGD", chart.at("/data/1/name").asText());
        assertEquals("share of rounds", chart.at("/layout/xaxis/title").asText());
    }

    @Test
    void aChartOfTuningAsksForASecondRate() {
        Results results = Sweep.of(BOWL)
                .algorithm("SGD", e -> e.gossipSgd())
                .rates(0.5)
                .seeds(0)
                .run(1);
        assertEquals(
                "tuning(setting) needs a sweep with at least two rates in rates(grid), got 1",
                assertThrows(IllegalArgumentException.class, results::tuning).getMessage());
    }

    @Test
    void learningRatesStandOnALogarithmicAxisHoweverCloseTheyAre() throws Exception {
        Results results = Sweep.of(BOWL)
                .algorithm("SGD", e -> e.gossipSgd())
                .rates(0.5, 1, 1.5)
                .seeds(0)
                .run(1);
        assertEquals("log", json(results.tuning()).at("/layout/xaxis/type").asText());
    }

    @Test
    void aStyledChartOfSeveralSettingsRepeatsFromItsPdf(@TempDir Path folder) throws Exception {
        Results results = Sweep.of(Experiment.ring(4).consensusOnly())
                .setting("$n = 4$", e -> e)
                .setting("star", e -> e.topology(Topology.star(4)))
                .algorithm("SGD", e -> e.gossipSgd())
                .seeds(0)
                .run(5);
        UnaryOperator<Chart> styled = chart -> chart.y(y -> y.linear())
                .panel(1, p -> p.y(y -> y.log()))
                .style(Style.SERIF.math(true))
                .size(Size.TWO_COLUMNS);
        Chart chart = styled.apply(results.plot("round", "consensusDistance")
                .colour("algorithm")
                .panel("setting")
                .chart());
        assertEquals("linear", json(chart).at("/layout/yaxis/type").asText());
        assertEquals("log", json(chart).at("/layout/yaxis2/type").asText());
        Results again = Results.from(chart.save(folder.resolve("a.pdf")));
        assertEquals(
                chart.json(),
                styled.apply(again.plot("round", "consensusDistance")
                                .colour("algorithm")
                                .panel("setting")
                                .chart())
                        .json());
    }

    @Test
    void everyRateThatWasTriedHasItsScore() throws Exception {
        Results results = Sweep.of(BOWL)
                .algorithm("SGD", e -> e.gossipSgd())
                .rates(0.001, 0.01, 0.1, 1)
                .seeds(0)
                .run(1);
        JsonNode chart = json(results.tuning(""));
        assertEquals("log", chart.at("/layout/xaxis/type").asText());
        assertEquals("[0.001,0.01,0.1,1.0,10.0]", chart.at("/data/1/x").toString());
        double slow = chart.at("/data/1/y/0").asDouble(),
                best = chart.at("/data/1/y/3").asDouble();
        assertEquals(0, best, 1e-12);
        assertEquals(4 * 0.999 * 0.999, slow, 1e-9);
    }

    @Test
    void aRateThatDivergedIsACrossAboveAllErrors() throws Exception {
        Results results = Sweep.of(SweepTest.bowl())
                .algorithm("SGD", e -> e.gossipSgd())
                .rates(0.1, 0.5, 1e200)
                .seeds(0)
                .run(5);
        JsonNode chart = json(results.tuning()), crosses = chart.at("/data/2");
        assertEquals("[1.0E200]", crosses.path("x").toString());
        assertEquals("x", crosses.at("/marker/symbol").asText());
        assertEquals(
                "×: diverged or failed, so it has no score",
                chart.at("/layout/meta/subtitle").asText());
        double moved = json(results.tuning().y(y -> y.range(100, 200)))
                .at("/data/2/y/0")
                .asDouble();
        assertTrue(moved > 195 && moved < 200, "at the upper edge, got " + moved);
    }

    @Test
    void theChartsOfOneSettingNameIt() throws Exception {
        Results results = Sweep.of(SweepTest.bowl())
                .setting("a: b", e -> e)
                .setting("c", e -> e)
                .algorithm("SGD", e -> e.gossipSgd())
                .rates(0.1, 0.5)
                .seeds(0)
                .run(1);
        Chart curves = results.where("setting", "a: b").chart(), tuning = results.tuning("c");
        assertTrue(curves.title().startsWith("error over rounds, setting \"a: b\": "), curves.title());
        assertTrue(tuning.title().contains("against learning rate, setting \"c\""), tuning.title());
        assertEquals(
                List.of("(a) a: b", "(b) c"),
                json(Chart.row(curves, tuning)).at("/layout/annotations").findValuesAsText("text"));
    }
}
