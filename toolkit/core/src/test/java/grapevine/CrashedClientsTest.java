package grapevine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.algorithms.LocalOnly;
import grapevine.attacks.SignFlip;
import grapevine.channel.Availability;
import grapevine.charts.Band;
import grapevine.charts.Chart;
import grapevine.charts.Curves;
import grapevine.charts.figure.StrictJson;
import grapevine.charts.figure.Words;
import grapevine.charts.json.JsonNode;
import grapevine.core.Measurement;
import grapevine.core.Metric;
import grapevine.core.Task;
import grapevine.data.Digits;
import grapevine.data.Samples;
import grapevine.data.Showers;
import grapevine.fixtures.StoredFiles;
import grapevine.metrics.ClassificationScores;
import grapevine.metrics.GradientAlignment;
import grapevine.metrics.TrainingLoss;
import grapevine.privacy.DpSgd;
import grapevine.tasks.Agreement;
import grapevine.tasks.Quadratic;
import grapevine.training.EarlyStopping;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Crashed clients keep their own numbers, and count in no others. */
class CrashedClientsTest {
    private static final Experiment FOUR =
            Experiment.complete(4).task(Agreement.from(new double[][] {{1}, {100}, {3}, {8}}));
    /** Nobody moves. The mean is 28, and 4 without client 1. */
    private static final Experiment STILL = FOUR.algorithm(new LocalOnly(0.1)).evaluateEvery(1);

    private static final Experiment CRASH = STILL.availability(a -> a.crash(2, 1));
    private static final Experiment DIGITS =
            Experiment.ring(4).data(new Digits(120, 60, 0)).model("softmax");

    @TempDir
    Path folder;

    private static double[] means(Run run, String metric) {
        return run.history().rows().stream()
                .mapToDouble(row -> row.mean(metric))
                .toArray();
    }

    private static String subtitle(Chart chart) {
        return Words.subtitle(StrictJson.read(chart.json()).path("layout"));
    }

    @Test
    void meansSpreadsAndTablesLeaveThemOutFromTheFirstRoundThatTheyMiss() {
        try (Run run = CRASH.run(3)) {
            assertArrayEquals(new double[] {28, 28, 28, 4}, means(run, "value"));
            assertArrayEquals(new double[] {28, 28, 28, 4}, means(run, "meanModelValue"));
            assertEquals(Math.sqrt((9 + 1 + 16) / 3.0), run.value("consensusDistance"), 1e-12);
            assertEquals(8, run.table().doubleColumn("value_max").get(3));
            assertEquals(
                    List.of(0, 0, 0, 1),
                    run.table().intColumn("clients_left_out").asList());
            assertArrayEquals(
                    new double[] {1, 100, 3, 8}, run.history().last().values().get("value"));
            assertEquals(
                    List.of(true, false, true, true),
                    run.clients().booleanColumn("counted").asList());
            assertEquals(
                    List.of(3.0, 96.0, 1.0, 4.0),
                    run.clients().doubleColumn("distanceFromMean").asList());
        }
    }

    @Test
    void chartsSaySoAndThinLinesStayWithTheirClients() {
        try (Run run = CRASH.run(3)) {
            assertEquals("mean and range over the clients; 1 crashed client not counted", subtitle(run.chart()));
            for (Chart chart : List.of(run.chart("V"), run.chart("V", "value"), run.trajectories("value")))
                assertEquals("1 crashed client not counted", subtitle(chart));
            JsonNode thin = StrictJson.read(Curves.of(Map.of("run", run.history()), "value", "rounds", Band.LINES)
                            .json())
                    .at("/data/0/y");
            assertFalse(thin.path(5 + 3).isNumber()); // each line has four points and a gap
            assertEquals(3, thin.path(10 + 3).asDouble());
        }
    }

