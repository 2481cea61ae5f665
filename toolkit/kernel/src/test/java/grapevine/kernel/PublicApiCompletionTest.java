package grapevine.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import grapevine.kernel.internal.docs.LibraryApi;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.dflib.jjava.jupyter.kernel.display.mime.MIMEType;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tab and Shift+Tab against reflection, on the toolkit's public types. */
@Tag("slow")
class PublicApiCompletionTest {
    private static final Path TOOLKIT = Path.of("..").toAbsolutePath().normalize();
    private static final TestNotebook notebook = new TestNotebook();
    private static final Assistant assistant = new Assistant(notebook.evaluator);
    private static final List<Class<?>> types = new ArrayList<>();

    @BeforeAll
    static void start() throws IOException {
        Path core = TOOLKIT.resolve("core/target");
        assumeTrue(Files.exists(core.resolve("lib")), "it needs the jars that ./lab builds");
        List<String> names = new ArrayList<>();
        for (String module : List.of("core", "pretrained", "studies", "peers")) {
            Path classes = TOOLKIT.resolve(module + "/target/classes"), lib = classes.resolveSibling("lib");
            if (Files.exists(lib)) notebook.value("%classpath " + lib + "/*.jar");
            if (!Files.exists(classes)) continue;
            notebook.value("%classpath " + classes);
            try (Stream<Path> files = Files.walk(classes)) {
                files.map(file -> classes.relativize(file).toString())
                        .filter(name -> name.endsWith(".class")
                                && name.matches("grapevine.(?!base.|lab.)(\\w+[/\\\\])?[\\w$]+\\.class"))
                        .forEach(name -> names.add(name.replace(".class", "").replaceAll("[/\\\\]", ".")));
            }
        }
        notebook.value(Files.readString(core.resolve("classes").resolve(Startup.IMPORTS)));
        LibraryApi api = notebook.evaluator.types().api();
        names.stream()
                .sorted()
                .flatMap(name -> api.load(name).stream())
                .filter(type -> api.offers(type) && isReachable(type))
                .forEach(types::add);
    }

    private static boolean isReachable(Class<?> type) {
        return type == null || (Modifier.isPublic(type.getModifiers()) && isReachable(type.getEnclosingClass()));
    }

    private static Stream<Class<?>> lineage(Class<?> type) {
        return Stream.concat(
                Stream.of(type),
                Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                        .flatMap(PublicApiCompletionTest::lineage));
    }

    private static Set<Class<?>> hiddenAncestors(Class<?> type) {
        return lineage(type).filter(one -> !isReachable(one)).collect(Collectors.toSet());
    }

