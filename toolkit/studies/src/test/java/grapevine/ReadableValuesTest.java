package grapevine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import grapevine.algorithms.Scaffold;
import grapevine.core.Batch;
import grapevine.core.Engines;
import grapevine.core.History;
import grapevine.core.Layout;
import grapevine.core.Measurement;
import grapevine.data.Dataset;
import grapevine.data.Samples;
import grapevine.metrics.Prediction;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.support.ReflectionSupport;

/** Every value that a cell can end in shows a short text, and no identity such as {@code [D@158c17a}. */
class ReadableValuesTest {
    private static final Pattern IDENTITY = Pattern.compile("@[0-9a-f]{4,}");
    private static final int LONGEST = 5000; // characters

    /** Records whose lists do not grow with the data or the rounds. */
    private static final Set<String> SHORT_LISTS = Set.of(
            "Absence",
            "Absence$Crash",
            "Absence$Cut",
            "Availability",
            "Availability$Crash",
            "Availability$Split",
            "HeatMap$Parameter",
            "Layout$Slice",
            "Lora",
            "Messages$Message",
            "SamplingProtocol$Outcome",
            "ScoreLedger$Entry",
            "Subject",
            "TextPolicy$Group",
            "Xquad$Paragraph");

    @Test
    void everyTypeThatCellsImportHasAReadableText() throws IOException {
        StringBuilder imports = new StringBuilder();
        for (String module : List.of("core", "pretrained", "studies"))
            imports.append(
                    Files.readString(Path.of("..", module, "src/main/resources/META-INF/grapevine/imports.jsh")));
        List<Class<?>> types = ReflectionSupport.findAllClassesInPackage(
                "grapevine",
                type -> isPublic(type)
                        && !type.getProtectionDomain().equals(getClass().getProtectionDomain()),
                name -> imports.indexOf("import " + name.replaceFirst("[^.]*$", "*;")) >= 0);
        assertTrue(types.stream()
                .map(ReadableValuesTest::name)
                .toList()
                .containsAll(List.of("Samples", "Lora", "CartPole")));
        assertEquals(
                List.of(),
                types.stream()
                        .filter(ReadableValuesTest::hasValues)
                        .flatMap(type -> fault(type).map(fault -> name(type) + " " + fault).stream())
                        .sorted()
                        .toList());
    }

    private record Numbers(Optional<double[]> rows) {}

    private record Rows(List<String> rows) {}

    @Test
    void theScanFindsIdentitiesAndLongLists() {
        assertEquals(Optional.of("shows the identity of its rows"), fault(Numbers.class));
        assertEquals(Optional.of("shows all its rows"), fault(Rows.class));
        assertEquals(Optional.of("shows its identity"), fault(ReadableValuesTest.class));
    }

    private static String name(Class<?> type) {
        return type.getName().replaceAll(".*\\.", "");
    }

    private static boolean isPublic(Class<?> type) {
        return type == null || (Modifier.isPublic(type.getModifiers()) && isPublic(type.getEnclosingClass()));
    }

    /** False for abstract types, and for classes of static methods alone. */
    private static boolean hasValues(Class<?> type) {
        return !Modifier.isAbstract(type.getModifiers())
                && Arrays.stream(type.getMethods())
                        .anyMatch(m -> m.getDeclaringClass() != Object.class && !Modifier.isStatic(m.getModifiers()));
    }

    /** What is wrong with the text that Java gives a class or a record. */
    private static Optional<String> fault(Class<?> type) {
        Method text = ReflectionSupport.findMethod(type, "toString").orElse(null);
        if (text == null || text.getDeclaringClass() == Object.class) return Optional.of("shows its identity");
        if (!type.isRecord() || !Modifier.isFinal(text.getModifiers())) return Optional.empty(); // written by hand
        boolean setting = Arrays.stream(type.getInterfaces()).anyMatch(ReadableValuesTest::isSetting);
        for (RecordComponent part : type.getRecordComponents()) {
            if (showsIdentity(part.getGenericType())) return Optional.of("shows the identity of its " + part.getName());
            boolean many = Collection.class.isAssignableFrom(part.getType()) || part.getType() == Map.class;
            if (many && !setting && !SHORT_LISTS.contains(name(type)))
                return Optional.of("shows all its " + part.getName());
        }
        return Optional.empty();
    }

