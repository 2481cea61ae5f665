package grapevine;

import static grapevine.fixtures.Refusals.refusal;
import static grapevine.fixtures.StandardError.warningsOf;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Judgement.Role;
import grapevine.algorithms.GossipSgd;
import grapevine.channel.ConstantTime;
import grapevine.charts.Chart;
import grapevine.charts.Curves;
import grapevine.charts.figure.StrictJson;
import grapevine.core.Measurement;
import grapevine.core.Metric;
import grapevine.core.measures.TargetCost;
import grapevine.lab.store.RunResult;
import grapevine.lab.trials.Job;
import grapevine.tasks.Quadratic;
import grapevine.teaching.Check;
import grapevine.training.EarlyStopping;
import grapevine.training.MetricAbove;
import grapevine.training.MetricBelow;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rounds until a target. At the rate 1/2, the error after t rounds is 4^-t, so 1e-4 is reached in round 7. */
class ExactTargetsTest {
    private static final Experiment HALVING = Experiment.complete(2)
            .task(Quadratic.of(new double[][] {{1}, {1}}, new double[][] {{1}, {1}}))
            .gossipSgd(0.5);
    private static final Sweep SWEEP = Sweep.of(HALVING).seeds(0);
    private static final String TARGET = "rounds until error <= 1e-4", SGD = "Gossip SGD";
    private static final String COARSE = "measured up to 5 rounds apart";

    @TempDir
    Path folder;

    private static String subtitle(Chart chart) {
        return StrictJson.read(chart.subtitle("").json())
                .at("/layout/meta/subtitle")
                .asText();
    }

    private static List<Integer> measured(Run run) {
        return run.history().rows().stream().map(Measurement::round).toList();
    }

    @Test
    void aRunThatIsAskedAfterwardsFindsTheRoundAndKeepsItsHistory() {
        Run run = HALVING.run(20);
        assertEquals(List.of(), warningsOf(() -> assertEquals(7, run.value(TARGET))));
        assertEquals(7 * 2 * 8, run.value("bytes until error <= 1e-4"));
        assertEquals(14, run.value("time until error < 1e-8"));
        assertEquals(Double.POSITIVE_INFINITY, run.value("rounds until error < 0"));
        assertEquals(List.of(0, 1, 2, 5, 10, 20), measured(run));
    }

    @Test
    void aTargetThatIsLeftAgainBetweenTwoMeasurementsIsFound() { // x is 7/8 only after round 3
        Metric miss = Metric.of("miss", now -> Math.abs(now.meanModel().getDouble() - 0.875));
        assertEquals(3, HALVING.metric(miss).run(20).value("rounds until miss <= 0"));
    }

    @Test
    void aForkAndAResumedRunAreRepeatedWithTheirPast() { // 4^-3, and then 0 at the rate 1
        Path file = folder.resolve("fork.run");
        Run fork = HALVING.run(3).fork(e -> e.learningRate(1)).run(17).save(file);
        for (Run run : List.of(fork, Run.resume(file))) assertEquals(4, run.value(TARGET));
    }

    @Test
    void aRuleStopsInTheRoundOfItsTarget() {
        Run run = HALVING.until(new MetricBelow("error", 1e-4));
        assertEquals(List.of(0, 1, 2, 5, 7), measured(run));
        Comparison both =
                HALVING.compare(new GossipSgd(0.5), new GossipSgd(0.75)).until(new MetricBelow("error", 1e-4));
        assertEquals(
                List.of(7, 4), both.runs().values().stream().map(Run::rounds).toList());
        assertEquals(5, HALVING.until(new EarlyStopping("error", 3).minDelta(9)).rounds());
    }

    @Test
    void aCheckpointIsUsedOnlyIfTheRuleHasSeenAllItsRounds() {
        Experiment saving = HALVING.checkpointEvery(4, folder.resolve("long.run"));
        saving.run(8);
        assertEquals(7, saving.until(new MetricBelow("error", 1e-4)).rounds());
        assertEquals(14, saving.until(new MetricBelow("error", 1e-8)).rounds());
        Run further = saving.until(new MetricBelow("error", 1e-10));
        assertEquals(
                List.of(17, 12), List.of(further.rounds(), Insides.of(further).skipped()));
        assertEquals(11, saving.until(new MetricBelow("error", 3e-7)).rounds());
    }