    @Test
    void aMetricOfTheNetworkSeesTheSurvivorsAlone() {
        try (Run run = CRASH.metric(Metric.of("sum", now -> now.models().sum().getDouble()))
                .run(3)) {
            assertArrayEquals(new double[] {112, 112, 112, 12}, means(run, "sum"));
        }
        // Client 2 alone has the gradient of its mean model; with client 0's data it would be 0.
        Task bowls = Quadratic.of(new double[][] {{1}, {1}, {1}}, new double[][] {{0}, {0}, {5}});
        try (Run run = Experiment.complete(3)
                .task(bowls)
                .availability(a -> a.crash(0, 0, 1))
                .metric(new GradientAlignment())
                .run(0)) {
            assertEquals(1, run.value("gradientAlignment"), 1e-12);
        }
    }

    @Test
    void theModelOfALoneSurvivorIsTheRunsModel() {
        try (Run run = DIGITS.availability(a -> a.crash(1, 0, 1, 3))
                .metric(new ClassificationScores())
                .run(8)) {
            Samples test = new Digits(120, 60, 0).load().test();
            assertArrayEquals(
                    run.model(2).predict(test).probabilities(),
                    run.model().predict(test).probabilities());
            assertEquals(run.scores(2).toString(), run.scores().toString());
            assertEquals(run.value("f1"), run.value("meanModelF1"));
            assertEquals(0, run.value("consensusDistance"));
            assertEquals(
                    run.scores(3).accuracy(),
                    run.clients().doubleColumn("accuracy").get(3),
                    1e-7);
        }
    }

    @Test
    void theChartOfTheLargestPrivacyLossLeavesNobodyOut() {
        try (Run run = DIGITS.batch(4)
                .trainWith(new DpSgd(1, 1))
                .availability(a -> a.crash(1, 0))
                .run(2)) {
            assertEquals(run.value("maxEpsilon"), run.value("epsilon"), 1e-12); // the survivors have spent the same
            assertEquals("", subtitle(run.chart("maxEpsilon")));
        }
    }

