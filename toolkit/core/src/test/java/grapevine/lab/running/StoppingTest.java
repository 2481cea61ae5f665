package grapevine.lab.running;

import static grapevine.fixtures.Refusals.refusal;
import static grapevine.fixtures.Refusals.refused;
import static grapevine.fixtures.StandardError.warningsOf;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Comparison;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.algorithms.GossipSgd;
import grapevine.core.Metric;
import grapevine.data.Dataset;
import grapevine.data.Digits;
import grapevine.data.Samples;
import grapevine.metrics.TrainingLoss;
import grapevine.tasks.Quadratic;
import grapevine.training.EarlyStopping;
import grapevine.training.MetricAbove;
import grapevine.training.MetricBelow;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Stopping rules, validation examples and the training loss. */
class StoppingTest {
    /** x = 0, 8, 12, 14, 15, ... */
    private static final Experiment HALVING = Experiment.complete(2)
            .task(Quadratic.of(new double[][] {{1}, {1}}, new double[][] {{16}, {16}}))
            .gossipSgd(0.5)
            .evaluateEvery(1)
            .metric(Metric.of("x", now -> now.meanModel().getDouble()))
            .metric(Metric.of("miss", now -> Math.abs(now.meanModel().getDouble() - 12.5)));

    private static final Digits DIGITS = new Digits(200, 50, 0);
    private static final Experiment RING = Experiment.ring(4).data(DIGITS).model("softmax");

    @Test
    void aRunStopsAtTheFirstMeasurementThatReachesTheValue() {
        assertEquals(3, HALVING.until(new MetricAbove("x", 14)).rounds());
        assertEquals(4, HALVING.evaluateEvery(2).until(new MetricAbove("x", 14)).rounds());
        assertEquals(2, HALVING.until(new MetricBelow("miss", 0.5)).rounds());
        assertEquals(5, HALVING.run(5).until(new MetricAbove("x", 14)).rounds());
        assertEquals(
                List.of("Stopped after round 3: x is 14.00."),
                warningsOf(() -> HALVING.until(new MetricAbove("x", 14))));
    }

    @Test
    void aRuleThatIsNeverMetEndsAndSaysSo() {
        assertEquals(
                List.of(
                        "new MetricAbove(\"x\", 17.0).maxRounds(3) was not met by round 3: x is 14.00. It was measured up to 2 rounds apart."),
                warningsOf(() -> HALVING.evaluateEvery(2).until(new MetricAbove("x", 17).maxRounds(3))));
    }

    @Test
    void earlyStoppingKeepsTheBestRound() {
        Run run = HALVING.run(0);
        assertEquals(
                List.of(
                        "Stopped after round 5: miss is 3.000. It was best after round 2, at 0.5000; best() is that run."),
                warningsOf(() -> run.until(new EarlyStopping("miss", 3, false))));
        Run best = run.best();
        assertEquals(2, best.rounds());
        assertEquals(12, best.models()[0][0]);
        assertArrayEquals(run.models(), best.run(3).models());
        assertEquals(2, run.best().rounds());
    }

    @Test
    void smallGainsDoNotCountAndASecondCallRemembersTheBest() {
        // gains over the best so far: 8, 4, then 2, 3, 3.5
        assertEquals(
                2,
                HALVING.until(new EarlyStopping("x", 2, true).minDelta(3.5))
                        .best()
                        .rounds());
        EarlyStopping brief = new EarlyStopping("miss", 3, false).maxRounds(3);
        Run run = HALVING.until(brief).until(brief);
        assertEquals(List.of(5, 2), List.of(run.rounds(), run.best().rounds()));
    }

    @Test
    void theBestRoundIsThatOfTheWholeRunSinceItsLastFork() {
        EarlyStopping rule = new EarlyStopping("miss", 2, false);
        Run patient = HALVING.until(rule).until(new EarlyStopping("miss", 5, false));
        assertEquals(List.of(7, 2), List.of(patient.rounds(), patient.best().rounds()));
        Run late = HALVING.run(6).until(rule);
        assertEquals(List.of(6, 12.0), List.of(late.rounds(), late.best().models()[0][0]));
        assertEquals(2, HALVING.until(rule.maxRounds(1)).run(4).best().rounds());
        assertEquals(
                2,
                HALVING.evaluateEvery(5).until(rule.maxRounds(2)).run(3).best().rounds());
        Run slower = late.fork(e -> e.learningRate(0.1)).until(rule);
        assertEquals(List.of(8, 6), List.of(slower.rounds(), slower.best().rounds()));
    }

