package grapevine;

import static grapevine.fixtures.Refusals.refusal;
import static grapevine.fixtures.Refusals.refused;
import static grapevine.fixtures.StoredFiles.notes;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.algorithms.GossipSgd;
import grapevine.algorithms.KlAdam;
import grapevine.charts.Chart;
import grapevine.charts.render.PictureText;
import grapevine.data.Csv;
import grapevine.data.Digits;
import grapevine.data.LibSvm;
import grapevine.data.Source;
import grapevine.fixtures.ForgedRuns;
import grapevine.fixtures.NotebookCells;
import grapevine.fixtures.Refusals;
import grapevine.fixtures.TestSize;
import grapevine.lab.formats.Version;
import grapevine.lab.report.Platform;
import grapevine.tasks.Agreement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tech.tablesaw.api.Table;

/** Pictures from which their numbers can be made again. */
class OriginTest {
    private static final Experiment SMALL =
            Experiment.ring(4).data(new Digits(200, 50, 0)).model("softmax").gossipSgd();

    @TempDir
    private Path folder;

    private Path picture() {
        return folder.resolve("figure.png");
    }

    private static String text(Path picture) throws IOException {
        return PictureText.read(Files.readAllBytes(picture));
    }

    /** The same picture as somebody may have changed it. */
    private Path changed(UnaryOperator<String> change) throws IOException {
        String before = text(picture()), after = change.apply(before);
        assertNotEquals(before, after);
        return forged(after);
    }

    private Path forged(String text) {
        Chart any = SMALL.topologyChart();
        return any.from(() -> text).save(folder.resolve("changed.png"));
    }

    private void saved(Experiment experiment) {
        try (Run run = experiment.run(3)) {
            run.chart().save(picture());
        }
    }

    @Test
    void aPictureOfARunMakesTheSameNumbersAgain() throws IOException {
        try (Run run = SMALL.dirichlet(0.5).seed(1L << 60).run(2)) {
            run.run(3).chart("loss").save(picture());
            try (Run again = Run.from(picture())) {
                assertEquals(run.experiment(), again.experiment());
                assertArrayEquals(run.models(), again.models());
                assertEquals(numbers(run.table()), numbers(again.table()));
            }
            Path other = changed(text -> text.replace("\"seed\":" + (1L << 60), "\"seed\":2"));
            try (Run again = Run.from(other)) {
                assertNotEquals(numbers(run.table()), numbers(again.table()));
            }
        }
    }

    /** All that was measured but the time that it took. */
    private static String numbers(Table table) {
        return table.removeColumns("seconds").write().toString("csv");
    }

    @Test
    void aPictureOfAComparisonMakesTheSameNumbersAgain() {
        try (Comparison both =
                SMALL.compare(new GossipSgd(), new KlAdam()).names("SGD", "KL").run(3)) {
            both.runs().get("KL").run(1);
            both.chart().save(picture());
            try (Comparison again = Comparison.from(picture())) {
                assertEquals(both.toString(), again.toString());
                assertEquals(numbers(both.table()), numbers(again.table()));
            }
        }
        refused(
                "Run.from(path) needs a picture of its own kind, got " + picture() + "; call Comparison.from(path)",
                () -> Run.from(picture()));
    }

    @Test
    @Tag("slow")
    void aPictureOfASweepMakesTheSameNumbersAgain() {
        Sweep sweep = Sweep.of(SMALL)
                .setting("iid", e -> e)
                .setting("skewed", e -> e.dirichlet(0.1))
                .algorithm("SGD", e -> e.gossipSgd())
                .algorithm("KL", e -> e.klAdam())
                .seeds(TestSize.LONG ? new long[] {3, 4} : new long[] {3});
        Results tuned = sweep.rates(0.01, 0.1).lowest("loss").run(2),
                chosen = sweep.ratesOf(tuned).run(2);
        for (Results results :
                List.of(tuned, chosen, Sweep.of(SMALL).algorithm("it", e -> e).run(1))) {
            results.chart().save(picture());
            Results again = Results.from(picture());
            Table measured = results.tidy();
            if (results.equals(chosen))
                measured.removeColumns("learningRate"); // a picture has these rates in its algorithms
            assertEquals(numbers(measured), numbers(again.tidy()));
            assertEquals(
                    results.toString().replaceAll(".* seeds", ""),
                    again.toString().replaceAll(".* seeds", ""));
        }
    }

