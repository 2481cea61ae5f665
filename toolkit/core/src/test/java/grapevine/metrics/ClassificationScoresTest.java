package grapevine.metrics;

import static grapevine.fixtures.Refusals.refusal;
import static grapevine.fixtures.Refusals.refused;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.Unchecked;
import grapevine.attacks.LabelFlip;
import grapevine.data.Digits;
import grapevine.data.HeldOut;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassificationScoresTest {
    private static final Experiment RING =
            Experiment.ring(4).data(new Digits(200, 100, 0)).model("softmax").dirichlet(0.3);

    private static void assertRow(JsonElement expected, ClassificationReport.Row row, String message) {
        assertArrayEquals(
                new Gson().fromJson(expected, double[].class),
                new double[] {row.precision(), row.recall(), row.f1(), row.auc()},
                1e-12,
                message);
    }

    @Test
    void scoresEqualScikitLearnsWithTiesAndAbsentClasses() throws IOException {
        List<String> lines = Files.readAllLines(Path.of("src/test/resources/formats/scores/scikit-learn.jsonl"));
        assertEquals(48, lines.size());
        Gson gson = new Gson();
        for (String line : lines) {
            JsonObject expected = JsonParser.parseString(line).getAsJsonObject();
            double[][] p = gson.fromJson(expected.get("probabilities"), double[][].class);
            List<String> names = List.of("a", "b", "c", "d", "e").subList(0, p[0].length);
            var report = new ClassificationReport(names, gson.fromJson(expected.get("labels"), int[].class), p);
            assertArrayEquals(gson.fromJson(expected.get("confusion"), int[][].class), report.confusionMatrix(), line);
            assertArrayEquals(
                    gson.fromJson(expected.get("accuracies"), double[].class),
                    new double[] {report.accuracy(), report.balancedAccuracy()},
                    1e-12,
                    line);
            assertRow(expected.get("macro"), report.average(Average.MACRO), line);
            assertRow(expected.get("weighted"), report.average(Average.WEIGHTED), line);
            for (int c = 0; c < names.size(); c++)
                assertRow(expected.getAsJsonArray("classes").get(c), report.of(names.get(c)), line);
        }
    }

    @Test
    void theMetricTheReportAndTheChartScoreTheSameModels() {
        try (Run run = RING.metric(new ClassificationScores().positive("7")).run(5)) {
            assertTrue(run.toString().contains(".metric(new ClassificationScores().positive(\"7\"))"), run.toString());
            assertEquals(run.value("meanModelAccuracy"), run.scores().accuracy(), 1e-6);
            assertEquals(run.value("meanModelAuc"), run.scores().of("7").auc());
            Map<String, double[]> last = run.history().last().values();
            for (int i = 0; i < 4; i++) {
                ClassificationReport report = run.scores(i);
                assertEquals(last.get("accuracy")[i], report.accuracy(), 1e-6);
                assertEquals(last.get("balancedAccuracy")[i], report.balancedAccuracy());
                assertEquals(
                        new ClassificationReport.Row(
                                last.get("precision")[i],
                                last.get("recall")[i],
                                last.get("f1")[i],
                                last.get("auc")[i],
                                report.of("7").support()),
                        report.of("7"));
            }
            JsonObject cells = JsonParser.parseString(run.confusionChart(2).json())
                    .getAsJsonObject()
                    .getAsJsonArray("data")
                    .get(0)
                    .getAsJsonObject();
            double[][] shades = new Gson().fromJson(cells.get("z"), double[][].class);
            int[] sevens = run.scores(2).confusionMatrix()[7];
            assertArrayEquals(
                    Arrays.stream(sevens)
                            .mapToDouble(n -> (double) n / Arrays.stream(sevens).sum())
                            .toArray(),
                    shades[7],
                    1e-3);
            refused("scores(client) needs a client in 0 .. 3, got 4", () -> run.scores(4));
        }
    }

    @Test
    void anUndefinedAucIsSavedAndResumed(@TempDir Path folder) {
        Experiment few =
                RING.data(new HeldOut(new Digits(200, 100, 0), 0.02, 0)).metric(new ClassificationScores());
        try (Run run = few.run(2).save(folder.resolve("run"));
                Run resumed = Run.resume(folder.resolve("run"))) {
            assertEquals(few, resumed.experiment());
            assertEquals(Double.NaN, resumed.value("auc"));
            assertEquals(run.run(2).value("f1"), resumed.run(2).value("f1"));
        }
    }

    @Test
    void anHonestClientIsScoredBesideAttackers() {
        try (Run run = Experiment.ring(4)
                .data(new Digits(200, 100, 0))
                .model("softmax")
                .gossipSgd(0.1)
                .attack(1, new LabelFlip().by(0))
                .run(3)) {
            double[] ofHonest = run.history().last().values().get("accuracy");
            for (int client = 1; client < 4; client++)
                assertEquals(ofHonest[client - 1], run.scores(client).accuracy(), 1e-6);
            refused("scores(client) needs an honest client, got 0, which attacks", () -> run.scores(0));
        }
    }

    @Test
    void whatCannotBeScoredIsRefusedBeforeTheFirstRound() {
        refused(
                "a class needs to be one of 0, 1, 2, 3, 4, 5, 6, 7, 8, 9, got seven",
                () -> RING.metric(new ClassificationScores().positive("seven")));
        assertTrue(refusal(() -> Unchecked.withoutData(RING).consensusOnly().metric(new ClassificationScores()))
                .startsWith("ClassificationScores needs data with classes"));
        assertTrue(
                refusal(() -> Unchecked.withoutData(RING).consensusOnly().run(0).confusionChart())
                        .startsWith("confusionChart() needs data with classes"));
    }
}
