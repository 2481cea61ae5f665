package grapevine;

import static grapevine.fixtures.StandardError.warningsOf;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.algorithms.GradientTracking;
import grapevine.algorithms.PushSum;
import grapevine.algorithms.Scaffold;
import grapevine.channel.Choco;
import grapevine.channel.ExponentialTime;
import grapevine.channel.Quantized;
import grapevine.data.Csv;
import grapevine.data.Digits;
import grapevine.data.Target;
import grapevine.fixtures.ForgedRuns;
import grapevine.fixtures.NotebookCells;
import grapevine.fixtures.TestSize;
import grapevine.graph.ModestProtocol;
import grapevine.lab.code.Text;
import grapevine.lab.store.RunResult;
import grapevine.privacy.DpSgd;
import grapevine.tasks.Quadratic;
import grapevine.training.EarlyStopping;
import grapevine.training.MetricBelow;
import grapevine.training.Momentum;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Cells with {@code checkpointEvery} run again. The same calls without it give the expected numbers. */
class CheckpointRerunTest {
    private static final Quadratic BOWLS =
            Quadratic.of(new double[][] {{1}, {2}, {1}, {3}}, new double[][] {{0}, {1}, {2}, {7}});
    private static final Experiment RING =
            Experiment.ring(4).task(BOWLS).gossipSgd(0.01).evaluateEvery(7);

    @TempDir
    Path folder;

    private Path file() {
        return folder.resolve("long.run");
    }

    private Path kept(String name) {
        return folder.resolve("long.run.kept").resolve(name);
    }

    private long copies() throws IOException {
        try (Stream<Path> files = Files.list(kept(""))) {
            return files.count();
        }
    }

    private Experiment saving(Experiment experiment) {
        return experiment.checkpointEvery(10, file());
    }

    private static String numbers(Run run) {
        return Arrays.deepToString(run.models())
                + run.history().rows().stream()
                        .map(row -> List.of(
                                row.round(),
                                row.messages(),
                                row.bytes(),
                                row.time(),
                                RunResult.GSON.toJson(new TreeMap<>(row.values()))))
                        .toList();
    }

    private static void assertGoesOn(int skipped, Run expected, Run actual) {
        assertEquals(numbers(expected), numbers(actual));
        assertEquals(skipped, Insides.of(actual).skipped());
    }

    private static void assertSays(String words, Runnable action) {
        List<String> lines = warningsOf(action);
        assertEquals(1, lines.stream().filter(line -> line.contains(words)).count(), words + " in " + lines);
    }

    @Test
    void theSameExperimentGoesOnAndSaysSo() {
        assertEquals(List.of(), warningsOf(() -> saving(RING).run(37)));
        assertEquals(
                List.of("The run goes on from round 30 of " + file() + "."),
                warningsOf(() -> assertGoesOn(30, RING.run(60), saving(RING).run(60))));
        Run finished = RING.checkpointEvery(4, file()).run(60);
        assertGoesOn(60, RING.run(60), finished);
        assertEquals(0, Insides.of(finished).simulation().gradients());
        assertFalse(Files.exists(kept("")));
    }

    @Test
    void aShorterRunKeepsTheLongerOneWhichIsFoundAgain() throws IOException {
        saving(RING).run(200);
        byte[] valuable = Files.readAllBytes(file());
        assertEquals(
                List.of(file() + " held 200 rounds of this run, which this call cannot use. It is kept as "
                        + kept("1-round-200.run") + "."),
                warningsOf(() -> assertGoesOn(0, RING.run(20), saving(RING).run(20))));
        assertArrayEquals(valuable, Files.readAllBytes(kept("1-round-200.run")));
        assertEquals(20, Run.resume(file()).rounds());
        assertGoesOn(200, RING.run(200), saving(RING).run(200));
        assertEquals(200, Run.resume(file()).rounds());
        assertEquals(0, copies());
    }

    @Test
    void aRunThatLaterCellsContinueRepeatsNoneOfThem() throws IOException {
        assertEquals(List.of(), warningsOf(() -> saving(RING).run(30).run(30).run(30)));
        for (int again = 0; again < 3; again++) {
            Run run = saving(RING).run(0);
            for (int end = 30; end <= 90; end += 30) {
                assertGoesOn(30, RING.run(end), run.run(30));
                assertArrayEquals(RING.run(end).received(0, 1), run.received(0, 1));
            }
            assertEquals(2, copies());
        }
    }

    @Test
    void aLoopOfCallsRepeatsNoneOfThem() {
        for (int again = 0; again < 3; again++) {
            Run run = saving(RING).run(50);
            for (int call = 0; call < 6; call++) run.run(10);
            assertEquals(numbers(RING.run(110)), numbers(run));
            assertEquals(
                    again == 0 ? Insides.of(RING.run(110)).simulation().gradients() : 0,
                    Insides.of(run).simulation().gradients());
        }
    }

