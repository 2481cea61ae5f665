package grapevine;

import static grapevine.fixtures.Refusals.refusal;
import static grapevine.fixtures.StoredFiles.NINTH_RELEASE;
import static grapevine.fixtures.StoredFiles.SECRET;
import static grapevine.fixtures.StoredFiles.notes;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import grapevine.core.Verdict;
import grapevine.fixtures.ForgedRuns;
import grapevine.fixtures.StoredCells;
import grapevine.fixtures.StoredFiles;
import grapevine.inference.TrainedModel;
import grapevine.lab.formats.Corrections;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tech.tablesaw.api.Table;

/**
 * The results that 0.9.0 stored are found by their keys, and the private ones only under their secret. {@link
 * StoredFilesTest} opens them all.
 */
@Tag("slow")
class StoredKeysAndSecretsTest {
    private static StoredCells cells;

    @TempDir
    private Path folder;

    @BeforeAll
    static void typeTheCode() throws IOException {
        cells = new StoredCells(NINTH_RELEASE + "-cell");
    }

    @AfterAll
    static void endTheNotebook() {
        cells.close();
    }

    private static Path file(String name) {
        return StoredFiles.file(NINTH_RELEASE, name);
    }

    private static <T> T noted(String name, Class<T> type) throws IOException {
        return StoredFiles.noted(NINTH_RELEASE, name, type);
    }

    private Path copy(String name) throws IOException {
        Path copy = folder.resolve(name);
        if (Files.isDirectory(file(name))) PathUtils.copyDirectory(file(name), copy);
        else Files.copy(file(name), copy);
        return copy;
    }

    /** A copy whose runs are found even if a rule of theirs has been corrected, which shows that their keys still hold. */
    private Path current(String name) throws IOException {
        return StoredFiles.withRevision(Corrections.REVISION, copy(name));
    }

    private static String typed(Path path) {
        return "Path.of(java.net.URI.create(\"" + path.toUri() + "\"))";
    }

    private static double[] losses(Results results, int round) {
        Table all = results.tidy();
        return all.where(all.numberColumn("round").isEqualTo(round))
                .doubleColumn("loss")
                .asDoubleArray();
    }

    @Test
    void aSweepWithTheNewSettingsIsFoundSavedPublishedAndAnswered() throws IOException {
        Sweep sweep = cells.value(Sweep.class, "ofOptions");
        Results saved = sweep.saveTo(current("options.json")).run(2);
        Results published = sweep.reuse(current("options.csv")).run(2);
        assertEquals(0, saved.computed() + published.computed());
        current("options.jobs.answers");
        Results answered = sweep.on(Cluster.file(copy("options.jobs"))).run(2);
        for (Results results : List.of(saved, published, answered))
            assertArrayEquals(noted("options", double[].class), losses(results, 2), 1e-5);
    }

    @Test
    void aSweepOfALambdaIsFound() throws IOException {
        Results saved = cells.value(Sweep.class, "ofLambda")
                .saveTo(current("lambda.json"))
                .run(2);
        assertEquals(0, saved.computed());
        assertEquals(noted("lambda", double.class), saved.mean("", "it", "loss"));
    }

    @Test
    void aClaimFindsItsRunsAndItsJudgementKeepsTheMarginOfEquivalence() throws IOException {
        Judgement again = cells.value(Claim.class, "claim")
                .on((ready, answered) -> assertEquals(0, ready.get().size(), "runs to compute"))
                .saveTo(current("claim.json"))
                .run();
        assertArrayEquals(
                noted("judgement.json", double[][].class),
                Stream.of(Judgement.Role.values()).map(again::values).toArray(double[][]::new));
        assertEquals(noted("verdict", Verdict.class), again.verdict());
        Path resaved = folder.resolve("judgement.json");
        Judgement.from(file("judgement.json")).save(resaved);
        assertTrue(Files.readString(resaved).contains("\"equivalence\": 0.05"));
    }

    @Test
    void aPictureOfATunedAttackTakesTheWorstValueAgain() throws IOException {
        Results repeated = Results.from(file("worst-attack.svg"));
        assertArrayEquals(
                noted("worst-attack", double[].class),
                repeated.tidy("loss").doubleColumn("loss").asDoubleArray(),
                1e-5);
        assertTrue(
                repeated.table().printAll().contains("worst case"),
                repeated.table().printAll());
    }

