package grapevine;

import static grapevine.fixtures.StoredFiles.FORMAT_4;
import static grapevine.fixtures.StoredFiles.FOURTH_RELEASE;
import static grapevine.fixtures.StoredFiles.LATEST;
import static grapevine.fixtures.StoredFiles.SINCE_FIFTH;
import static grapevine.fixtures.StoredFiles.SINCE_FOURTH;
import static grapevine.fixtures.StoredFiles.SINCE_SEVENTH;
import static grapevine.fixtures.StoredFiles.SINCE_SIXTH;
import static grapevine.fixtures.StoredFiles.SINCE_THIRD;
import static grapevine.fixtures.StoredFiles.THIRD_RELEASE;
import static grapevine.fixtures.StoredFiles.file;
import static grapevine.fixtures.StoredFiles.isBeforeFifth;
import static grapevine.fixtures.StoredFiles.noted;
import static grapevine.fixtures.StoredFiles.notes;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.algorithms.GradientTracking;
import grapevine.algorithms.LocalOnly;
import grapevine.channel.Choco;
import grapevine.channel.Quantized;
import grapevine.core.Measurement;
import grapevine.core.Verdict;
import grapevine.data.Csv;
import grapevine.data.Points2d;
import grapevine.data.Showers;
import grapevine.fixtures.StoredCells;
import grapevine.fixtures.StoredFiles;
import grapevine.lab.formats.Corrections;
import grapevine.lab.store.RunResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.apache.commons.lang3.ArrayUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tech.tablesaw.api.Table;

/** The stored runs of sweeps and claims, and the answers of their jobs, are found by their keys. */
class StoredSweepsTest {
    private static final Experiment RING = StoredRunsTest.RING, WITH_OPTIONS = StoredRunsTest.WITH_OPTIONS;

    private static final Experiment SAMPLED = Experiment.complete(2)
            .data(new Points2d("moons", 2, 0.2, 40, 20, 1))
            .model("softmax")
            .batch(4)
            .engine("PyTorch")
            .evaluateEvery(3)
            .evaluateOn(5);

    @TempDir
    private Path folder;

    private static Sweep tuned(Experiment base) {
        return Sweep.of(base)
                .setting("skewed", e -> e.dirichlet(0.5))
                .algorithm("sgd", e -> e.gossipSgd())
                .rates(0.1, 1)
                .seeds(1, 2);
    }

    private static Sweep once(Experiment base) {
        return Sweep.of(base).algorithm("it", e -> e).seeds(1);
    }

    private Path copy(String name) throws IOException {
        return copy(FORMAT_4, name);
    }

    private Path copy(String release, String name) throws IOException {
        Path copy = Files.createDirectories(folder.resolve(release)).resolve(name);
        if (Files.isDirectory(file(release, name))) PathUtils.copyDirectory(file(release, name), copy);
        else Files.copy(file(release, name), copy);
        return copy;
    }

    /** A copy whose runs are found even if a rule of theirs has been corrected, which shows that their keys still hold. */
    private Path current(String release, String name) throws IOException {
        return StoredFiles.withRevision(Corrections.REVISION, copy(release, name));
    }

    @Test
    void aSavedSweepIsNotComputedAgain() throws IOException {
        Path saved = copy("sweep.json");
        assertEquals(
                Double.parseDouble(Files.readString(file(FORMAT_4, "sweep-loss.txt"))),
                tuned(RING).saveTo(saved).run(2).mean("skewed", "sgd", "loss"));
        try (Run withItsSplit = Run.resume(file(FORMAT_4, "libsvm.run"))) {
            assertEquals(0, once(withItsSplit.experiment()).saveTo(saved).run(2).computed());
        }
        assertEquals(-1, Files.mismatch(saved, file(FORMAT_4, "sweep.json")));
    }