    @Test
    @Tag("long")
    void ofMoreThanAHundredCallsTheShortestAreRepeated() throws IOException {
        for (int again = 0; again < 2; again++) {
            Run run = RING.checkpointEvery(1, file()).run(0);
            for (int call = 0; call < 102; call++) run.run(1);
            run.run(20).run(1);
            assertEquals(
                    Insides.of(RING.run(again == 0 ? 123 : 3)).simulation().gradients(),
                    Insides.of(run).simulation().gradients());
            assertEquals(100, copies());
        }
    }

    @Test
    void aLaterCellThatResumesTheFileRepeatsNothing() {
        for (int again = 0; again < 3; again++) {
            assertGoesOn(again == 0 ? 0 : 40, RING.run(40), saving(RING).run(40));
            assertGoesOn(again == 0 ? 0 : 20, RING.run(60), Run.resume(file()).run(20));
        }
    }

    @Test
    void eachSeedOfALoopKeepsItsCheckpoint() throws IOException {
        for (int again = 0; again < 2; again++) {
            for (int seed = 0; seed < 10; seed++)
                assertGoesOn(
                        20 * again,
                        RING.seed(seed).run(20),
                        saving(RING.seed(seed)).run(20));
            assertEquals(9, copies());
        }
        assertEquals(10, StoredResults.table(file()).stringColumn("run").countUnique());
    }

    @Test
    void twoOpenRunsWithOnePathKeepEachOthersWorkAndNoMore() throws IOException {
        Run first = saving(RING).run(5), second = saving(RING.seed(1)).run(5);
        for (int turn = 0; turn < 6; turn++) for (Run run : List.of(first, second)) run.run(6);
        assertEquals(1, copies());
        assertEquals(40, Insides.of(saving(RING).run(50)).skipped());
        assertEquals(40, Insides.of(saving(RING.seed(1)).run(50)).skipped());
    }

    @Test
    void aPathThatCannotBeWrittenIsRefusedBeforeTheFirstRound() throws IOException {
        Path plain = Files.createFile(folder.resolve("plain.txt"));
        Run run = RING.checkpointEvery(500, plain.resolve("long.run")).run(0);
        assertEquals(
                "checkpointEvery(rounds, path) needs a place that can be written, got " + plain.resolve("long.run")
                        + ": " + plain + " is not a folder",
                assertThrows(UncheckedIOException.class, () -> run.run(1000)).getMessage());
        assertEquals(0, run.rounds());
    }

    @Test
    void damagedFilesAreKeptAndAForeignOneIsRefused() throws IOException {
        saving(RING).run(10);
        byte[] whole = Files.readAllBytes(file()), flipped = whole.clone();
        flipped[100] ^= 1;
        byte[] newer = Files.readAllBytes(ForgedRuns.replaced(file(), "\"grapevineRun\":6", "\"grapevineRun\":99"));
        byte[] misfit = Files.readAllBytes(
                ForgedRuns.models(file(), "{'descr': '<f8', 'fortran_order': False, 'shape': (5, 1), }", new byte[40]));
        List<byte[]> contents = List.of(Arrays.copyOf(whole, 500), flipped, newer, misfit);
        for (int k = 0; k < contents.size(); k++) {
            Files.write(file(), contents.get(k));
            assertSays(
                    "It is kept as " + kept((k + 1) + "-unknown"),
                    () -> assertGoesOn(0, RING.run(20), saving(RING).run(20)));
        }
        Files.writeString(file(), "my thesis");
        assertThrows(IllegalArgumentException.class, () -> saving(RING).run(10));
        assertEquals("my thesis", Files.readString(file()));
        for (int k = 0; k < contents.size(); k++)
            assertArrayEquals(contents.get(k), Files.readAllBytes(kept((k + 1) + "-unknown")));
    }

    @Test
    void aFileThatCannotBeKeptIsNotReplaced() throws IOException {
        saving(RING).run(50);
        Files.createFile(kept(""));
        assertThrows(UncheckedIOException.class, () -> saving(RING).run(10));
        assertEquals(50, Run.resume(file()).rounds());
    }

    @Test
    void aPlainSaveOfARunWithANumericTargetServesAsACheckpoint() throws IOException {
        Path table = Files.writeString(
                folder.resolve("table.csv"), "x,y\n0,0.5\n1,2.5\n2,4.25\n3,6.5\n4,8.75\n5,10.5\n6,12.25\n7,14.5\n");
        Experiment pair =
                Experiment.complete(2).model("linear").batch(2).data(new Csv(table, "y").target(Target.NUMBER));
        pair.run(10).save(file());
        assertGoesOn(10, pair.run(20), saving(pair).run(20));
    }