    @Test
    void theNumbersOfAPaperAreFoundByTheirCodeUntilARuleIsCorrected() throws IOException {
        Path paper = copy("paper");
        cells.value(double[][].class, "pixels(" + typed(paper) + ")");
        try (Stream<Path> files = Files.list(paper)) {
            assertEquals(noted("revision", int.class) == Corrections.REVISION ? 1 : 2, files.count());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"checkpoint-private", "checkpoint-fork"})
    void aCellGoesOnFromItsCheckpoint(String name) throws IOException {
        String call = "checkpointed.get(\"" + name + "\").apply(" + typed(copy(name + ".run")) + ")";
        String said = OtherSecret.in(
                SECRET, () -> notes(() -> cells.value(Run.class, call).close()));
        assertTrue(said.contains("goes on from round 6"), said);
    }

    @Test
    void aPrivateSweepIsFoundOnlyUnderItsSecret() throws IOException {
        Sweep sweep = cells.value(Sweep.class, "ofNoise(visits)");
        for (Sweep stored :
                List.of(sweep.saveTo(current("private-sweep.json")), sweep.reuse(current("private-sweep.csv")))) {
            Results found = OtherSecret.in(SECRET, () -> stored.run(3));
            assertEquals(0, found.computed());
            assertEquals(noted("private-sweep", double.class), found.mean("", "it", "loss"));
            assertEquals(
                    1,
                    OtherSecret.in(folder.resolve("another"), () -> stored.run(3))
                            .computed());
        }
    }

    @Test
    void theAnswerOfAPrivateJobIsFound() throws IOException {
        assumeTrue(Files.exists(Path.of("/proc/self/cwd")), "the path of its table begins so");
        current("table.jobs.answers");
        Sweep sweep = cells.value(Sweep.class, "ofPrivateJobs()").on(Cluster.file(copy("table.jobs")));
        Results answered = OtherSecret.in(SECRET, () -> sweep.run(3));
        assertArrayEquals(new double[] {noted("private-sweep", double.class)}, losses(answered, 3), 1e-6);
    }

    @ParameterizedTest
    @ValueSource(strings = {"private-fork", "private-server"})
    void aPrivateRunGoesOnWithItsNoiseOnlyUnderItsSecret(String name) throws IOException {
        double[][] later = noted(name + ".run", double[][].class);
        StoredFiles.assertNear(later, modelsAtRound12(name, SECRET), name);
        assertNotEquals(later[0][0], modelsAtRound12(name, folder.resolve("another"))[0][0], 1e-6);
    }

    private static double[][] modelsAtRound12(String name, Path secret) {
        return OtherSecret.in(secret, () -> {
            try (Run run = Run.resume(file(name + ".run"))) {
                return run.run(6).models();
            }
        });
    }

    @Test
    void aPrivatePictureIsRefusedUnderAnotherSecret() throws IOException {
        Path another = Files.write(folder.resolve("another"), new byte[32]);
        String refused = OtherSecret.in(another, () -> refusal(() -> Run.from(file("private-fork.svg"))));
        assertTrue(refused.endsWith("only its author can repeat it"), refused);
    }

    @Test
    void aPrivateModelKeepsItsEpsilonAndNamesNeitherRangesNorARareWord() throws IOException {
        Path model = file("private-words.safetensors");
        assertEquals(
                noted("private-words.epsilon", double.class),
                TrainedModel.load(model).epsilon().orElseThrow());
        String text = Files.readString(model, ISO_8859_1);
        assertTrue(text.contains("clay"));
        assertFalse(text.contains("quicksand") || text.contains("ranges"), text);
    }

    @Test
    void aModelKeepsTheUnitOfItsTarget() throws IOException {
        Path again = folder.resolve("again.safetensors");
        TrainedModel.load(file("regression.safetensors")).save(again);
        assertTrue(Files.readString(again, ISO_8859_1).contains("\\\"unit\\\":\\\"kg\\\""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"yields.svg", "private-fork.svg", "private-sweep.csv"})
    void aFileForOthersQuotesNothingOfItsTable(String name) throws IOException {
        String text = Files.readString(file(name));
        for (String word : List.of("quicksand", "tree_id", "\"soil", "\"site")) assertFalse(text.contains(word), word);
    }

    /** Another seed of its table stands for a later reader that draws other test rows. */
    @Test
    void aRunKeepsItsTestRowsIfTheReaderWouldNowDrawOthers() throws IOException {
        Path forged = ForgedRuns.replaced(copy("yields.run"), "\"yield\",\"seed\":0", "\"yield\",\"seed\":1");
        forged = ForgedRuns.replaced(forged, "\"seed\":0,\"testRows\"", "\"seed\":1,\"testRows\"");
        try (Run run = Run.resume(forged)) {
            StoredFiles.assertNear(
                    noted("yields.run", double[][].class), run.run(6).models(), "yields");
        }
        try (Run without = Run.resume(ForgedRuns.replaced(forged, "\"inputs\":", "\"other\":"))) {
            assertThrows(IllegalStateException.class, () -> without.run(1));
        }
    }
}
