package grapevine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import grapevine.base.files.UserCache;
import grapevine.charts.Chart;
import grapevine.charts.Pictures;
import grapevine.charts.Plot;
import grapevine.charts.Scorecard;
import grapevine.charts.Size;
import grapevine.core.ConfidenceInterval;
import grapevine.core.Measurement;
import grapevine.core.Metric;
import grapevine.core.Verdict;
import grapevine.data.Csv;
import grapevine.fixtures.TestSize;
import grapevine.lab.report.RunPlan;
import grapevine.lab.sweeps.SweepEstimate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.commons.io.FileUtils;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.text.PDFTextStripper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tech.tablesaw.api.StringColumn;
import tech.tablesaw.api.Table;

class ReproductionTest {
    private static final FileTime LONG_AGO = FileTime.fromMillis(1_000_000);

    @TempDir
    Path root;

    private final String name = "paper-" + UUID.randomUUID();
    private Path folder, table;
    private Sweep sweep;
    private Reproduction paper;

    @BeforeEach
    void writeData() throws IOException {
        folder = root.resolve(name);
        table = Files.writeString(
                root.resolve("table.csv"),
                IntStream.range(0, 80)
                        .mapToObj(i -> i * 37 % 11 + "," + (i * 7 % 13 + 4 * (i % 2)) + "," + (i % 2 == 0 ? "a" : "b"))
                        .collect(Collectors.joining("\n", "x,y,label\n", "\n")));
        sweep = Sweep.of(Experiment.ring(4).model("softmax").batch(4).evaluateEvery(2))
                .setting("table", new Csv(table, "label"), e -> e)
                .algorithm("SGD", e -> e.gossipSgd())
                .algorithm("KL", e -> e.klAdam())
                .rates(0.03, 0.1, 0.3);
        paper = new Reproduction(folder, Scale.NOTEBOOK);
    }

    @AfterEach
    void deleteCache() throws IOException {
        FileUtils.deleteDirectory(
                UserCache.folder("reproductions").resolve(name).toFile());
    }

    @Test
    void savedRunsGiveTheSameTablesAndCurvesWithoutDataAndChangeNoFile() throws IOException {
        Results computed = paper.run("table-1", sweep, 6);
        Path file = Files.setLastModifiedTime(folder.resolve("table-1.runs.csv"), LONG_AGO);
        deleteCache();
        Files.delete(table);
        Results read = new Reproduction(folder, Scale.NOTEBOOK).run("table-1", sweep, 6);
        assertEquals(List.of(computed.size(), 0), List.of(computed.computed(), read.computed()));
        assertEquals(computed.rates().toString(), read.rates().toString());
        assertEquals(computed.difference("KL", "SGD", "loss"), read.difference("table", "KL", "SGD", "loss"));
        List<Measurement> before = computed.average("table", "KL").rows(),
                after = read.average("table", "KL").rows();
        assertEquals(List.of(0, 2, 4, 6), after.stream().map(Measurement::round).toList());
        for (int k = 0; k < after.size(); k++)
            assertArrayEquals(
                    before.get(k).values().get("loss"), after.get(k).values().get("loss"), 1e-4);
        assertEquals("KlAdam", read.average("table", "KL").subject().method());
        assertEquals(LONG_AGO, Files.getLastModifiedTime(file));
        assertFalse(Files.exists(UserCache.folder("reproductions").resolve(name)));
    }

    @Test
    void runsOnAChangedFileAreComputedAgainAndThoseOnTheEarlierOneStay() throws IOException {
        Sweep one = sweep.rates(0.1).seeds(0);
        String before = Files.readString(table),
                first = paper.run("table-1", one, 2).table("loss").toString();
        Files.writeString(table, before + "1,1,b\n");
        assertEquals(
                one.run(2).table("loss").toString(),
                paper.run("table-1", one, 2).table("loss").toString());
        Files.writeString(table, before);
        deleteCache();
        Results again = paper.run("table-1", one, 2);
        assertEquals(
                List.of(0, first), List.of(again.computed(), again.table("loss").toString()));
    }

