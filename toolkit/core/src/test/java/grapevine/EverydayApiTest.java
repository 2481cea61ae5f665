package grapevine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import grapevine.fixtures.NotebookCells;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page of the everyday API, Tab's short lists and the classes agree. */
class EverydayApiTest {
    private static final Path PAGE = Path.of("../../docs/reference/everyday-api.md");
    private static final Path LIST = Path.of("src/main/resources/META-INF/grapevine/everyday.txt");
    private static final String EXPLAINED = "(?m)^- `((\\w+)\\.(\\w+)\\([^`]*)`";

    /** What stands before the dot on the page, and before the method in the list. */
    private static final Map<String, String> RECEIVERS = Map.of(
            "Experiment", "grapevine.Experiment.",
            "experiment", "grapevine.Experiment#",
            "run", "grapevine.Run#",
            "comparison", "grapevine.Comparison#");

    private static Stream<MatchResult> onThePage(String pattern) throws IOException {
        return Pattern.compile(pattern).matcher(Files.readString(PAGE)).results();
    }

    private static List<String> explained() throws IOException {
        return onThePage(EXPLAINED)
                .map(call -> RECEIVERS.get(call.group(2)) + call.group(3))
                .sorted()
                .toList();
    }

    @Test
    void theListOfHiddenNamesHasOnlyTypesAndPackagesThatExist() throws IOException {
        List<String> unknown = Files.readAllLines(LIST.resolveSibling("hidden.txt")).stream()
                .filter(name -> !name.isEmpty() && !name.startsWith("#"))
                .filter(name -> Stream.of("src/main/java/", "../spark/src/main/java/")
                        .map(sources -> sources + name.replace('.', '/'))
                        .noneMatch(path -> Files.isDirectory(Path.of(path)) || Files.exists(Path.of(path + ".java"))))
                .toList();
        assertEquals(List.of(), unknown);
    }

    @Test
    void thePageExplainsExactlyWhatTabOffersFirst() throws IOException {
        assertEquals(
                Files.readAllLines(LIST).stream()
                        .filter(line -> !line.isBlank() && !line.startsWith("#"))
                        .sorted()
                        .toList(),
                explained());
    }

    @Test
    void thePageNamesEachOtherCallOnce() throws IOException {
        Stream<String> others = onThePage("(?m)^\\|.*\\| `(\\w+)` \\| `(.*)` \\|$")
                .flatMap(row -> Stream.of(row.group(2).split("`, `")).map(name -> RECEIVERS.get(row.group(1)) + name));
        assertEquals(
                List.copyOf(calls()),
                Stream.concat(explained().stream(), others).sorted().toList());
    }

    /** What Tab offers once a letter is typed, without the methods of every object. */
    private static Set<String> calls() {
        Set<String> ofObject =
                Stream.of(Object.class.getMethods()).map(Method::getName).collect(Collectors.toSet());
        return Stream.of(Experiment.class, Run.class, Comparison.class)
                .flatMap(type -> Stream.of(type.getMethods())
                        .filter(method -> !method.isSynthetic())
                        .filter(method -> !ofObject.contains(method.getName()))
                        .map(method -> type.getName()
                                + (Modifier.isStatic(method.getModifiers()) ? "." : "#")
                                + method.getName()))
                .filter(call -> RECEIVERS.values().stream().anyMatch(call::startsWith))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Tag("long")
    @Test
    void theExampleAndEveryExplainedCallRun(@TempDir Path folder) throws IOException {
        List<String> code = Stream.concat(
                        onThePage("(?s)```java\n(.*?)```").map(block -> block.group(1)),
                        onThePage(EXPLAINED).map(call -> call.group(1) + ";"))
                .map(cell -> cell.replaceFirst("^experiment(?=\\.(task|consensusOnly)\\()", "Experiment.ring(8)"))
                .toList();
        try (NotebookCells cells = new NotebookCells()) {
            for (String cell : code)
                cells.run(cell.replace("ring.run", folder.resolve("ring.run").toString())
                        .replaceAll("run\\(\\d+\\)", "run(2)"));
        }
    }
}