    @Test
    void otherVersionsAndDataAreNamedOnlyIfTheNumbersDiffer() throws IOException {
        saved(SMALL);
        String here = SMALL.setup().learning().checksum();
        UnaryOperator<String> elsewhere =
                text -> text.replace(here, "abc").replaceAll("\"(Java)\":\"[^\"]+", "\"$1\":\"9");
        Path same = changed(elsewhere);
        assertEquals("All 7 final numbers equal the picture's.", notes(() -> Run.from(same)
                .close()));
        Path other = changed(text -> elsewhere.apply(text).replace("\"learningRate\":0.1", "\"learningRate\":0.2"));
        assertEquals(
                "The picture was made with Java 9 instead of "
                        + Runtime.version().feature() + ", and with data of the checksum abc instead of " + here + ".",
                notes(() -> Run.from(other).close()).lines().toList().getLast());
    }

    @Test
    void theVersionIsTheSameWhereverItStands() throws IOException {
        String element = "<version>" + Version.CURRENT + "</version>";
        Map<String, String> places = Map.of(
                "pom.xml", element,
                "toolkit/checks/pom.xml", element,
                "docs/library/pom.xml", element,
                "docs/library/README.md", element,
                "docs/README.md", "version = {" + Version.CURRENT + "}",
                "CITATION.cff", "\nversion: " + Version.CURRENT + "\n");
        for (String file : places.keySet())
            assertTrue(Files.readString(Path.of("../..", file)).contains(places.get(file)), file);
    }

    @Test
    void aRepetitionSaysHowNearItCame() throws IOException {
        try (Run run = SMALL.run(3)) {
            run.chart().save(picture());
            double loss = run.value("loss");
            Path other = changed(text -> text.replace("\"loss\":" + loss, "\"loss\":" + (loss + 0.25)));
            assertEquals(
                    String.format(
                            Locale.ROOT,
                            "The repetition differs in 1 of 7 final numbers:%n  loss: %.5f in the picture, %.5f here (-0.25)",
                            loss + 0.25,
                            loss),
                    notes(() -> Run.from(other).close()));
        }
    }

    @Test
    void comparisonsAndSweepsCarryTheFinalNumbersOfEachCurve() {
        try (Comparison both =
                SMALL.compare(new GossipSgd(), new GossipSgd(0.01)).run(3)) {
            both.chart().save(picture());
        }
        assertEquals("All 14 final numbers equal the picture's.", notes(() -> Comparison.from(picture())
                .close()));
        Sweep.of(SMALL)
                .algorithm("fast", e -> e)
                .algorithm("slow", e -> e.gossipSgd(0.01))
                .seeds(1, 2)
                .run(1)
                .chart()
                .save(picture());
        assertEquals("All 14 final numbers equal the picture's.", notes(() -> Results.from(picture())));
    }

    @Test
    @Tag("slow")
    void everyKindOfPictureFromAnotherSystemAgreesUpToRounding() throws IOException {
        saved(SMALL);
        assertAgrees(7, picture -> Run.from(picture).close());
        try (Comparison both =
                SMALL.compare(new GossipSgd(), new GossipSgd(0.01)).run(1)) {
            both.chart().save(picture());
        }
        assertAgrees(14, picture -> Comparison.from(picture).close());
        Sweep.of(SMALL).algorithm("sgd", e -> e).seeds(1).run(1).chart().save(picture());
        assertAgrees(7, Results::from);
    }

