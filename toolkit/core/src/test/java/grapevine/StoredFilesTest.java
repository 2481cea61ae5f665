package grapevine;

import static grapevine.fixtures.StoredFiles.FORMAT_4;
import static grapevine.fixtures.StoredFiles.assertNear;
import static grapevine.fixtures.StoredFiles.noted;
import static grapevine.fixtures.StoredFiles.notes;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import grapevine.base.NoiseSecret;
import grapevine.charts.Scorecard;
import grapevine.charts.render.PictureText;
import grapevine.core.Measurement;
import grapevine.core.Verdict;
import grapevine.data.Polyps;
import grapevine.fixtures.RecordedOutcome;
import grapevine.fixtures.SavedRunFile;
import grapevine.fixtures.StoredCells;
import grapevine.fixtures.StoredFiles;
import grapevine.fixtures.TestSize;
import grapevine.inference.Predictions;
import grapevine.inference.TrainedModel;
import grapevine.lab.clusters.JobFile;
import grapevine.lab.experiments.ExperimentSettings;
import grapevine.lab.migration.Migrations;
import grapevine.lab.pictures.Origin;
import grapevine.lab.running.Runner;
import grapevine.lab.store.JobParcel;
import grapevine.lab.store.Parcel;
import grapevine.lab.store.PublishedRuns;
import grapevine.lab.store.RunResult;
import grapevine.tasks.Models;
import grapevine.tasks.NormalisedMlp;
import grapevine.tasks.Quadratic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.commons.io.FilenameUtils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import tech.tablesaw.api.Table;

/**
 * Every file that a release has stored opens whole. The test finds the files by itself, and fails for one that it does
 * not know. {@link StoredSweepsTest} checks that the stored runs of sweeps and claims are found by their keys.
 */
class StoredFilesTest {
    /** In the note of a file that was computed under other rules. Only such a file may go on with other numbers. */
    private static final String TODAYS_RULES = "today's rules";

    /** The files that other files read, that say what a release computed, or that wrote the others. */
    private static final String INPUTS = String.join(
            "|",
            "README.md|\\.git\\w+|scripts/.*|data/.*",
            ".*/(inputs|data)/.*",
            ".*/(expected.jsonl|noted.json|sweep-loss.txt)",
            ".*/records.txt", // of StoredTypesTest
            ".*/long.run.kept/1-unknown", // of StoredCheckpointsTest
            ".*/killed/.sweep.json.journal", // of StoredSweepsTest
            "0.5.0/tables/\\w+.csv|0.6.0/clients/sites.csv|0.7.0/splits/people.(csv|svm)|0.8.0/text.txt");

    /** Its epsilon may be too small, so only a fork can go on, as {@code DpFedAvgTest} checks. */
    private static final String REFUSED = "0.6.0/error-feedback/private.run";

    /** What earlier releases took an algorithm's messages for, which only their notes read. */
    private static final Set<String> GUESSES = Set.of("sendsModels", "guesses", "doubts");

    /** The calls of jobs that have other faults, bytes or compressed copies than in their release. Jobs name no rules. */
    private static final String OTHER_MESSAGES = ".*(Clocks.*compute|Pulled|ServerInbox|drop.*Scaffold).*";

    private static final Map<List<String>, StoredCells> NOTEBOOKS = new HashMap<>();

    @TempDir
    private Path temporary;

    /** A file by its path below the stored files, with slashes. */
    private record Stored(String path) {
        Path file() {
            return StoredFiles.FOLDER.resolve(path);
        }

        String folder() {
            return FilenameUtils.getPathNoEndSeparator(path);
        }

        /** Whether a run is also repeated and continued: every eighth, and all in the long run. */
        boolean isComputed() {
            return TestSize.LONG || Math.floorMod(path.hashCode(), 8) == 0;
        }

        String release() {
            return path.split("/", 2)[0];
        }

        String name() {
            return FilenameUtils.getBaseName(path);
        }
    }