    @Test
    void aComparisonStopsEachRunByItself() {
        Comparison both = HALVING.compare(new GossipSgd(0.5), new GossipSgd(1)).until(new MetricAbove("x", 14));
        assertEquals(
                List.of(3, 1), both.runs().values().stream().map(Run::rounds).toList());
    }

    @Test
    void rulesNeedTheirMetricAndItsDirection() {
        assertTrue(refusal(() -> RING.until(new EarlyStopping(5)))
                .endsWith("got validationLoss; validation(0.1) holds out examples before the first round"));
        refused(
                "EarlyStopping(metric, patience) needs a metric whose name tells what is better, got miss; say it with"
                        + " EarlyStopping(metric, patience, maximize)",
                () -> new EarlyStopping("miss", 3));
        assertTrue(new EarlyStopping("validationAccuracy", 3).maximize());
        assertThrows(IllegalStateException.class, () -> HALVING.until(new MetricAbove("x", 1))
                .best());
    }

    private static Set<Integer> trained(Experiment experiment) {
        return experiment.partition().stream()
                .flatMapToInt(Arrays::stream)
                .boxed()
                .collect(Collectors.toSet());
    }

    /** The scores of a model on these training examples, as the test examples of another experiment. */
    private static Run tested(Experiment like, Path weights, int... positions) {
        Dataset all = DIGITS.load();
        return like.data(all.with(all.train(), all.train().at(positions)))
                .startFrom(weights)
                .run(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"softmax", "resNet8"})
    @Tag("slow")
    void validationScoresAreThoseOfTheExamplesThatNobodyTrainsOn(String model, @TempDir Path folder) {
        Experiment plain = RING.model(model).batch(4), held = plain.validation(0.2);
        Set<Integer> trained = trained(held);
        assertEquals(160, trained.size());
        assertEquals(trained, trained(held.centralized()));
        Run run = held.run(2);
        int[] rest = IntStream.range(0, 200).filter(k -> !trained.contains(k)).toArray();
        Run other = tested(plain, run.model(1).save(folder.resolve("m.safetensors")), rest);
        assertEquals(other.value("loss"), run.history().last().values().get("validationLoss")[1], 1e-5);
        assertEquals(other.accuracy(), run.history().last().values().get("validationAccuracy")[1], 1e-9);
    }

    @Test
    void validationIsSavedAndLeavesEachClientAnExample(@TempDir Path folder) {
        Run run = RING.validation(0.1).run(1).save(folder.resolve("v.run"));
        assertEquals(run.experiment(), Run.resume(folder.resolve("v.run")).experiment());
        assertTrue(run.toString().contains(".validation(0.1)"));
        assertTrue(refusal(() -> RING.validation(0.999))
                .startsWith("validation(share) needs to leave each client a training example, got none for client 0"));
    }

    @Test
    void copiesOfAValidationExampleAreNotTrainedOn() {
        Dataset all = DIGITS.load();
        Samples twice = all.train().at(IntStream.range(0, 200).map(k -> k / 2).toArray());
        Set<Integer> trained = trained(RING.data(all.with(twice, all.test())).validation(0.3));
        assertEquals(140, trained.size());
        for (int k : trained) assertTrue(trained.contains(k ^ 1));
    }

    @Test
    @Tag("slow")
    void theTrainingLossIsThatOfAClientsOwnExamples(@TempDir Path folder) {
        Experiment many = Experiment.complete(2)
                .data(new Digits(700, 50, 0))
                .model("convNet")
                .dirichlet(0.5);
        Run run = many.metric(new TrainingLoss()).run(2);
        Dataset all = new Digits(700, 50, 0).load();
        Run own = many.data(
                        all.with(all.train(), all.train().at(many.partition().get(1))))
                .startFrom(run.model(1).save(folder.resolve("m.safetensors")))
                .run(0);
        assertEquals(own.value("loss"), run.history().last().values().get("trainingLoss")[1], 1e-5);
        assertEquals(128, HALVING.metric(new TrainingLoss()).run(0).value("trainingLoss")); // 16^2 / 2
    }
}
