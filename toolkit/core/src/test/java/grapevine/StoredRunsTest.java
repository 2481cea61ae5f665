package grapevine;

import static grapevine.fixtures.Refusals.refusal;
import static grapevine.fixtures.StoredFiles.FORMAT_3;
import static grapevine.fixtures.StoredFiles.FORMAT_4;
import static grapevine.fixtures.StoredFiles.FOURTH_RELEASE;
import static grapevine.fixtures.StoredFiles.SINCE_FIFTH;
import static grapevine.fixtures.StoredFiles.SINCE_THIRD;
import static grapevine.fixtures.StoredFiles.SIXTH_RELEASE;
import static grapevine.fixtures.StoredFiles.assertNear;
import static grapevine.fixtures.StoredFiles.file;
import static grapevine.fixtures.StoredFiles.later;
import static grapevine.fixtures.StoredFiles.noted;
import static grapevine.fixtures.StoredFiles.notes;
import static grapevine.fixtures.StoredFiles.since;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import grapevine.core.Measurement;
import grapevine.core.Records;
import grapevine.data.Csv;
import grapevine.data.LibSvm;
import grapevine.fixtures.ForgedRuns;
import grapevine.fixtures.StoredFiles;
import grapevine.fixtures.TestSize;
import grapevine.tasks.Models;
import grapevine.tasks.Quadratic;
import grapevine.training.GradientClipping;
import grapevine.training.Momentum;
import grapevine.training.WeightDecay;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs that releases saved open whole, and continue as they did there. */
class StoredRunsTest {
    static final Csv PLAIN = new Csv(file("data", "plain.csv"), "label");
    private static final List<String> SAMPLED = List.of(
            "predictiveAccuracy", "predictiveLoss", "predictiveEntropy", "mutualInformation", "calibrationError");
    static final Experiment RING =
            Experiment.ring(4).data(PLAIN).model("softmax").batch(4).engine("PyTorch");

    static final Experiment WITH_OPTIONS =
            RING.trainWith(new Momentum(0.9).nesterov(true), new WeightDecay(0.01), new GradientClipping(1));

    @TempDir
    private Path folder;

    /** The experiments that a file cannot hold, typed again; null for all others. */
    private static Experiment typed(String name) {

        return switch (name) {
            case "own-data" -> RING.data(PLAIN.load());
            case "own-block" -> RING.model(() -> Models.mlp(3, 2));
            case "own-task" ->
                Experiment.complete(2).task(Quadratic.of(new double[][] {{1}, {2}}, new double[][] {{3}, {-1}}));
            case "own-schedule" -> RING.schedule(StoredFiles.halvedAfter(8));
            default -> null;
        };
    }

    /** Each kind of run from one of the releases that saved it, and in the long run from all of them. */
    static Stream<Arguments> storedRuns() throws IOException {
        List<Arguments> runs = new ArrayList<>();
        for (String release : StoredFiles.RELEASES) {
            if (release.equals(SIXTH_RELEASE) && !TestSize.LONG) break; // StoredOptionsTest has a sample
            Set<Object> earlier = runs.stream().map(run -> run.get()[0]).collect(Collectors.toSet());
            for (StoredFiles.Expected expected : StoredFiles.expected(release))
                if (since(FORMAT_3).contains(release) || !earlier.contains(expected.name()))
                    runs.add(Arguments.of(expected.name(), release, expected));
        }
        Set<String> withModels = noted(FOURTH_RELEASE).keySet(); // StoredOptionsTest always resumes these
        if (!TestSize.LONG) runs.removeIf(run -> withModels.contains(run.get()[0] + ".run"));
        return TestSize.oneForEach(runs.stream());
    }

    @ParameterizedTest
    @MethodSource("storedRuns")
    void aRunOfAReleaseIsWholeAndContinuesAsItDidThere(String name, String release, StoredFiles.Expected expected)
            throws IOException {
        Path saved = file(release, name + ".run");
        Experiment typed = typed(name);
        try (Run run = Run.resume(typed, saved)) {
            assertEquals(expected.models(), Arrays.deepHashCode(run.models()));
            assertEquals(history(saved), history(save(run)));
            try (Run again = Run.resume(typed, save(run))) {
                Measurement later = run.run(6).history().last();
                if (StoredOptionsTest.isCorrected(release, name) || StoredOptionsTest.isReweighted(release, name))
                    assertEquals(expected.later().bytes(), later.bytes());
                else assertNear(comparable(release, StoredFiles.uncorrected(release, name, expected.later())), later);
                assertArrayEquals(run.models(), again.run(6).models());
            }
        }
    }

    /** Format 3 sampled from KL-Adam's variance after the local step; resuming says so. */
    private static Measurement comparable(String release, Measurement later) {
        Map<String, double[]> values = new HashMap<>(later.values());
        if (release.equals(FORMAT_3)) values.keySet().removeAll(SAMPLED);
        return Records.with(later, "values", values);
    }

    private Path save(Run run) {
        Path saved = folder.resolve("again.run");
        run.save(saved);
        return saved;
    }

    private static JsonElement history(Path saved) throws IOException {
        String json = new String(ForgedRuns.entries(Files.readAllBytes(saved)).get("run.json"), UTF_8);
        return JsonParser.parseString(json)
                .getAsJsonObject()
                .getAsJsonObject("body")
                .get("history");
    }