    @BeforeAll
    static void takeTheSecretOfThePrivateRuns() {
        System.setProperty(NoiseSecret.PROPERTY, StoredFiles.SECRET.toString());
    }

    @AfterAll
    static void endTheNotebooks() {
        System.clearProperty(NoiseSecret.PROPERTY);
        NOTEBOOKS.values().forEach(StoredCells::close);
        NOTEBOOKS.clear();
    }

    @TestFactory
    @Tag("slow")
    List<DynamicTest> everyStoredFileOpensWhole() throws IOException {
        try (Stream<Path> files = Files.walk(StoredFiles.FOLDER)) {
            return files.filter(Files::isRegularFile)
                    .map(file -> FilenameUtils.separatorsToUnix(
                            StoredFiles.FOLDER.relativize(file).toString()))
                    .filter(path -> !path.matches(INPUTS))
                    .sorted()
                    .map(path -> DynamicTest.dynamicTest(path, () -> checkNaming(new Stored(path))))
                    .toList();
        }
    }

    private void checkNaming(Stored stored) {
        try {
            check(stored);
        } catch (IOException | RuntimeException | AssertionError failure) {
            throw new AssertionError(stored.path() + ": " + failure, failure);
        }
    }

    private void check(Stored stored) throws IOException {
        String path = stored.path();
        if (path.matches(".*\\.(run|zip)")) checkRun(stored);
        else if (path.matches(".*\\.(svg|png|pdf)")) checkPicture(stored);
        else if (path.endsWith(".safetensors")) checkModel(stored);
        else if (path.endsWith(".jobs")) checkJobs(stored);
        else if (path.contains(".jobs.answers/")) assertNotNull(last(stored.file()));
        else if (path.endsWith("/scorecard.csv")) checkScorecard(stored);
        else if (path.endsWith("/judgement.json")) checkJudgement(stored);
        else if (path.matches(".*/paper/pixels(-\\w+)?\\.json")) checkNumbers(stored);
        else if (path.endsWith(".json")) checkSavedSweep(stored);
        else if (path.endsWith(".csv")) checkPublishedRuns(stored);
        else fail("a file of an unknown kind; open it here, or declare it as an input");
    }

    /** A copy in a folder of its own, since checkpoints and sweeps write to their files. */
    private Path copy(Stored stored) throws IOException {
        Path folder = Files.createTempDirectory(temporary, "");
        return Files.copy(stored.file(), folder.resolve(stored.file().getFileName()));
    }

    /** The scripts that define the records which a file names. */
    private static List<String> scripts(Stored stored) {
        String path = stored.path();
        if (path.contains("/cell/")) return List.of("cell");
        if (path.matches(".*/(own-code|by-client)/.*")) return List.of("0.6.0-cell", "0.7.0-cell");
        if (path.contains("/identity/")) return List.of("0.6.0-identity-cell");
        if (path.matches("0.8.0/own-code.run|(0217b933|0.9.0)/own-.*")) return List.of(stored.release() + "-cell");
        if (path.equals("0217b933/corrected/own-operator.run")) return List.of("0217b933-rules-cell");
        return path.equals("0.7.0/rules/predict.run") ? List.of("0.7.0-predict") : List.of();
    }

    /** The experiments that a file cannot hold, typed again; null for all others. */
    private static Experiment typed(String name) {
        Experiment ring = StoredRunsTest.RING;
        return switch (name) {
            case "own-data" -> ring.data(StoredRunsTest.PLAIN.load());
            case "own-block" -> ring.model(() -> Models.mlp(3, 2));
            case "own-task" ->
                Experiment.complete(2).task(Quadratic.of(new double[][] {{1}, {2}}, new double[][] {{3}, {-1}}));
            case "own-schedule" -> ring.schedule(StoredFiles.halvedAfter(8));
            default -> null;
        };
    }

