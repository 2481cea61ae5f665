package grapevine;

import static grapevine.SweepTest.Bowl;
import static grapevine.SweepTest.bowl;
import static grapevine.fixtures.Refusals.refused;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.charts.json.JsonNode;
import grapevine.core.History;
import grapevine.data.Digits;
import grapevine.data.Iid;
import grapevine.fixtures.ChartImage;
import grapevine.fixtures.ChartJson;
import grapevine.graph.LazyWeights;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tech.tablesaw.api.DoubleColumn;
import tech.tablesaw.api.Table;

/** Tables and charts of what a sweep measured. */
class ResultsTest {
    @Test
    void theAverageOfAnAlgorithmHasANumberPerSeed() {
        Results results = Sweep.of(bowl().evaluateEvery(1))
                .algorithm("SGD", e -> e.gossipSgd(0.5))
                .seeds(4, 5)
                .run(2);
        History average = results.average("", "SGD");
        assertTrue(average.subject().overSeeds());
        assertEquals(3, average.rows().size());
        for (int k = 0; k < 2; k++)
            try (Run run = bowl().gossipSgd(0.5).seed(4 + k).run(2)) {
                assertEquals(run.value("error"), average.last().values().get("error")[k], 1e-12);
            }
    }

    @Test
    void anAverageNeedsARunThatCameThrough() {
        Results results = Sweep.of(bowl())
                .algorithm("SGD", e -> e.gossipSgd(1e200))
                .seeds(0)
                .run(20);
        assertTrue(assertThrows(IllegalStateException.class, () -> results.average("", "SGD"))
                .getMessage()
                .contains("failures()"));
    }

    @Test
    void aCellHoldsTheMeanAndTheSampleDeviationOverItsSeeds() {
        Experiment base = Experiment.ring(3).data(new Digits(60, 20, 0)).model("softmax");
        Results results = Sweep.of(base)
                .setting("iid", e -> e.partition(new Iid()))
                .setting("skewed", e -> e.dirichlet(0.1))
                .algorithm("SGD", e -> e.gossipSgd())
                .algorithm("KL", e -> e.klAdam())
                .seeds(4, 5)
                .run(3);
        double[] scores = new double[2];
        for (int k = 0; k < 2; k++)
            try (Run run = base.dirichlet(0.1).klAdam().seed(4 + k).run(3)) {
                scores[k] = run.accuracy();
            }
        DoubleColumn column = DoubleColumn.create("accuracy", scores);
        assertEquals(column.mean(), results.mean("skewed", "KL", "accuracy"), 1e-12);
        assertEquals(
                Math.abs(scores[0] - scores[1]) / Math.sqrt(2), results.deviation("skewed", "KL", "accuracy"), 1e-12);
        Table table = results.table();
        assertEquals("[setting, SGD, KL]", table.columnNames().toString());
        assertEquals(
                String.format(java.util.Locale.ROOT, "%.3f ± %.3f", column.mean(), column.standardDeviation()),
                table.where(table.stringColumn("setting").isEqualTo("skewed"))
                        .stringColumn("KL")
                        .get(0));
        assertEquals("8 of 8", results.toString().replaceAll(".*: (.*) runs", "$1"));
    }

    @Test
    void algorithmsAreComparedSeedBySeed() {
        Results results = Sweep.of(bowl())
                .algorithm("slow", e -> e.gossipSgd(0.1))
                .algorithm("fast", e -> e.gossipSgd(0.5))
                .run(1);
        // one step leaves (1 - eta)^2 of the error e of the start: 0.25 e - 0.81 e = -0.56 e; t is 4.303 for three
        // seeds
        double[] less = new double[3];
        for (int seed = 0; seed < 3; seed++)
            try (Run run = bowl().seed(seed).run(0)) {
                less[seed] = -0.56 * run.value("error");
            }
        DoubleColumn column = DoubleColumn.create("less", less);
        double half = 4.303 * column.standardDeviation() / Math.sqrt(3);
        assertEquals(
                String.format(
                        java.util.Locale.ROOT,
                        "%+.3f (%.3f to %.3f)",
                        column.mean(),
                        column.mean() - half,
                        column.mean() + half),
                results.against("slow").get(0, 0));
        assertEquals(List.of("fast"), results.against("slow", "error").columnNames());
        assertEquals("error minus that of slow", results.against("slow").name());
        refused("an algorithm needs to be one of slow; fast, got none", () -> results.against("none"));
    }

    @Test
    void oneSeedHasNoDeviation() {
        Results one =
                Sweep.of(bowl()).algorithm("SGD", e -> e.gossipSgd()).seeds(7).run(1);
        assertTrue(Double.isNaN(one.deviation("", "SGD", "error")));
        assertFalse(String.valueOf(one.table().get(0, 0)).contains("±"));
    }

    @Test
    void settingsMayMeasureDifferentThings() {
        Results both = Sweep.of(Experiment.ring(3))
                .setting("bowl", e -> e.task(new Bowl()))
                .setting("digits", e -> e.data(new Digits(60, 20, 0)).model("softmax"))
                .algorithm("SGD", e -> e.gossipSgd())
                .seeds(0)
                .run(1);
        assertEquals("", both.table("error").get(1, 1));
        assertEquals("", both.table("accuracy").get(0, 1));
        assertTrue(Double.isFinite(both.mean("digits", "SGD", "accuracy")));
        assertTrue(Double.isNaN(both.mean("bowl", "SGD", "accuracy")));
        ChartImage image = new ChartImage(
                both.plot("setting", "accuracy").colour("algorithm").chart());
        assertArrayEquals(new double[] {1}, image.markers("x")); // the second setting
        assertArrayEquals(new double[] {both.mean("digits", "SGD", "accuracy")}, image.markers("y"), 1e-6);
    }

