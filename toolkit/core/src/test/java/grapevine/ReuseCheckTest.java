package grapevine;

import static grapevine.fixtures.StandardError.warningsOf;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.core.Metric;
import grapevine.core.Schedule;
import grapevine.fixtures.NotebookCells;
import grapevine.lab.clusters.JobFile;
import grapevine.lab.code.Text;
import grapevine.lab.store.Parcel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What stores do with code that a hash cannot follow. The same calls without a store give the expected numbers. */
@Tag("slow")
class ReuseCheckTest {
    private static final String PROPERTY = "grapevine.test.hidden";
    private static NotebookCells cells;

    @TempDir
    Path folder;

    @BeforeAll
    static void begin() throws IOException {
        cells = new NotebookCells();
        cells.run(
                """
                var line = Experiment.ring(3).data(new LeastSquares(60, 2, 0.1, 0)).batch(4).model("mlp(2)").gossipSgd(0.02);
                double hidden(String name) { return Double.parseDouble(System.getProperty("grapevine.test." + name, "1")); }
                double read(Path file) {
                    try { return Double.parseDouble(Files.readAllLines(file).get(0).substring(2)); }
                    catch (java.io.IOException e) { throw new IllegalStateException(e); }
                }
                record Hidden(String name) implements Schedule { public double factor(int round) { return hidden(name); } }
                record Net(int units) implements Supplier<Block> { public Block get() { return Models.mlp(1, units); } }
                record Counted() implements LossFunction {
                    public NDArray of(TrainingPass pass) { grapevine.fixtures.NotebookCells.CALLS.incrementAndGet(); return pass.loss(); }
                }
                """);
    }

    @AfterAll
    static void end() {
        cells.close();
    }

    @AfterEach
    void reset() {
        System.clearProperty(PROPERTY);
    }

    private static Experiment line(String calls) {
        return cells.value(Experiment.class, "line" + calls);
    }

    private static Sweep hidden() {
        return Sweep.of(line(".schedule(new Hidden(\"hidden\"))")).algorithm("it", e -> e);
    }

    private Path file() {
        return folder.resolve("runs.json");
    }

    private static void assertSame(Results fresh, Results stored, int computed) {
        assertEquals(
                fresh.table("rmse", Double::toString).print(),
                stored.table("rmse", Double::toString).print());
        assertEquals(computed, stored.computed());
    }

    private static void assertSays(String words, Runnable action) {
        List<String> lines = warningsOf(action);
        assertEquals(1, lines.stream().filter(line -> line.contains(words)).count(), words + " in " + lines);
    }

    @Test
    void modelsOfTheUserHaveRunsOfTheirOwnAndOnlyTheirOwnRunsResume() {
        Experiment narrow = line(".model(new Net(2))"), wide = line(".model(new Net(16))");
        Sweep widths = Sweep.of(narrow).algorithm("2", e -> narrow).algorithm("16", e -> wide);
        for (int computed : new int[] {6, 0})
            assertSame(widths.run(5), widths.saveTo(file()).run(5), computed);
        narrow.run(2).save(folder.resolve("narrow.run"));
        String refusal = assertThrows(IllegalArgumentException.class, () -> wide.resume(folder.resolve("narrow.run")))
                .getMessage();
        assertTrue(refusal.startsWith("resume(path) needs the experiment that was saved"), refusal);
    }

    @Test
    void aLambdaAndADataSetInMemoryAreSavedByWhatTheyAre() {
        String calls = ".model(() -> Models.mlp(1, 3)).data(new LeastSquares(50, 2, 0.1, 1).load())";
        for (String same : List.of(calls, calls.replace("3)", "4)"), calls.replace("1).load", "2).load")))
            for (int computed : new int[] {1, 0}) {
                Sweep sweep = RunStores.sweep(line(same));
                assertSame(sweep.run(5), sweep.saveTo(file()).run(5), computed);
            }
    }

