package grapevine.benchmarks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Experiment;
import grapevine.Run;
import grapevine.algorithms.Scaffold;
import grapevine.graph.Topology;
import grapevine.tasks.Quadratic;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import org.openjdk.jmh.runner.options.Options;

class ReportsTest {
    private static final double NONE = Double.NaN;

    private static Options line(String words) throws CommandLineOptionException {
        return new CommandLineOptions(words.isEmpty() ? new String[0] : words.split(" ", -1));
    }

    private static List<String> names(String words) throws CommandLineOptionException {
        return Reports.chosen(line(words)).stream().map(report -> report.name).toList();
    }

    private static List<Trial> trials(String words) throws CommandLineOptionException {
        return Reports.chosen(line(words)).get(0).trials;
    }

    private static List<String> labels(String words) throws CommandLineOptionException {
        return trials(words).stream().map(Trial::label).toList();
    }

    private static Trial trial(String name) {
        return new Trial(name, "ring", () -> Experiment.ring(3), Optional.empty(), false);
    }

    private static TrialResult result(double milliseconds, double baseline) {
        return new TrialResult(milliseconds, 0, baseline, NONE, Double.NaN, "");
    }

    private static List<Object> column(TextTable table, String name) {
        return table.rows().stream()
                .map(row -> row.get(table.columns().indexOf(name)))
                .toList();
    }

    @Test
    void reportsAreChosenByNameAndLeaveOtherNamesToJmh() throws CommandLineOptionException {
        assertEquals(List.of("Headline", "Algorithms"), names(""));
        assertEquals(List.of("Headline"), names("-e Algorithms"));
        assertEquals(List.of("Participation"), names("LeNet Participation"));
        assertEquals(List.of(), names("LeNet"));
        assertTrue(Reports.needsJmh(line("")));
        assertTrue(Reports.needsJmh(line("LeNet Participation")));
        assertFalse(Reports.needsJmh(line("Headline Algorithms")));
    }

    @ParameterizedTest
    @CsvSource({
        "Headline -p row=leNet, -p row needs some of klAdam",
        "Notebook -p row=fifth, -p row needs some of first",
        "Features -p row=leNet, -p row needs some of csv",
        "Options -p row=leNet, -p row needs some of plain",
        "Networks -p row=leNet, -p row needs some of relu",
        "Algorithms -p graph=circle, -p graph needs some of complete",
        "Algorithms -p width=0, -p width needs whole numbers >= 1",
        "Participation -p algorithm=Krum, -p algorithm needs some of"
    })
    void aWrongParameterIsRejectedBeforeAnythingIsMeasured(String words, String start) {
        String message =
                assertThrows(IllegalArgumentException.class, () -> names(words)).getMessage();
        assertTrue(message.startsWith(start), message);
    }

    @Test
    void aFeatureIsComparedWithItsSmallInputAndWithThePeersFastestForm() {
        List<Peer.Form> forms =
                List.of(new Peer.Form("slow", result(40, NONE)), new Peer.Form("fast", result(10, NONE)));
        assertEquals(
                List.of("csv", "rows of 10 numbers", 100_000, 2.0, 30.0, 15.0, 10.0, 3.0, "fast"),
                FeaturesReport.row(DataFeatures.ALL.getFirst(), result(2, NONE), result(30, NONE), forms));
    }

    @Test
    @Tag("long")
    void everyFeatureRunsOnItsSmallInput() throws CommandLineOptionException, IOException {
        FeaturesReport report = new FeaturesReport(line("Features -i 1"));
        for (List<Feature> features : List.of(DataFeatures.ALL, RunFeatures.ALL, ProtocolFeatures.ALL))
            for (Feature feature : features)
                assertEquals("", report.timed(feature, feature.small()).note(), feature.name());
    }