    @Test
    void algorithmsOfOneSettingMayMeasureDifferentThings() {
        Results both = Sweep.of(Experiment.ring(3))
                .algorithm("bowl", e -> e.task(new Bowl()))
                .algorithm("digits", e -> e.data(new Digits(60, 20, 0)).model("softmax"))
                .seeds(0)
                .run(1);
        assertEquals(2, both.done());
        ChartImage image = new ChartImage(both.plot("round", "accuracy").chart());
        assertArrayEquals(new double[] {0, 1}, image.markers("x")); // one curve
        assertEquals(both.mean("digits", "accuracy"), image.markers("y")[1], 1e-6);
    }

    @Test
    void thePapersNumbersStandAboveThoseMeasuredHere() {
        Results results = Sweep.of(bowl())
                .setting("slow", e -> e.gossipSgd(0.1))
                .setting("fast", e -> e.gossipSgd(0.5))
                .algorithm("as set", e -> e)
                .algorithm("lazy", e -> e.mixing(new LazyWeights()))
                .seeds(0)
                .run(1);
        Table table = results.beside("paper", new double[][] {{0.25, 0.5}, {Double.NaN, 1}});
        assertEquals("[setting, source, as set, lazy]", table.columnNames().toString());
        assertEquals("[slow, , fast, ]", table.stringColumn(0).asList().toString());
        assertEquals(
                "[paper, here, paper, here]", table.stringColumn(1).asList().toString());
        assertEquals("0.250", table.get(0, 2));
        DoubleFunction<String> percent = x -> Math.round(100 * x) + " %";
        Table other = results.beside("paper", new double[][] {{0.25, 0.5}, {Double.NaN, 1}}, "error", percent);
        assertEquals("25 %", other.get(0, 2));
        assertEquals(percent.apply(results.mean("fast", "as set", "error")), other.get(3, 2));
        assertEquals(other.get(3, 2), results.table("error", percent).get(1, 1));
        assertEquals("", table.get(2, 2));
        assertEquals(results.table().get(1, 1), table.get(3, 2));
    }

    @Test
    void thePapersOrderStandsBesideThatMeasuredHere() throws Exception {
        Results results = Sweep.of(bowl())
                .algorithm("slow", e -> e.gossipSgd(0.1))
                .algorithm("fast", e -> e.gossipSgd(0.5))
                .algorithm("not in the paper", e -> e.gossipSgd(0.2))
                .seeds(0)
                .run(1);
        JsonNode ranks =
                ChartJson.parse(results.ranks("paper", "", 0.2, 0.4, Double.NaN).json());
        Map<String, Integer> heights = new HashMap<>();
        for (JsonNode note : ranks.at("/layout/annotations"))
            heights.put(note.get("text").asText(), note.get("y").asInt());
        assertEquals(Map.of("slow", 0, "fast", 1), heights); // the fast one has less error
        assertEquals("[\"fast\",\"slow\"]", ranks.at("/layout/yaxis/ticktext").toString()); // upwards
        refused(
                "ranks(paper, setting, reported) needs a number per algorithm, 3, got 1",
                () -> results.ranks("paper", "", 1));
        refused(
                "ranks(paper, setting, reported) needs an algorithm with a number there and here, got none",
                () -> results.ranks("paper", "", Double.NaN, Double.NaN, Double.NaN));
    }

    @Test
    void theCurveOfASettingIsTheMeanOverSeedsWithItsRange(@TempDir Path folder) throws Exception {
        Results results = Sweep.of(bowl().evaluateEvery(1))
                .setting("only", e -> e)
                .algorithm("SGD", e -> e.gossipSgd(0.5))
                .run(3);
        assertEquals(
                4,
                results.tidy()
                        .where(results.tidy().longColumn("seed").isEqualTo(1))
                        .rowCount());
        Table last = results.tidy().where(results.tidy().intColumn("round").isEqualTo(3));
        double[] seeds = last.doubleColumn("error").asDoubleArray();
        JsonNode data = ChartJson.parse(results.chart().json()).path("data");
        assertEquals(
                Arrays.stream(seeds).average().orElseThrow(), data.at("/1/y/3").asDouble(), 1e-15);
        assertEquals(Arrays.stream(seeds).max().orElseThrow(), data.at("/0/y/3").asDouble(), 1e-15);
        assertEquals(Arrays.stream(seeds).min().orElseThrow(), data.at("/0/y/4").asDouble(), 1e-15);
        assertTrue(results.chart().title().startsWith("error over rounds"));
        Path csv = folder.resolve("all.csv");
        results.csv(csv);
        assertEquals(13, Files.readAllLines(csv).size());
    }

    @Test
    void aDifferenceSaysWhichSideDiverged() {
        Results some = Sweep.of(StoredCheckpointsTest.EXACT)
                .algorithm("calm", e -> e)
                .algorithm("wild", e -> e.gossipSgd(1e200))
                .run(5);
        assertEquals("diverged", some.against("calm").get(0, 0));
        assertEquals("baseline diverged", some.against("wild").get(0, 0));
    }
}