    @Test
    void aRunOfAReleaseIsResumedByTheLineThatMadeIt() throws IOException {
        for (String release : since(FORMAT_3)) {
            Path saved = file(release, "kl-adam.run");
            try (Run run = RING.dirichlet(0.1).klAdam().resume(saved)) {
                try (Run again = RING.dirichlet(0.1).klAdam().resume(save(run.run(3)))) {
                    assertNear(later(release, "kl-adam"), again.run(3).history().last());
                }
            }
            assertTrue(refusal(() -> RING.dirichlet(0.2).klAdam().resume(saved))
                    .startsWith("resume(path) needs the experiment that was saved"));
        }
    }

    @Test
    void aTypedExperimentGetsTheReaderAndDefaultsOfItsRelease() throws IOException {
        Map<String, Experiment> lines = Map.of(
                "csv-indexed", RING.data(new Csv(file("data", "indexed.csv"), "label", 3)),
                "libsvm", RING.data(new LibSvm(file("data", "copies.svm"))),
                "sizes", RING.dirichlet(0.5).imbalance(0.5).euclideanAdam().seed(1L << 60),
                "default-model", Experiment.complete(2).data(PLAIN).engine("PyTorch"));
        for (String release : List.of(FORMAT_3, FORMAT_4))
            for (String name : lines.keySet())
                try (Run run = lines.get(name).resume(file(release, name + ".run"));
                        Run again = lines.get(name).resume(save(run))) {
                    assertNear(later(release, name), again.run(6).history().last());
                }
    }

    @Test
    void aRunOfFormat3RefusesOtherPartsOfTheUser() {
        Path saved = file(FORMAT_3, "own-schedule.run");
        assertTrue(refusal(() -> Run.resume(saved)).contains("got Halved as its schedule"));
        for (Experiment other : List.of(RING, RING.schedule(StoredFiles.halvedAfter(9))))
            assertTrue(
                    refusal(() -> other.resume(saved)).startsWith("resume(path) needs the experiment that was saved"));
    }

    @Test
    void aRunOfFormat3SaysWhatItIsToday() {
        String notes = notes(() -> Run.resume(file(FORMAT_3, "kl-adam.run")).close());
        assertTrue(notes.contains(".partition(new DirichletMixtures(0.1))") && notes.contains("SIMULTANEOUS"), notes);
        assertFalse(notes.contains("UngroupedSplit"), "the table has no copies");
        assertTrue(notes(() -> Run.resume(file(FORMAT_3, "geometry.run")).close())
                .contains("the variance right after the exchange."));
    }

    @Test
    void aRunOfFormat3ThatLacksASettingIsRefused() throws IOException {
        Path saved = Files.copy(file(FORMAT_3, "faults.run"), folder.resolve("faults.run"));
        for (String setting : List.of("choices", "call", "loss", "delay", "engine", "lazy", "saving")) {
            Path damaged = ForgedRuns.replaced(saved, '"' + setting + "\":", "\"other\":");
            assertTrue(refusal(() -> Run.resume(damaged)).endsWith("damaged or something else"), setting);
        }
    }

    @Test
    void aSnapshotOfFormat3IsNeverOverwritten() throws IOException {
        Path snapshot = Files.copy(file(FORMAT_3, "checkpoint.run"), folder.resolve("round-6.run"));
        Run.resume(snapshot).run(4).close();
        assertEquals(-1, Files.mismatch(snapshot, file(FORMAT_3, "checkpoint.run")));
    }

    @Test
    void changedOrMissingDataAreReported() throws IOException {
        Path table = Files.copy(PLAIN.file(), folder.resolve("table.csv"));
        try (Run run = RING.data(new Csv(table, "label")).run(1)) {
            Path saved = save(run);
            assertEquals("", notes(() -> Run.resume(saved).close()));
            Files.writeString(table, Files.readString(table) + "1,2,3,a\n");
            assertTrue(notes(() -> Run.resume(saved).close()).contains("The data have changed since " + saved));
            Files.delete(table);
            assertTrue(assertThrows(UncheckedIOException.class, () -> Run.resume(saved))
                    .getMessage()
                    .contains("table.csv"));
        }
    }

    @Test
    void aCorrectionSinceSavingIsReported() {
        Path saved = file(FORMAT_4, "label-flip.run");
        assertEquals(
                saved + " holds results of an earlier Grapevine, which may have been corrected since."
                        + " To compute them again, run the experiment instead of resuming it.",
                notes(() -> Run.resume(saved).close()));
    }

    @Test
    void aCheckpointOfAReleaseGoesOnSavingItselfWhereItIsNow() throws IOException {
        for (String release : since(FORMAT_3)) {
            Path moved = Files.createDirectory(folder.resolve(release)).resolve("checkpoint.run");
            Run.resume(Files.copy(file(release, "checkpoint.run"), moved))
                    .run(4)
                    .close();
            try (Run run = Run.resume(moved)) {
                assertEquals(9, run.rounds());
            }
        }
    }

    @ParameterizedTest
    @MethodSource(SINCE_THIRD)
    void aRunThatStartedFromWeightsIsResumedByTheLineThatMadeIt(String release) throws IOException {
        Experiment typed = RING.model("mlp(3)").startFrom(file(release, "plain.safetensors"));
        try (Run run = typed.resume(file(release, "start-from.run"))) {
            assertNear(later(release, "start-from"), run.run(6).history().last());
        }
    }

    @ParameterizedTest
    @MethodSource(SINCE_FIFTH)
    void aStoredHistoryLeavesCrashedClientsOutOfItsMeans(String release) throws IOException {
        try (Run run = Run.resume(file(release, "crash-sgd.run"))) {
            assertEquals(List.of(1), run.history().last().crashed().clients());
            assertArrayEquals(
                    noted(release, "crash-sgd.losses", double[].class),
                    run.history().rows().stream()
                            .mapToDouble(row -> row.mean("loss"))
                            .toArray());
        }
    }
}