    @Test
    @Tag("slow")
    void runsWithTheUsersCodeAreComputedEveryTimeAndTheOthersOnce() throws IOException {
        Sweep own = sweep.rates(0.1).seeds(0).algorithm("own", e -> e.metric(Metric.of("one", snapshot -> 1)));
        assertEquals(3, paper.run("table-1", own, 2).computed());
        Path file = Files.setLastModifiedTime(folder.resolve("table-1.runs.csv"), LONG_AGO);
        assertEquals(1, paper.run("table-1", own, 2).computed());
        assertEquals(LONG_AGO, Files.getLastModifiedTime(file));
    }

    @Test
    @Tag("slow")
    void sweepsShareRunsAndOtherScalesLeaveTheFolderAlone() {
        Sweep few = TestSize.LONG ? sweep : sweep.rates(0.1).seeds(0);
        new Reproduction(folder, Scale.QUICK).run("table-1", few, 2);
        new Reproduction(folder, Scale.PAPER).run("table-1", few, 4);
        paper.fresh().run("table-1", few, 2);
        assertFalse(Files.exists(folder));
        paper.run("table-1", sweep, 2);
        assertEquals(2, paper.run("table-2", sweep.seeds(0, 1, 2, 3), 2).computed());
        assertTrue(paper.fresh().run("table-1", sweep, 2).computed() > 2);
    }

    @Test
    @Tag("slow")
    void ratesThatWereTunedForAnotherMetricAreTunedAgain() {
        if (!TestSize.LONG) sweep = sweep.seeds(0);
        Results byLoss = paper.run("loss", sweep.lowest("loss"), 2);
        assertEquals(
                sweep.run(2).rates().toString(),
                paper.run("main", sweep, 2).rates().toString());
        Results byDistance = paper.run("distance", sweep.lowest("consensusDistance"), 2);
        assertTrue(byDistance.rate("table", "SGD") < byLoss.rate("table", "SGD"));
        assertEquals(0, paper.run("loss", sweep.lowest("loss"), 2).computed());
    }

    @Test
    void curvesWithLinesMissingOrOutOfOrderAreRefusedOrKeepTheirFinalNumbers() throws IOException {
        Sweep untuned = sweep.rates(0.1);
        Results whole = paper.run("table-1", untuned, 6);
        Path file = folder.resolve("table-1.runs.csv");
        List<String> lines = Files.readAllLines(file);
        var random = new SplittableRandom(0);
        int refused = 0;
        for (int k = 0; k < 30; k++) {
            List<String> changed = new ArrayList<>(lines);
            changed.add(1 + random.nextInt(lines.size() - 1), changed.remove(1 + random.nextInt(lines.size() - 1)));
            Files.write(file, changed);
            try {
                assertEquals(
                        whole.table().toString(),
                        untuned.reuse(file).run(6).table().toString());
            } catch (IllegalArgumentException damaged) {
                assertTrue(damaged.getMessage().startsWith("reuse(path) needs a file that"), damaged.getMessage());
                refused++;
            }
        }
        assertTrue(refused > 20, refused + " of 30");
        Files.writeString(file, "no runs");
        String said = assertThrows(IllegalArgumentException.class, () -> paper.run("table-1", untuned, 6))
                .getMessage();
        assertTrue(said.startsWith("Reproduction needs a file that"), said);
    }

    @Test
    void theDataOfASweepAreNotLoadedForSavedRuns() throws IOException {
        Sweep lazy = Sweep.of(Experiment.ring(4).model("softmax").batch(4))
                .data(new Csv(table, "label"))
                .seeds(0);
        Results eager = Sweep.of(Experiment.ring(4).model("softmax").batch(4).data(new Csv(table, "label")))
                .seeds(0)
                .run(2);
        String computed = paper.run("one", lazy, 2).table().toString();
        assertEquals(eager.table().toString(), computed);
        Files.delete(table);
        assertEquals(computed, paper.run("one", lazy, 2).table().toString());
    }

    @Test
    void theDataOfASweepDoNotReplaceThoseOfItsExperiment() {
        Sweep named = Sweep.of(Experiment.ring(4).data("moons"));
        String message = assertThrows(IllegalArgumentException.class, () -> named.data(new Csv(table, "label")))
                .getMessage();
        assertTrue(
                message.startsWith("data(source) needs an experiment without data, got one with new Points2d("),
                message);
    }