    @Test
    @Tag("slow")
    void changedDataStartAnewEvenAfterAResume() throws IOException {
        Path table = folder.resolve("table.csv");
        String rows = "x,label\n0,a\n1,b\n0.1,a\n0.9,b\n0.2,a\n0.8,b\n0.15,a\n0.7,b\n";
        Supplier<Experiment> pair =
                () -> Experiment.complete(2).model("softmax").batch(2).data(new Csv(table, "label"));
        Files.writeString(table, rows);
        saving(pair.get()).run(10);
        Files.writeString(table, rows + "0.3,a\n");
        assertSays(
                "on other data",
                () -> assertGoesOn(0, pair.get().run(20), saving(pair.get()).run(20)));
        Files.writeString(table, rows + "0.65,b\n");
        Run.resume(file()).fork(this::saving).run(10);
        assertGoesOn(0, pair.get().run(40), saving(pair.get()).run(40));
    }

    @Test
    void aForkGoesOnOnlyAfterTheSamePast() {
        UnaryOperator<Experiment> slower = e -> e.learningRate(0.001), saved = e -> saving(slower.apply(e));
        RING.run(15).fork(saved).run(20);
        assertGoesOn(
                15, RING.run(15).fork(slower).run(30), RING.run(15).fork(saved).run(30));
        assertGoesOn(
                0, RING.run(16).fork(slower).run(30), RING.run(16).fork(saved).run(30));
        assertGoesOn(0, slower.apply(RING).run(50), saved.apply(RING).run(50));
    }

    @Test
    void comparisonsAndSweepsGoOnToo() {
        Experiment other = RING.seed(1).checkpointEvery(5, folder.resolve("other"));
        Experiment.compare(saving(RING), other).run(25);
        List<Run> runs = List.copyOf(
                Experiment.compare(saving(RING), other).run(30).runs().values());
        assertGoesOn(20, RING.run(30), runs.get(0));
        assertGoesOn(25, RING.seed(1).run(30), runs.get(1));
        Sweep sweep = Sweep.of(saving(RING)).algorithm("a", e -> e).seeds(0);
        assertSays(
                "goes on from round 30",
                () -> assertEquals(RING.run(45).value("error"), sweep.run(45).mean("a", "error")));
    }

    @Test
    @Tag("slow")
    void aCheckpointThatIsTooShortToBeCheckedIsComputedAgain() throws IOException {
        String cell = "ring.metric(Metric.of(\"a\", now -> 1)).evaluateEvery(10).checkpointEvery(5, " + Text.of(file())
                + ").run(10);";
        try (NotebookCells cells = session()) {
            cells.run(cell);
            assertSays("of this run, which this call cannot use", () -> cells.run(cell));
        }
    }

    @Test
    void aCallThatHasEndedAtAnyLimitIsNotRepeated() throws IOException {
        double error = RING.run(17).value("error");
        List<UnaryOperator<Run>> calls = List.of(
                run -> run.until(19.5),
                run -> run.untilBytes(1000),
                run -> run.until(new MetricBelow("error", error)),
                run -> run.until(new EarlyStopping("error", 14).minDelta(1e6)));
        for (UnaryOperator<Run> call : calls) {
            Experiment saved = RING.checkpointEvery(1, file());
            int rounds = call.apply(saved.run(0)).rounds();
            assertTrue(rounds > 1);
            assertGoesOn(rounds, call.apply(RING.run(0)), call.apply(saved.run(0)));
            Files.delete(file());
        }
        saving(RING).run(20); // the rule is met there, but does not look
        assertEquals(21, saving(RING).until(new MetricBelow("error", error)).rounds());
    }

