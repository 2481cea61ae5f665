package grapevine;

import static grapevine.fixtures.SmallTasks.refused;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import grapevine.algorithms.GradientTracking;
import grapevine.algorithms.LocalOnly;
import grapevine.charts.HeatMap;
import grapevine.core.Measurement;
import grapevine.graph.RandomEdges;
import grapevine.lab.store.RunResult;
import grapevine.lab.trials.Job;
import grapevine.tasks.Quadratic;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sweeps at equal cost, and their heat map. */
class SweepBudgetTest {
    /** A round of gossip sends 6 messages of 8 bytes. */
    private static final Experiment RING =
            Experiment.ring(3).task(Quadratic.of(new double[][] {{1}, {1}, {1}}, new double[][] {{1}, {0}, {5}}));

    private static final Sweep SWEEP = Sweep.of(RING)
            .setting("free", e -> e)
            .setting("budget", e -> e)
            .untilBytes("budget", 200)
            .algorithm("alone", e -> e.algorithm(new LocalOnly()))
            .algorithm("gossip", e -> e.gossipSgd())
            .algorithm("tracking", e -> e.algorithm(new GradientTracking()))
            .seeds(0);

    private static List<Integer> rounds(Results results, String setting) {
        return List.of("alone", "gossip", "tracking").stream()
                .map(algorithm -> results.average(setting, algorithm).last().round())
                .toList();
    }

    @Test
    void runsEndWithTheirRoundsOrBeforeTheyExceedTheBudget(@TempDir Path folder) {
        Results results = SWEEP.saveTo(folder.resolve("runs.json")).run(10);
        assertEquals(List.of(10, 10, 10), rounds(results, "free"));
        assertEquals(List.of(10, 200 / 48, 200 / 96), rounds(results, "budget"));
        assertEquals(4 * Math.pow(0.9, 2 * 4), results.mean("budget", "gossip", "error"), 1e-12);
        assertTrue(results.latex().contains("after at most 10 rounds"));
        Results repeated = Results.from(
                results.plot("setting", "algorithm").colour("error").chart().save(folder.resolve("map.svg")));
        assertEquals(rounds(results, "budget"), rounds(repeated, "budget"));
    }

    @Test
    void aJobKeepsItsBudgetOnAnotherMachine() {
        byte[] job = Insides.bytes(new Job("", RING.setup(), "", 10, 200));
        assertEquals(4, RunResult.parse(Cluster.answer(job)).history().last().round());
    }

    @Test
    void seedsThatEndInDifferentRoundsAreAveragedAtTheirEnds() {
        Results results = Sweep.of(RING.graphs(new RandomEdges(0.5)).evaluateEvery(1))
                .algorithm("gossip", e -> e)
                .untilBytes("", 300)
                .seeds(0, 1, 2, 3)
                .run(100);
        assertTrue(results.tidy().rowCount()
                > 4 * results.average("", "gossip").rows().size());
        Measurement last = results.average("", "gossip").last();
        assertEquals(results.mean("", "gossip", "error"), last.mean("error"), 1e-12);
    }

    @Test
    void aBudgetNeedsItsSetting() {
        refused(
                "untilBytes(setting, bytes) needs one of the settings so far, free; budget, got other",
                () -> SWEEP.untilBytes("other", 1));
        refused("untilBytes(setting, bytes) needs bytes >= 0, got NaN", () -> SWEEP.untilBytes("free", Double.NaN));
    }

    @Test
    void aRelativeHeatMapShadesEachColumnByTheDistanceFromItsBest() {
        double[][] cells = {{90, 10}, {89, 12}, {87, Double.NaN}, {20, 11}, {86, 12}};
        var down = new HeatMap.Parameter("", List.of("a", "b", "c", "d", "e"));
        var across = new HeatMap.Parameter("", List.of("one", "two"));
        // the distances are 1, 1, 2, 3, 4 and 70, of which the last is cut
        assertArrayEquals(
                new Double[][] {{0.0, -2.0}, {-1.0, 0.0}, {-3.0, null}, {-4.0, -1.0}, {-4.0, 0.0}},
                shades(HeatMap.byColumn(down, across, cells, "score", true, List.of())
                        .json()));
        Double[][] errors = shades(SWEEP.run(10).relativeHeatMap().json());
        assertTrue(errors[0][0] < errors[1][0], "the higher error of training alone is lighter");
    }

    private static Double[][] shades(String figure) {
        JsonObject trace = JsonParser.parseString(figure)
                .getAsJsonObject()
                .getAsJsonArray("data")
                .get(0)
                .getAsJsonObject();
        return new Gson().fromJson(trace.get("z"), Double[][].class);
    }

    @Test
    void theAverageOfSeedsHasTheMeanOfTheirBytesAndMessages() {
        Experiment random = RING.gossipSgd().graphs(new RandomEdges(0.5));
        Measurement one = random.seed(0).run(9).history().last(),
                other = random.seed(1).run(9).history().last();
        assertNotEquals(one.bytes(), other.bytes());
        Measurement mean = Sweep.of(random)
                .seeds(0, 1)
                .algorithm("sgd", e -> e)
                .run(9)
                .average("sgd")
                .last();
        assertEquals((one.bytes() + other.bytes()) / 2, mean.bytes());
        assertEquals((one.messages() + other.messages()) / 2, mean.messages());
    }
}