    /** All three rates are too small to change the accuracy. The release took the first, and then tried 1e-7. */
    private static Sweep tied() {
        return Sweep.of(Experiment.ring(3).data(new Showers(60, 20, 0)).model("softmax"))
                .algorithm("sgd", e -> e.gossipSgd())
                .rates(1e-6, 1e-5, 1e-4)
                .seeds(1);
    }

    @Test
    void aSweepThatAReleaseTunedBreaksItsTieAsTodayAndComputesOnlyThatRate() throws IOException {
        Path saved = copy(THIRD_RELEASE, "tied.json");
        for (Sweep sweep : List.of(tied().saveTo(saved), tied().reuse(file(THIRD_RELEASE, "tied.csv")))) {
            Results reused = sweep.run(1);
            assertEquals(1e-5, reused.rate("", "sgd"));
            assertEquals(List.of(1, 4), List.of(reused.computed(), reused.size()));
        }
    }

    @Test
    void aSweepOfAReleaseGivesTodaysNumbersAndKeepsItsOwn() throws IOException {
        try (StoredCells cells = new StoredCells("0.8.0-cell")) {
            Sweep sweep = cells.value(Sweep.class, "ofOptions");
            Path saved = copy("0.8.0", "options.json");
            int rows = StoredResults.table(saved).rowCount();
            Results results = sweep.saveTo(saved).run(2);
            assertArrayEquals(tidyLosses(sweep.run(2)), tidyLosses(results), 1e-5);
            assertTrue(results.computed() > 0 && results.computed() < results.size());
            assertTrue(StoredResults.table(saved).rowCount() > rows);
        }
    }

    @Test
    void answersOfJobsAreFound() throws IOException {
        assertAnswered(FORMAT_4, "sweep.jobs", tuned(RING.data(new Showers(40, 20, 1))));
        assertAnswered(FORMAT_4, "own-data.jobs", once(RING.data(new Csv(file("data", "plain.csv"), "label").load())));
    }

    @ParameterizedTest
    @MethodSource(SINCE_THIRD)
    void answersOfJobsWithTrainingOptionsOrSitesAreFound(String release) throws IOException {
        assertAnswered(release, "sweep.jobs", tuned(WITH_OPTIONS.data(new Showers(40, 20, 1))));
        assertAnswered(
                release,
                "own-data.jobs",
                once(RING.data(new Csv(file(release, "inputs/visits.csv"), "label")
                        .fillMissing(true)
                        .dayFirst(true)
                        .clients("site")
                        .load())));
    }

    private void assertAnswered(String release, String name, Sweep sweep) throws IOException {
        current(release, name + ".answers");
        Results results = sweep.on(Cluster.file(copy(release, name))).run(2);
        assertEquals(results.size(), results.done(), release + " " + name);
    }

    private static Measurement last(Path answer) throws IOException {
        return RunResult.parse(Files.readString(answer)).orThrow().last();
    }

    private static void assertRead(String release, Results results) throws IOException {
        assertEquals(results.size(), results.done());
        assertEquals(0, results.computed());
        assertArrayEquals(noted(release, "sweep", double[].class), results.values("skewed", "sgd", "loss"));
    }

    @ParameterizedTest
    @MethodSource(SINCE_THIRD)
    void sweepsWithTrainingOptionsStartingWeightsOrABudgetAreNotComputedAgain(String release) throws IOException {
        Path saved = copy(release, "sweep.json");
        assertRead(release, tuned(WITH_OPTIONS).saveTo(saved).run(2));
        once(RING.model("mlp(3)").startFrom(file(release, "plain.safetensors")))
                .saveTo(saved)
                .run(2);
        tuned(RING).untilBytes("skewed", 1000).saveTo(saved).run(20);
        assertEquals(-1, Files.mismatch(saved, file(release, "sweep.json")));
    }

    @ParameterizedTest
    @MethodSource(SINCE_THIRD)
    void publishedSweepsAreReused(String release) throws IOException {
        for (String name : List.of("published.csv", "curves.csv"))
            assertRead(release, tuned(WITH_OPTIONS).reuse(file(release, name)).run(2));
    }