    @Test
    void algorithmsAreFoundByScanningAndGetAServerIfTheyNeedOne() throws CommandLineOptionException {
        List<String> labels = labels("Algorithms");
        assertTrue(
                labels.containsAll(List.of(
                        "KlAdam ring(8), mlp(64)",
                        "Scaffold server(8), mlp(64)",
                        "RelaySum star(8), mlp(64)",
                        "consensus(Krum) complete(8), mlp(64)")),
                labels.toString());
        assertFalse(labels.contains("consensus(ForwardKl) complete(8), mlp(64)"), "it merges posteriors");
    }

    @Test
    void anAlgorithmIsComparedWithGossipSgdOnEachGraphAndWidth() throws CommandLineOptionException {
        List<Trial> trials = trials("Algorithms -p algorithm=klAdam -p graph=ring,torus -p width=32,256 -p clients=12");
        Experiment last = Experiment.torus(3, 4).model("mlp(256)");
        assertEquals(4, trials.size());
        assertEquals(last.klAdam(), trials.get(3).experiment().get());
        assertEquals(last.gossipSgd(), trials.get(3).baseline().orElseThrow().get());
    }

    @Test
    void theRowsOfOptionsThatReadEachMessageComputeGossipSgd() throws CommandLineOptionException {
        List<double[]> models = new ArrayList<>();
        for (Trial trial : trials("Options -p row=plain,received,relay,send,phasedGossip"))
            try (Run run = trial.experiment().get().topology(Topology.ring(4)).run(2)) {
                models.add(run.models()[0]);
            }
        assertEquals(5, models.size());
        for (double[] model : models) assertArrayEquals(models.get(0), model, 1e-6);
    }

    @Test
    void participationHasRowsForServersAndForChurn() throws CommandLineOptionException {
        assertEquals(
                List.of(
                        "GossipSgd federated(100, 10)",
                        "GossipSgd federated(3000, 10)",
                        "GossipSgd ring(100), churn(0.9)",
                        "GossipSgd complete(100), churn(0.9)",
                        "Scaffold federated(100, 10)",
                        "Scaffold federated(3000, 10)",
                        "Scaffold server(100), churn(0.9)",
                        "GossipSgd federated(100, 10), softmax",
                        "GossipSgd federated(3000, 10), softmax",
                        "GossipSgd federated(100, 10), mlp(64)",
                        "GossipSgd federated(3000, 10), mlp(64)"),
                labels("Participation"));
    }

    @Test
    void aCellHasARatioOnlyIfPyTorchHasRunIt() {
        List<NotebookReport.Wait> ours = List.of(new NotebookReport.Wait(3, 5));
        List<String> names = List.of("first");
        assertEquals(
                List.of(0.5),
                column(NotebookReport.table(names, ours, List.of(new NotebookReport.Wait(6, 7))), "ours / peer"));
        assertEquals(List.of(NONE), column(NotebookReport.table(names, ours, List.of()), "ours / peer"));
    }

    @Test
    void theOptionsOfJmhChangeTheBudget() throws CommandLineOptionException {
        Budget budget = new Budget(12, 2, 5, 1, 10, 0.5);
        assertEquals(budget, budget.with(line("")));
        assertEquals(new Budget(1.5, 1.5, 2, 0.1, 60, 0.5), budget.with(line("-wi 3 -w 500ms -i 2 -r 100ms -to 1m")));
    }

    @Test
    void aResultHasTheMediansOfItsBlocks() {
        // median 10, range 8 to 18: +- 5, which is 50 %; the baseline's median is (3 + 5) / 2
        TrialResult result = TrialResult.of(List.of(18.0, 8.0, 10.0), List.of(5.0, 3.0), 300);
        assertEquals(new TrialResult(10, 50, 4, 300, Double.NaN, ""), result);
        assertEquals(2.5, result.ratio());
    }

    @Test
    void aResultReachesAnotherProcessOnOneLine() {
        assertEquals(result(3, 2), TrialResult.parse(result(3, 2).line()));
        assertEquals(
                "needs a server",
                TrialResult.parse(TrialResult.failed("needs\ta\nserver").line()).note());
    }