    @Test
    void aTunedSweepRepeatsTenRoundsOfOneRun() {
        Sweep sweep = Sweep.of(line(".trainWith(new Counted())"))
                .setting("a", e -> e)
                .setting("b", e -> e.batch(8))
                .algorithm("it", e -> e)
                .rates(0.003, 0.03, 0.3)
                .lowest("rmse");
        NotebookCells.CALLS.set(0);
        line(".trainWith(new Counted())").run(10);
        int ofTenRounds = NotebookCells.CALLS.get();
        Results first = sweep.saveTo(file()).run(50).publish(folder.resolve("runs.csv"));
        for (Sweep stored : List.of(sweep.saveTo(file()), sweep.reuse(folder.resolve("runs.csv")))) {
            NotebookCells.CALLS.set(0);
            assertEquals(List.of(), warningsOf(() -> assertSame(first, stored.run(50), 0)));
            assertEquals(ofTenRounds, NotebookCells.CALLS.get());
        }
    }

    @Test
    void onlyTheRunsOfTheChangedPieceAreComputedAgain() {
        Experiment one = line(".model(new Net(2)).schedule(new Hidden(\"hidden\"))");
        Experiment other = line(".model(new Net(2)).schedule(new Hidden(\"other\"))");
        Sweep sweep = Sweep.of(one)
                .algorithm("other", e -> other)
                .algorithm("one", e -> one)
                .algorithm("plain", e -> line(""));
        sweep.saveTo(file()).run(5);
        System.setProperty(PROPERTY, "1.01");
        assertSays(
                "runs.json holds runs whose code now gives other numbers",
                () -> assertSame(sweep.run(5), sweep.saveTo(file()).run(5), 3));
        assertSame(sweep.run(5), sweep.saveTo(file()).run(5), 0);
    }

    @Test
    void aRunThatWasComputedAgainDoesNotVouchForOlderOnes() {
        hidden().saveTo(file()).run(5);
        System.setProperty(PROPERTY, "2");
        assertEquals(1, hidden().seeds(0).saveTo(file()).run(5).computed());
        assertSame(hidden().run(5), hidden().saveTo(file()).run(5), 2);
    }

    @Test
    void aDivergedRunIsComputedAgainWhenItsCodeNoLongerDiverges() {
        System.setProperty(PROPERTY, "1e300");
        assertEquals("diverged", hidden().saveTo(file()).run(5).table().getString(0, 0));
        assertEquals(0, hidden().saveTo(file()).run(5).computed());
        System.clearProperty(PROPERTY);
        assertSame(hidden().run(5), hidden().saveTo(file()).run(5), 3);
    }

