package grapevine;

import static grapevine.fixtures.StoredFiles.FORMAT_4;
import static grapevine.fixtures.StoredFiles.THIRD_RELEASE;
import static grapevine.fixtures.StoredFiles.assertNear;
import static grapevine.fixtures.StoredFiles.file;
import static grapevine.fixtures.StoredFiles.noted;
import static grapevine.fixtures.StoredFiles.notes;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.algorithms.GradientTracking;
import grapevine.algorithms.LocalOnly;
import grapevine.charts.Scorecard;
import grapevine.consensus.GeometricMedian;
import grapevine.core.Measurement;
import grapevine.core.Verdict;
import grapevine.data.Csv;
import grapevine.data.LibSvm;
import grapevine.data.Showers;
import grapevine.graph.Topology;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Saved and published sweeps, job files, judgements and scorecards that releases wrote. */
class StoredSweepsTest {
    private static final Experiment RING = StoredRunsTest.RING, WITH_OPTIONS = StoredRunsTest.WITH_OPTIONS;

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

    @Test
    void aSavedSweepIsNotComputedAgain() throws IOException {
        Path saved = copy("sweep.json");
        assertEquals(
                Double.parseDouble(Files.readString(file(FORMAT_4, "sweep-loss.txt"))),
                tuned(RING).saveTo(saved).run(2).mean("skewed", "sgd", "loss"));
        assertEquals(
                1,
                once(RING.data(new LibSvm(file("data", "copies.svm"))))
                        .saveTo(saved)
                        .run(2)
                        .done());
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
    void aSweepThatAReleaseTunedKeepsItsRateAndRunsDespiteATie() throws IOException {
        assertEquals(1e-5, tied().run(1).rate("", "sgd"));
        Path saved = copy(THIRD_RELEASE, "tied.json"), again = folder.resolve("again.csv");
        assertEquals(1e-6, tied().saveTo(saved).run(1).publish(again).rate("", "sgd"));
        assertEquals(-1, Files.mismatch(saved, file(THIRD_RELEASE, "tied.json")));
        for (Path published : List.of(file(THIRD_RELEASE, "tied.csv"), again)) {
            Results reused = tied().reuse(published).run(1);
            assertEquals(1e-6, reused.rate("", "sgd"));
            assertEquals(List.of(0, 5), List.of(reused.computed(), reused.size()));
        }
    }

    @Test
    void aPictureOfSuchASweepIsRepeatedWithItsRate() {
        Results repeated = Results.from(file(THIRD_RELEASE, "tied.svg"));
        assertEquals(1e-6, repeated.rate("", "sgd"));
        repeated.chart().save(folder.resolve("again.svg"));
        assertEquals(1e-6, Results.from(folder.resolve("again.svg")).rate("", "sgd"));
    }

    @Test
    void resultsFromBeforeACorrectionAreUsedWithANote() throws IOException {
        Sweep sweep = once(RING.topology(Topology.complete(6)).consensus(new GeometricMedian()));
        Path saved = copy("sweep.json");
        assertTrue(notes(() -> sweep.saveTo(saved).run(2)).contains("before a correction of GeometricMedian"));
        assertEquals(-1, Files.mismatch(saved, file(FORMAT_4, "sweep.json")));
        Sweep fresh = sweep.saveTo(folder.resolve("new.json"));
        fresh.run(2);
        assertEquals("", notes(() -> fresh.run(2)));
    }

    @Test
    void anEarlierReaderFindsTheRunsThatItsReleaseSaved() throws IOException {
        Path saved = copy("sweep.json");
        tuned(RING.data(new Csv(file("data", "plain.csv"), "label").legacy(true)))
                .saveTo(saved)
                .run(2);
        assertEquals(-1, Files.mismatch(saved, file(FORMAT_4, "sweep.json")));
    }

    @Test
    void answersOfJobsAreFound() throws IOException {
        assertAnswered(FORMAT_4, "sweep.jobs", tuned(RING.data(new Showers(40, 20, 1))));
        assertAnswered(FORMAT_4, "own-data.jobs", once(RING.data(new Csv(file("data", "plain.csv"), "label").load())));
        assertAnswered(THIRD_RELEASE, "sweep.jobs", tuned(WITH_OPTIONS.data(new Showers(40, 20, 1))));
        assertAnswered(
                THIRD_RELEASE,
                "own-data.jobs",
                once(RING.data(new Csv(file(THIRD_RELEASE, "inputs/visits.csv"), "label")
                        .fillMissing(true)
                        .dayFirst(true)
                        .clients("site")
                        .load())));
    }

    private void assertAnswered(String release, String name, Sweep sweep) throws IOException {
        copy(release, name + ".answers");
        Results results = sweep.on(Cluster.file(copy(release, name))).run(2);
        assertEquals(results.size(), results.done(), release + " " + name);
    }

    @TestFactory
    List<DynamicTest> aJobGetsTheAnswerThatItsReleaseGave() {
        List<DynamicTest> tests = new ArrayList<>();
        boolean linux = Files.exists(Path.of("/proc/self/cwd")); // the absolute paths in jobs begin so
        Map.of(FORMAT_4, "csv.jobs", THIRD_RELEASE, "start-from.jobs").forEach((release, withPaths) -> {
            for (String name : List.of("sweep.jobs", "own-code.jobs", "own-data.jobs", withPaths))
                if (linux || !name.equals(withPaths))
                    tests.add(DynamicTest.dynamicTest(release + " " + name, () -> checkJob(release, name)));
        });
        return tests;
    }

    private void checkJob(String release, String name) throws IOException {
        Path jobs = copy(release, name);
        new JobFile(jobs).run(0);
        try (Stream<Path> answers = Files.list(Path.of(jobs + ".answers"))) {
            Path answer = answers.findFirst().orElseThrow();
            assertNear(last(file(release, name + ".answers").resolve(answer.getFileName())), last(answer));
        }
    }

    private static Measurement last(Path answer) throws IOException {
        return Job.read(Files.readString(answer)).orThrow().last();
    }

    @Test
    void aScorecardKeepsItsTexts() {
        for (String release : List.of(FORMAT_4, THIRD_RELEASE))
            assertEquals(
                    List.of(
                            List.of("4.1", "4.2"),
                            List.of("Δ is small, \"always\"", "faster"),
                            List.of("-0.5", "+2"),
                            List.of("=0.4", "'1"),
                            List.of("yes", "no")),
                    texts(new Scorecard(file(release, "scorecard.csv"))));
    }

    private static List<?> texts(Scorecard card) {
        return card.saved().columns().stream().map(column -> column.asList()).toList();
    }

    private static void assertRead(Results results) throws IOException {
        assertEquals(results.size(), results.done());
        assertEquals(0, results.computed());
        assertArrayEquals(noted(THIRD_RELEASE, "sweep", double[].class), results.values("skewed", "sgd", "loss"));
    }

    @Test
    void sweepsWithTrainingOptionsStartingWeightsOrABudgetAreNotComputedAgain() throws IOException {
        Path saved = copy(THIRD_RELEASE, "sweep.json");
        assertRead(tuned(WITH_OPTIONS).saveTo(saved).run(2));
        once(RING.model("mlp(3)").startFrom(file(THIRD_RELEASE, "plain.safetensors")))
                .saveTo(saved)
                .run(2);
        tuned(RING).untilBytes("skewed", 1000).saveTo(saved).run(20);
        assertEquals(-1, Files.mismatch(saved, file(THIRD_RELEASE, "sweep.json")));
    }

    @Test
    void publishedSweepsAreReused() throws IOException {
        for (String name : List.of("published.csv", "curves.csv"))
            assertRead(tuned(WITH_OPTIONS).reuse(file(THIRD_RELEASE, name)).run(2));
    }

    @Test
    void theResultsOfAPaperAreRead() throws IOException {
        Reproduction paper = new Reproduction(copy(THIRD_RELEASE, "paper"), Scale.NOTEBOOK);
        assertRead(paper.run("table-1", tuned(WITH_OPTIONS), 2));
        assertArrayEquals(
                new double[][] {{0.1, -2e-9}, {Double.NaN}, {}}, paper.numbers("pixels", () -> new double[0][]));
        assertEquals(noted(THIRD_RELEASE, "paper/scorecard.csv", List.class), texts(paper.card()));
    }

    @Test
    void aJudgementKeepsItsScoresAndItsClaimFindsTheSavedRuns() throws IOException {
        Path saved = copy(THIRD_RELEASE, "claim.json");
        Judgement again = Claim.that("Momentum helps")
                .system(Contender.of("momentum", WITH_OPTIONS, 2))
                .rival(Contender.of("tracking", RING.algorithm(new GradientTracking()), 2))
                .control(Contender.of("plain", RING, 2))
                .floor(Contender.of("alone", RING.algorithm(new LocalOnly(0.1)), 2))
                .lowest("loss")
                .rates(0.1, 1)
                .seeds(1, 2)
                .saveTo(saved)
                .run();
        assertEquals(-1, Files.mismatch(saved, file(THIRD_RELEASE, "claim.json")));
        for (Judgement judgement : List.of(again, Judgement.from(file(THIRD_RELEASE, "judgement.json")))) {
            assertArrayEquals(
                    noted(THIRD_RELEASE, "judgement.json", double[][].class),
                    Stream.of(Judgement.Role.values()).map(judgement::values).toArray(double[][]::new));
            assertEquals(noted(THIRD_RELEASE, "verdict", Verdict.class), judgement.verdict());
        }
    }
}