    /** The values of the toolkit's interfaces are typed by users, and print as they were typed. States are computed. */
    private static boolean isSetting(Class<?> face) {
        return face.getName().startsWith("grapevine.") && !face.getSimpleName().equals("State");
    }

    private static boolean showsIdentity(Type type) {
        if (type instanceof ParameterizedType generic)
            return showsIdentity(generic.getRawType())
                    || Arrays.stream(generic.getActualTypeArguments()).anyMatch(ReadableValuesTest::showsIdentity);
        if (!(type instanceof Class<?> plain) || plain.isPrimitive()) return false;
        if (plain.isInterface()) return plain.getPackageName().equals("java.util.function");
        return plain.isArray()
                || fault(plain).filter(fault -> fault.contains("identity")).isPresent();
    }

    @Test
    void measurementsShowTheirMetrics() {
        Measurement row = new Measurement(50, 800, 163_000, 0.53, Map.of("accuracy", new double[] {0.5, 0.6, 0.9}));
        String text = "round 50: 800 messages, 163,000 bytes, 0.53 s\n  accuracy 0.6667 (mean of 3, from 0.5 to 0.9)";
        assertEquals(text, row.toString());
        assertEquals("History with 2 measurements, the last after " + text, new History(List.of(row, row)).toString());
        assertEquals(
                "3 examples with 2 features and 2 different labels",
                new Samples(new float[6], new int[] {0, 1, 1}).toString());
    }

    @Test
    void largeValuesHaveShortTexts() {
        int n = 5000;
        int[] each = IntStream.range(0, n).toArray();
        List<String> names = Arrays.stream(each).mapToObj(i -> "name " + i).toList();
        Samples samples = new Samples(new float[n], each).of(each);
        Measurement row = new Measurement(1, 0, 0, 0, Map.of("accuracy", new double[n]));
        Prediction prediction =
                Prediction.of(1, s -> Collections.nCopies(n, new float[] {1, 0}).toArray(float[][]::new), new int[n]);
        List<Object> values = new ArrayList<>(List.of(
                samples,
                new Dataset("classes", List.of(1), names, samples, samples),
                new Dataset(
                                "clients",
                                List.of(1),
                                names.subList(0, 2),
                                samples.labelled(new int[n]),
                                samples.labelled(new int[n]))
                        .clients(names),
                new History(Collections.nCopies(n, row)),
                prediction,
                prediction.reliability(n),
                new Batch(new int[n][32], 0),
                new Layout(Collections.nCopies(n, Layout.flat(1).slices().get(0)))));
        try (Run run = Experiment.ring(3).consensusOnly().run(1)) {
            run.measure(snapshot -> {
                values.add(snapshot); // to be shown after its arrays are freed
                return Map.of();
            });
        }
        values.forEach(ReadableValuesTest::assertReadable);
    }

    @Test
    void statesShowTheShapesOfTheirArrays() {
        for (String engine : List.of("Java", Engines.standard())) {
            Scaffold.State state;
            try (NDManager manager = Engines.manager(engine)) {
                NDArray X = manager.ones(new Shape(50, 2000));
                state = new Scaffold().init(X);
                assertReadable(state);
                assertTrue(state.toString().contains("(50, 2000)"), state.toString());
            }
            assertReadable(state); // once they are freed
        }
    }

    private static void assertReadable(Object value) {
        String text = value.toString(), type = value.getClass().getSimpleName();
        assertTrue(text.length() <= LONGEST, type + " shows " + text.length() + " characters");
        assertFalse(IDENTITY.matcher(text).find(), text);
    }
}