    @Test
    void aSweepIsExactWhetherItKnowsItsTargetOrNot() {
        for (Sweep sweep : List.of(SWEEP, SWEEP.keep(TARGET), SWEEP.lowest(TARGET))) {
            Results results = sweep.run(20);
            assertEquals(TARGET, results.table(TARGET).name());
            assertEquals("7", results.table(TARGET).getString(0, 0));
            assertEquals(7, results.tidy(TARGET).doubleColumn(TARGET).get(0));
            assertEquals("", subtitle(results.plot("algorithm", TARGET).chart()));
        }
    }

    @Test
    void aKnownTargetIsWatchedUntilItIsReachedAndSavedRunsKeepWhatWasFound() {
        AtomicInteger measurements = new AtomicInteger();
        Metric counting = Metric.of("count", now -> measurements.incrementAndGet());
        Results known = Sweep.of(HALVING.metric(counting)).seeds(0).keep(TARGET).run(20);
        assertEquals(7, known.mean(SGD, TARGET));
        assertEquals(10, measurements.get()); // rounds 0 to 7, 10 and 20

        Sweep saved = SWEEP.saveTo(folder.resolve("sweep.json"));
        saved.run(20);
        assertEquals(7, saved.run(20).mean(SGD, TARGET));
        Results again = saved.on(Cluster.file(folder.resolve("jobs"))).run(20); // which repeats nothing here
        assertEquals(List.of(0.0, 7.0), List.of((double) again.computed(), again.mean(SGD, TARGET)));
    }

    @Test
    void aJobWatchesItsTargetsOnAnotherMachine() {
        Job job = new Job("", HALVING.setup(), "", 20, Job.UNLIMITED)
                .with(Job::targets)
                .to(List.of(TARGET));
        assertEquals(
                7, RunResult.parse(Cluster.answer(Insides.bytes(job))).between().size());
    }

    @Test
    void tuningTellsApartRatesThatMeetTheTargetBetweenTheSameMeasurements() { // they need 9, 6, 8, 9 and 10 rounds
        Sweep tuned = SWEEP.rates(0.42, 0.55, 1.55, 1.58, 1.62).lowest(TARGET);
        Results results = tuned.run(20).publish(folder.resolve("runs.csv"));
        Results read = tuned.reuse(folder.resolve("runs.csv")).run(20);
        assertEquals(0, read.computed());
        Results again = Results.from(results.plot("algorithm", TARGET).chart().save(folder.resolve("figure.svg")));
        for (Results one : List.of(results, read, again)) {
            assertEquals(0.55, one.rate(SGD));
            assertEquals("6", one.table(TARGET).getString(0, 0));
        }
    }

    @Test
    @Tag("slow")
    void aClaimScoresTheRoundOfItsTarget() {
        Contender plain = Contender.of("halving", HALVING, 20);
        for (Contender one : List.of(plain, plain.measuredBy(run -> run.value(TARGET)))) {
            Claim claim = Claim.that("it is fast")
                    .system(one)
                    .rival(one)
                    .control(one)
                    .floor(one)
                    .lowest(TARGET)
                    .untuned();
            assertEquals(7, claim.score(Role.SYSTEM, Double.NaN, 0));
        }
    }

    @Test
    @Tag("slow")
    void aContenderThatMissesTheTargetHasNotDiverged() {
        Contender slow = Contender.of("slow", HALVING.gossipSgd(0.01), 20);
        Judgement judgement = Claim.that("it is fast")
                .system(Contender.of("halving", HALVING, 20))
                .rival(slow)
                .control(slow)
                .floor(slow)
                .lowest(TARGET)
                .untuned()
                .run();
        assertTrue(judgement.table().toString().contains("missed the target"));
        assertFalse((judgement.table() + judgement.chart().json()).contains("diverged"));
    }