    private record Opened<T>(T value, String notes) {
        boolean hasOtherRules() {
            return notes.contains(TODAYS_RULES);
        }
    }

    /** Opens a file, in the notebook that has its code if it names any. */
    private static <T> Opened<T> open(Stored stored, Supplier<T> call) throws IOException {
        List<String> scripts = scripts(stored);
        if (!scripts.isEmpty() && !NOTEBOOKS.containsKey(scripts))
            NOTEBOOKS.put(scripts, new StoredCells(scripts.toArray(String[]::new)));
        List<T> value = new ArrayList<>();
        String notes = notes(() -> value.add(
                scripts.isEmpty() ? call.get() : NOTEBOOKS.get(scripts).call(call)));
        return new Opened<>(value.get(0), notes);
    }

    private static Opened<Run> resume(Stored stored, Path file) throws IOException {
        Experiment typed = typed(stored.name());
        return open(stored, () -> typed == null ? Run.resume(file) : typed.resume(file));
    }

    private void checkRun(Stored stored) throws IOException {
        SavedRunFile file = SavedRunFile.read(stored.file());
        RecordedOutcome outcome = new RecordedOutcome(stored.folder(), stored.name());
        Opened<Run> opened = resume(stored, copy(stored));
        Path again = Files.createTempDirectory(temporary, "").resolve("again.run");
        try (Run run = opened.value()) {
            assertState(stored, file, run, opened.hasOtherRules());
            assertHistory(file.history(), run);
            outcome.assertSameForks(run);
            run.save(again);
            assertSavedAgain(stored, file, SavedRunFile.read(again));
            if (!stored.isComputed()) return;
            assertRepeatedUnlessCorrected(stored, file, run);
            if (stored.path().equals(REFUSED)) return;
            double epsilon = epsilon(run);
            run.run(1).save(again);
            assertEquals(file.round() + 1, run.rounds());
            assertTrue(Stream.of(run.models()).flatMapToDouble(Arrays::stream).allMatch(Double::isFinite));
            assertTrue(epsilon == 0 || epsilon(run) >= epsilon, "privacy stays spent");
            try (Run reopened = resume(stored, again).value()) {
                assertArrayEquals(run.models(), reopened.models());
                assertHistory(SavedRunFile.read(again).history(), reopened);
                assertHistory(file.history(), reopened);
                int rest = Math.max(1, outcome.round() - run.rounds());
                assertArrayEquals(run.run(rest).models(), reopened.run(rest).models());
                if (outcome.round() > 0 && !opened.hasOtherRules()) outcome.assertMetBy(reopened);
            }
        }
    }

    /** The list of corrected rules is complete: a stored result that would be reused is what a new run gives. */
    private static void assertRepeatedUnlessCorrected(Stored stored, SavedRunFile file, Run run) throws IOException {
        Runner runner = Insides.of(run).runner;
        if (!runner.lineage.isEmpty()
                || Migrations.correctedSince(runner.revision, runner.setup).isPresent()) return;
        Measurement then = file.history().getLast();
        try (Run fresh = open(
                        stored, () -> new Experiment(ExperimentSettings.of(runner.setup.unsaved())).run(then.round()))
                .value()) {
            assertNear(then, fresh.history().last());
        }
    }

    private static double epsilon(Run run) {
        return run.history().metrics().contains("maxEpsilon") ? run.value("maxEpsilon") : 0;
    }

    private static void assertState(Stored stored, SavedRunFile file, Run run, boolean onlyModels) throws IOException {
        double[][] models = run.models();
        assertEquals(file.round(), run.rounds());
        assertArrayEquals(file.state("models", models.length), models, "models");
        for (String name : onlyModels ? List.<String>of() : file.stateNames())
            assertArrayEquals(file.state(name, models.length), run.state(name), name);
        for (StoredFiles.Expected expected : StoredFiles.expected(stored.folder()))
            if (expected.name().equals(stored.name())) assertEquals(expected.models(), Arrays.deepHashCode(models));
        assertEquals(models.length, run.clients().rowCount());
        assertTrue(run.state().stringColumn("name").contains("models"));
        Measurement last = file.history().get(file.history().size() - 1);
        if (file.body().getAsJsonObject("numbers").has("privacy.")) {
            assertEquals(file.round(), last.round(), "a private run is saved after a measurement");
            assertEquals(last.mean("maxEpsilon"), epsilon(run));
        }
    }

