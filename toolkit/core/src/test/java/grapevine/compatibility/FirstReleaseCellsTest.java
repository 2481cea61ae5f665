package grapevine.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;

import grapevine.fixtures.NotebookCells;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import jdk.jshell.JShell;
import jdk.jshell.Snippet;
import jdk.jshell.SnippetEvent;
import jdk.jshell.execution.DirectExecutionControl;
import jdk.jshell.spi.ExecutionControl;
import jdk.jshell.spi.ExecutionControlProvider;
import jdk.jshell.spi.ExecutionEnv;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The README and the notebooks of release 42a593e. */
@Tag("slow")
class FirstReleaseCellsTest {
    private static List<String> cells(String name) throws IOException {
        return List.of(FirstRelease.read(name + ".jsh").split("// %%\n", -1));
    }

    @Test
    void theReadmeCompiles() throws IOException {
        everyCellCompiles("readme");
    }

    @ParameterizedTest
    @ValueSource(strings = {"performance", "nonlinear-gossip", "kl-barycentric-consensus", "async-gossip-langevin"})
    @Tag("long")
    void everyCellCompiles(String name) throws IOException {
        try (JShell shell = JShell.builder()
                .executionEngine(new CompileOnly(), Map.of())
                .compilerOptions("-proc:none")
                .build()) {
            shell.addToClasspath(System.getProperty("java.class.path"));
            compile(shell, FirstRelease.imports() + "void display(Object value) {}");
            for (String cell : cells(name)) compile(shell, cell);
        }
    }

    private static void compile(JShell shell, String cell) {
        for (String rest = cell; !rest.isBlank(); ) {
            var next = shell.sourceCodeAnalysis().analyzeCompletion(rest);
            for (SnippetEvent event : shell.eval(next.source()))
                if (event.causeSnippet() == null)
                    assertEquals(
                            Snippet.Status.VALID,
                            event.status(),
                            () -> next.source()
                                    + shell.diagnostics(event.snippet())
                                            .map(problem -> problem.getMessage(Locale.ROOT))
                                            .toList());
            rest = next.remaining();
        }
    }

    @Test
    void theQuickStartRunsWithFewerRoundsOnDrawnDigits() throws IOException {
        runQuickStart(
                cell -> cell.replaceAll("run\\(\\d+\\)", "run(1)").replace("? \"mnist\"", "? \"digits\""),
                "run.history().last().round() == 3");
    }

    @Test
    @Tag("long")
    void theQuickStartRunsAsItStands() throws IOException {
        runQuickStart(cell -> cell, "run.history().last().round() == 130 && run.accuracy() > 0.5");
    }

    private static void runQuickStart(UnaryOperator<String> change, String expected) throws IOException {
        try (NotebookCells notebook = new NotebookCells()) {
            notebook.run("import java.util.*;");
            for (String cell : cells("quickstart")) notebook.run(change.apply(cell));
            notebook.run("if (!(" + expected
                    + " && Arrays.deepEquals(resumed.models(), run.models()))) throw new AssertionError(run);");
        }
    }

    /** Loads the classes of snippets and runs none. */
    private static final class CompileOnly extends DirectExecutionControl implements ExecutionControlProvider {
        @Override
        public String name() {
            return "compileOnly";
        }

        @Override
        public ExecutionControl generate(ExecutionEnv environment, Map<String, String> parameters) {
            return this;
        }

        @Override
        public String invoke(String className, String methodName) {
            return "";
        }
    }
}
