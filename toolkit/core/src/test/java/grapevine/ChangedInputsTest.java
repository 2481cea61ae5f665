package grapevine;

import static grapevine.fixtures.StandardError.warningsOf;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.charts.Chart;
import grapevine.core.Metric;
import grapevine.core.Subject;
import grapevine.data.Csv;
import grapevine.fixtures.NotebookCells;
import grapevine.fixtures.Refusals;
import grapevine.lab.code.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** A run whose data or code have changed opens with what its file holds, and goes on only as a fork. */
class ChangedInputsTest {
    @TempDir
    Path folder;

    private static String refusal(Executable call) {
        return assertThrows(IllegalStateException.class, call).getMessage();
    }

    /** Its labels are coin flips, which 40 features let a model learn by heart. */
    private Path coins(UnaryOperator<List<String>> edit) throws IOException {
        Random random = new Random(0);
        List<String> rows = new ArrayList<>();
        for (int row = 0; row < 30; row++)
            rows.add(random.doubles(40).mapToObj(x -> x + ",").collect(Collectors.joining())
                    + (random.nextBoolean() ? "a" : "b"));
        String header = IntStream.range(0, 40).mapToObj(k -> "f" + k + ",").collect(Collectors.joining()) + "label\n";
        return Files.writeString(folder.resolve("coins.csv"), header + String.join("\n", edit.apply(rows)));
    }

    private Run saved(Path file) throws IOException {
        return Experiment.complete(2)
                .data(new Csv(coins(rows -> rows), "label"))
                .model("softmax")
                .evaluateEvery(10)
                .run(23)
                .save(file);
    }

    private static void assertWhole(Run saved, Run resumed) {
        assertArrayEquals(saved.models(), resumed.models());
        assertEquals(saved.table().toString(), resumed.table().toString());
        assertEquals(saved.value("loss"), resumed.value("loss"));
    }

    @Test
    void aRunOnASortedFileShowsItsOwnScoresAndOnlyAForkGoesOn() throws IOException {
        Path file = folder.resolve("coins.run");
        try (Run saved = saved(file)) {
            coins(List::reversed);
            Run resumed = Run.resume(file);
            assertWhole(saved, resumed);
            assertEquals(
                    "a further round needs the data with which " + file + " was saved, got other data; run.fork(e -> e)"
                            + " goes on with these data, and may test on rows that it has trained on",
                    refusal(() -> resumed.run(1)));
            for (Executable call :
                    List.<Executable>of(resumed::scores, () -> resumed.save(file), () -> resumed.until(99.0)))
                assertTrue(refusal(call).contains("needs the data with which"));
            Path picture = folder.resolve("coins.svg");
            resumed.chart().save(picture);
            assertTrue(Refusals.refusal(() -> Run.from(picture)).contains("needs a picture that can be made again"));
            Run fork = resumed.fork(e -> e).run(2).save(folder.resolve("fork.run"));
            assertEquals(
                    List.of(new Subject.Change(23, "other data")),
                    fork.history().subject().changes());
            fork.chart().save(picture);
            assertTrue(Refusals.refusal(() -> Run.from(picture)).contains("needs a picture that can be made again"));
            assertEquals(26, Run.resume(folder.resolve("fork.run")).run(1).rounds());
            coins(rows -> rows);
            assertArrayEquals(saved.run(1).models(), Run.resume(file).run(1).models());
        }
    }

    @Test
    void theModelOfARunOnAnEditedFileKeepsTheScalesWithWhichItWasTrained() throws IOException {
        Path file = folder.resolve("coins.run"), then = folder.resolve("then"), now = folder.resolve("now");
        try (Run saved = saved(file)) {
            saved.model().save(then);
            coins(rows -> rows.stream().map(row -> "7" + row).toList());
            Run.resume(file).model().save(now);
            assertEquals(-1, Files.mismatch(then, now));
        }
    }

    @Test
    void anEditThatLeavesTheEncodedNumbersIsNoticedAndAForkNeedsTheSameColumnsAndWords() throws IOException {
        Path table = folder.resolve("colours.csv"), file = folder.resolve("colours.run");
        Path then = folder.resolve("then"), now = folder.resolve("now");
        String rows = IntStream.range(0, 40)
                .mapToObj(k -> k * 7 % 40 + "," + k * k % 23 + "," + (k % 3 == 0 ? "blue" : "red") + ","
                        + (k % 2 == 0 ? "hi" : "lo"))
                .collect(Collectors.joining("\n", "x,y,colour,label\n", "\n"));
        Files.writeString(table, rows);
        Experiment.complete(2)
                .data(new Csv(table, "label"))
                .run(3)
                .save(file)
                .model()
                .save(then);
        String doubled =
                Pattern.compile("(?m)^\\d+").matcher(rows).replaceAll(x -> "" + 2 * Integer.parseInt(x.group()));
        for (String edited :
                List.of(doubled, rows.replace("blue", "azure"), rows.replace("hi", "up"), rows.replace("x,y", "y,x")))
            try (Run resumed = Run.resume(Files.writeString(table, edited).resolveSibling(file))) {
                assertEquals(
                        !edited.equals(doubled), refusal(() -> resumed.run(1)).contains("no fork can go on"));
                resumed.model().save(now);
                assertEquals(-1, Files.mismatch(then, now));
            }
        Files.writeString(table, rows.replace("\n", "\r\n"));
        assertEquals(4, Run.resume(file).run(1).rounds());
    }