    @ParameterizedTest
    @MethodSource(SINCE_THIRD)
    void theResultsOfAPaperAreRead(String release) throws IOException {
        Reproduction paper = new Reproduction(copy(release, "paper"), Scale.NOTEBOOK);
        assertRead(release, paper.run("table-1", tuned(WITH_OPTIONS), 2));
    }

    @ParameterizedTest
    @MethodSource(SINCE_THIRD)
    void aClaimFindsItsSavedRuns(String release) throws IOException {
        Path saved = copy(release, "claim.json");
        Judgement again = claim(RING, WITH_OPTIONS).rates(0.1, 1).saveTo(saved).run();
        assertEquals(-1, Files.mismatch(saved, file(release, "claim.json")));
        assertArrayEquals(noted(release, "judgement.json", double[][].class), scores(again));
        assertEquals(noted(release, "verdict", Verdict.class), again.verdict());
    }

    @ParameterizedTest
    @MethodSource(SINCE_FIFTH)
    void aClaimRepeatsTheWarningOfItsSavedRuns(String release) throws IOException {
        Path saved = copy(release, "warned.json");
        Claim claim = claim(RING, RING.gossipSgd(1e4)).untuned().saveTo(saved);
        Matcher stored = Pattern.compile("The loss has exploded[^\"]+").matcher(Files.readString(saved));
        String notes = notes(claim::run);
        assertTrue(stored.results().anyMatch(warning -> notes.contains(warning.group())), notes);
        assertEquals(-1, Files.mismatch(saved, file(release, "warned.json")));
    }

    private static Claim claim(Experiment plain, Experiment momentum) {
        return Claim.that("Momentum helps")
                .system(Contender.of("momentum", momentum, 2))
                .rival(Contender.of("tracking", plain.algorithm(new GradientTracking()), 2))
                .control(Contender.of("plain", plain, 2))
                .floor(Contender.of("alone", plain.algorithm(new LocalOnly(0.1)), 2))
                .lowest("loss")
                .seeds(1, 2);
    }

    private static double[][] scores(Judgement judgement) {
        return Stream.of(Judgement.Role.values()).map(judgement::values).toArray(double[][]::new);
    }

    @ParameterizedTest
    @MethodSource(SINCE_FOURTH)
    void aClaimReusesItsPublishedRuns(String release) throws IOException {
        Judgement reused = claim(RING, WITH_OPTIONS)
                .rates(0.1, 1)
                .reuse(file(release, "claim.csv"))
                .on((ready, answered) -> assertEquals(0, ready.get().size(), "runs to compute"))
                .run();
        assertArrayEquals(noted(release, "judgement.json", double[][].class), scores(reused));
    }

    @ParameterizedTest
    @MethodSource(SINCE_FOURTH)
    void aClaimFindsTheAnswersOfItsJobs(String release) throws IOException {
        Showers data = new Showers(40, 20, 1);
        copy(release, "claim.jobs.answers");
        Judgement answered = claim(RING.data(data), WITH_OPTIONS.data(data))
                .untuned()
                .on(Cluster.file(copy(release, "claim.jobs")))
                .run();
        assertArrayEquals(noted(release, "claim.jobs", double[][].class), scores(answered));
    }

    @ParameterizedTest
    @MethodSource(SINCE_SIXTH)
    void aKilledSweepKeepsTheRunsOfItsFileAndOfItsJournal(String release) throws IOException {
        Sweep sweep = once(StoredCheckpointsTest.EXACT).seeds(1, 2, 3);
        Results results =
                sweep.saveTo(copy(release, "killed").resolve("sweep.json")).run(2);
        assertEquals(1, results.computed());
        assertArrayEquals(sweep.run(2).values("", "it", "error"), results.values("", "it", "error"));
    }