    private void assertAgrees(int numbers, Consumer<Path> repeat) throws IOException {
        Path other = changed(text -> Pattern.compile("(?<=\"loss\":)[\\d.]+")
                .matcher(text.replace(Platform.CURRENT, "Windows 11 (amd64)"))
                .replaceAll(loss -> "" + Double.parseDouble(loss.group()) * (1 + 1e-7)));
        assertEquals(
                List.of("All " + numbers + " final numbers agree with the picture's up to rounding."),
                notes(() -> repeat.accept(other)).lines().toList());
    }

    @Test
    void anotherSeedOrRateIsADifference() throws IOException {
        saved(SMALL);
        assertDiffers("loss", text -> text.replace("\"seed\":0,\"centralized\"", "\"seed\":1,\"centralized\""));
        assertDiffers("loss", text -> text.replace("\"learningRate\":0.1", "\"learningRate\":0.1001"));
    }

    @Test
    void anotherDatumIsADifferenceAlsoIfAllNumbersAreNearZero() throws IOException {
        saved(Experiment.ring(4).task(Agreement.from(1e-9, 2e-9, 3e-9, 4e-9)));
        assertDiffers("consensusDistance", text -> text.replace("[4.0E-9]", "[4.1E-9]"));
    }

    private void assertDiffers(String metric, UnaryOperator<String> change) throws IOException {
        Path other = changed(change);
        String said = notes(() -> Run.from(other).close());
        assertTrue(said.startsWith("The repetition differs in ") && said.contains("  " + metric + ": "), said);
    }

    private Path csv(String name, int shift) throws IOException {
        StringBuilder rows = new StringBuilder("x,y,kind\n");
        for (int i = 0; i < 60; i++)
            rows.append(i % 7)
                    .append(',')
                    .append((i + shift) % 5)
                    .append(',')
                    .append(i % 2)
                    .append('\n');
        return Files.writeString(folder.resolve(name), rows);
    }

    @Test
    void dataFromAFileAreNamedWithoutTheirFolderAndFoundBesideThePicture() throws IOException {
        Experiment experiment = SMALL.data(new Csv(csv("wine.csv", 0), "kind"));
        saved(experiment);
        assertFalse(text(picture()).contains(folder.toString()));
        assertTrue(text(picture()).contains("\"path\":\"wine.csv\""));
        try (Run run = experiment.run(3);
                Run again = Run.from(picture())) {
            assertArrayEquals(run.models(), again.models());
        }
        String before = DigestUtils.sha256Hex(DigestUtils.sha256Hex(Files.readAllBytes(folder.resolve("wine.csv"))));
        csv("wine.csv", 1);
        refused(
                "Run.from(path) needs data with the checksum " + before + ", got other contents of wine.csv",
                () -> Run.from(picture()));
        Files.delete(folder.resolve("wine.csv"));
        refused(
                "Run.from(path) needs the files of the data beside the picture, got no wine.csv",
                () -> Run.from(picture()));
    }

    /** The second file is one that may be missing. */
    @Test
    void aTableInTwoFilesIsFoundBesideThePicture() throws IOException {
        Path train = Files.writeString(folder.resolve("a9"), "1 1:0.5 2:1\n-1 1:1\n".repeat(10));
        Path test = Files.writeString(folder.resolve("a9.t"), "1 1:0.5\n-1 2:1\n".repeat(5));
        for (LibSvm data : List.of(new LibSvm(train), new LibSvm(train, test))) {
            saved(SMALL.data(data));
            try (Run again = Run.from(picture())) {
                assertEquals(SMALL.data(data), again.experiment());
            }
        }
    }

    @Test
    void aComparisonOfFilesIsLabelledWithoutTheirFolders() throws IOException {
        Experiment red = SMALL.data(new Csv(csv("red.csv", 0), "kind")),
                white = SMALL.data(new Csv(csv("white.csv", 1), "kind"));
        try (Comparison both = Experiment.compare(red, white)) {
            assertEquals(
                    "[Csv(Path.of(\"red.csv\"), \"kind\"), Csv(Path.of(\"white.csv\"), \"kind\")]",
                    both.runs().keySet().toString());
        }
    }