    @Test
    @Tag("slow")
    void aRunGivesNoModelWithLayersThatWereEditedAfterItsRounds() throws IOException {
        String net =
                "ai.djl.nn.Block net() { return new ai.djl.nn.SequentialBlock().add(ai.djl.nn.Blocks.batchFlattenBlock())"
                        + ".add(smooth ? ai.djl.nn.Activation.tanhBlock() : ai.djl.nn.Activation.reluBlock()).add(ai.djl.nn.core.Linear.builder().setUnits(10).build()); }";
        try (NotebookCells cells = new NotebookCells()) {
            cells.run("boolean smooth = true; " + net);
            Run run = cells.value(Run.class, "Experiment.ring(3).model(() -> net()).run(1)");
            cells.run("smooth = false;");
            assertTrue(refusal(run::model).endsWith("undo the edit, or run the experiment again"));
            cells.run("smooth = true;");
            assertEquals(10, run.model().classes().size());
        }
    }

    @Test
    void aRunOpensAlthoughItsTableHasGainedAClassOrIsGone() throws IOException {
        Path file = folder.resolve("coins.run");
        try (Run saved = saved(file)) {
            Path table = coins(rows -> IntStream.range(0, rows.size())
                    .mapToObj(k -> k % 3 == 0 ? rows.get(k).replaceAll(".$", "c") : rows.get(k))
                    .toList());
            Run unfit = Run.resume(file);
            Files.writeString(table, "x,y\n1,2\n");
            Run unlabelled = Run.resume(file);
            Files.delete(table);
            Run gone = Run.resume(file), typed = saved.experiment().resume(file);
            for (Run resumed : List.of(unfit, unlabelled, gone, typed)) {
                assertWhole(saved, resumed);
                for (Executable call : List.<Executable>of(
                        () -> resumed.run(1),
                        () -> resumed.fork(e -> e),
                        resumed::experiment,
                        resumed::model,
                        resumed::scores,
                        resumed::clients)) assertTrue(refusal(call).contains("with which " + file + " was saved"));
            }
            assertTrue(refusal(() -> gone.run(1)).contains(table.toString()));
        }
    }

    @Test
    void aRunWhoseCodeIsNotHereHasItsStateItsDrawsAndItsCharts() throws IOException {
        Path file = folder.resolve("own.run"), picture = folder.resolve("own.svg");
        Experiment ring = Experiment.ring(4).klAdam().draws(0, 1, 3);
        Run saved = ring.metric(Metric.of("m", now -> 3))
                .run(3)
                .fork(e -> e.batch(8))
                .run(2)
                .save(file);
        Run resumed = Run.resume(file);
        assertWhole(saved, resumed);
        assertEquals(saved.toString(), resumed.toString());
        assertEquals(saved.state().toString(), resumed.state().toString());
        assertArrayEquals(saved.draws(), resumed.draws());
        assertEquals(
                saved.history().subject().changes(), resumed.history().subject().changes());
        assertTrue(
                refusal(() -> resumed.run(1)).endsWith("make the experiment again and call experiment.resume(path)"));
        Comparison both = resumed.compare(ring.run(5));
        assertEquals("own.run", both.table().getString(0, "run"));
        for (Chart chart : List.of(resumed.chart(), both.chart())) {
            chart.save(picture);
            assertFalse(Files.readString(picture).contains("Agreement"));
        }
    }

    @Test
    @Tag("slow")
    void aRunOpensAlthoughTheStateOfItsAlgorithmHasGainedAnArray() throws IOException {
        String file = Text.of(folder.resolve("own.run"));
        String algorithm = "record Still() implements Algorithm<Still.S> { record S(NDArray models%s) implements"
                + " Algorithm.State {} public S init(NDArray X) { return new S(X%s); }"
                + " public S step(S s, Round r) { return s; } }";
        try (NotebookCells cells = new NotebookCells()) {
            cells.run(algorithm.formatted("", ""));
            Run saved = cells.value(Run.class, "Experiment.ring(4).algorithm(new Still()).run(2).save(" + file + ")");
            cells.run(algorithm.formatted(", NDArray M", ", X.zerosLike()"));
            Run resumed = cells.value(Run.class, "Experiment.ring(4).algorithm(new Still()).resume(" + file + ")");
            assertWhole(saved, resumed);
            assertTrue(refusal(() -> resumed.run(1)).endsWith("since its saved state no longer fits"));
        }
    }

