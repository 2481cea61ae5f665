package grapevine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.attacks.AttackSuccess;
import grapevine.attacks.Backdoor;
import grapevine.attacks.SignFlip;
import grapevine.core.Metric;
import grapevine.data.Digits;
import grapevine.lab.live.LiveRun;
import grapevine.metrics.ConsensusDistance;
import grapevine.metrics.TrainingLoss;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The name of a metric has one meaning, and a metric stays when its attack ends. */
class MetricNamesTest {
    private static final Experiment RING =
            Experiment.ring(4).data(new Digits(200, 50, 0)).model("softmax");
    private static final Experiment POISONED = RING.attack(1, new Backdoor(0));

    @TempDir
    Path folder;

    private static String refusal(Executable call) {
        return assertThrows(IllegalArgumentException.class, call).getMessage();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "accuracy",
                "perplexity",
                "meanModelLoss",
                "validationAccuracy",
                "accuracy_min",
                "spectralGap",
                "rounds until loss <= 1"
            })
    void anOwnMetricCannotTakeABuiltInName(String name) {
        assertEquals(
                "metric(metric) needs a name of its own, got \"" + name + "\", which is built in; rename it",
                refusal(() -> RING.metric(Metric.of(name, now -> 42)).run(1)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Accuracy", "seed", "Bytes", "revision", "test_sample", "degree", "loss_full"})
    void anOwnMetricCannotTakeTheNameOfAColumn(String name) {
        assertEquals(
                "metric(metric) needs a name of its own, got \"" + name + "\", which tables use already; rename it",
                refusal(() ->
                        RING.metric(now -> Map.of(name, new double[] {42})).run(1)));
    }

    @Test
    void sweepsComparisonsAndForksRefuseATakenNameToo() {
        Metric own = Metric.of("accuracy", now -> 42);
        for (Executable call : List.<Executable>of(
                () -> Sweep.of(RING.metric(own)).seeds(0).run(1),
                () -> Experiment.compare(RING, RING.metric(own)).run(2),
                () -> RING.run(1).fork(e -> e.metric(own))))
            assertTrue(refusal(call).contains("got \"accuracy\", which is built in"));
    }

    @Test
    void twoMetricsCannotShareANameUnlessTheyAreEqual() {
        assertTrue(refusal(() -> RING.metric(Metric.of("norm", now -> 1))
                        .metric(Metric.of("norm", now -> 2))
                        .run(0))
                .contains("got \"norm\", which another metric has"));
        assertTrue(refusal(() -> RING.metric(new TrainingLoss(10))
                        .metric(new TrainingLoss(20))
                        .run(0))
                .contains("got \"trainingLoss\", which another metric has"));
        assertEquals(0, RING.metric(new ConsensusDistance()).run(0).value("consensusDistance"));
    }

    @Test
    void aSavedRunWhoseMetricHasABuiltInNameOpensAndGoesOn() {
        Experiment old = RING.metric(Metric.of("accuracy", now -> 42));
        Path file = folder.resolve("old.run");
        try (LiveRun unchecked = LiveRun.of(old.setup())) {
            unchecked.simulation().checkNamesOf(metric -> false);
            unchecked.run(2, round -> {});
            unchecked.save(file);
        }
        Run run = old.resume(file);
        assertEquals(42, run.history().rows().get(1).mean("accuracy"));
        assertEquals(42, run.run(1).fork(e -> e.batch(8)).run(1).accuracy());
    }

    @Test
    void attackSuccessStaysAfterAForkEndsTheAttack() {
        Run poisoned = POISONED.run(3), clean = poisoned.fork(Experiment::withoutAttack);
        double before = poisoned.value("attackSuccess");
        assertEquals(before, clean.history().last().mean("attackSuccess"));
        assertEquals(before, clean.value("attackSuccess"), 0.2); // the mean now includes the former attacker
        assertEquals(4, clean.run(2).history().last().values().get("attackSuccess").length);
        assertTrue(RING.attack(1, new Backdoor(0).untilRound(3)).run(5).value("attackSuccess") >= 0);
        clean.save(folder.resolve("clean.run"));
        assertEquals(
                clean.value("attackSuccess"),
                Run.resume(folder.resolve("clean.run")).value("attackSuccess"));
        assertTrue(clean.fork(e -> e.attack(1, new SignFlip())).run(1).value("attackSuccess") >= 0);
    }

    @Test
    void aComparisonMeasuresAttackSuccessAlsoWithoutTheAttack() {
        Comparison both = Experiment.compare(RING, POISONED).run(0);
        List<Run> runs = List.copyOf(both.runs().values());
        assertEquals(runs.get(1).value("attackSuccess"), runs.get(0).value("attackSuccess"), 1e-12);
        assertEquals(0, both.run(2).table().numberColumn("attackSuccess").countMissing());
        assertFalse(RING.run(0).history().metrics().contains("attackSuccess"));
    }

    @Test
    void aSweepKeepsAttackSuccessWhereAFactorEndsTheAttack(@TempDir Path folder) {
        Experiment attacked =
                Experiment.ring(4).data(new Digits(100, 40, 0)).model("softmax").attack(1, new Backdoor(0));
        Results results = Sweep.of(attacked)
                .setting("on", e -> e)
                .setting("off", e -> e.withoutAttack())
                .algorithm("sgd", e -> e)
                .seeds(0)
                .run(2);
        try (Comparison both =
                Experiment.compare(attacked, attacked.withoutAttack()).run(2)) {
            double honest = List.copyOf(both.runs().values()).getLast().value("attackSuccess");
            assertEquals(honest, results.mean("off", "sgd", "attackSuccess"), 1e-12);
            results.chart().save(folder.resolve("sweep.svg"));
            assertEquals(honest, Results.from(folder.resolve("sweep.svg")).mean("off", "sgd", "attackSuccess"), 1e-12);
        }
    }

    @Test
    void aSweepMeasuresAttackSuccessWhereAFactorAddsNoAttack() {
        Sweep sweep = Sweep.of(RING)
                .setting("none", e -> e)
                .setting("backdoor", e -> e.attack(1, new Backdoor(0)))
                .setting("flip", e -> e.attack(1, new SignFlip()))
                .algorithm("sgd", e -> e)
                .seeds(0);
        Results all = sweep.run(2);
        double honest = successWithoutAttack(0);

        assertEquals(honest, all.mean("none", "sgd", "attackSuccess"), 1e-12);
        assertTrue(all.mean("flip", "sgd", "attackSuccess") >= 0);
        assertEquals(honest, sweep.where("setting", "none").run(2).mean("none", "sgd", "attackSuccess"), 1e-12);
    }

    @Test
    void aCellMayAskForTheAttackSuccessThatTheOthersGetByThemselves() {
        Results results = Sweep.of(RING)
                .setting("none", e -> e)
                .setting("measured", e -> e.metric(new AttackSuccess(new Backdoor(0))))
                .setting("backdoor", e -> e.attack(1, new Backdoor(0)))
                .algorithm("sgd", e -> e)
                .seeds(0)
                .run(2);

        assertEquals(successWithoutAttack(0), results.mean("measured", "sgd", "attackSuccess"), 1e-12);
    }

    @Test
    void aCellWithoutAnAttackMeasuresThatOfTheNearestCell() {
        Results results = Sweep.of(RING)
                .setting("0", e -> e.attack(1, new Backdoor(0)))
                .setting("3", e -> e.attack(1, new Backdoor(3)))
                .algorithm("on", e -> e)
                .algorithm("off", e -> e.withoutAttack())
                .seeds(0)
                .run(2);

        assertNotEquals(successWithoutAttack(0), successWithoutAttack(3));
        assertEquals(successWithoutAttack(0), results.mean("0", "off", "attackSuccess"), 1e-12);
        assertEquals(successWithoutAttack(3), results.mean("3", "off", "attackSuccess"), 1e-12);
    }

    @Test
    void noAttackersMeasureTheSuccessOfTheirAttackAndABaselineOfTwoAttacksMeasuresNeither() {
        assertEquals(
                successWithoutAttack(3), RING.attack(0, new Backdoor(3)).run(2).value("attackSuccess"));
        assertEquals(POISONED, RING.attack(0, new Backdoor(3)).attack(1, new Backdoor(0)));
        Comparison three = Experiment.compare(RING, POISONED, RING.attack(1, new Backdoor(3)))
                .run(0);
        assertFalse(three.runs().values().iterator().next().history().metrics().contains("attackSuccess"));
    }

    private static double successWithoutAttack(int target) {
        try (Run run = RING.metric(new AttackSuccess(new Backdoor(target))).run(2)) {
            return run.value("attackSuccess");
        }
    }

    @Test
    void aMetricThatIsMeasuredOnceCannotTakeABuiltInName() {
        try (Run run = RING.run(0)) {
            assertEquals(
                    "measure(metric) needs a name of its own, got \"accuracy\", which is built in; rename it",
                    refusal(() -> run.measure(Metric.of("accuracy", now -> 42))));
            assertEquals(4, run.measure(new TrainingLoss()).rowCount());
        }
    }

    @Test
    void aTargetOnASampleHasAnotherName() {
        String target = "rounds until accuracy >= 0.3", sampled = target + " on the sample";
        String refusal = '"' + target
                + "\" needs the whole test set and all clients, got a test sample of 20; ask for \"" + sampled + '"';
        Experiment quick = RING.evaluateOn(20);
        Results results = Sweep.of(quick)
                .setting("s", e -> e)
                .algorithm("a", e -> e)
                .seeds(0)
                .run(20);
        try (Run run = quick.run(20);
                Run everyRound = quick.evaluateEvery(1).run(20)) {
            int first = everyRound.history().rows().stream()
                    .filter(row -> row.mean("accuracy") >= 0.3 - 1e-9)
                    .findFirst()
                    .orElseThrow()
                    .round();

            assertEquals(refusal, refusal(() -> run.value(target)));
            assertEquals(refusal, refusal(() -> results.mean("s", "a", target)));
            assertEquals(first, run.value(sampled));
            assertEquals(first, results.mean("s", "a", sampled));
            assertEquals(0, run.value("rounds until consensusDistance <= 1"));
        }
    }
}