    @Test
    void algorithmsAreSortedByRatioAndThoseWithoutOneSayWhy() {
        TextTable table = AlgorithmsReport.table(
                List.of(trial("Refusing"), trial("Slow"), trial("Fast")),
                List.of(TrialResult.failed("needs clocks"), result(6, 2), result(8, 4)));
        assertEquals(List.of("Fast", "Slow", "Refusing"), column(table, "algorithm"));
        assertEquals(List.of(2.0, 3.0, NONE), column(table, "ratio"));
        assertTrue(table.text().matches("(?s).*\nRefusing +ring +needs clocks\n"), table.text());
    }

    @Test
    void aHeadlineRowNamesTheFastestFormAndGivesOurRatioToEach() {
        List<Peer.Form> forms = List.of(
                new Peer.Form("JAX: other forms", TrialResult.failed("failed")),
                Peer.Form.parse("PyTorch: plain loop\t8\t9\t7", Double.NaN),
                Peer.Form.parse("JAX: scan\t4", Double.NaN));
        TextTable table = new TextTable(PeerReport.COLUMNS, PeerReport.rows(trial("row"), result(2, NONE), forms));
        assertEquals(
                List.of("Grapevine: ring", "JAX: scan", "PyTorch: plain loop", "JAX: other forms"),
                column(table, "form"));
        assertEquals(List.of(0.5, 0.5, 0.25, NONE), column(table, "ours / peer"));
        assertEquals(List.of("to the fastest: JAX: scan", "", "", "failed"), column(table, "note"));
    }

    @Test
    void aHeadlineRowWithoutPeersHasNoRatio() {
        TextTable table = new TextTable(PeerReport.COLUMNS, PeerReport.rows(trial("row"), result(2, NONE), List.of()));
        assertEquals(List.of(NONE), column(table, "ours / peer"));
    }

    @Test
    void anExperimentThatRefusesItsSettingGivesAResultThatSaysWhy() {
        Budget budget = new Budget(0, 0, 1, 0, 600, 1);
        Experiment ring = Experiment.ring(3).consensusOnly();
        try (Watchdog watchdog = new Watchdog(budget, reason -> {})) {
            TrialWorker worker = new TrialWorker(budget, watchdog);
            String note = worker.measure(Trial.against("", "", () -> ring.algorithm(new Scaffold()), () -> ring))
                    .note();
            assertTrue(note.startsWith("refused: Scaffold needs a server"), note);
            assertTrue(Double.isFinite(worker.measure(Trial.against("", "", () -> ring, () -> ring))
                    .ratio()));
        }
    }

    @Test
    void aRunThatDivergesIsTimedOnItsEarlierRounds() {
        // each round multiplies the distance to the optimum by 1e10
        double[][] ones = {{1}, {1}, {1}};
        Experiment diverging = Experiment.ring(3).task(Quadratic.of(ones, ones)).gossipSgd(1e10);
        try (Watchdog watchdog = new Watchdog(new Budget(0, 0, 1, 0, 600, 1), reason -> {});
                RoundTimer timer = new RoundTimer(diverging, false, watchdog)) {
            for (int block = 0; block < 100; block++) assertTrue(Double.isFinite(timer.block(0)));
            assertTrue(timer.note().startsWith("diverges after"), timer.note());
        }
    }

    @Test
    void theWatchdogReportsWorkThatDoesNotEnd() {
        CompletableFuture<String> reason = new CompletableFuture<>();
        try (Watchdog watchdog = new Watchdog(new Budget(0, 0, 1, 0, 0, 1), reason::complete)) {
            watchdog.limit(0, () -> assertDoesNotThrow(() -> reason.get()));
        }
        assertTrue(reason.join().startsWith("stopped: no result"), reason.join());
    }

    @Test
    void theFieldsRowsComeAsBlocksAndExportedAndTheLstmHasLeafsSize() throws CommandLineOptionException {
        List<Trial> all = trials("Field");
        assertEquals(
                List.of("cifar", "cifarExported", "mnist", "mnistExported", "lstm", "lstmExported"),
                all.stream().map(Trial::name).toList());
        try (Run run = all.get(4).experiment().get().run(0)) {
            assertEquals(819_920, run.state("memory")[0].length);
        }
    }
}