    @Test
    void pagesAndSavedSweepsNameNoFolderOfTheData() throws IOException {
        Experiment experiment = SMALL.data(new Csv(csv("wine.csv", 0), "kind"));
        Path sweep = folder.resolve("sweep.json");
        Sweep.of(experiment).algorithm("KL", e -> e.klAdam()).saveTo(sweep).run(1);
        try (Run run = experiment.run(1)) {
            Path page = run.chart().save(folder.resolve("page.html").toString());
            for (Path file : List.of(sweep, page, run.chart().save(folder.resolve("figure.json")))) {
                assertTrue(Files.readString(file).contains("wine.csv"));
                assertFalse(Files.readString(file).contains(folder.toString()), file.toString());
            }
        }
    }

    @Test
    void aPictureIsSavedWhereItsDataAreGone() throws IOException {
        Path file = csv("gone.csv", 0);
        try (Run run = Experiment.ring(4).data(new Csv(file, "kind")).run(1)) {
            Files.delete(file);
            run.chart().save(picture());
        }
        assertTrue(text(picture()).contains("\"refused\":\"its settings quote a file that was gone"));
        refused(
                "Run.from(path) needs a picture that can be made again, got " + picture()
                        + "; its metadata say why it cannot",
                () -> Run.from(picture()));
    }

    @Test
    @Tag("slow")
    void aRecordTypedIntoACellIsRefusedWhereNoCellHasDefinedIt() throws IOException {
        try (NotebookCells cells = new NotebookCells()) {
            cells.run(
                    """
                    record Halving() implements Schedule { public double factor(int t) { return Math.pow(0.5, t); } }
                    %s.schedule(new Halving()).run(1).chart().save(Path.of("%s"));
                    """
                            .formatted(SMALL, picture()));
        }
        String refusal =
                "Run.from(path) needs an experiment of this toolkit's own parts, got Halving as its schedule; make the"
                        + " experiment again and run it";
        assertFalse(text(picture()).contains("\"refused\""));
        refused(
                "Run.from(path) needs the code of Halving, its schedule, got none; run the cell that defines it, or make"
                        + " the experiment again and run it",
                () -> Run.from(picture()));
        refused(refusal, () -> Run.from(changed(text -> text.replace(",\"typed\":true", ""))));
    }

    @Test
    void aChartWithoutOriginHoldsNothing() throws IOException {
        try (Run run = SMALL.run(0)) {
            run.chart().withoutOrigin().save(picture());
        }
        assertNull(text(picture()));
    }

    @Test
    void whatIsNoPictureIsRefused() throws IOException {
        refused("Run.from(path) needs a picture, got no file " + picture(), () -> Run.from(picture()));
        refused("Run.from(path) needs a picture, got no file " + folder, () -> Run.from(folder));
        refused("from(...) needs a value, got null", () -> Run.from((Path) null));
        String none = "Run.from(path) needs a PNG, PDF or SVG that says how it was made, got " + picture()
                + "; run.chart().save(path) writes one, unless its panels show different runs or its run was opened only for reading";
        Files.writeString(picture(), "only text");
        refused(none, () -> Run.from(picture()));
        SMALL.topologyChart().save(picture());
        refused(none, () -> Run.from(picture()));
    }

