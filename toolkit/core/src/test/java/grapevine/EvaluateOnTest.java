package grapevine;

import static grapevine.fixtures.Refusals.refused;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.attacks.Backdoor;
import grapevine.charts.Chart;
import grapevine.charts.play.NetworkState.Example;
import grapevine.core.History;
import grapevine.core.Metric;
import grapevine.data.Dataset;
import grapevine.data.Digits;
import grapevine.data.Polyps;
import grapevine.data.Shift;
import grapevine.data.Sine;
import grapevine.data.sampling.StratifiedSample;
import grapevine.fixtures.PrintedChart;
import grapevine.fixtures.Refusals;
import grapevine.fixtures.StandardError;
import grapevine.metrics.ClassificationScores;
import grapevine.metrics.ClientScores;
import grapevine.metrics.PersonalAccuracy;
import grapevine.privacy.MembershipInference;
import grapevine.training.EarlyStopping;
import grapevine.training.MetricAbove;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The history is that of data with the sample as their test set, and all other scores are those without a sample. */
@Tag("slow")
class EvaluateOnTest {
    private static final Digits DIGITS = new Digits(200, 200, 0);
    private static final Experiment FULL = Experiment.ring(4).data(DIGITS).model("mlp(8)"),
            SAMPLED = FULL.evaluateOn(30);
    private static final String NOTE = "test sample of 30";

    @TempDir
    Path folder;

    private static List<Double> curve(History history, String metric) {
        return history.rows().stream().map(row -> row.mean(metric)).toList();
    }

    private static boolean says(Chart chart, String text) {
        return PrintedChart.of(chart).lines().stream()
                .anyMatch(line -> line.text().contains(text));
    }

    @Test
    void theSampleKeepsTheSharesOfTheClasses() {
        int[]
                labels =
                        IntStream.range(0, 1001)
                                .map(k -> k < 750 ? 0 : k < 1000 ? 1 : 3)
                                .toArray(),
                counts = new int[4];
        int[] sample = StratifiedSample.positions(labels, 41);
        Arrays.stream(sample).distinct().forEach(k -> counts[labels[k]]++);
        assertArrayEquals(new int[] {31, 10, 0, 0}, counts);
        assertTrue(sample[29] > 375, "it is not the start of each class");
    }

    /** A model that knows only the frequent class has its share as accuracy, here 0.8, also in a long tail. */
    @ParameterizedTest
    @CsvSource({"1, 400", "1, 1000", "4, 200", "10, 250", "10, 750", "100, 50"})
    void rareClassesHaveTheirShareOfTheSampleTogether(int each, int size) {
        int[] labels = IntStream.range(0, 5000)
                .map(k -> k < 4000 ? 0 : 1 + (k - 4000) / each)
                .toArray();
        long frequent = Arrays.stream(StratifiedSample.positions(labels, size))
                .filter(k -> labels[k] == 0)
                .count();
        assertEquals(0.8, (double) frequent / size, 2 * Math.sqrt(0.8 * 0.2 / size));
    }

    @ParameterizedTest
    @CsvSource({"1000, 200, 5, 100", "1800, 200, 1, 100", "1000, 500, 2, 200", "3000, 70, 9, 300"})
    void theRoundingsOfManyRareClassesCancel(int frequent, int classes, int each, int size) {
        int[] labels = IntStream.range(0, frequent + classes * each)
                .map(k -> k < frequent ? 0 : 1 + (k - frequent) / each)
                .toArray();
        long drawn = Arrays.stream(StratifiedSample.positions(labels, size))
                .filter(k -> labels[k] == 0)
                .count();
        assertEquals((double) size * frequent / labels.length, (double) drawn, 2);
    }

    record Turned() implements Shift {
        @Override
        public float[] input(Example example) {
            return example.rotated(example.client());
        }
    }

    static Stream<Experiment> experiments() {
        return Stream.of(
                FULL.metric(new PersonalAccuracy())
                        .metric(new ClassificationScores())
                        .metric(new MembershipInference())
                        .validation(0.2),
                FULL.klAdam().seed(5).availability(a -> a.crash(1, 0)),
                FULL.shift(new Turned()).metric(new PersonalAccuracy()),
                FULL.data(new Sine(100, 90, 0.1, 0)),
                FULL.model("vae(8, 8, 2)").learningRate(1e-3),
                FULL.data(new Polyps(16, 40, 16, 0)).model("uNet(4, 8)").batch(2));
    }

    @ParameterizedTest
    @MethodSource("experiments")
    void theHistoryUsesTheSampleAndTheScoresUseAll(Experiment experiment) {
        Dataset data = experiment.setup().data("").data().load();
        Dataset few = data.with(
                data.train(),
                data.test().at(StratifiedSample.positions(data.test().labels(), 30)));
        try (Run run = experiment.evaluateOn(30).run(1);
                Run full = experiment.run(3);
                Run small = experiment.data(few).run(3)) {
            assertEquals(full.history().rows().get(1).mean("loss"), run.value("loss"));
            run.run(2);
            for (String metric : full.history().metrics()) {
                assertEquals(full.value(metric), run.value(metric), metric);
                assertEquals(curve(small.history(), metric), curve(run.history(), metric), metric);
            }
            assertNotEquals(run.value("loss"), run.history().last().mean("loss"));
            assertEquals(full.clients().toString(), run.clients().toString());
            assertEquals(
                    full.measure(new ClientScores()).toString(),
                    run.measure(new ClientScores()).toString());
            assertEquals(30, run.table().doubleColumn("test_sample").min());
        }
    }