    private static Set<String> names(Class<?> type, boolean statics) {
        return lineage(type)
                .flatMap(one -> Stream.of(one.getDeclaredMethods()))
                .filter(method -> Modifier.isPublic(method.getModifiers()) && !method.isSynthetic())
                .filter(method -> Modifier.isStatic(method.getModifiers()) == statics)
                .map(Method::getName)
                .filter(name -> Stream.of(type.getMethods())
                        .anyMatch(method -> method.getName().equals(name)
                                && Modifier.isStatic(method.getModifiers()) == statics
                                && !method.isAnnotationPresent(Deprecated.class)))
                .filter(name -> Stream.of(Object.class.getMethods())
                        .noneMatch(method -> method.getName().equals(name)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static List<String> offered(String code) {
        return assistant.complete(code, code.length()).texts().stream()
                .map(text -> text.replaceFirst("\\(.*", ""))
                .toList();
    }

    private static String explained(String code) {
        return assistant
                .inspect(code, code.length(), false)
                .map(data -> (String) data.getData(MIMEType.TEXT_PLAIN))
                .orElse("");
    }

    /** The calls that Tab does not offer by their second letter, or that Shift+Tab does not explain. */
    private static List<String> unknown(Class<?> type, boolean statics) {
        String start =
                statics ? type.getCanonicalName() + "." : "void f(" + type.getCanonicalName() + " value) { value.";
        Set<String> names = names(type, statics), offered = new HashSet<>();
        List<String> unknown = new ArrayList<>();
        if (!names.isEmpty()) offered.addAll(offered(start));
        for (String name : names) {
            if (!offered.contains(name)) offered.addAll(offered(start + name.substring(0, Math.min(2, name.length()))));
            if (!offered.contains(name)) unknown.add("Tab: " + type.getSimpleName() + "." + name);
            if (!explained(start + name).contains(name + "("))
                unknown.add("Shift+Tab: " + type.getSimpleName() + "." + name);
        }
        return unknown;
    }

    @Test
    void whatIsInheritedFromATypeThatIsNotPublicIsKnown() {
        Set<Class<?>> tried = new HashSet<>();
        List<Class<?>> heirs = types.stream()
                .filter(type -> tried.addAll(hiddenAncestors(type)))
                .toList();
        assertTrue(heirs.stream().anyMatch(type -> type.getSimpleName().equals("Client")), heirs.toString());
        assertEquals(
                List.of(),
                heirs.stream().flatMap(type -> unknown(type, false).stream()).toList());
    }

    static List<Class<?>> types() {
        assertTrue(types.size() > 400, types.size() + " types");
        return types;
    }

    @ParameterizedTest
    @MethodSource("types")
    @Tag("long")
    void everyCallOfThePublicApiIsKnown(Class<?> type) {
        assertEquals(
                List.of(),
                Stream.concat(unknown(type, false).stream(), unknown(type, true).stream())
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "record A() implements ClientAlgorithm { public void round(Federation all) { all.clients(me -> me.",
                "public record A(double x) implements ClientAlgorithm {\n public void round(Federation all) {\n"
                        + "all.server(s -> { // it's (\n for (int i = 0; i < s.",
                "ClientAlgorithm a = all -> all.clients(me -> { if (me.id() > 0) me.sendTo(0, \"(\", me.",
                "void f(List<Client> all) { all.get(0)\n    ."
            })
    void aClientsCallsAreKnownInUnfinishedCode(String start) {
        assertTrue(offered(start).containsAll(List.of("model", "inbox", "memory")), offered(start)::toString);
        assertEquals(List.of("model"), offered(start + "mo"));
        assertTrue(explained(start + "model").contains(".model(String name)"), explained(start + "model"));
        assertTrue(explained(start + "inbox(").contains("inbox(String name)"), explained(start + "inbox("));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "Sweep.of(Experiment.ring(4)).vary(\"alpha\", "})
    void aMethodReferenceKnowsTheCallsOfAValue(String start) {
        assertEquals(offered("Experiment.ring(4)."), offered(start + "Experiment::"));
        String typed = start + "Experiment::di";
        List<String> texts = assistant.complete(typed, typed.length()).texts();
        assertTrue(texts.contains("dirichlet"), texts::toString);
        assertEquals(List.of("ring"), offered("java.util.function.IntFunction<Experiment> f = Experiment::rin"));
        for (String sign : List.of("::", ".")) {
            String said = explained(start + "Experiment" + sign + "dirichlet");
            assertTrue(said.contains("dirichlet(double") && !said.contains("vary("), said);
        }
        assertTrue(explained(start + "Experiment::ring").contains("ring(int"));
    }

    @Test
    void theExperimentInAFactorsLambdaOffersWhatAnyExperimentDoes() {
        for (String prefix : List.of("", "b"))
            assertEquals(
                    Set.copyOf(offered("Experiment.ring(4)." + prefix)),
                    Set.copyOf(offered("Sweep.of(Experiment.ring(4)).vary(\"a\", (e, q) -> e." + prefix)));
    }

    @Test
    void theJdksOwnHiddenTypesAreKnownToo() {
        assertEquals(List.of("length"), offered("new StringBuilder().len"));
        assertFalse(offered("StringBuilder.").contains("length"));
    }
}