    @Test
    void aCoarseNumberSaysSoWhereverItIsShown() {
        Path file = folder.resolve("curves.csv");
        SWEEP.run(20).publishCurves(file);
        Sweep chosen = Sweep.of(HALVING.evaluateEvery(5)).seeds(0);
        for (Results results :
                List.of(SWEEP.reuse(file).run(20), chosen.keep(TARGET).run(20))) {
            assertEquals(TARGET + " (" + COARSE + ")", results.table(TARGET).name());
            assertEquals("≤ 10", results.table(TARGET).getString(0, 0));
            assertTrue(results.latex(TARGET).contains(" Measured up to 5 rounds apart.}"));
            assertTrue(results.latex(TARGET).contains("$\\leq$ 10"));
            assertEquals(
                    5,
                    results.tidy(TARGET)
                            .intColumn(TARGET + ", rounds between measurements")
                            .get(0));
            assertEquals(COARSE, subtitle(results.plot("algorithm", TARGET).chart()));
        }
        assertEquals(
                List.of(),
                warningsOf(() -> assertArrayEquals(
                                new double[] {10}, chosen.run(20).values(SGD, TARGET)))
                        .stream()
                        .filter(line -> line.contains(TARGET))
                        .toList());
        assertTrue(refusal(() -> SWEEP.reuse(file).run(20).values(SGD, TARGET)).contains("got one that was published"));
        Results tuned = chosen.rates(0.1, 0.5, 1.9).lowest(TARGET).run(20);
        for (Chart chart : List.of(
                tuned.tuning(),
                tuned.plot("setting", "algorithm").colour(TARGET).chart(),
                tuned.relativeHeatMap())) assertTrue(subtitle(chart).contains(COARSE), chart.toString());
        assertEquals(
                "error, tuned by " + TARGET + " (" + COARSE + ")",
                tuned.table("error").name());

        Run run = HALVING.evaluateEvery(5).run(20);
        assertEquals(List.of(), warningsOf(() -> assertEquals(10, run.value(TARGET))));
        assertEquals(COARSE, subtitle(run.chart(TARGET)));
        assertEquals(COARSE, subtitle(Curves.of(Map.of("run", HALVING.run(20).history()), TARGET, "rounds")));
        assertTrue(warningsOf(() -> HALVING.evaluateEvery(5).until(new MetricBelow("error", 1e-4)))
                .get(0)
                .endsWith("It was " + COARSE + "."));
    }

    @Test
    void aRunWhoseCodeHasChangedIsNotRepeatedInSilence() {
        double[] shift = {0};
        Metric x = Metric.of("x", now -> now.meanModel().getDouble() + shift[0]);
        Run run = HALVING.metric(x).run(20);
        shift[0] = 0.5;
        assertEquals(
                "\"rounds until x >= 0.99\" needs a run that can be repeated to find its round, got one that was published"
                        + " or whose code has changed; run it again, in a sweep with keep(metric)",
                refusal(() -> run.value("rounds until x >= 0.99")));
    }

    @Test
    void aTargetThatIsMetExactlyIsMet() {
        for (double[] scores : new double[][] {{0.7, 0.7, 0.7, 0.7, 0.7, 0.7}, {0.7f}, {0.1 * 7}}) {
            Measurement row = new Measurement(0, 0, 0, 0, Map.of("a", scores));
            assertTrue(row.mean("a") != 0.7);
            assertTrue(new MetricAbove("a", 0.7).stops(row, null));
            assertTrue(new MetricBelow("a", 0.7).stops(row, null));
            assertTrue(Check.atLeast(row.mean("a"), 0.7).right()
                    && Check.within(row.mean("a"), 0.7).right());
            for (String relation : List.of(">=", "<=", ">", "<"))
                assertEquals(
                        relation.endsWith("="), new TargetCost("rounds", "a", relation, 0.7).reachedBy(row.mean("a")));
        }
        assertFalse(new TargetCost("rounds", "a", ">=", 0.7).reachedBy(0.699999999));
        assertFalse(new TargetCost("rounds", "a", ">=", 100_000_001).reachedBy(100_000_000));
        // Ten times 0.1 add up to 0.9999999999999999.
        assertEquals(
                10,
                HALVING.timing(t -> t.compute(new ConstantTime(0.1))).until(1.0).rounds());
    }
}