    @Test
    void anAttacksSuccessIsMeasuredOnAsManyExamples() {
        Experiment attacked = FULL.attack(1, new Backdoor());
        try (Run run = attacked.evaluateOn(31).run(5);
                Run full = attacked.run(5)) {
            assertEquals(full.value("attackSuccess"), run.value("attackSuccess"));
            assertNotEquals(curve(full.history(), "attackSuccess"), curve(run.history(), "attackSuccess"));
            for (double share : run.history().last().counted("attackSuccess"))
                assertEquals(Math.rint(31 * share), 31 * share, 1e-9);
        }
    }

    @Test
    void aRunIsContinuedResumedForkedAndReproducedWithItsSample() {
        try (Run once = SAMPLED.run(12);
                Run half = SAMPLED.run(6).save(folder.resolve("a.run"))) {
            assertTrue(once.toString().contains(".evaluateOn(30)"));
            once.chart().save(folder.resolve("a.svg"));
            for (Run run : List.of(
                    Run.resume(folder.resolve("a.run")).run(6),
                    half.fork(e -> e).run(6),
                    Run.from(folder.resolve("a.svg"))))
                try (run) {
                    assertEquals(curve(once.history(), "loss"), curve(run.history(), "loss"));
                    assertEquals(once.value("loss"), run.value("loss"));
                }
            refused(
                    "fork(change) needs the same evaluateOn(examples), since a curve has one test sample, got a change of that; to change that, start a new run",
                    () -> half.fork(e -> e.evaluateOn(40)));
        }
    }

    @Test
    void aStoppingRuleWatchesTheSampleAndSaysSo() {
        try (Run run = SAMPLED.run(0)) {
            List<String> lines = StandardError.linesOf(() -> run.until(new MetricAbove("accuracy", 0.999, 3)));
            assertEquals(2, lines.stream().filter(line -> line.contains(NOTE)).count(), lines.toString());
            try (Run best = run.until(new EarlyStopping("loss", 2).minDelta(10)).best();
                    Run full = FULL.run(best.rounds())) {
                assertEquals(full.value("loss"), best.value("loss"));
            }
        }
    }

    @Test
    void chartsNameTheSampleWhereItMatters() {
        try (Run run = SAMPLED.validation(0.2).run(2);
                Run all = FULL.evaluateOn(200).run(2);
                Playground play = SAMPLED.play()) {
            for (Chart chart : List.of(run.chart(), run.trajectories("loss"), run.chart("V", "loss")))
                assertTrue(says(chart, NOTE));
            for (Chart chart : List.of(run.chart("V"), run.chart("validationLoss"), all.chart()))
                assertFalse(says(chart, "sample"));
            assertTrue(says(run.compare(all).names("a", "b").chart(), NOTE + " for a"));
            assertTrue(play.step(1).code().contains("evaluateOn(30)"));
            assertFalse(all.table().containsColumn("test_sample"));
        }
    }

    private static Sweep sweep(Experiment base) {
        return Sweep.of(base.availability(a -> a.crash(1, 0)))
                .algorithm("sgd", e -> e)
                .rates(0.01, 0.1, 3)
                .lowest("loss")
                .seeds(0, 1);
    }

    @Test
    void aSweepTunesAndScoresOnAllExamplesAlsoWhenItIsRead() {
        Path saved = folder.resolve("saved.json"),
                scores = folder.resolve("scores.csv"),
                curves = folder.resolve("curves.csv");
        Sweep sweep = sweep(SAMPLED);
        Results full = sweep(FULL).saveTo(saved).run(3),
                first = sweep.saveTo(saved).run(3).publish(scores).publishCurves(curves);
        assertEquals(first.size(), first.computed());
        assertNotEquals(first.mean("sgd", "loss"), first.average("sgd").last().mean("loss"));
        for (Sweep read : List.of(sweep.saveTo(saved), sweep.reuse(curves), sweep.reuse(scores))) {
            Results again = read.run(3);
            assertEquals(0, again.computed());
            assertArrayEquals(full.values("sgd", "loss"), again.values("sgd", "loss"));
            assertEquals(
                    Insides.of(full).pivot.cells().get(0).tuning.scores(),
                    Insides.of(again).pivot.cells().get(0).tuning.scores());
            assertEquals(full.latex(), again.latex());
            assertEquals(again.average("sgd").rows().size() > 1, says(again.chart(), NOTE));
            assertFalse(says(again.plot("algorithm", "accuracy").chart(), NOTE));
        }
        Results mixed = sweep.seeds(2, 0).reuse(scores).run(3);
        assertArrayEquals(
                mixed.values("sgd", "loss"), mixed.average("sgd").last().counted("loss"));
    }

    @Test
    void aFailingMetricLeavesTheWholeTestSetInUse() {
        Metric failing =
                Metric.of("failing", now -> Math.floorDiv(1, 1 - now.context().round()));
        try (Run run = SAMPLED.metric(failing).run(0);
                Run full = FULL.run(1)) {
            assertThrows(ArithmeticException.class, () -> run.run(1));
            assertEquals(full.scores().toString(), run.scores().toString());
        }
    }

    @Test
    void samplesThatCannotBeDrawnAreRefused() {
        refused("evaluateOn(examples) needs examples >= 1, got 0", () -> FULL.evaluateOn(0));
        assertTrue(Refusals.refusal(
                        () -> Unchecked.withoutData(SAMPLED).consensusOnly().run(1))
                .startsWith("evaluateOn(examples) needs the test set of data(source), got the task"));
    }
}