    @Test
    void aNotebookSeesWhatTheBandsOfAPapersFigureSpan() {
        Chart chart = Plot.of(new int[] {1, 2}, new int[][] {{1, 2}, {3, 5}}).size(Size.ONE_COLUMN);
        assertFalse(chart.json().contains("mean and range"));
        assertTrue(paper.figure("Figure 1", chart).json().contains("mean and range"));
    }

    @Test
    @Tag("slow")
    void figuresAndTablesAreWrittenUnderThePapersNumbersAndTextStaysText() throws IOException {
        Path out = root.resolve("figures");
        Reproduction writing = paper.figuresTo(out);
        writing.figure(
                "Figure S1",
                paper.run("table-1", sweep.rates(0.1).seeds(0), 2).chart().title("α & β"));
        Pictures samples = Pictures.none().row("one", List.of(new float[4]), List.of(1, 2, 2));
        writing.figure("Figure 2", "Samples", samples);
        writing.table("Table 1", "5 %", Table.create(StringColumn.create("a_b", "\\input{x}")));
        for (String figure : List.of("figure-s1.pdf", "figure-2.pdf"))
            try (var pdf = Loader.loadPDF(out.resolve(figure).toFile())) {
                assertEquals(1, pdf.getNumberOfPages());
            }
        try (var pdf = Loader.loadPDF(out.resolve("figure-s1.pdf").toFile())) {
            assertTrue(new PDFTextStripper().getText(pdf).contains("α & β"));
        }
        assertEquals(-1, Files.mismatch(samples.save(root.resolve("samples.pdf")), out.resolve("figure-2.pdf")));
        assertTrue(Files.readString(out.resolve("figure-s1.tex")).contains("{Figure S1: $\\alpha$ \\& $\\beta$}"));
        assertTrue(Files.readString(out.resolve("table-1.tex"))
                .contains("a\\_b \\\\\n\\midrule\n\\textbackslash{}input\\{x\\} \\\\"));
        assertTrue(Files.readString(out.resolve("all.tex"))
                .contains("\\input{figure-s1}\n\\input{figure-2}\n\\input{table-1}\n"));
    }

    @Test
    void theCardIsWrittenWithTheFiguresAndChosenVerdictsComeInTheirOrder() throws IOException {
        Files.createDirectories(folder);
        Path out = root.resolve("figures");
        Scorecard card = paper.figuresTo(out).card();
        assertEquals("not in the saved card", card.verdicts("ahead").getString(0, 3));
        card.item("#Few-data", "CIFAR", "digits")
                .claim("#Few-data", "ahead", "5 %", "a_b", Verdict.INCONCLUSIVE)
                .claim("#Table-2", "[faster]", "yes", "no", Verdict.DOES_NOT_HOLD)
                .save();
        String latex = Files.readString(out.resolve("scorecard.tex"));
        assertTrue(
                latex.contains("\\textbf{Few data} (there: CIFAR; here: digits)} \\\\*\n"
                        + "{}ahead & 5 \\% & a\\_b & inconclusive \\\\\n\\midrule"),
                latex);
        assertTrue(Files.readString(out.resolve("all.tex")).contains("\\input{scorecard}"));
        assertEquals(3, Files.readAllLines(out.resolve("scorecard.csv")).size());
        Table chosen = paper.card().verdicts("[faster]", "ahead");
        assertEquals(List.of("claim", "paper", "here", "verdict"), chosen.columnNames());
        assertEquals(
                List.of("does not hold", "inconclusive"),
                chosen.stringColumn("verdict").asList());
    }

    @Test
    void aSupplementSharesTheResultsButReplacesNeitherTheCardNorTheFigures() throws IOException {
        Reproduction main = paper.figuresTo(root.resolve("figures")), controls = main.supplement("controls");
        main.run("one", sweep, 1);
        assertEquals(0, controls.run("one", sweep, 1).computed());
        main.table("Table 1", "", Table.create(StringColumn.create("a", "b")));
        main.card().claim("#A", "theirs", "yes", "yes", Verdict.HOLDS).save();
        controls.card().claim("#B", "ours", "yes", "no", Verdict.DOES_NOT_HOLD).save();
        assertEquals("theirs", paper.card().saved().getString(0, "claim"));
        assertEquals("ours", paper.supplement("controls").card().saved().getString(0, "claim"));
        assertTrue(Files.readString(root.resolve("figures/all.tex")).contains("table-1"));
        assertTrue(
                Files.readString(root.resolve("figures-controls/scorecard.tex")).contains("ours"));
        for (String name : List.of("", "../up", "a.runs"))
            assertThrows(IllegalArgumentException.class, () -> paper.supplement(name));
    }