    @Test
    @Tag("slow")
    void anySequenceOfCallsHasTheNumbersOfARunWithoutCheckpoints() {
        Experiment digits = Experiment.ring(4)
                .data(new Digits(80, 20, 0))
                .model("softmax")
                .batch(4)
                .evaluateEvery(4);
        Experiment served = Experiment.federated(4, 2).task(BOWLS).evaluateEvery(4);
        List<Experiment> experiments = List.of(
                RING.algorithm(new GradientTracking(0.01))
                        .channel(c -> c.staleness(2).drop(0.1)),
                RING.algorithm(new PushSum()).channel(c -> c.delay(2).reorder(0.2)),
                RING.asynchronous()
                        .timing(t -> t.compute(new ExponentialTime(1)))
                        .draws(2, 3, 4),
                RING.channel(c -> c.compress(new Choco(new Quantized(4), 0.5))),
                served.algorithm(new Scaffold()).availability(a -> a.churn(0.2)),
                served.graphs(new ModestProtocol()),
                digits.trainWith(new DpSgd(1, 1)),
                digits.trainWith(new Momentum(0.5)));
        for (int seed = 0; seed < experiments.size() * (TestSize.LONG ? 10 : 1); seed++) {
            Random random = new Random(seed);
            Experiment plain = experiments.get(seed % experiments.size());
            Experiment saved = plain.checkpointEvery(2 + random.nextInt(4), folder.resolve(seed + ".run"));
            List<String> story = new ArrayList<>(List.of(saved.toString()));
            int skipped = 0;
            for (int restart = 0; restart < (TestSize.LONG ? 6 : 4); restart++)
                try (Run expected = plain.run(0);
                        Run actual = saved.run(0)) {
                    story.add("restart");
                    for (int cell = 0; cell < 3; cell++) {
                        UnaryOperator<Run> call = call(expected, random, story);
                        assertEquals(numbers(call.apply(expected)), numbers(call.apply(actual)), story.toString());
                        assertEquals(numbers(expected), numbers(actual), story.toString());
                        skipped += Insides.of(actual).skipped();
                    }
                }
            assertTrue(skipped > 0, story.toString());
        }
    }

    private static UnaryOperator<Run> call(Run from, Random random, List<String> story) {
        int rounds = 1 + random.nextInt(15), kind = random.nextInt(5);
        story.add("kind " + kind + " for " + rounds);
        try (Run ahead = from.fork(e -> e).run(rounds)) {
            var end = ahead.history().last();
            String metric = "consensusDistance";
            return switch (kind) {
                case 0 -> run -> run.run(rounds);
                case 1 -> run -> run.until(end.time());
                case 2 -> run -> run.untilBytes((double) end.bytes());
                case 3 -> run -> run.until(new MetricBelow(metric, end.mean(metric)).maxRounds(20));
                default ->
                    run -> run.until(new EarlyStopping(metric, rounds, true).maxRounds(20))
                            .best();
            };
        }
    }

    private NotebookCells session() throws IOException {
        NotebookCells cells = new NotebookCells();
        cells.run("var ring = " + RING + ".checkpointEvery(10, " + Text.of(file()) + ");");
        return cells;
    }

    @Test
    @Tag("slow")
    void codeFromCellsGoesOnAfterARestartButNotAfterAnEdit() throws IOException {
        List<String> notebooks = List.of(
                "record Own() implements Schedule { public double factor(int t) { return 0.25; } } ring.schedule(new Own()).run(20);",
                "double x = 0.25; record Reads() implements Schedule { public double factor(int t) { return x; } } ring.schedule(new Reads()).run(20);",
                "ring.metric(Metric.of(\"a\", now -> 1)).metric(Metric.of(\"b\", now -> 0.25)).run(20);",
                "var w = 0.25; var run = ring.metric(Metric.of(\"a\", now -> w)).run(20);",
                "Metric of(double y) { return Metric.of(\"a\", now -> y); } ring.metric(of(0.25)).run(20);",
                "class Util { static double f(Snapshot now) { return 0.25; } } ring.metric(Metric.of(\"a\", Util::f)).run(20);",
                "class Plain implements Metric { final double z; Plain(double z) { this.z = z; } public Map<String, double[]> measure(Snapshot now) { return Map.of(\"a\", new double[] {z}); } } ring.metric(new Plain(0.25)).run(20);");
        try (NotebookCells before = session();
                NotebookCells after = session()) {
            after.run("int unrelated = 1;");
            for (String cells : notebooks) {
                before.run(cells);
                assertSays("goes on from round 20", () -> after.run(cells));
                assertSays("with other code", () -> after.run(cells.replace("0.25", "0.5")));
            }
            after.run("x = 1; var mixed = ring.schedule(new Reads()).run(10); x = 2; mixed.run(10);");
            assertSays("began differently", () -> after.run("ring.schedule(new Reads()).run(20);"));
        }
    }

    @Test
    @Tag("slow")
    void codeWhoseChangesWouldGoUnnoticedNeverGoesOn() throws IOException {
        try (NotebookCells cells = session()) {
            cells.run(
                    "var noise = new Random(); int calls; Metric either(boolean one) { return Metric.of(\"a\", one ? now -> 1 : now -> 2); }");
            for (String metric : List.of(
                    "Metric.of(\"a\", now -> noise.nextInt())", "Metric.of(\"a\", now -> calls++)", "either(true)")) {
                String cell = "calls = 0; ring.metric(" + metric + ").run(20);";
                cells.run(cell);
                assertSays("cannot be compared", () -> cells.run(cell.replace("true", "false")));
            }
        }
    }
}