    /** The run's history and its table begin with these rows. */
    private static void assertHistory(List<Measurement> stored, Run run) {
        List<Measurement> rows = run.history().rows();
        Table table = run.table();
        assertEquals(rows.size(), table.rowCount());
        for (int k = 0; k < stored.size(); k++) {
            Measurement row = stored.get(k);
            assertEquals(RunResult.GSON.toJsonTree(row), RunResult.GSON.toJsonTree(rows.get(k)));
            assertEquals(row.round(), table.numberColumn("round").getDouble(k));
            assertEquals((double) row.bytes(), table.numberColumn("bytes").getDouble(k));
            for (String metric : row.values().keySet())
                assertEquals(row.mean(metric), table.numberColumn(metric).getDouble(k), metric);
        }
    }

    private static void assertSavedAgain(Stored stored, SavedRunFile file, SavedRunFile again) throws IOException {
        for (String entry : List.of("round", "messages", "bytes", "history"))
            assertEquals(file.body().get(entry), again.body().get(entry), entry);
        assertEquals(
                file.body().getAsJsonObject("numbers").get("privacy."),
                again.body().getAsJsonObject("numbers").get("privacy."));
        Map<?, ?> early = noted(StoredFiles.LATEST, "checksums", Map.class); // of the files that have none
        Object checksum = file.checksum() == null ? early.get(stored.path()) : file.checksum();
        if (checksum != null || typed(stored.name()) == null) assertEquals(checksum, again.checksum());
    }

    private void checkPicture(Stored stored) throws IOException {
        Path file = stored.file();
        String text = PictureText.read(Files.readAllBytes(file));
        String repeat =
                JsonParser.parseString(text).getAsJsonObject().get("repeat").getAsString();
        if (stored.name().equals("res-net-20")) Origin.from(Origin.OF_RUNS, file); // StoredPicturesTest repeats it
        else if (repeat.startsWith("Results")) {
            Opened<Results> opened = open(stored, () -> Results.from(file));
            assertTrue(Insides.of(opened.value()).trials.succeeded());
            assertAgrees(opened, stored.path().equals("7711a0ec/faults.svg"));
        } else if (repeat.startsWith("Comparison")) {
            Opened<Comparison> opened = open(stored, () -> Comparison.from(file));
            try (Comparison all = opened.value()) {
                String[] names = noted(stored.folder(), stored.name() + ".svg", String[].class);
                if (names != null)
                    assertEquals(List.of(names), List.copyOf(all.runs().keySet()));
                assertRepeated(stored, opened, all.runs());
            }
        } else {
            Opened<Run> opened = open(stored, () -> Run.from(file));
            try (Run run = opened.value()) {
                assertRepeated(stored, opened, Map.of(shownRun(stored), run));
            }
        }
    }

    /** The name of the saved run that a picture shows. */
    private static String shownRun(Stored picture) {
        return switch (picture.name()) {
            case "run" -> picture.release().equals(FORMAT_4) ? "kl-adam" : "training-options";
            case "messy" -> "csv-messy";
            default -> picture.name();
        };
    }

    private static void assertRepeated(Stored picture, Opened<?> opened, Map<String, Run> runs) throws IOException {
        boolean corrected = false;
        for (Map.Entry<String, Run> shown : runs.entrySet()) {
            RecordedOutcome outcome = new RecordedOutcome(picture.folder(), shown.getKey());
            Run run = shown.getValue();
            assertTrue(run.rounds() > 0);
            outcome.assertSameForks(run);
            if (outcome.round() > 0 && !opened.hasOtherRules())
                outcome.assertMetBy(run.run(outcome.round() - run.rounds()));
            corrected |= outcome.isCorrected();
        }
        assertAgrees(opened, corrected);
    }

