package grapevine.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The notes on stale values. A supplier stands for an experiment, and the builder that it makes for a run. */
@Tag("slow")
class StaleValuesTest {
    private static final String ALGORITHM = "record Edm(int n) implements Supplier<StringBuilder> {"
            + " public StringBuilder get() { return new StringBuilder(n + rate + shift()); } }";
    private static final String SETTINGS = "int clients = 8, unused = 0; int rate = 1; int shift() { return 0; }";
    private static final String EXPERIMENT = "Supplier<StringBuilder> experiment = new Edm(clients);";
    private static final String RUN = "var run = experiment.get();";

    private final TestNotebook notebook = new TestNotebook();

    @BeforeEach
    void runFromTopToBottom() {
        assertQuiet(SETTINGS, ALGORITHM, EXPERIMENT, RUN);
    }

    private void assertQuiet(String... cells) {
        assertEquals(List.of(), notebook.notes(cells));
    }

    /** The cells have this one note, with any remedy. */
    private void assertNote(String note, String... cells) {
        assertEquals(
                List.of(note),
                notebook.notes(cells).stream()
                        .map(said -> said.replaceFirst(";.*", ""))
                        .toList());
    }

    @Test
    void anEditedAlgorithmIsNamedOnceInEachCellThatUsesAValue() {
        assertQuiet(ALGORITHM.replace("n + rate", "n * rate"), "{ int run = 1; run++; }");
        for (String cell : List.of("run", "(run)", "var same = run;"))
            assertNote("`run` was computed with the earlier `Edm`", cell);
        assertNote("`experiment` was computed with the earlier `Edm`", RUN + "run");
        assertNote("`run` was computed with the earlier `Edm`", "(run)");
        assertQuiet(EXPERIMENT, RUN, "run");
    }

    @Test
    void whatWasReadFromAResultIsStaleWithIt() {
        String read = "int score = run.length(), twice = 2 * score; var table = List.of(run.toString());";
        String atOnce = "double once = experiment.get().length();";
        assertQuiet(
                read,
                atOnce,
                "int plain = 2 * shift();",
                "double half = once / 2;",
                "int shift() { return 1; }",
                "plain");
        for (String name : List.of("score", "twice", "table", "once", "half"))
            assertNote("`" + name + "` was computed with the earlier `shift`", "(" + name + ")");
        assertQuiet(RUN, read, atOnce, "score + twice + table.size() + once", "half = 3;", "half");
    }

    @Test
    void scoresThatWereCollectedAreStaleUntilTheyAreReplaced() {
        String fill = "scores.add(run.capacity()); best[0] = run.capacity();";
        assertQuiet("var scores = new ArrayList<Integer>(); var best = new double[1];", fill);
        assertQuiet("int shift() { return 1; }", RUN);
        for (String name : List.of("scores", "best"))
            assertNote("`" + name + "` was computed with the earlier `shift`", "(" + name + ")");
        notebook.value(fill);
        assertQuiet("(best)");
        assertNote("`scores` was computed with the earlier `shift`", "(scores)");
        notebook.value("scores.clear();");
        assertQuiet("(scores)", fill, "(scores)");
    }

    @Test
    void theCellsOfANoteStandInTheOrderInWhichTheyMustRun() {
        assertQuiet("int score = run.capacity();", EXPERIMENT.replace("clients", "clients + 1"), "int clients = 9;");
        assertEquals(
                List.of(
                        "`score` was computed with the earlier `clients` and `experiment`; to update it, run cell 6, cell 4 and cell 5 again"),
                notebook.notes("(score)"));
    }

    @Test
    void aNoteNamesTheCellsThatEndIt() {
        String note = "`run` was computed with the earlier `Edm`; to update it, run ";
        assertQuiet(ALGORITHM.replace("n + rate", "n * rate")); // cell 5
        assertEquals(List.of(note + "cell 3 and cell 4 again"), notebook.notes("run"));
        assertEquals(List.of(note + "cell 4 again"), notebook.notes(EXPERIMENT, "run"));
        assertQuiet(RUN, "run"); // cells 9 and 10
        assertEquals(
                List.of("`run` was computed with the earlier `clients`; to update it, run cell 7 and cell 9 again"),
                notebook.notes("int clients = 9;", "run"));
        assertQuiet(EXPERIMENT, RUN, "run");
    }

    @Test
    void aCellThatRunsAgainKeepsItsNoteWhileThatIsTrue() {
        String cell = "run.length(); run.length();";
        assertQuiet(ALGORITHM.replace("n + rate", "n * rate"));
        for (int time = 0; time < 3; time++) assertNote("`run` was computed with the earlier `Edm`", cell);
        assertQuiet(EXPERIMENT, RUN, cell);
    }

    @Test
    void whatWentIntoAResultIndirectlyIsNamedToo() {
        assertNote("`run` was computed with the earlier `clients`", "int clients = 9;", EXPERIMENT, "run");
        assertQuiet(RUN, "int rate = 2; int shift() { return 1; } int size() { return run.length(); }");
        assertNote("`run` was computed with the earlier `rate` and `shift`", "size()");
        assertQuiet(RUN, "run"); // the experiment uses the new ones by itself
    }

    @Test
    void unchangedCellsCommentsAssignmentsAndUndoneEditsCauseNoNote() {
        assertQuiet(SETTINGS.replace("unused = 0", "unused = 1"), ALGORITHM.replace("{", "{ // why\n"), "run");
        assertQuiet(EXPERIMENT.replace("=", "= /* why */\n"), "experiment = new Edm(3);", "run");
        assertQuiet(EXPERIMENT.replace("clients", "4"), EXPERIMENT);
        notebook.failure("int clients = failing(9);");
        assertQuiet("run");
    }

    @Test
    void resultsInACollectionAreStaleUntilTheyAreReplaced() {
        String fill = "for (int i = 0; i < 2; i++) runs.put(i, experiment.get());";
        assertQuiet("var runs = new TreeMap<Integer, StringBuilder>();", fill, EXPERIMENT.replace("clients", "4"));
        assertNote("`runs` and `run` were computed with the earlier `experiment`", "runs.get(0).compareTo(run)");
        notebook.value(fill);
        assertQuiet("int clients = 3;", "runs");
    }

    @Test
    void aNewResultOfAStaleExperimentGetsItsOwnNote() {
        assertNote("`experiment` was computed with the earlier `Edm`", ALGORITHM.replace("n +", "n *"), "experiment");
        assertNote("`experiment` was computed with the earlier `Edm`", "List<Object> all = List.of(experiment.get());");
        assertNote("`all` was computed with the earlier `Edm`", "all");
    }

    @Test
    void aCellThatDeclaresANameTwiceHasOneNoteEachTime() {
        String cell = EXPERIMENT + RUN + EXPERIMENT.replace("clients", "4") + "run";
        for (int time = 0; time < 2; time++) assertNote("`run` was computed with the earlier `experiment`", cell);
    }

    @Test
    void aLambdaIsStaleIfItCannotCallTheEditedMethod() {
        assertQuiet("IntSupplier f = () -> shift();", "int shift() { return 1; }", "f.getAsInt()");
        assertNote("`f` was computed with the earlier `shift`", "double shift() { return 0.5; }", "f.getAsInt()");
    }
}