    @Test
    void theLastToCrashCountIfNobodySurvives() {
        try (Run run = CRASH.availability(a -> a.crash(3, 0, 1, 2, 3)).run(5);
                Run atOnce = STILL.availability(a -> a.crash(1, 0, 1, 2, 3)).run(2)) {
            assertEquals(4, run.value("meanModelValue"));
            assertEquals("all clients crashed, and the last ones count", subtitle(run.chart("V")));
            assertEquals(28, atOnce.value("value"));
            assertEquals("all clients crashed", subtitle(atOnce.chart("V")));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void attackersAreLeftOutAsWell(int gone) {
        try (Run run = FOUR.attack(1, new SignFlip())
                .availability(a -> a.crash(0, gone))
                .run(1)) {
            int attacker = run.clients().booleanColumn("attacker").indexOf(true);
            double mean = IntStream.range(0, 4)
                    .filter(i -> i != gone && i != attacker)
                    .mapToDouble(i -> run.models()[i][0])
                    .average()
                    .orElseThrow();
            assertEquals(mean, run.value("value"), 1e-12);
            assertEquals(mean, run.value("meanModelValue"), 1e-12);
        }
    }

    @Test
    void aServersModelIsScoredForTheSurvivors() {
        try (Run run = Experiment.federated(4, 2)
                .data(new Digits(120, 60, 0))
                .model("softmax")
                .availability(a -> a.crash(1, 0))
                .metric(new TrainingLoss())
                .run(3)) {
            double[] own = run.history().last().values().get("trainingLoss");
            assertEquals((own[1] + own[2] + own[3]) / 3, run.value("trainingLoss"), 1e-12);
            assertEquals(run.scores(1).accuracy(), run.value("meanModelAccuracy"), 1e-7);
        }
    }

    @Test
    void anAsynchronousCrashHappensAtItsVirtualTime() {
        try (Run run = FOUR.asynchronous()
                .availability(a -> a.crash(3, 1))
                .evaluateEvery(1)
                .until(8)) {
            for (Measurement row : run.history().rows()) {
                double[] x = row.values().get("value");
                assertEquals(row.time() < 3 ? 28 : (x[0] + x[2] + x[3]) / 3, row.mean("meanModelValue"), 1e-12);
            }
        }
    }

    @Test
    void aSampleOfManyClientsIsDrawnAmongTheSurvivors() {
        try (Run run = Experiment.ring(110)
                .data(new Showers(440, 20, 1))
                .model("softmax")
                .availability(a -> a.crash(0, IntStream.range(0, 107).toArray()))
                .run(1)) {
            double[] own = run.clients().doubleColumn("loss").asDoubleArray();
            assertArrayEquals(
                    Arrays.copyOfRange(own, 107, 110),
                    run.history().last().values().get("loss"));
        }
    }

    @Test
    void aForkChangesWhoCountsWithItsFirstRound() {
        Metric copy = now -> Map.of("copy", now.models().toDoubleArray());
        try (Run run = CRASH.run(3);
                Run back = run.fork(e -> e.availability(new Availability()).metric(copy));
                Run more = run.fork(e -> e.availability(a -> a.crash(3, 3)))) {
            assertEquals(4, back.value("meanModelValue"));
            assertEquals(4, back.history().last().mean("copy"));
            assertArrayEquals(new double[] {28, 28, 28, 4, 28}, means(back.run(1), "value"));
            assertArrayEquals(new double[] {28, 28, 28, 4, 2}, means(more.run(1), "value"));
            try (Run best = back.until(new EarlyStopping("value", 2, false)).best()) {
                assertEquals(3, best.rounds());
                assertEquals(4, best.value("value"));
            }
        }
    }

    @Test
    void aResumedRunAndItsBestRoundKnowWhoCounted() {
        Path file = folder.resolve("crash.run");
        CRASH.run(3).save(file).close();
        try (Run run = Run.resume(file).run(1);
                Run best = run.until(new EarlyStopping("value", 2, true)).best()) {
            assertArrayEquals(new double[] {28, 28, 28, 4, 4}, means(run, "value"));
            assertEquals(28, best.value("meanModelValue"));
        }
    }

    @Test
    void sweepsKeepTheSurvivorsMeanInTheirFiles() {
        Sweep sweep = Sweep.of(CRASH).algorithm("still", e -> e).seeds(0, 1, 2, 3);
        Path json = folder.resolve("runs.json"), csv = folder.resolve("runs.csv");
        Results fresh = sweep.saveTo(json).run(3).publish(csv),
                saved = sweep.saveTo(json).run(3);
        assertEquals(0, saved.computed());
        for (Results results : List.of(fresh, saved, sweep.reuse(csv).run(3)))
            assertArrayEquals(
                    new double[] {4, 4, 4, 4}, results.average("still").last().counted("value"));
        for (Chart chart : List.of(
                saved.chart(),
                saved.plot("algorithm", "value").chart(),
                saved.plot("setting", "algorithm").colour("value").chart(),
                saved.ranks("paper", 1)))
            assertTrue(subtitle(chart).endsWith("crashed clients not counted"), subtitle(chart));
    }

    /** Client 1 crashed in round 3, and the stored measurements count it. */
    @Test
    void aRunOfTheFourthReleaseGoesOnWithTheSurvivors() {
        try (Run run = Run.resume(StoredFiles.file(StoredFiles.FOURTH_RELEASE, "crash-sgd.run"))) {
            double[] loss = run.history().last().values().get("loss");
            assertEquals((loss[0] + loss[2] + loss[3]) / 3, run.value("loss"), 1e-6);
            try (Run best =
                    run.until(new EarlyStopping("V", 1, true).maxRounds(0)).best()) {
                assertTrue(best.rounds() <= 3 || best.rounds() == run.rounds(), best::toString);
            }
        }
    }
}
