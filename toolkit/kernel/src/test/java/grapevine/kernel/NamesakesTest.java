package grapevine.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;

import grapevine.kernel.internal.jshell.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NamesakesTest {

    private static final String IMPORT = "import java.awt.Point;";

    private static Evaluator evaluator;

    @BeforeAll
    static void start() {
        evaluator = new Evaluator(Settings.of(Map.of()));
    }

    private static Object value(String code) {
        AtomicReference<Object> shown = new AtomicReference<>();
        evaluator.run("cell", code, shown::set).ifPresent(f -> {
            throw new AssertionError(f.plain());
        });
        return shown.get();
    }

    @ParameterizedTest
    @ValueSource(strings = {"record Point(int x, int y) {}", "class Point {}", "interface Point {}", "enum Point {A}"})
    @Tag("slow")
    void anImportTakesTheNameOfAnOlderType(String type) {
        value(type);
        value("int kept = 3;");
        value(IMPORT);
        assertEquals(3, value("kept"));
        assertEquals(java.awt.Point.class, value("Point.class"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"record Point(int x, int y) {}", "class Point {}", "interface Point {}", "enum Point {A}"})
    @Tag("slow")
    void aTypeTakesTheNameOfAnOlderImport(String type) {
        value(IMPORT);
        value("int kept = 3;");
        value(type);
        assertEquals(3, value("kept"));
        assertEquals(value("Point.class.getEnclosingClass().getPackageName()"), "REPL");
    }

    @ParameterizedTest
    @ValueSource(strings = {"class Math { static double max(int a, int b) { return 0; } }", "var Math = new Object();"})
    @Tag("slow")
    void namesOfReservedTypesAreRefusedAndKeepTheirMeaning(String cheat) {
        Evaluator grading = new Evaluator(Settings.of(Map.of("GRAPEVINE_RESERVED", "java.lang java.util")));
        Failure failure = grading.run("cell", cheat, value -> {}).orElseThrow();
        assertEquals("Math needs another name: graded cells use java.lang.Math", failure.message());
        AtomicReference<Object> shown = new AtomicReference<>();
        assertEquals(Optional.empty(), grading.run("cell", "Math.max(1, 2)", shown::set));
        assertEquals(2, shown.get());
        assertEquals(Optional.empty(), grading.run("cell", "record Point(int x) {}", value -> {}));
        assertEquals(
                "List needs another name: graded cells use java.util.List",
                grading.run("cell", "import java.awt.List;", value -> {})
                        .orElseThrow()
                        .message());
        assertEquals(Optional.empty(), grading.run("cell", "import java.util.List;", value -> {}));
    }

    @Test
    void aTypeAndAnImportOfOneCellAreTakenInTheirOrder() {
        assertEquals(java.awt.Point.class, value("record Point(int x) {}\n" + IMPORT + "\nPoint.class"));
        assertEquals(7, value(IMPORT + "\nrecord Point(int x) {}\nnew Point(7).x()"));
    }

    @Test
    void aNameCanChangeHandsAgainAndAgain() {
        for (int i = 0; i < 3; i++) {
            value("record Point(int x) {}");
            assertEquals(i, value("new Point(" + i + ").x()"));
            value(IMPORT);
            assertEquals(i, value("new Point(" + i + ", 0).x"));
        }
    }

    @Test
    void anImportOfAllTypesOfAPackageLeavesTheNotebooksOwnAlone() {
        value("record Point(int x) {}");
        value("import java.awt.*;");
        assertEquals(7, value("new Point(7).x()"));
    }

    @Test
    void aLoadedFileCanDeclareWhatTheNotebookImported(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("point.jsh"), "record Point(int x) {}");
        value(IMPORT);
        value("%load " + file);
        assertEquals(7, value("new Point(7).x()"));
    }

    @Test
    void anImportTakesTheNameOfATypeThatCannotBeUsedYet() {
        value("class Point extends Shape {}");
        value(IMPORT);
        value("class Shape {}");
        assertEquals(java.awt.Point.class, value("Point.class"));
    }

    @Test
    void aStaticImportOfATypeTakesItsName() {
        value("record Entry(int x) {}");
        value("import static java.util.Map.Entry;");
        assertEquals(Map.Entry.class, value("Entry.class"));
    }

    @Test
    void aVariableAndAStaticImportTakeTheNameFromEachOther() {
        value("import static java.lang.Math.PI;");
        assertEquals(3, value("int PI = 3;\nPI"));
        assertEquals(Math.PI, value("import static java.lang.Math.PI;\nPI"));
    }

    @Test
    void aMethodAndAStaticImportTakeTheNameFromEachOther() {
        value("import static java.lang.Math.max;");
        assertEquals(0, value("int max(int a, int b) { return 0; }\nmax(1, 2)"));
        assertEquals(2, value("import static java.lang.Math.max;\nmax(1, 2)"));
    }

    @Test
    @Tag("slow")
    void namesakesThatJavaTellsApartAreKept() {
        value("import static java.lang.Math.max;");
        value("int max = max(1, 2);");
        value("void max(String text) throws Exception {}");
        value("import static java.lang.Math.max;");
        assertEquals(2, value("max(\"text\");\nmax(max, 1)"));
    }
}
