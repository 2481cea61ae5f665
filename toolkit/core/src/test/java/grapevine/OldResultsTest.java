package grapevine;

import static grapevine.fixtures.StandardError.warningsOf;
import static grapevine.fixtures.StoredFiles.FOURTH_RELEASE;
import static grapevine.fixtures.StoredFiles.file;
import static grapevine.fixtures.StoredFiles.withRevision;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.algorithms.FedZo;
import grapevine.algorithms.GossipSgd;
import grapevine.algorithms.ParallelSgd;
import grapevine.algorithms.Scaffold;
import grapevine.attacks.GaussianNoise;
import grapevine.data.Digits;
import grapevine.fixtures.ForgedRuns;
import grapevine.graph.Topology;
import grapevine.lab.claims.Evidence;
import grapevine.lab.formats.Corrections;
import grapevine.tasks.Agreement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tech.tablesaw.api.Table;

/** A result of an earlier revision is reused unless a rule that it uses has been corrected, and stays in its file. */
class OldResultsTest {
    private static final Experiment PAIR = Experiment.federated(2, 2).task(Agreement.from(0, 8));

    /** Revision 6 has corrected the time of one bandwidth at a server. */
    private static final Sweep BOTH = Sweep.of(PAIR)
            .setting("plain", e -> e)
            .setting("slow", e -> e.channel(c -> c.bandwidth(8)))
            .seeds(0);

    @TempDir
    Path folder;

    private static List<Integer> revisions(Path file) {
        Table all = StoredResults.table(file);
        return all.selectColumns("result", "revision").dropDuplicateRows().intColumn("revision").asList().stream()
                .sorted()
                .toList();
    }

    private static void assertComputesOnlyTheCorrectedRun(Path file, Function<Sweep, Results> run) throws IOException {
        var _ = run.apply(BOTH);
        withRevision(5, file);
        assertEquals(
                List.of(file + " holds runs from before a correction, in which uploads and downloads took half the time"
                        + " of their bytes. They are computed again."),
                warningsOf(() -> assertEquals(1, run.apply(BOTH).computed())));
        assertEquals(List.of(), warningsOf(() -> assertEquals(0, run.apply(BOTH).computed())));
        assertEquals(List.of(5, 5, Corrections.REVISION), revisions(file));
    }

    @Test
    void aSavedSweepComputesOnlyTheRunsOfACorrectedRule() throws IOException {
        Path file = folder.resolve("sweep.json");
        assertComputesOnlyTheCorrectedRun(file, sweep -> sweep.saveTo(file).run(2));
    }

    @Test
    void publishedRunsOfACorrectedRuleAreComputedAgain() throws IOException {
        Path file = folder.resolve("published.csv");
        assertComputesOnlyTheCorrectedRun(
                file,
                sweep -> (Files.exists(file) ? sweep.reuse(file) : sweep).run(2).publish(file));
    }

    @Test
    void theLastReleasesRunsWithNormalNoiseAreComputedAgain() throws IOException {
        Path file = folder.resolve("noise.json");
        Sweep sweep = Sweep.of(Experiment.ring(3).task(Agreement.from(0, 4, 8)))
                .setting("plain", e -> e.algorithm(new GossipSgd()))
                .setting("random directions", e -> e.algorithm(new FedZo()))
                .setting("noisy attack", e -> e.algorithm(new GossipSgd()).attack(1, new GaussianNoise(1)))
                .seeds(0)
                .saveTo(file);
        var _ = sweep.run(2);
        withRevision(6, file);
        assertEquals(2, sweep.run(2).computed());
    }

    @Test
    void theAnswerOfACorrectedRuleIsAskedForAgain() throws IOException {
        Path jobs = folder.resolve("sweep.jobs"), answers = folder.resolve("sweep.jobs.answers");
        Sweep sweep = BOTH.on(Cluster.file(jobs));
        sweep.run(2);
        RunStores.doJobs(jobs);
        withRevision(5, answers);
        assertEquals(1, sweep.run(2).done());
        RunStores.doJobs(jobs);
        assertEquals(2, sweep.run(2).done());
        assertEquals(List.of(5, 5), revisions(answers).subList(0, 2));
    }

    @Test
    void aCheckpointOfAnEarlierRevisionGoesOnUnlessItsRuleWasCorrected() throws IOException {
        for (Experiment one : List.of(PAIR, PAIR.channel(c -> c.bandwidth(8)))) {
            Path file = Files.createTempDirectory(folder, "").resolve("long.run");
            one.checkpointEvery(5, file).run(5).close();
            Files.write(
                    file,
                    Files.readAllBytes(
                            ForgedRuns.replaced(file, "\"revision\":" + Corrections.REVISION, "\"revision\":5")));
            try (Run run = one.checkpointEvery(5, file).run(10)) {
                assertEquals(one.equals(PAIR) ? 5 : 0, Insides.of(run).skipped());
            }
            assertEquals(one.equals(PAIR) ? 1 : 2, revisions(file).size());
        }
    }

    @Test
    @Tag("slow")
    void theCorrectedRunsOfAReleaseAreReplacedByTodaysNumbers() throws IOException {
        assertCorrected(
                "scaffold-0.4.0.json",
                Experiment.federated(5, 2).availability(a -> a.churn(0.6)).algorithm(new Scaffold()));
        assertCorrected(
                "parallel-0.4.0.json",
                Experiment.on(Topology.directedExponential(5))
                        .availability(a -> a.churn(0.3))
                        .algorithm(new ParallelSgd()));
    }

    private void assertCorrected(String name, Experiment graph) throws IOException {
        Path saved = Files.copy(Path.of("src/test/resources/grapevine/stale", name), folder.resolve(name));
        Sweep sweep = Sweep.of(graph.data(new Digits(100, 20, 0))
                        .model("softmax")
                        .batch(4)
                        .evaluateEvery(8))
                .algorithm("a", e -> e)
                .seeds(0);
        double[] old = StoredResults.table(saved).doubleColumn("loss").asDoubleArray();
        double today = sweep.run(8).mean("a", "loss");
        assertNotEquals(old[old.length - 1], today);
        assertEquals(today, sweep.saveTo(saved).run(8).mean("a", "loss"), name);
        assertArrayEquals(
                old,
                StoredResults.table(saved)
                        .first(old.length)
                        .doubleColumn("loss")
                        .asDoubleArray());
    }

    @Test
    void aJudgementStaysOldWhenItIsSavedAgain() {
        Path copy = folder.resolve("copy.json");
        Judgement old = Judgement.from(file(FOURTH_RELEASE, "judgement.json")).save(copy);
        assertTrue(warningsOf(() -> Judgement.from(copy)).getFirst().contains("judged before a correction"));
        new Judgement(new Evidence(Insides.of(old).data, List.of())).save(copy);
        assertEquals(List.of(), warningsOf(() -> Judgement.from(copy)));
    }

    @Test
    void shippedJudgementsHoldUnderTodaysRules() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("../../notebooks/systems/results/claims"))) {
            for (Path file : files.toList())
                assertEquals(
                        List.of(),
                        warningsOf(() -> Judgement.from(file)),
                        "see \"Correcting results\" in RELEASING.md");
        }
    }
}