    @Test
    void codeThatCannotBeIdentifiedIsNotSavedAndOneLineSaysWhy() {
        cells.run(
                """
                boolean doubled;
                DoubleUnaryOperator weight = doubled ? x -> 2 * x : x -> x;
                record Chosen() implements Schedule { public double factor(int round) { return weight.applyAsDouble(1); } }
                record Noisy() implements Schedule {
                    static final Random DICE = new Random(0);
                    public double factor(int round) { return DICE.nextDouble(); }
                }
                record Unnamed() implements Schedule { public double factor(int round) { return round < 15 ? 1 : read(Path.of(System.getProperty("grapevine.test.file"))); } }
                int calls;
                record Counting() implements Schedule { public double factor(int round) { return 1.0 / ++calls; } }
                """);
        for (List<String> obstacle : List.of(
                List.of("Chosen", "since it uses one of several lambdas of a statement"),
                List.of("Noisy", "since its code reads DICE, which holds Random, whose state cannot be read"),
                List.of("Unnamed", "since its code reads a file that none of its strings or paths names"),
                List.of("Counting", "since its code changes a variable, a constant or a file that it reads")))
            for (int again = 0; again < 2; again++) {
                cells.run("calls = 0;");
                Sweep sweep = Sweep.of(line(".schedule(new " + obstacle.get(0) + "())"))
                        .algorithm("it", e -> e);
                Results[] results = {null};
                assertSays(
                        obstacle.get(1), () -> results[0] = sweep.saveTo(file()).run(3));
                assertEquals(3, results[0].computed());
                assertTrue(assertThrows(
                                IllegalArgumentException.class, () -> results[0].publish(folder.resolve("runs.csv")))
                        .getMessage()
                        .contains(obstacle.get(1)));
            }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "read(Path.of(dir, \"sub\", \"w1.csv\"))",
                "read(Path.of(dir + \"/sub/w\" + (round - round + 1) + \".csv\"))",
                "read(Path.of(String.format(\"%s/%s/w%d.csv\", dir, \"sub\", 1)))",
                "LinkMatrix.read(dir + \"/sub/w1.csv\").values().get(0).get(1)",
                "Files.exists(Path.of(dir, \"flag\")) ? 0.5 : 1",
                "Double.parseDouble(options.getProperty(\"factor\"))"
            })
    void aChangeThatActsAfterTheCheckIsSeenByTheHash(String factor) throws IOException {
        Path file = Files.createDirectory(folder.resolve("sub")).resolve("w1.csv");
        cells.run("String dir = " + Text.of(folder.toString())
                + "; var defaults = new Properties(); var options = new Properties(defaults);"
                + "record Late() implements Schedule { public double factor(int round) { return round < 15 ? 1 : "
                + factor + "; } }");
        for (String value : List.of("1", "0.5")) {
            Files.writeString(file, "0," + value + "\n1,0\n");
            if (!value.equals("1")) Files.createFile(folder.resolve("flag"));
            cells.run("defaults.setProperty(\"factor\", \"" + value + "\");");
            Sweep sweep = RunStores.sweep(line(".schedule(new Late())"));
            for (int computed : new int[] {1, 0})
                assertSame(sweep.run(17), sweep.saveTo(file()).run(17), computed);
        }
    }

    @Test
    void recordsThatDifferInAWholeNumberAreCheckedEach() {
        cells.run(
                "record Numbered(int i) implements Schedule { public double factor(int round) { return i == 1 ? hidden(\"hidden\") : 1; } }");
        Experiment first = line(".schedule(new Numbered(0))"), second = line(".schedule(new Numbered(1))");
        Sweep sweep = Sweep.of(first)
                .algorithm("0", e -> first)
                .algorithm("1", e -> second)
                .seeds(0);
        sweep.saveTo(file()).run(5);
        System.setProperty(PROPERTY, "2");
        assertSame(sweep.run(5), sweep.saveTo(file()).run(5), 1);
    }

    @Test
    void aJobFailsIfAFileOfItsCodeHasOtherContentsOnItsMachine() throws IOException {
        Path file = Files.writeString(folder.resolve("w.csv"), "0,1"), jobs = folder.resolve("sweep.jobs");
        cells.run(
                "record Reads(Path file) implements Schedule { public double factor(int round) { return read(file); } }");
        RunStores.sweep(line(".schedule(new Reads(" + Text.of(file) + "))"))
                .on(Cluster.file(jobs))
                .run(3);
        Files.writeString(file, "0,2");
        String failure = JobFile.work(jobs, 0, Cluster::answer).message();
        assertTrue(failure.startsWith("a job needs the files that its code names as the notebook had them"), failure);
    }

    @Test
    void aCheckpointSaysAtOnceThatItsCodeCannotBeRecognised() {
        Experiment saving = line("").metric(Metric.of("one", now -> 1)).checkpointEvery(2, folder.resolve("long.run"));
        for (int again = 0; again < 2; again++)
            assertSays("since it uses a lambda that no cell has defined", () -> saving.run(6));
    }

    @Test
    void codeThatOnlyWritesAFileIsSaved() {
        cells.run("record Logging(Path log) implements Schedule { public double factor(int round) {"
                + " try { Files.writeString(log, \"x\", StandardOpenOption.CREATE, StandardOpenOption.APPEND); return 1; }"
                + " catch (java.io.IOException e) { throw new IllegalStateException(e); } } }");
        Sweep sweep = RunStores.sweep(line(".schedule(new Logging(" + Text.of(folder.resolve("log")) + "))"));
        for (int computed : new int[] {1, 0})
            assertEquals(computed, sweep.saveTo(file()).run(3).computed());
    }

    @Test
    void aCheckpointIsCheckedAtEachCallOfItsRun() {
        Experiment plain = line(".schedule(new Hidden(\"hidden\")).evaluateEvery(100)");
        Experiment saving = plain.checkpointEvery(20, folder.resolve("long.run"));
        saving.run(20).run(20);
        Run again = saving.run(20), fresh = plain.run(20);
        assertEquals(20, Insides.of(again).skipped());
        System.setProperty(PROPERTY, "2");
        assertSays(
                "after round 21 was",
                () -> assertArrayEquals(fresh.run(20).models(), again.run(20).models()));
        System.clearProperty(PROPERTY);
        assertEquals(20, Insides.of(saving.run(20).run(20)).skipped(), "the first run was kept");
    }

    @Test
    void aTrialThatNoCellHasDefinedIsRepeatedOnce() {
        int[] calls = {0};
        Contender one = Contender.of("it", "the property", (rate, seed, heldOut) -> {
            calls[0]++;
            return new Contender.Outcome(Double.parseDouble(System.getProperty(PROPERTY, "1")) + seed, 1);
        });
        Supplier<double[]> values = () -> Claim.that("it is as good as itself")
                .system(one)
                .rival(one)
                .control(one)
                .floor(one)
                .lowest("error")
                .untuned()
                .seeds(0, 1, 2)
                .saveTo(file())
                .run()
                .values(Judgement.Role.SYSTEM);
        for (int all : new int[] {3, 4}) {
            assertArrayEquals(new double[] {1, 2, 3}, values.get());
            assertEquals(all, calls[0]);
        }
        System.setProperty(PROPERTY, "2");
        assertArrayEquals(new double[] {2, 3, 4}, values.get());
    }

    @Test
    void aClusterThatKeepsComputingOtherNumbersIsAskedTwiceAndThenBelieved() {
        Path jobs = folder.resolve("sweep.jobs");
        Sweep sweep = hidden().on(Cluster.file(jobs));
        Results[] waiting = {sweep.run(5)};
        for (String words : List.of("They are computed again", "They are used as the cluster gave them")) {
            assertEquals(0, waiting[0].done());
            System.setProperty(PROPERTY, "2");
            RunStores.doJobs(jobs);
            System.clearProperty(PROPERTY);
            assertSays(words, () -> waiting[0] = sweep.run(5));
        }
        System.setProperty(PROPERTY, "2");
        assertSame(hidden().run(5), waiting[0], 3);
    }

    @Test
    void jobsKeepTheirNumbersWhenTheirCellRunsAgain() throws IOException {
        Path jobs = folder.resolve("sweep.jobs");
        for (int again = 0; again < 2; again++)
            try (NotebookCells kernel = new NotebookCells()) {
                kernel.run("int unrelated;".repeat(again)
                        + "record Half() implements Schedule { public double factor(int t) { return 0.5; } }");
                Sweep sweep = Sweep.of(line("").schedule(kernel.value(Schedule.class, "new Half()")))
                        .algorithm("it", e -> e);
                assertEquals(again, sweep.on(Cluster.file(jobs)).run(5).done());
                assertEquals(3, Parcel.unpack(Files.readAllBytes(jobs)).length);
                JobFile.work(jobs, 0, Cluster::answer);
            }
    }

    @Test
    void aConstantThatAnotherMachineWouldMakeDifferentlyFailsItsJob() {
        cells.run(
                "double start = 1; record Fixed() implements Schedule { static final double F = start; public double factor(int t) { return F; } }");
        Sweep sweep = RunStores.sweep(line(".schedule(new Fixed())")).on(Cluster.file(folder.resolve("sweep.jobs")));
        cells.run("new Fixed().factor(0); start = 2;");
        Results results = sweep.run(5);
        RunStores.doJobs(folder.resolve("sweep.jobs"));
        assertEquals(
                "a job needs constants that are the same on all machines, got another value of F here; make it a variable of"
                        + " the notebook, which is sent",
                results.run().failures().getString(0, 0));
    }
}