    @Test
    @Tag("slow")
    void aStrangersTextIsRefusedInOneSentence() throws IOException {
        saved(SMALL);
        String damaged = "Run.from(path) needs a picture as chart.save(path) wrote it, got "
                + folder.resolve("changed.png") + ", whose metadata are damaged or something else";
        String whole = text(picture());
        for (String text : List.of(
                "[]",
                "null",
                "words",
                "{\"repeat\":\"System.exit(1)\"}",
                "[".repeat(1_000_000),
                "{\"a\":".repeat(1_000_000),
                whole.substring(0, whole.length() / 2),
                whole.replaceFirst("\"experiment\":.*", "\"experiment\":" + "{\"chosen\":".repeat(100_000)),
                whole.replace("\"runs\":[", "\"runs\":[null,"),
                whole.replaceFirst("\"runs\":.*", "\"runs\":[]}"),
                whole.replaceFirst("\"runs\":", "\"sweep\":{},\"runs\":"),
                whole + "}",
                whole.replace("\"versions\"", "\"other\""))) refused(damaged, () -> Run.from(forged(text)));
        refused(
                "Run.from(path) needs an experiment that this version knows, got null as its experiment",
                () -> Run.from(forged(whole.replace("\"chosen\"", "\"other\""))));
        refused(
                "Run.from(path) needs a text of at most 8388608 characters, got 9000000",
                () -> Run.from(forged(" ".repeat(9_000_000))));
        refused(
                "Run.from(path) needs an experiment of this toolkit's own parts, got java.lang.ProcessBuilder as its"
                        + " algorithm; make the experiment again and run it",
                () -> Run.from(changed(text -> text.replace("\"GossipSgd\"", "\"java.lang.ProcessBuilder\""))));
    }

    @Test
    void aStrangersRunNamesNoFileToBeWritten() throws IOException {
        Path file = folder.resolve("saved.run");
        SMALL.run(1).save(file).close();
        String saving = "{\"record\":\"Saving\",\"rounds\":1,\"path\":\"" + folder.resolve("victim") + "\"}";
        Path forged = ForgedRuns.replaced(file, "\"checkpointEvery\":null}", "\"checkpointEvery\":" + saving + "}");
        Refusals.assertOnlyOpens("needs an experiment that names no file to be written, got checkpointEvery", forged);
        assertFalse(Files.exists(folder.resolve("victim")));
    }

    @Test
    void aStrangersPictureNamesNoFile() throws IOException {
        saved(SMALL);
        Path victim = folder.resolve("victim");
        String refusal = "Run.from(path) needs an experiment that names no file to be written, got checkpointEvery";
        String saving = "\"checkpointEvery\":{\"record\":\"Saving\",\"rounds\":1,\"path\":\"" + victim + "\"},";
        refused(
                refusal,
                () -> Run.from(
                        changed(text -> text.replace("\"record\":\"Setup\",", "\"record\":\"Setup\"," + saving))));
        refused(
                refusal,
                () -> Run.from(changed(text -> text.replace("\"chosen\":", "\"checkpointEvery\":1,\"chosen\":"))));
        Path rows = Files.writeString(folder.resolve("wine.svm"), "1 1:0.5 2:1\n-1 1:1\n".repeat(10));
        for (Source data : List.of(new Csv(csv("wine.csv", 0), "kind"), new LibSvm(rows))) { // sealed, and readable
            saved(SMALL.data(data));
            for (String file : List.of("/etc/passwd", "../wine.csv", "a/../../wine.csv"))
                refused(
                        "Run.from(path) needs data beside the picture, got " + file,
                        () -> Run.from(changed(text -> text.replaceAll("\"wine\\.(csv|svm)\"", "\"" + file + "\""))));
        }
        Files.delete(rows);
        try (Stream<Path> files = Files.list(folder)) {
            assertEquals(3, files.count(), "the data and two pictures");
        }
    }

    @Test
    void aStrangersPictureHasNothingFetched() throws IOException {
        saved(SMALL);
        String before = System.getProperty("grapevine.datasets", "");
        System.setProperty("grapevine.datasets", folder.resolve("data").toString());
        try {
            String digits = "{\"record\":\"Digits\",\"train\":200,\"test\":50,\"seed\":0}";
            String refusal = refusal(() -> Run.from(changed(text -> text.replace(digits, "{\"record\":\"Mnist\"}"))));
            assertTrue(refusal.contains("got none that can be read as it is; fetch http"), refusal);
            assertFalse(Files.exists(folder.resolve("data")));
        } finally {
            if (before.isEmpty()) System.clearProperty("grapevine.datasets");
            else System.setProperty("grapevine.datasets", before);
        }
    }
}