    @Test
    void anEstimateCountsTheRunsThatAreLeftAndDoesNone() throws IOException {
        Path file = root.resolve("plan.jsonl");
        Results results =
                new Results(new SweepEstimate().add(new RunPlan(file), "table-1", Insides.of(sweep), 1_000_000));
        JsonObject line = JsonParser.parseString(Files.readString(file)).getAsJsonObject();
        assertEquals(2 * (3 + 3), line.get("runs").getAsInt()); // two algorithms, three rates and three seeds
        assertTrue(line.get("seconds").getAsDouble() > 0);
        assertEquals(0.1, results.rate("KL"));
        assertEquals(0, results.tidy().rowCount());
    }

    @Test
    void theCardListsEveryItemWithItsDataAndVerdicts() throws IOException {
        Files.createDirectories(folder);
        Scorecard card = paper.card()
                .item("#Table-1", "CIFAR", "digits")
                .item("#Figure-2", "a sketch", "none")
                .claim("#Table-1", "ahead", "+13", "+1", Verdict.INCONCLUSIVE)
                .claim("#Table-1", "faster", "yes", "no", Verdict.DOES_NOT_HOLD);
        assertEquals("faster: does not hold; no", card.toString());
        card.save();
        Path file = Files.setLastModifiedTime(folder.resolve("scorecard.csv"), LONG_AGO);
        card.save();
        assertEquals(LONG_AGO, Files.getLastModifiedTime(file));
        Table saved = new Scorecard(file).saved();
        assertEquals(
                List.of("inconclusive", "does not hold", ""),
                saved.stringColumn("verdict").asList());
        assertEquals(
                List.of("digits", "", "none"),
                saved.stringColumn("data and model here").asList());
    }

    @Test
    void aChangedSweepAddsItsRunsAndLosesNone() throws IOException {
        Sweep base = Sweep.of(Experiment.ring(4).model("softmax").batch(4).evaluateEvery(2))
                .setting("table", new Csv(table, "label"), e -> e)
                .seeds(0);
        paper.run("figure-4", sweep, 4);
        List<String> before = Files.readAllLines(folder.resolve("figure-4.runs.csv"));
        Sweep changed = base.algorithm("slow", e -> e.gossipSgd(0.001));
        assertEquals(1, paper.run("figure-4", changed, 4).computed());
        List<String> after = Files.readAllLines(folder.resolve("figure-4.runs.csv"));
        assertEquals(before.size() + 3, after.size());
        UnaryOperator<String> uncounted = line -> line.substring(0, line.lastIndexOf(','));
        assertTrue(after.stream()
                .map(uncounted)
                .toList()
                .containsAll(before.stream().map(uncounted).toList()));
        deleteCache();
        Files.delete(table);
        assertEquals(0, paper.run("figure-4", sweep, 4).computed());
        assertEquals(0, paper.run("figure-4", changed, 4).computed());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "2 | 1 | 3 | holds; the size agrees",
                "0.2 | 3.8 | 7.8 | holds; larger than in the paper",
                "13.5 | 1 | 3 | holds; smaller than in the paper",
                "13.5 | -1 | 3 | inconclusive; smaller than in the paper",
                "2 | -1 | 3 | inconclusive",
                "2 | -3 | -1 | does not hold",
                "-2 | -3 | -1 | holds; the size agrees",
                "-9 | -3 | -1 | holds; smaller than in the paper",
                "2 | NaN | NaN | not tested"
            })
    void aDifferenceIsJudgedByItsSignAndItsSize(double there, double low, double high, String verdict) {
        ConfidenceInterval here = new ConfidenceInterval((low + high) / 2, low, high);
        Table card = new Scorecard(root.resolve("card.csv"))
                .difference("#A", "ahead", there, here, 1)
                .save();
        assertEquals(verdict, card.getString(0, "holds"));
        assertEquals(there, Double.parseDouble(card.getString(0, "paper")));
    }
}
