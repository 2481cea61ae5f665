package grapevine.studies;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.core.measures.MetricTable;
import java.io.IOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What holds for every study, found by its being in the package. */
class StudiesTest {
    private static final JavaClasses ROOM = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("grapevine.studies");
    private static final int STEPS = "yes".equals(System.getenv("LAB_LONG")) ? 20 : 2;
    private static final Map<Study, History> FIRST_RUNS = new HashMap<>();

    private static History firstRun(Study study) {
        return FIRST_RUNS.computeIfAbsent(study, same -> study.run(STEPS, 0));
    }

    private static Stream<JavaClass> types() {
        return ROOM.stream().filter(type -> type.isAssignableTo(Study.class) && !type.isInterface());
    }

    /** Each as its constructor without arguments makes it. */
    static List<Study> studies() throws ReflectiveOperationException {
        List<Study> studies = new ArrayList<>();
        for (JavaClass type : types().toList())
            studies.add((Study) type.reflect().getConstructor().newInstance());
        return studies;
    }

    @ParameterizedTest
    @MethodSource("studies")
    @Tag("slow")
    void everyMetricHasAnEntryInTheTable(Study study) {
        for (String metric : firstRun(study).metrics())
            assertTrue(MetricTable.of(metric).declared(), metric);
    }

    @Test
    void studiesArePublicRecords() {
        assertTrue(types().findAny().isPresent());
        types().forEach(type ->
                assertTrue(type.isRecord() && type.getModifiers().contains(JavaModifier.PUBLIC), type.getName()));
    }

    @ParameterizedTest
    @MethodSource("studies")
    @Tag("slow")
    void equalSeedsGiveEqualHistoriesAndOthersOthers(Study study) {
        String history = text(firstRun(study));
        assertEquals(history, text(study.run(STEPS, 0)));
        assertNotEquals(history, text(study.run(STEPS, 1)));
    }

    @ParameterizedTest
    @MethodSource("studies")
    void aHistoryGoesFromTheStartToTheLastStep(Study study) {
        List<Measurement> rows = firstRun(study).rows();
        assertEquals(0, rows.get(0).round());
        assertEquals(STEPS, rows.get(rows.size() - 1).round());
        for (int k = 1; k < rows.size(); k++) {
            Measurement before = rows.get(k - 1), row = rows.get(k);
            assertTrue(before.round() < row.round());
            assertTrue(before.messages() <= row.messages() && before.bytes() <= row.bytes(), "what was sent was sent");
            assertEquals(
                    List.copyOf(before.values().keySet()),
                    List.copyOf(row.values().keySet()));
        }
    }

    @ParameterizedTest
    @MethodSource("studies")
    void whatIsMeasuredAreNumbers(Study study) {
        for (Measurement row : firstRun(study).rows()) {
            assertEquals(0, row.seconds());
            row.values().forEach((metric, numbers) -> {
                assertTrue(metric.matches("[a-z][a-zA-Z0-9]*"), metric);
                assertTrue(Arrays.stream(numbers).allMatch(Double::isFinite), metric + " in step " + row.round());
            });
        }
    }

    @ParameterizedTest
    @MethodSource("studies")
    void aRunWithoutStepsIsRefused(Study study) {
        Exception refused = assertThrows(IllegalArgumentException.class, () -> study.run(0, 0));
        assertEquals("run needs at least one step, got 0", refused.getMessage());
    }

    @Test
    void studiesKnowNeitherAlgorithmsNorTheSimulation() {
        noClasses()
                .that()
                .resideOutsideOfPackage("grapevine.studies.internal.claims") // claims compare algorithms too
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "grapevine.algorithms..",
                        "grapevine.simulation..",
                        "grapevine.checkpoint..",
                        "grapevine.charts.*..")
                .check(ROOM);
    }

    @Test
    void namesInCellsAreNeverAmbiguous() throws IOException {
        List<String> rooms = importedByCells();
        assertTrue(rooms.containsAll(List.of("grapevine.core", "grapevine.studies")), rooms::toString);
        ROOM.stream()
                .filter(type -> type.getPackageName().equals("grapevine.studies"))
                .filter(type -> type.isTopLevelClass() && type.getModifiers().contains(JavaModifier.PUBLIC))
                .forEach(type -> rooms.stream()
                        .filter(room -> !room.equals(type.getPackageName()))
                        .forEach(room -> assertFalse(exists(room + "." + type.getSimpleName()), type.getName())));
    }

    private static List<String> importedByCells() throws IOException {
        StringBuilder imports = new StringBuilder("import java.util.*;\n");
        for (URL file :
                Collections.list(StudiesTest.class.getClassLoader().getResources("META-INF/grapevine/imports.jsh")))
            imports.append(new String(file.openStream().readAllBytes(), StandardCharsets.UTF_8));
        return imports.toString()
                .lines()
                .map(line -> line.replaceAll("import |\\.\\*;", ""))
                .toList();
    }

    private static boolean exists(String type) {
        try {
            return Class.forName(type, false, StudiesTest.class.getClassLoader()) != null;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    private static String text(History history) {
        return history.rows().stream()
                .map(row -> row.round() + " " + row.messages() + " " + row.bytes() + " "
                        + row.values().entrySet().stream()
                                .map(value -> value.getKey() + Arrays.toString(value.getValue()))
                                .toList())
                .collect(Collectors.joining("\n"));
    }
}
