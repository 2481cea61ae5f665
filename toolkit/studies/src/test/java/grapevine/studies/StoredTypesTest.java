package grapevine.studies;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import grapevine.base.stored.Added;
import grapevine.base.stored.Persistent;
import grapevine.base.stored.StoredComponents;
import grapevine.base.stored.Transient;
import grapevine.checkpoint.RunState;
import grapevine.lab.formats.StoredNames;
import grapevine.lab.migration.Migrations;
import java.io.IOException;
import java.io.Serializable;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The types whose names or components stored files hold. It is in this module, which sees those of all others. */
class StoredTypesTest {
    private static final Path STORED = Path.of("../core/src/test/resources/stored");
    private static final String NEVER_WRITTEN = "grapevine.internal.settings.EarlierQuasiGlobalMomentum;";
    private static final Set<String> SKIPPED_BY_GSON = Set.of("tunedByEarlierRule", "withoutTrials");
    private static final Set<String> GUESSES = Set.of("pattern", "sendsModels", "guesses", "doubts", "irregular");
    private static final JavaClasses SHIPPED = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("grapevine");

    @Test
    void aStoredTypeIsPublicApiOrMarkedPersistent() {
        List<String> unmarked = stored().stream()
                .filter(type -> !type.isInterface() && !isApi(type) && !isMarked(type))
                .map(JavaClass::getName)
                .sorted()
                .toList();
        assertEquals(List.of(), unmarked, "these types need @Persistent; see RELEASING.md");
    }

    @Test
    void aDeclaredNameIsWrittenAndLeadsBackToItsType() throws ClassNotFoundException {
        for (JavaClass type : SHIPPED) {
            String name = type.tryGetAnnotationOfType(Persistent.class)
                    .map(Persistent::name)
                    .orElse("");
            if (name.isEmpty()) continue;
            assertEquals(name, StoredNames.of(type.reflect()), "StoredNames needs the package of " + type.getName());
            assertEquals(type.reflect(), StoredNames.find(name, getClass().getClassLoader()));
        }
    }

    @Test
    void theSearchFindsEveryTypeThatAReleaseStored() throws IOException, ClassNotFoundException {
        Set<Class<?>> found = stored().stream().map(JavaClass::reflect).collect(Collectors.toSet());
        for (List<String> line : released())
            assertTrue(
                    found.contains(StoredNames.find(
                            Migrations.presentName(line.get(0)), getClass().getClassLoader())),
                    line.get(0));
    }

    @Test
    void aReleasedRecordKeepsItsComponentsAndMarksNewOnes() throws IOException, ClassNotFoundException {
        for (List<String> line : released()) {
            Class<?> type = StoredNames.find(
                    Migrations.presentName(line.get(0)), getClass().getClassLoader());
            Map<String, Object> components = new LinkedHashMap<>();
            line.subList(1, line.size()).forEach(part -> components.put(part.replaceAll(".* ", ""), part));
            if (Migrations.upgrade(type, components).isPresent()) continue;
            components.keySet().removeAll(SKIPPED_BY_GSON);
            if (type.getSimpleName().matches("AlgorithmUsage|SavedNetwork"))
                components.keySet().removeAll(GUESSES);

            List<Object> parts = List.copyOf(components.values());
            if (type.isEnum())
                assertTrue(
                        Stream.of(type.getEnumConstants())
                                .map(c -> ((Enum<?>) c).name())
                                .toList()
                                .containsAll(parts),
                        "" + line);
            else
                assertEquals(
                        parts,
                        StoredComponents.of(type).stream()
                                .filter(component -> !component.isAnnotationPresent(Transient.class))
                                .map(component -> text(type, component))
                                .filter(part -> !part.startsWith("@Added") || parts.contains(part))
                                .toList(),
                        type + " needs @Added on new components; see RELEASING.md");
        }
    }

    /** For each record or enum of each release: its name, and then its components or constants. */
    private static List<List<String>> released() throws IOException {
        List<String> lines = new ArrayList<>();
        try (Stream<Path> files = Files.find(STORED, 2, (file, any) -> file.endsWith("records.txt"))) {
            for (Path file : files.toList()) lines.addAll(Files.readAllLines(file));
        }
        assertTrue(lines.size() > 100, "the lists of the releases are in " + STORED);
        assertTrue(Files.exists(STORED.resolve("0.7.0/records.txt")), "the last release has a list");
        return lines.stream()
                .filter(line ->
                        !line.startsWith(NEVER_WRITTEN) && !line.matches(".*AlgorithmUsage\\$(Doubt|Guessed);.*"))
                .map(StoredTypesTest::withPresentNames)
                .map(line -> List.of(line.split("; ", -1)))
                .toList();
    }