    @Test
    @Tag("slow")
    void codeThatCountsItsCallsGoesOnFromTheCountAtWhichItWasSaved() throws IOException {
        String file = Text.of(folder.resolve("count.run"));
        String line = "Experiment.ring(4).consensusOnly().evaluateEvery(2).metric(Metric.of(\"m\", now -> ++calls))";
        try (NotebookCells cells = new NotebookCells()) {
            cells.run("int calls = 0; " + line + ".run(3).save(" + file + ");");
            assertEquals(4, cells.value(Integer.class, line + ".resume(" + file + ").run(1).rounds()"));
            cells.run("calls = 0;");
            Run reset = cells.value(Run.class, line + ".resume(" + file + ")");
            assertTrue(refusal(() -> reset.run(1)).contains("other values of the variables"));
        }
    }

    @Test
    @Tag("slow")
    void anEditThatActsOnlyInLaterRoundsIsRefusedButAnotherStatementIsNot() throws IOException {
        String file = Text.of(folder.resolve("metric.run"));
        String line = "Experiment.ring(4).consensusOnly().evaluateEvery(1)"
                + ".metric(Metric.of(\"m\", now -> now.context().round() <= 2 ? 1 : late))";
        try (NotebookCells cells = new NotebookCells()) {
            cells.run("int late = 1; " + line + ".run(2).save(" + file + ");");
            String resume = line + ".resume(" + file + ")";
            assertEquals(List.of(), warningsOf(() -> cells.run(resume + ".run(2);")));
            Run edited = cells.value(Run.class, resume.replace("late", "100"));
            cells.run("late = 100;");
            for (Run run : List.of(edited, cells.value(Run.class, resume))) {
                assertTrue(refusal(() -> run.run(2)).endsWith("run.fork(e -> e) goes on with this code"));
                assertEquals(1, run.value("m"));
            }
        }
    }

    @Test
    @Tag("slow")
    void twoLambdasOfOneDeclarationHaveRunsOfTheirOwn() throws IOException {
        String sweep = "Sweep.of(Experiment.ring(4).consensusOnly().metric(Metric.of(\"m\", now ->"
                + " chosen.applyAsDouble(now.context().round())))).seeds(0).saveTo(" + Text.of(folder.resolve("s.json"))
                + ").run(20)";
        try (NotebookCells cells = new NotebookCells()) {
            cells.run("DoubleUnaryOperator flat = t -> 1, late = t -> t < 15 ? 1 : 2; var chosen = flat;");
            for (int computed : new int[] {1, 0})
                assertEquals(computed, cells.value(Results.class, sweep).computed());
            cells.run("chosen = late;");
            assertEquals(1, cells.value(Results.class, sweep).computed());
        }
    }

    @Test
    @Tag("slow")
    void aLambdaInAMethodCountsWithoutThatMethodUnlessItCallsIt() throws IOException {
        String method =
                "var ring = Experiment.ring(4).consensusOnly(); int sweep(int rounds) { if (rounds < 0) return 1;"
                        + " return Sweep.of(ring.metric(Metric.of(\"m\", now -> 5))).seeds(0).saveTo("
                        + Text.of(folder.resolve("s.json")) + ").run(rounds).computed(); }";
        String calling = method.replace("-> 5", "-> now.context().round() < 15 ? 0 : sweep(-1)");
        try (NotebookCells cells = new NotebookCells()) {
            List<Integer> computed = new ArrayList<>();
            for (String one : List.of(
                    method,
                    method,
                    method.replace("return 1", "return 2"),
                    calling,
                    calling.replace("return 1", "return 2"))) {
                cells.run(one);
                computed.add(cells.value(Integer.class, "sweep(20)"));
            }
            assertEquals(List.of(1, 0, 0, 1, 1), computed);
        }
    }

    @Test
    @Tag("slow")
    void moreRoundsInTheStatementOfALambdaGoOnFromItsCheckpoint() throws IOException {
        String cell = "Experiment.ring(4).consensusOnly().metric(Metric.of(\"m\", now -> 1)).checkpointEvery(10, "
                + Text.of(folder.resolve("long.run")) + ").run(20)";
        try (NotebookCells cells = new NotebookCells()) {
            cells.run(cell + ";");
            assertEquals(
                    20,
                    Insides.of(cells.value(Run.class, cell.replace("run(20)", "run(30)")))
                            .skipped());
        }
    }
}