    @ParameterizedTest
    @MethodSource(SINCE_SIXTH)
    void aJudgementSaysThatItIsOlderThanACorrection(String release) {
        assertTrue(notes(() -> Judgement.from(file(release, "judgement.json"))).contains("before a correction"));
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource(SINCE_SIXTH)
    void aSweepWithMeasuredNetworksAndCompressedUploadsIsReused(String release) throws IOException {
        assertSweepOfRunsIsReused(release, "options");
    }

    @ParameterizedTest
    @MethodSource(SINCE_SEVENTH)
    void aSweepWithStragglersIsReused(String release) throws IOException {
        assertSweepOfRunsIsReused(release, "stragglers");
    }

    /** The sweep has a setting for each of the saved runs that the release noted under its name. */
    private void assertSweepOfRunsIsReused(String release, String stem) throws IOException {
        Sweep sweep = once(RING);
        for (String name : noted(release, stem + ".jobs", String[].class)) {
            if (name.matches(".*legacy|offline-drawn")) continue; // they chose an earlier rule, as no line can now
            try (Run run = Run.resume(file(release, name + ".run"))) {
                sweep = sweep.setting(name, e -> name.equals("evaluate-on") ? SAMPLED : run.experiment());
            }
        }
        assertEquals(0, sweep.saveTo(current(release, stem + ".json")).run(2).computed());
        assertEquals(0, sweep.reuse(current(release, stem + ".csv")).run(2).computed());
        assertAnswered(release, stem + ".jobs", sweep);
    }

    @ParameterizedTest
    @MethodSource(SINCE_SEVENTH)
    void aSweepWithFactorsIsReusedAndItsPlotIsRepeated(String release) throws IOException {
        Experiment moons = RING.data(new Points2d("moons", 2, 0.2, 40, 20, 1)).model("mlp(3)");
        Sweep sweep = Sweep.of(moons)
                .vary("alpha", Experiment::dirichlet, 0.5, 5.0)
                .algorithm("sgd", e -> e.gossipSgd())
                .tune("steps", Experiment::localSteps, 1, 2)
                .keep("accuracy_min")
                .seeds(1, 2);
        double[] expected = noted(release, "factors", double[].class);
        Results saved = sweep.saveTo(copy(release, "factors.json")).run(2);
        Results published = sweep.reuse(file(release, "factors.csv")).run(2);
        assertEquals(0, saved.computed() + published.computed());
        assertArrayEquals(expected, tidyLosses(saved));
        double[] lastRounds = {expected[2], expected[5], expected[8], expected[11]};
        assertArrayEquals(lastRounds, tidyLosses(published));
        assertArrayEquals(expected, tidyLosses(Results.from(file(release, "factors.svg"))), 1e-4);
    }

    private static double[] tidyLosses(Results results) {
        return results.tidy("loss").doubleColumn("loss").asDoubleArray();
    }

    /** A saved sweep, its published runs and the answers of its jobs give these losses after two rounds. */
    private void assertFoundEverywhere(String release, String stem, Sweep sweep, double[] losses) throws IOException {
        Results saved = sweep.saveTo(current(release, stem + ".json")).run(2);
        Results published = sweep.reuse(current(release, stem + ".csv")).run(2);
        assertEquals(0, saved.computed() + published.computed());
        current(release, stem + ".jobs.answers");
        Results answered = sweep.on(Cluster.file(copy(release, stem + ".jobs"))).run(2);
        for (Results results : List.of(saved, published, answered)) {
            Table all = results.tidy();
            Table last = all.where(all.numberColumn("round").isEqualTo(2));
            assertArrayEquals(losses, last.doubleColumn("loss").asDoubleArray(), 1e-5);
        }
    }

    @Test
    void sweepsWithTheSettingsOfTheEighthReleaseAreFound() throws IOException {
        try (StoredCells cells = new StoredCells("0.8.0-cell")) {
            double[] losses = ArrayUtils.remove(noted("0.8.0", "options", double[].class), 4); // an earlier rule's
            assertFoundEverywhere("0.8.0", "options", cells.value(Sweep.class, "ofOptions"), losses);
            Sweep sweep = cells.value(Sweep.class, "ofSteps");
            String target = cells.value(String.class, "target");
            Results saved = sweep.saveTo(copy("0.8.0", "steps.json")).runSteps(40);
            Results published = sweep.reuse(file("0.8.0", "steps.csv")).runSteps(40);
            assertEquals(0, saved.computed() + published.computed());
            for (Results results : List.of(saved, published, Results.from(file("0.8.0", "steps.svg")))) {
                assertArrayEquals(
                        noted("0.8.0", "steps", double[].class),
                        Stream.of("H = 1", "H = 2")
                                .mapToDouble(row -> results.mean(row, "FedAvg", target))
                                .toArray());
                assertFalse(results.table(target).printAll().contains("≤"));
            }
        }
    }

    @Test
    void aSweepAndAClaimOfOwnCodeAreFoundByTodaysKeys() throws IOException {
        try (StoredCells cells = new StoredCells(LATEST + "-cell")) {
            double[] losses = noted(LATEST, "own-sweep", double[].class);
            assertFoundEverywhere(LATEST, "own-sweep", cells.value(Sweep.class, "ofOwnCode"), losses);
            Claim claim = cells.value(Claim.class, "claim")
                    .on((ready, answered) -> assertEquals(0, ready.get().size(), "runs to compute"));
            for (Claim stored : List.of(
                    claim.saveTo(current(LATEST, "own-claim.json")), claim.reuse(current(LATEST, "own-claim.csv"))))
                assertArrayEquals(noted(LATEST, "judgement.json", double[][].class), scores(stored.run()));
        }
    }

    static Stream<String> releasesWithFaults() {
        return Stream.concat(Stream.of(FOURTH_RELEASE), StoredFiles.sinceFifth().stream());
    }

    @ParameterizedTest
    @MethodSource("releasesWithFaults")
    void aSweepWithFaultsIsReusedAndItsPictureIsRepeated(String release) throws IOException {
        Sweep sweep = Sweep.of(RING.data(new Showers(40, 20, 1)))
                .setting("delay", e -> e.channel(c -> c.delay(1)))
                .setting("choco", e -> e.channel(c -> c.compress(new Choco(new Quantized(4), 0.3))))
                .setting("crash", e -> e.availability(a -> a.crash(1, 1)))
                .algorithm("sgd", e -> e.gossipSgd())
                .algorithm("kl", e -> e.klAdam(0.05))
                .seeds(1);
        double[] expected = noted(release, "faults", double[].class);
        for (Sweep stored :
                List.of(sweep.saveTo(current(release, "faults.json")), sweep.reuse(current(release, "faults.csv")))) {
            Results results = stored.run(4);
            assertEquals(0, results.computed());
            assertArrayEquals(expected, losses(results));
        }
        current(release, "faults.jobs.answers");
        assertArrayEquals(
                expected,
                losses(sweep.on(Cluster.file(copy(release, "faults.jobs"))).run(4)));
        // 0.4.0 counted client 1 after its crash; a repetition gives the mean of the other stored losses.
        try (Stream<Path> answers = Files.list(file(release, "faults.jobs.answers"))) {
            for (Path answer : answers.toList()) {
                String call = RunResult.parse(Files.readString(answer)).experiment();
                double[] loss = last(answer).values().get("loss");
                if (isBeforeFifth(release) && call.contains("crash"))
                    expected[call.contains("klAdam") ? 5 : 4] = (loss[0] + loss[2] + loss[3]) / 3;
            }
        }
        double[] repeated = losses(Results.from(file(release, "faults.svg")));
        for (int cell = 0; cell < expected.length; cell++)
            if (cell != 3 || !isBeforeFifth(release)) // 0.4.0 ignored the step of CHOCO in KL-Adam
            assertEquals(expected[cell], repeated[cell], 1e-4);
    }

    private static double[] losses(Results results) {
        return Stream.of("delay", "choco", "crash")
                .flatMapToDouble(
                        setting -> Stream.of("sgd", "kl").mapToDouble(name -> results.mean(setting, name, "loss")))
                .toArray();
    }
}