    /** JSON holds the components of these types, but neither their names nor those of their components' types. */
    private static String withPresentNames(String line) {
        return line.replace("grapevine.Judgement$Data;", "grapevine.lab.claims.ClaimScores;")
                .replace("grapevine.Judgement$Side; Role ", "grapevine.lab.claims.ClaimScores$Side; ClaimRole ")
                .replace("grapevine.Judgement$Role;", "grapevine.lab.claims.ClaimRole;")
                .replace("grapevine.JudgementFile$", "grapevine.lab.claims.JudgementFile$")
                .replace("grapevine.SavedRuns$Whole;", "grapevine.lab.store.RunResult;")
                .replace("grapevine.SavedRuns$Failure;", "grapevine.lab.store.RunResult$Failure;")
                .replace("; Whole measured", "; RunResult measured")
                .replace("; Experiment experiment", "; Setup experiment")
                .replace("; Trial trial;", "; Object trial;");
    }

    private static String text(Class<?> type, RecordComponent component) {
        Added added = StoredComponents.added(type, component).orElse(null);
        return (added == null ? "" : "@Added(" + added.value() + ") ")
                + component.getType().getSimpleName() + " " + component.getName();
    }

    /** The roots of all formats, what their fields hold, and the records and enums that implement those types. */
    private static Set<JavaClass> stored() {
        Set<JavaClass> found = new HashSet<>();
        Deque<JavaClass> open = roots().collect(Collectors.toCollection(ArrayDeque::new));
        while (!open.isEmpty()) {
            JavaClass type = open.pop().getBaseComponentType();
            boolean ours = SHIPPED.contain(type.getName()) || type.isEquivalentTo(Supplier.class); // of a model
            if (!ours || !found.add(type)) continue;
            if (type.isInterface())
                type.getAllSubclasses().stream()
                        .filter(kind -> (kind.isRecord() || kind.isEnum()) && isAvailable(kind))
                        .forEach(open::add);
            else if (type.isRecord())
                type.getFields().stream()
                        .filter(field -> !field.getModifiers().contains(JavaModifier.STATIC))
                        .filter(field -> !isTransient(type, field.getName()))
                        .forEach(field -> open.addAll(field.getAllInvolvedRawTypes()));
        }
        return found;
    }

    /** The state of a run, records that are marked or serializable, and whatever a package that writes JSON reads back. */
    private static Stream<JavaClass> roots() {
        List<JavaCodeUnit> code =
                SHIPPED.stream().flatMap(type -> type.getCodeUnits().stream()).toList();
        Set<String> writers = code.stream()
                .filter(unit -> callsGson(unit, "toJson"))
                .map(unit -> unit.getOwner().getPackageName())
                .collect(Collectors.toSet());
        Stream<JavaClass> read = code.stream()
                .filter(unit -> writers.contains(unit.getOwner().getPackageName()) && callsGson(unit, "fromJson"))
                .flatMap(unit -> unit.getReferencedClassObjects().stream())
                .map(literal -> literal.getValue());
        Stream<JavaClass> records = SHIPPED.stream()
                .filter(JavaClass::isRecord)
                .filter(type -> type.isAnnotatedWith(Persistent.class)
                        || type.isAssignableTo(Serializable.class)
                        || type.isEquivalentTo(RunState.class));
        return Stream.concat(read, records);
    }

    private static boolean isTransient(JavaClass type, String name) {
        return Stream.of(type.reflect().getRecordComponents())
                .anyMatch(part -> part.getName().equals(name) && part.isAnnotationPresent(Transient.class));
    }

    private static boolean callsGson(JavaCodeUnit unit, String method) {
        return unit.getMethodCallsFromSelf().stream()
                .anyMatch(call -> call.getTargetOwner().isEquivalentTo(Gson.class)
                        && call.getName().startsWith(method));
    }

    /** Whether an experiment can be given one: a private type has to be returned by a method that is not private. */
    private static boolean isAvailable(JavaClass type) {
        return !type.getModifiers().contains(JavaModifier.PRIVATE)
                || type.getConstructorCallsToSelf().stream()
                        .map(call -> call.getOrigin())
                        .anyMatch(maker -> !maker.getModifiers().contains(JavaModifier.PRIVATE)
                                && type.isAssignableTo(maker.getRawReturnType().getName()));
    }

    private static boolean isApi(JavaClass type) {
        return type.getModifiers().contains(JavaModifier.PUBLIC)
                && type.getPackageName().matches("grapevine(\\.(?!base$|lab$)\\w+)?")
                && type.getEnclosingClass().map(StoredTypesTest::isApi).orElse(true);
    }

    private static boolean isMarked(JavaClass type) {
        return type.isAnnotatedWith(Persistent.class)
                || type.getEnclosingClass().filter(StoredTypesTest::isMarked).isPresent();
    }
}