    private static void assertAgrees(Opened<?> picture, boolean corrected) {
        String agrees = "(?s).*(All \\d+ final numbers (equal|agree with) the picture's|carries no final numbers).*";
        assertTrue(corrected || picture.hasOtherRules() || picture.notes().matches(agrees), picture.notes());
    }

    private static void checkModel(Stored stored) throws IOException {
        String folder = stored.folder(), name = stored.name(), key = name + ".safetensors";
        TrainedModel model = name.equals("batch-norm")
                ? TrainedModel.load(stored.file(), new NormalisedMlp(3, 4, 3).norm(NormalisedMlp.Norm.BATCH))
                : TrainedModel.load(stored.file());
        if (name.equals("transformer")) {
            assertEquals(noted(folder, key, String.class), model.generate("the ", 8));
            return;
        }
        if (name.equals("classifier")) {
            assertEquals(List.of("green", "ripe"), model.classes());
            assertEquals(List.of("site", "day", "dose", "soil", "yield"), model.columns());
        }
        Predictions predicted = name.equals("u-net")
                ? model.predict(new Polyps(8, 2, 16, 1).load().test())
                : model.predict(StoredFiles.FOLDER.resolve(input(stored)));
        double[][] expected = noted(folder, key, double[][].class), actual = predicted.numbers();
        assertEquals(folder.equals("7711a0ec/tables") ? 60 : expected.length, actual.length); // a few were noted
        for (int row = 0; row < expected.length; row++)
            assertArrayEquals(expected[row], actual[row], 1e-5 * Math.max(1, Math.abs(expected[row][0])));
    }

    /** The file for which a model's predictions were noted. */
    private static String input(Stored model) {
        return switch (model.name()) {
            case "plain", "private", "batch-norm" -> "data/plain.csv";
            case "libsvm" -> "data/test.svm";
            case "classifier", "regression", "words", "private-words", "edited", "windows" ->
                model.folder() + "/inputs/visits.csv";
            case "images" -> model.folder() + "/inputs/photos";
            case "split-by" -> model.folder() + "/inputs/folds.csv";
            case "average", "totals-by-name", "totals-by-numbers" -> "0.5.0/tables/average.csv";
            case "by-site" -> "0.7.0/splits/people.csv";
            default -> "7711a0ec/tables/data/" + model.name().replace("declared-", "");
        };
    }

    /** Every job gets the answer that its release gave. */
    private void checkJobs(Stored stored) throws IOException {
        Path jobs = copy(stored);
        Object[] all = Parcel.unpack(Files.readAllBytes(jobs));
        assertTrue(all.length > 0);
        boolean hasPaths = Set.of("csv", "start-from", "table").contains(stored.name());
        if (hasPaths && !Files.exists(Path.of("/proc/self/cwd"))) return; // their paths begin so
        for (int n = 0; n < all.length; n++) {
            String name = JobParcel.of((byte[]) all[n]).name() + ".json";
            int job = n;
            String notes = notes(() -> answer(jobs, job));
            Path answer = Path.of(jobs + ".answers", name), given = Path.of(stored.file() + ".answers", name);
            Measurement now = last(answer);
            Measurement then = stored.folder().endsWith("splits")
                    ? noted(stored.folder(), "table.run", Measurement.class)
                    : last(given);
            String call = RunResult.parse(Files.readString(answer)).experiment();
            boolean old = StoredFiles.isBeforeFifth(stored.release());
            if (notes.contains(TODAYS_RULES) || call.matches(OTHER_MESSAGES)) assertEquals(then.round(), now.round());
            else if (old && call.matches(".*new Choco.*klAdam.*")) assertEquals(then.messages(), now.messages());
            else if (old && call.contains("a.crash(1, 1)")) assertNear(StoredFiles.withoutNetworkMetrics(then), now);
            else assertDoesNotThrow(() -> assertNear(then, now), call);
        }
    }

