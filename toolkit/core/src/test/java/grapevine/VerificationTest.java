package grapevine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Judgement.Role;
import grapevine.base.files.UserCache;
import grapevine.core.Schedule;
import grapevine.core.Verdict;
import grapevine.data.CanonicalOrder;
import grapevine.data.Cifar100;
import grapevine.data.Csv;
import grapevine.data.Dataset;
import grapevine.data.Digits;
import grapevine.data.FirstExamples;
import grapevine.data.Samples;
import grapevine.data.Source;
import grapevine.data.tables.Metadata;
import grapevine.fixtures.NotebookCells;
import grapevine.fixtures.SmallDataFiles;
import grapevine.lab.verify.NudgedFeatures;
import grapevine.lab.verify.Verification;
import grapevine.lab.verify.Verifier.Report;
import grapevine.training.LocalAdam;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.io.FileUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the command verify finds in a paper's saved results. */
class VerificationTest {
    private static final double ENOUGH = 600_000; // seconds; a verification ends when all is checked
    private static final Experiment RING = Experiment.ring(4)
            .data(new Digits(80, 40, 0))
            .model("softmax")
            .batch(4)
            .evaluateEvery(2);
    private static final Sweep SWEEP =
            Sweep.of(RING).algorithm("SGD", e -> e.gossipSgd()).seeds(0);

    @TempDir
    Path root;

    private final String name = "paper-" + UUID.randomUUID();
    private Path folder, runs;

    @BeforeEach
    void chooseFiles() {
        folder = root.resolve(name);
        runs = folder.resolve("table-1.runs.csv");
    }

    @AfterEach
    void end() throws IOException {
        if (Verification.current().isPresent()) Verification.finish(0);
        FileUtils.deleteDirectory(
                UserCache.folder("reproductions").resolve(name).toFile());
    }

    private Reproduction paper() {
        return new Reproduction(folder, Scale.NOTEBOOK);
    }

    private Report verify(Consumer<Reproduction> notebook) {
        Verification.start(ENOUGH, ENOUGH, false);
        notebook.accept(paper());
        return Verification.finish(0);
    }

    private static List<Integer> counts(Report report) {
        return List.of(
                report.agreeing(),
                report.different(),
                report.skipped().values().stream().mapToInt(n -> n).sum());
    }

