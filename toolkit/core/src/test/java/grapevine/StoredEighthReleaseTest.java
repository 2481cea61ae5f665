package grapevine;

import static grapevine.fixtures.StoredFiles.assertNear;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import grapevine.core.Measurement;
import grapevine.fixtures.NotebookCells;
import grapevine.fixtures.StoredFiles;
import grapevine.inference.TrainedModel;
import grapevine.internal.saving.SavedRuns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The formats and rules that were new in release 0.8.0, in the files of scripts/0.8.0-core.jsh. */
@Tag("slow")
class StoredEighthReleaseTest {
    private static final String RELEASE = "0.8.0";
    private static NotebookCells cells;

    @TempDir
    private Path folder;

    @BeforeAll
    static void typeTheSweepsAgain() throws IOException {
        cells = new NotebookCells();
        cells.run(Files.readString(StoredFiles.file("scripts", RELEASE + "-cell.jsh")));
    }

    @AfterAll
    static void end() {
        if (cells != null) cells.close();
    }

    static List<StoredFiles.Expected> runs() throws IOException {
        return StoredFiles.expected(RELEASE);
    }

    private static Path file(String name) {
        return StoredFiles.file(RELEASE, name);
    }

    private static <T> T noted(String name, Class<T> type) throws IOException {
        return StoredFiles.noted(RELEASE, name, type);
    }

    private Path copy(String name) throws IOException {
        Path copy = folder.resolve(name);
        if (Files.isDirectory(file(name))) PathUtils.copyDirectory(file(name), copy);
        else Files.copy(file(name), copy);
        return copy;
    }

    private static void assertEndsAsNoted(String name, Run run) throws IOException {
        assertNear(StoredFiles.later(RELEASE, name), run.history().last());
        if (!name.startsWith("transformer")) assertNear(noted(name + ".run", double[][].class), run.models(), name);
    }

    @ParameterizedTest
    @MethodSource("runs")
    void aRunIsWholeAndContinuesAsItDid(StoredFiles.Expected expected) throws IOException {
        Experiment typed = expected.name().equals("own-code") ? cells.value(Experiment.class, "ownCode") : null;
        try (Run run = Run.resume(typed, file(expected.name() + ".run"))) {
            assertEquals(expected.models(), Arrays.deepHashCode(run.models()));
            assertEndsAsNoted(expected.name(), run.run(6));
        }
    }

    @Test
    void aPictureRepeatsEachRunUnderItsOwnRules() throws IOException {
        try (Comparison repeated = Comparison.from(file("rules.svg"))) {
            for (String name : List.of("corrected-bandwidth", "legacy", "answers"))
                assertEndsAsNoted(name, repeated.runs().get(name));
        }
    }

    @Test
    void aModelThatScalesEachSitePredictsWhatItDid() throws IOException {
        Path people = StoredFiles.file(StoredFiles.SEVENTH_RELEASE, "splits/people.csv");
        assertNear(
                noted("by-site.safetensors", double[][].class),
                TrainedModel.load(file("by-site.safetensors")).predict(people).numbers(),
                "predictions");
    }

    @Test
    void aTransformerWritesWhatItDid() throws IOException {
        assertEquals(
                noted("transformer.safetensors", String.class),
                TrainedModel.load(file("transformer.safetensors")).generate("the ", 8));
    }

    @Test
    void savedAndPublishedRunsAreFoundByTheirKeys() throws IOException {
        Sweep sweep = cells.value(Sweep.class, "ofOptions");
        double[] losses = noted("options", double[].class);
        for (Sweep stored : List.of(sweep.saveTo(copy("options.json")), sweep.reuse(file("options.csv")))) {
            Results results = stored.run(2);
            assertEquals(0, results.computed());
            assertArrayEquals(losses, lastLosses(results), 1e-5);
        }
    }

    private static double[] lastLosses(Results results) {
        var all = results.tidy();
        return all.where(all.numberColumn("round").isEqualTo(2))
                .doubleColumn("loss")
                .asDoubleArray();
    }

    @Test
    void answersOfJobsAreFound() throws IOException {
        copy("options.jobs.answers");
        Results results = cells.value(Sweep.class, "ofOptions")
                .on(Cluster.file(copy("options.jobs")))
                .run(2);
        assertArrayEquals(noted("options", double[].class), lastLosses(results), 1e-5);
    }

    @Test
    void aJobGetsTheAnswerThatItGot() throws IOException {
        Path jobs = copy("options.jobs");
        try (Stream<Path> files = Files.list(file("options.jobs.answers"))) {
            List<Path> answers = files.toList();
            assertEquals(noted("options", double[].class).length, answers.size());
            for (int n = 0; n < answers.size(); n++) new JobFile(jobs).run(n);
            for (Path answer : answers)
                assertNear(last(answer), last(Path.of(jobs + ".answers").resolve(answer.getFileName())));
        }
    }

    private static Measurement last(Path answer) throws IOException {
        return SavedRuns.Whole.parse(Files.readString(answer)).orThrow().last();
    }

    @Test
    void aSweepOfEqualStepsKeepsTheExactRoundsOfItsTarget() throws IOException {
        Sweep sweep = cells.value(Sweep.class, "ofSteps");
        String target = cells.value(String.class, "target");
        Results saved = sweep.saveTo(copy("steps.json")).runSteps(40);
        Results published = sweep.reuse(file("steps.csv")).runSteps(40);
        assertEquals(0, saved.computed() + published.computed());
        for (Results results : List.of(saved, published, Results.from(file("steps.svg")))) {
            assertArrayEquals(
                    noted("steps", double[].class),
                    Stream.of("H = 1", "H = 2")
                            .mapToDouble(row -> results.mean(row, "FedAvg", target))
                            .toArray());
            assertFalse(results.table(target).printAll().contains("≤"));
        }
    }
}