    private static void answer(Path jobs, int n) {
        assertNull(assertDoesNotThrow(() -> JobFile.work(jobs, n, Cluster::answer)));
    }

    private static Measurement last(Path answer) throws IOException {
        return RunResult.parse(Files.readString(answer)).orThrow().last();
    }

    /** Another sweep adds a run to the file, and so writes all of its runs again. */
    private void checkSavedSweep(Stored stored) throws IOException {
        Path copy = copy(stored);
        Sweep other =
                Sweep.of(StoredCheckpointsTest.EXACT).algorithm("it", e -> e).seeds(99);
        assertEquals(1, other.saveTo(copy).run(1).computed());
        List<JsonElement> before = runs(stored.file()), after = runs(copy);
        assertEquals(before.size() + 1, after.size());
        assertTrue(StoredResults.table(stored.file()).rowCount() >= before.size());
        for (int k = 0; k < before.size(); k++) assertHolds(before.get(k), after.get(k));
    }

    private static List<JsonElement> runs(Path sweep) throws IOException {
        return JsonParser.parseString(Files.readString(sweep)).getAsJsonArray().asList();
    }

    /** The second has all values of the first, and may have further entries. */
    private static void assertHolds(JsonElement stored, JsonElement now) {
        if (stored.isJsonObject())
            stored.getAsJsonObject().asMap().forEach((key, value) -> {
                if (GUESSES.contains(key)) return;
                assertTrue(now.getAsJsonObject().has(key), key);
                assertHolds(value, now.getAsJsonObject().get(key));
            });
        else if (stored.isJsonArray()) {
            assertEquals(stored.getAsJsonArray().size(), now.getAsJsonArray().size());
            for (int k = 0; k < stored.getAsJsonArray().size(); k++)
                assertHolds(stored.getAsJsonArray().get(k), now.getAsJsonArray().get(k));
        } else assertEquals(stored, now);
    }

    private void checkPublishedRuns(Stored stored) throws IOException {
        Path copy = copy(stored);
        assertFalse(new PublishedRuns(List.of(copy)).isEmpty());
        PublishedRuns.addTo("publish(path)", copy, List.of());
        assertEquals(new HashSet<>(Files.readAllLines(stored.file())), new HashSet<>(Files.readAllLines(copy)));
    }

    private static void checkScorecard(Stored stored) throws IOException {
        List<?> texts = stored.folder().endsWith("paper")
                ? noted(stored.release(), "paper/scorecard.csv", List.class)
                : List.of(
                        List.of("4.1", "4.2"),
                        List.of("Δ is small, \"always\"", "faster"),
                        List.of("-0.5", "+2"),
                        List.of("=0.4", "'1"),
                        List.of("yes", "no"));
        Table saved = new Scorecard(stored.file()).saved();
        assertEquals(
                texts, saved.columns().stream().map(column -> column.asList()).toList());
    }

    private static void checkJudgement(Stored stored) throws IOException {
        Judgement judgement = Judgement.from(stored.file());
        assertArrayEquals(
                noted(stored.folder(), "judgement.json", double[][].class),
                Stream.of(Judgement.Role.values()).map(judgement::values).toArray(double[][]::new));
        assertEquals(noted(stored.folder(), "verdict", Verdict.class), judgement.verdict());
    }

    private void checkNumbers(Stored stored) throws IOException {
        Table numbers = StoredResults.table(stored.file());
        assertArrayEquals(
                new double[] {0.1, -2e-9, Double.NaN},
                numbers.doubleColumn("value").asDoubleArray());
        assertEquals(List.of(0, 0, 1), numbers.intColumn("row").asList());
    }
}
