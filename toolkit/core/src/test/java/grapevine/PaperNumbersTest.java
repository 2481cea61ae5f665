package grapevine;

import static grapevine.fixtures.StandardError.warningsOf;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.base.files.UserCache;
import grapevine.fixtures.NotebookCells;
import grapevine.lab.code.Text;
import grapevine.lab.verify.Verification;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.commons.io.FileUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A paper's numbers are found by their code, by all that it reads, and by their settings. */
@Tag("slow")
class PaperNumbersTest {
    private static final String COUNT = "grapevine.fixtures.NotebookCells.CALLS.incrementAndGet(); ";

    @TempDir
    Path root;

    private final String name = "paper-" + UUID.randomUUID();
    private Path folder;
    private NotebookCells cells;

    @BeforeEach
    void start() throws IOException {
        folder = root.resolve(name);
        cells = new NotebookCells();
        cells.run("var paper = new Reproduction(" + Text.of(folder) + ", Scale.NOTEBOOK);");
    }

    @AfterEach
    void end() throws IOException {
        cells.close();
        FileUtils.deleteDirectory(
                UserCache.folder("reproductions").resolve(name).toFile());
    }

    private double[][] numbers(boolean computed, String call) {
        NotebookCells.CALLS.set(0);
        double[][] numbers = cells.value(double[][].class, call.replace("-> {", "-> {" + COUNT));
        assertEquals(computed ? 1 : 0, NotebookCells.CALLS.get(), call);
        return numbers;
    }

    @SuppressWarnings("unchecked")
    private static Supplier<double[][]> cast(Supplier<?> code) {
        return (Supplier<double[][]>) code;
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(file -> file.toString().endsWith(".json")).toList();
        }
    }

    @Test
    void anEditInsideTheLambdaIsComputedAndTheEarlierNumbersStay() throws IOException {
        cells.run("var ring = Experiment.ring(4).task(Agreement.from(0, 4, 8, 12));");
        String call = "paper.numbers(\"x\", List.of(ring), () -> { return ring.run(0).models(); })";
        assertEquals(0, numbers(true, call)[0][0]);
        assertEquals(0, numbers(false, call)[0][0]);
        assertEquals(16 / 3.0, numbers(true, call.replace("run(0)", "run(1)"))[0][0], 1e-12);
        assertEquals(0, numbers(false, "java.util.Objects.requireNonNull(" + call + ")")[0][0]);
        cells.run("ring = ring.task(Agreement.from(1, 4, 8, 12));");
        assertEquals(1, numbers(true, call)[0][0]);
        assertEquals(3, files().size());
    }

    @Test
    void aMethodThatAsksThePaperKeepsItsNumbers() {
        cells.run("double[][] one() { return paper.numbers(\"one\", () -> {" + COUNT
                + "return new double[][] {{1}}; }); }");
        numbers(true, "one()");
        numbers(false, "one()");
    }

    @Test
    void aSettingAndAnEditedTableCount() throws IOException {
        Path table = Files.writeString(root.resolve("t.csv"), "x,y\n1,a\n2,b\n3,a\n4,b\n5,a\n6,b\n");
        cells.run("Source data = new Csv(" + Text.of(table) + ", \"y\");");
        String call = "paper.numbers(\"n\", List.of(1), () -> { var all = data.load();"
                + " return new double[][] {{all.train().size() + all.test().size()}}; })";
        assertEquals(6, numbers(true, call)[0][0]);
        numbers(true, call.replace("List.of(1)", "List.of(2)"));
        assertEquals(6, numbers(false, call)[0][0]);
        Files.writeString(table, Files.readString(table) + "7,a\n");
        assertEquals(7, numbers(true, call)[0][0]);
    }

    @Test
    void numbersComeBackExactlyAndADamagedFileIsKept() throws IOException {
        String call = "paper.numbers(\"pixels\", () -> { return new double[][] {{0.1, Double.NaN, -1e-300}, {}}; })";
        assertArrayEquals(numbers(true, call), numbers(false, call));
        Path file = Files.writeString(files().getFirst(), "[[1, 2],");
        numbers(true, call);
        assertEquals("[[1, 2],", Files.readString(Path.of(file + ".kept", "1-unknown")));
        assertEquals(3, StoredResults.table(file).rowCount());
    }

    @Test
    void verifySkipsSavedNumbersAndRefusesOthers() {
        String call = "paper.numbers(\"roots\", () -> { return new double[][] {{2}}; })";
        numbers(true, call);
        Supplier<?> edited = cells.value(Supplier.class, "(Supplier<double[][]>) () -> new double[0][]");
        Verification.start(1, 1, false);
        try {
            numbers(false, call);
            assertThrows(IllegalArgumentException.class, () -> new Reproduction(folder, Scale.NOTEBOOK)
                    .numbers("roots", cast(edited)));
        } finally {
            assertEquals(
                    List.of(1), List.copyOf(Verification.finish(0).skipped().values()));
        }
    }

    @Test
    void papersWhoseFoldersHaveTheSameNameKeepTheirOwnNumbers() {
        String call = ", Scale.PAPER).numbers(\"table\", () -> { return new double[][] {{1}}; })";
        Path other = root.resolve("other").resolve(name);
        numbers(true, "new Reproduction(" + Text.of(folder) + call);
        numbers(true, "new Reproduction(" + Text.of(other) + call);
        numbers(false, "new Reproduction(" + Text.of(other.resolve("../..").resolve(name)) + call);
    }

    @Test
    void codeThatNoCellHasDefinedIsCalledEveryTime() {
        Reproduction paper = new Reproduction(folder, Scale.NOTEBOOK);
        List<String> said = warningsOf(() -> paper.numbers("pixels", () -> new double[][] {{1}}));
        assertTrue(said.getFirst().startsWith("numbers(name, compute) does not save pixels, since"), said.toString());
        assertEquals(2, paper.numbers("pixels", () -> new double[][] {{2}})[0][0]);
        assertThrows(IllegalArgumentException.class, () -> paper.numbers("../pixels", () -> new double[0][]));
    }
}
