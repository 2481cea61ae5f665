package grapevine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import jdk.jshell.DeclarationSnippet;
import jdk.jshell.ImportSnippet;
import jdk.jshell.JShell;
import jdk.jshell.Snippet;
import jdk.jshell.SnippetEvent;
import jdk.jshell.SourceCodeAnalysis.CompletionInfo;
import jdk.jshell.execution.DirectExecutionControl;
import jdk.jshell.spi.ExecutionControl;
import jdk.jshell.spi.ExecutionControlProvider;
import jdk.jshell.spi.ExecutionEnv;

/** Compiles the cells of pages and notebooks, with the imports that the kernel gives them. It runs nothing. */
final class CellCompiler implements AutoCloseable {
    /** What the kernel adds, whose classes this module does not have. */
    private static final String KERNEL =
            "import java.io.*; import java.util.*; String display(Object value) { return null; }";

    /** Pages share a shell, since each import takes as long as a line. But even dropped snippets slow a shell down. */
    private static final int MOST_SNIPPETS = 150;

    private final List<String> startup = new ArrayList<>(List.of(KERNEL));
    private JShell shell;
    private List<String> imported;

    CellCompiler() throws IOException {
        for (String module : List.of("core", "pretrained", "studies", "peers"))
            startup.add(Files.readString(Path.of("..", module, "src/main/resources/META-INF/grapevine/imports.jsh")));
        start();
    }

    private void start() {
        shell = JShell.builder().executionEngine(new CompileOnly(), Map.of()).build();
        assertEquals(List.of(), compile(startup));
        imported = shell.imports().map(ImportSnippet::fullname).toList();
    }

    /** The blocks of Java in a page. */
    static List<String> cellsOf(String markdown) {
        return Pattern.compile("(?s)```java\n(.*?)```")
                .matcher(markdown)
                .results()
                .map(block -> block.group(1))
                .filter(block -> !block.contains("interact(")) // they need the kernel: controls.py runs them
                .toList();
    }

    /** Most pages also compile as one block, which is quicker than statement by statement. */
    List<String> errors(List<String> cells) {
        return errorsCellByCell(List.of("{" + String.join("\n", cells) + "}")).isEmpty()
                ? List.of()
                : errorsCellByCell(cells);
    }

    @Override
    public void close() {
        shell.close();
    }

    /** Compiles the cells, and then drops what they declared and imported. */
    List<String> errorsCellByCell(List<String> cells) {
        if (shell.snippets().count() > MOST_SNIPPETS) {
            shell.close();
            start();
        }
        long before = shell.snippets().count();
        List<String> errors = compile(cells);
        List<Snippet> added = new ArrayList<>(shell.snippets().skip(before).toList());
        Collections.reverse(added);
        for (Snippet snippet : added) // an import that is repeated has replaced the first one
        if (!(snippet instanceof ImportSnippet again && imported.contains(again.fullname()))) shell.drop(snippet);
        return errors;
    }

    /** A method or a type may use a name that a later cell declares. */
    private List<String> compile(List<String> cells) {
        List<String> errors = new ArrayList<>();
        Map<Snippet, String> invalid = new LinkedHashMap<>();
        for (String cell : cells)
            for (String rest = cell.replaceAll("(?m)^%.*", ""); !rest.isBlank(); ) {
                CompletionInfo next = shell.sourceCodeAnalysis().analyzeCompletion(rest);
                if (next.source() == null) {
                    errors.add("unfinished: " + rest);
                    break;
                }
                for (SnippetEvent event : shell.eval(next.source()))
                    if (event.status() == Snippet.Status.VALID) invalid.remove(event.snippet());
                    else if (event.causeSnippet() == null) invalid.put(event.snippet(), describe(event.snippet()));
                rest = next.remaining();
            }
        errors.addAll(invalid.values());
        return errors;
    }

    private String describe(Snippet snippet) {
        Stream<String> unknown = snippet instanceof DeclarationSnippet declared
                ? shell.unresolvedDependencies(declared)
                : Stream.empty();
        Stream<String> problems = shell.diagnostics(snippet).map(problem -> problem.getMessage(Locale.ROOT));
        return snippet.source()
                + Stream.concat(problems, unknown.map(name -> "unknown " + name))
                        .toList();
    }

    /** Runs nothing, so a page may name files, downloads and clusters that are not there. */
    private static final class CompileOnly implements ExecutionControlProvider {
        @Override
        public String name() {
            return "compileOnly";
        }

        @Override
        public ExecutionControl generate(ExecutionEnv environment, Map<String, String> parameters) {
            return new DirectExecutionControl() {
                @Override
                protected String invoke(Method snippet) {
                    return "";
                }
            };
        }
    }
}