    private Map<String, String> files() throws IOException {
        Map<String, String> contents = new TreeMap<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList())
                contents.put(file.toString(), Files.getLastModifiedTime(file) + Files.readString(file));
        }
        return contents;
    }

    /** Changes a number of the saved run. Its name has one comma. */
    private void edit(int round, String column, DoubleUnaryOperator change) throws IOException {
        List<String> lines = new ArrayList<>(Files.readAllLines(runs));
        int line = 1 + round / 2,
                place = List.of(lines.get(0).split(",", -1)).indexOf(column) + (line == lines.size() - 1 ? 1 : 0);
        String[] cells = lines.get(line).split(",", -1);
        double changed = change.applyAsDouble(Double.parseDouble(cells[place]));
        cells[place] = column.equals("bytes") ? Long.toString((long) changed) : Double.toString(changed);
        lines.set(line, String.join(",", cells));
        Files.write(runs, lines);
    }

    @Test
    void allRunsOfASmallPaperAgreeAlsoThoseThatTunedOrDivergedAndNoFileChanges() throws IOException {
        Consumer<Reproduction> notebook = paper -> {
            paper.run("table-1", SWEEP.rates(0.03, 0.1, 0.3), 6);
            paper.run("table-2", SWEEP.algorithm("too fast", e -> e.gossipSgd(1e38)), 6);
            paper.card().claim("#1", "it learns", "yes", "yes", Verdict.HOLDS).save();
        };
        notebook.accept(paper());
        int tuned = paper().run("table-1", SWEEP.rates(0.03, 0.1, 0.3), 6).size();
        Map<String, String> before = files();
        Report report = verify(notebook);
        assertEquals(List.of(tuned + 2, 0, 0), counts(report), report.toString());
        assertTrue(
                report.lines().contains("agrees   table-2.runs.csv, too fast, seed 0, whole, diverged 1 saved, 1 now"));
        assertEquals(before, files());
    }

    @ParameterizedTest
    @CsvSource({"6, loss, 1.0001", "4, accuracy, 1.001", "2, consensusDistance, 0.999", "6, bytes, 2"})
    @Tag("slow")
    void anEditedNumberIsFoundAndNamed(int round, String column, double factor) throws IOException {
        paper().run("table-1", SWEEP, 6);
        edit(round, column, number -> factor * number);
        Report report = verify(paper -> paper.run("table-1", SWEEP, 6));
        assertEquals(List.of(0, 1, 0), counts(report));
        String said = report.lines().get(0);
        assertTrue(said.startsWith("DIFFERS  table-1.runs.csv, SGD, seed 0, whole, in 1 of "), said);
        assertTrue(said.contains(column + " in round " + round + ": "), said);
    }

    @ParameterizedTest
    @ValueSource(strings = {"accuracy_min", "loss_max"})
    void aKeptStatisticAgreesOnATestSampleAndOnTheWholeTestSet(String statistic) throws IOException {
        Sweep sampled = Sweep.of(RING.dirichlet(0.3).evaluateOn(15))
                .algorithm("SGD", e -> e.gossipSgd())
                .seeds(0)
                .keep(statistic, "rounds until accuracy >= 0.1");
        Consumer<Reproduction> notebook = paper -> paper.run("table-1", sampled, 6);
        notebook.accept(paper());
        Report report = verify(notebook);
        assertEquals(List.of(1, 0, 0), counts(report), report.toString());

        edit(6, statistic + "_full", number -> number + 0.1);
        String said = verify(notebook).lines().get(0);
        assertTrue(said.contains("in 1 of ") && said.contains(statistic + "_full in round 6: "), said);
    }

    /** Runs for tuning train on a part of the data, and are saved with the checksum of all. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDifferenceNamesTheDataOnlyIfTheyAreNotThoseOfTheSavedRun(boolean otherData) throws IOException {
        Sweep tuned = SWEEP.rates(0.1, 0.3);
        int size = paper().run("table-1", tuned, 2).size();
        String here = RING.setup().learning().checksum(), saved = otherData ? "0123abcd" : here;
        List<String> lines = new ArrayList<>(Files.readAllLines(runs));
        int messages = List.of(lines.get(0).split(",", -1)).indexOf("messages");
        lines.replaceAll(line -> line.replace(here, saved)
                .replaceFirst("^(\"[^\"]+\"(,[^,]*){" + (messages - 1) + "}),\\d+", "$1,1000000"));
        Files.write(runs, lines);
        Report report = verify(paper -> paper.run("table-1", tuned, 2));
        assertEquals(List.of(0, size, 0), counts(report), report.toString());
        String cause = "; it was saved with other data, of the checksum " + saved + " instead of " + here;
        for (String line : report.lines()) assertEquals(otherData, line.endsWith(cause), line);
    }

    /** A data folder with the first records of a made-up CIFAR-100. */
    private SmallDataFiles cifar(String file, int records) throws IOException {
        SmallDataFiles files = new SmallDataFiles(root.resolve(file + records));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (int k = 0; k < records; k++) bytes.write(SmallDataFiles.cifar(7 * k, 0, k % 2));
        files.write("cifar-100/cifar-100-binary/" + file, bytes.toByteArray());
        files.write("cifar-100/cifar-100-binary/test.bin", Arrays.copyOf(bytes.toByteArray(), 4 * 3074));
        files.write("cifar-100/cifar-100-binary/fine_label_names.txt", "apple\nbee\n");
        return files;
    }

    private static Consumer<Reproduction> onPhotos(Source photos) {
        return paper -> paper.run("table-1", SWEEP.setting("photos", photos, e -> e), 2);
    }

    /** A run that names no copy, as those of release 0.7.0, is taken to have had the published files. */
    @ParameterizedTest
    @CsvSource({
        "true, they were saved with a partial or changed copy of a data set",
        "false, 'they need a data set as it was published, but cifar-100 lacks train.bin'"
    })
    @SuppressWarnings("try")
    void runsThatNeedMoreOfADataSetThanIsHereAreSkippedAndTheOthersChecked(boolean namesItsCopy, String reason)
            throws IOException {
        Consumer<Reproduction> notebook = onPhotos(new CanonicalOrder(new Cifar100()))
                .andThen(onPhotos(new FirstExamples(new Cifar100(), 16, 4)));
        try (SmallDataFiles all = cifar("train.bin", 32)) {
            notebook.accept(paper());
        }
        if (!namesItsCopy) Files.writeString(runs, Files.readString(runs).replaceAll("@\\w+", ""));
        try (SmallDataFiles part = cifar("train.first-10000.bin.gz", 16)) {
            Report report = verify(notebook);
            assertEquals(List.of(1, 0, 1), counts(report), report.toString());
            assertTrue(report.skipped().keySet().iterator().next().startsWith(reason), report.toString());
        }
    }

    /** An earlier loader made other examples of the same files: the run has another checksum and other numbers. */
    @Test
    @SuppressWarnings("try")
    void aChangedLoaderIsADifferenceAlsoOnAPartialCopy() throws IOException {
        try (SmallDataFiles part = cifar("train.first-10000.bin", 16)) {
            onPhotos(new Cifar100()).accept(paper());
            Files.writeString(
                    runs,
                    Files.readString(runs).replaceAll("\\w+@", "0123abcd@").replace(",2,16,", ",2,17,"));
            Report report = verify(onPhotos(new Cifar100()));
            assertEquals(List.of(0, 1, 0), counts(report), report.toString());
            assertTrue(report.lines().get(0).contains("saved with other data, of the checksum 0123abcd"));
        }
    }

    @Test
    void nothingIsRecomputedAfterTheTimeIfAnotherNotebookHasGivenAnAnswer() {
        paper().run("table-1", SWEEP, 6);
        Verification.start(ENOUGH, 0, false);
        paper().run("table-1", SWEEP, 6);
        assertEquals(
                Map.of("the time was up; --minutes gives more", 1),
                Verification.finish(0).skipped());
    }

    @Test
    void theLastDigitsOfAnotherProcessorAgree() throws IOException {
        paper().run("table-1", SWEEP, 6);
        edit(6, "loss", number -> number * (1 + 3e-7));
        assertEquals(List.of(1, 0, 0), counts(verify(paper -> paper.run("table-1", SWEEP, 6))));
    }

    /** A rate that is changed in its last digits stands for another processor, and a large one makes training chaotic. */
    @Test
    void roundingThatTrainingAmplifiesIsNoDifference() throws IOException {
        Sweep chaotic = Sweep.of(RING.evaluateEvery(10)).seeds(0);
        double[] losses = new double[2];
        for (int k = 0; k < 2; k++) {
            double rate = 3 * (1 + k * 2e-7);
            Results results = paper().run("table-" + k, chaotic.algorithm("SGD", e -> e.gossipSgd(rate)), 100);
            losses[k] = results.mean("SGD", "loss");
        }
        assertTrue(Math.abs(losses[0] / losses[1] - 1) > 1e-4, Arrays.toString(losses)); // the plain limit
        Path here = folder.resolve("table-0.runs.csv");
        String key = Files.readAllLines(here).get(1).split(",", -1)[1],
                other = Files.readAllLines(runs).get(1).split(",", -1)[1];
        Files.writeString(here, Files.readString(runs).replace(other, key));
        Report report = verify(paper -> paper.run("table-0", chaotic.algorithm("SGD", e -> e.gossipSgd(3)), 100));
        assertEquals(List.of(1, 0, 0), counts(report), report.toString());
        assertTrue(report.lines().get(0).endsWith("; rounding grows in this run"), report.toString());
    }

    /** Digits as a pretrained model's features. Every hundredth is 1 in the first example, and only rounding in the others. */
    private static Sweep onFeatures(int processor, Experiment base) {
        Dataset all = new Digits(80, 40, 0).load();
        float[] features = all.train().features().clone();
        Random rounding = new Random(processor);
        for (int k = 0; k < features.length; k++)
            if (k % all.train().width() % 100 == 0)
                features[k] = k < all.train().width() ? 1 : (float) (3e-7 * rounding.nextGaussian());
        Samples train = new Samples(features, all.train().labels());
        var metadata = all.metadata().with(Metadata::pretrained).to("a checksum");
        Dataset data = new Dataset(all.name(), all.shape(), all.classes(), train, all.test(), metadata);
        return Sweep.of(base.data(data))
                .algorithm("SGD", e -> e.gossipSgd(0.003))
                .seeds(0);
    }

    /** Adam takes a full step along such a feature, whatever the last digits of its rate. */
    @Test
    void pretrainedFeaturesThatAnotherProcessorRoundedAreNoDifference() throws IOException {
        Experiment adam = RING.trainWith(new LocalAdam());
        paper().run("table-1", onFeatures(0, adam), 6);
        Report report = verify(paper -> paper.run("table-1", onFeatures(1, adam), 6));
        assertEquals(0, report.different(), report.toString());
        assertTrue(report.toString().contains("rounding grows"), report.toString());
        edit(6, "loss", number -> 1.01 * number);
        assertEquals(List.of(0, 1, 0), counts(verify(paper -> paper.run("table-1", onFeatures(1, adam), 6))));
    }

    @Test
    void pretrainedFeaturesAreNudgedOnTheScaleOfTheirOwnColumn() {
        Samples rows = new Samples(new float[] {1e-3f, 1e3f, 0, 2e3f, 1e-3f, 1e3f}, new int[] {0, 1, 0});
        Dataset data = new Dataset("two scales", List.of(2), List.of("a", "b"), rows, rows);
        float[] before = rows.features();
        float[] after = NudgedFeatures.of(data, 1).train().features();
        assertFalse(Arrays.equals(before, after));
        for (int k = 0; k < before.length; k++) assertEquals(before[k], after[k], 2e-5 * before[k]);
        assertTrue(Arrays.equals(after, 0, 2, after, 4, 6), "the last row is a copy of the first");
    }

    @Test
    void anEditedNumberIsAlsoFoundOnPretrainedFeatures() throws IOException {
        paper().run("table-1", onFeatures(0, RING), 6);
        Consumer<Reproduction> elsewhere = paper -> paper.run("table-1", onFeatures(1, RING), 6);
        assertEquals(List.of(1, 0, 0), counts(verify(elsewhere)));
        edit(6, "loss", number -> 1.0001 * number);
        assertEquals(List.of(0, 1, 0), counts(verify(elsewhere)));
    }

    /** Its first two rounds are so slow that sixty of them would take over two seconds. */
    private static Schedule slowStart() throws IOException {
        try (NotebookCells cells = new NotebookCells()) {
            cells.run(
                    """
                    record SlowStart() implements Schedule {
                        public double factor(int round) {
                            for (long end = System.nanoTime() + 40_000_000; round < 2 && System.nanoTime() < end; )
                                java.util.concurrent.locks.LockSupport.parkNanos(1_000_000);
                            return 1;
                        }
                    }
                    """);
            return cells.value(Schedule.class, "new SlowStart()");
        }
    }

    @Test
    @Tag("slow")
    void aLongRunIsRecomputedToItsFirstTrainedMeasurement() throws IOException {
        Sweep slow = Sweep.of(RING.schedule(slowStart()))
                .algorithm("SGD", e -> e.gossipSgd())
                .seeds(0);
        Supplier<Report> briefly = () -> {
            Verification.start(0, 0, true);
            paper().run("table-1", slow, 60);
            return Verification.finish(0);
        };
        paper().run("table-1", slow, 60);
        edit(60, "seconds", seconds -> 30);
        Report report = briefly.get();
        assertEquals(List.of(1, 0, 0), counts(report));
        assertTrue(report.lines().get(0).contains("to round 2 of 60, accuracy in round 2: "), report.toString());
        edit(2, "loss", loss -> loss + 0.01);
        assertEquals(List.of(0, 1, 0), counts(briefly.get()));
    }

    @ParameterizedTest
    @ValueSource(doubles = {ENOUGH / 2, 50 * ENOUGH})
    void tooManySavedSecondsDoNotHideALaterNumber(double seconds) throws IOException {
        paper().run("table-1", SWEEP, 6);
        edit(6, "seconds", saved -> seconds);
        edit(6, "loss", loss -> loss + 0.01);
        assertEquals(List.of(0, 1, 0), counts(verify(paper -> paper.run("table-1", SWEEP, 6))));
    }

    @Test
    void anotherVerdictIsFound() throws IOException {
        paper().card().claim("#1", "it learns", "yes", "yes", Verdict.HOLDS).save();
        Map<String, String> before = files();
        Report report = verify(paper -> {
            paper.card()
                    .claim("#1", "it learns", "yes", "no", Verdict.DOES_NOT_HOLD)
                    .save();
        });
        assertEquals(List.of(0, 1, 0), counts(report));
        assertEquals(
                "DIFFERS  scorecard.csv, it learns: \"holds\" saved, \"does not hold\" now",
                report.lines().get(0));
        assertEquals(before, files());
    }

    @ParameterizedTest
    @CsvSource({"'+2,2 (-2,8 to 7,3)', 0", "+9.9 (-2.8 to 7.2), 1", "-2.2 (-2.8 to 7.2), 1"})
    void theNumbersOfTheScorecardMayDifferOnlyInTheirLastDecimalAndItsFileMustBeThere(String saved, int different)
            throws IOException {
        Files.createDirectories(folder);
        Consumer<Reproduction> notebook = paper -> paper.card()
                .claim("#1", "ahead", "yes", "+2.2 (-2.8 to 7.2)", Verdict.INCONCLUSIVE)
                .save();
        assertEquals(
                List.of("DIFFERS  scorecard.csv: 0 rows saved, 1 now"),
                verify(notebook).lines());
        paper().card().claim("#1", "ahead", "yes", saved, Verdict.INCONCLUSIVE).save();
        assertEquals(different, verify(notebook).different());
    }

    @Test
    void aResultThatIsNotSavedIsRefusedAndNotComputed() throws IOException {
        paper().run("table-1", SWEEP, 6);
        Map<String, String> before = files();
        Verification.start(ENOUGH, ENOUGH, false);
        assertEquals(
                "verify needs saved results, got none for SGD, seed 1 of table-1 in " + folder
                        + "; its file is missing, or its settings or code have changed. Run the notebook to compute them",
                assertThrows(IllegalArgumentException.class, () -> paper().run("table-1", SWEEP.seeds(0, 1), 6))
                        .getMessage());
        assertEquals(before, files());
    }

    @Test
    void runsOnAFileThatIsGoneAreSkippedWithItsName() throws IOException {
        Path table = Files.writeString(
                root.resolve("table.csv"),
                IntStream.range(0, 80)
                        .mapToObj(i -> i * 37 % 11 + "," + (i % 2 == 0 ? "a" : "b"))
                        .collect(Collectors.joining("\n", "x,label\n", "\n")));
        Sweep own = SWEEP.setting("table", new Csv(table, "label"), e -> e);
        paper().run("table-1", own, 2);
        Files.delete(table);
        Report report = verify(paper -> paper.run("table-1", own, 2));
        assertEquals(List.of(0, 0, 1), counts(report), report.toString());
        assertTrue(report.skipped().keySet().iterator().next().contains("table.csv"), report.toString());
    }

    private static Claim claim(double offset) {
        Contender parabola = Contender.of(
                        "parabola",
                        "p",
                        (x, seed, heldOut) -> new Contender.Outcome(offset + seed - (x - 2) * (x - 2), 1))
                .tune("x", 1, 2, 3);
        return Claim.that("it is high")
                .system(parabola)
                .rival(parabola)
                .control(parabola)
                .floor(Contender.of("zero", "z", (x, seed, heldOut) -> new Contender.Outcome(0, 1)))
                .seeds(5, 7);
    }

    @Test
    void thePublishedRunsOfAClaimAreRecomputed() {
        Path file = root.resolve("claim.csv");
        claim(0).run().publish(file);
        assertEquals(
                List.of(7, 0, 0), counts(verify(paper -> claim(0).reuse(file).run())));
        assertEquals(
                List.of(2, 5, 0), counts(verify(paper -> claim(10).reuse(file).run())));
    }

    @Test
    void aRunOfAJudgementIsRepeatedWithItsSeedAndItsTunedValue() {
        Judgement judged = claim(0).run();
        assertEquals(List.of(5L, 7L), judged.seeds());
        assertEquals(7, claim(0).score(Role.SYSTEM, judged.chosen(Role.SYSTEM), 7));
        assertEquals(14, claim(10).score(Role.RIVAL, 3, 5));
        assertEquals(0, claim(10).score(Role.FLOOR, judged.chosen(Role.FLOOR), 5));
        assertEquals(
                "score(role, hyperparameter, seed) needs NaN for the floor, which has no grid, got 1.0",
                assertThrows(IllegalArgumentException.class, () -> claim(0).score(Role.FLOOR, 1, 5))
                        .getMessage());
        assertFalse(Verification.current().isPresent());
    }
}
