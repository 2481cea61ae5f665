package grapevine.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.source.tree.BlockTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every character of a cell is run or reported. In generated cells, each # is replaced by a number. */
class WholeCellTest {
    private static final int SCALE = "yes".equals(System.getenv("LAB_LONG")) ? 10 : 1;
    private static final String RULE =
            "interface Rule { double at(int t); public default double first() { return at(0); } }";

    /** What may stand in a method. */
    private static final List<String> STATEMENTS = List.of(
            "double a# = 0.5;",
            "int a# = 1, b#[] = {2, 3}, c#;",
            "int[] a# = {new Object() { interface I { public default void f() {} } }.hashCode()}, b# = {};",
            "final var a# = new Object() { interface I { public default void f() {} } };",
            "@SuppressWarnings({\"a\", \"b\"}) Map<String, List<int[]>> a# = new HashMap<>();",
            "String a# = \"; } /* \\\" //\" + '}' + '\\'';",
            "String a# = \"\"\"\n  }; \" /*\n%time \\\"\"\" // x\n  \"\"\";",
            "IntFunction<int[]> a# = int[]::new;",
            "Class<?> a# = void.class;",
            "Runnable a# = () -> { synchronized (\"\") { counted(1); } };",
            "int a# = switch (n) { case 1, 2 -> 3; default -> { yield 4; } };",
            "boolean a# = (Object) n instanceof final Integer i && i > 0;",
            "int größe# = 7\n  % 4;",
            "interface A# { public default int f() { return 1; } }",
            "interface A# { @Deprecated default int f() { return 1; } }",
            "record A#<T extends Number & Comparable<T>>(T... x) { public A# {} }",
            "enum A# { X { }, Y, ; }",
            "abstract class A# { abstract void f(); static {} }",
            "synchronized (\"\") { n++; }",
            "outer: for (;;) { break outer; }",
            "if (n > 0) inner: { n++; } else n--;",
            "if (n > 0) n++; /* or\n%time */ else if (n < 0) { n--; } else ;",
            "do n++; while (n < 0);",
            "try { n++; } catch (Error | RuntimeException e) { } finally { n--; }",
            "switch (n) { case 1: n++; default: }",
            "switch (n) { case 1 -> n++; default -> { } }",
            "assert n == n : \"never\";",
            "{ int local = 1; }",
            "++n;",
            "(\"\" + n).length();",
            "List.<String>of().size();",
            "int.class.getName();",
            "new Object() { void f() {} }.f();");

    /** What may stand only in a class. */
    private static final List<String> MEMBERS = List.of(
            "static <T extends Comparable<? super T>> T f#(T x) throws Exception { return x; }",
            "<T> void f#() { interface I { public default void f() {} } }",
            "int f#() { interface I { public default void f() {} } return 1; }",
            "void f#() {}",
            "private static final long a# = 1L, b# = 2;",
            "@interface A# { int[] value() default {1}; }",
            "sealed interface A# { non-sealed interface B extends A# { public default void f() {} } }",
            "@FunctionalInterface public interface A# { void g(); public default void f() {} }");

    private static final List<String> GAPS =
            List.of("", " ", "\n", "\r\n", "\t\f", " // }; \"\n", " // old\r", "/* ; { */", "\n/** ' */\n", "/*/ */");
    private static final List<String> TYPOS =
            List.of("/*", "*/", "\"", "'", "\"\"\"", "{", "}", "(", ")", "#", ",", "\\", " else ", "\032");

    private final TestNotebook notebook = new TestNotebook();

    private static String any(List<String> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static String cell(List<String> snippets, int size, Random random) {
        StringBuilder cell = new StringBuilder();
        for (int k = 0; k < size; k++)
            cell.append(any(snippets, random).replace("#", "" + random.nextInt(1_000_000)))
                    .append(any(GAPS, random));
        return cell.toString();
    }

    private List<String> pieces(String cell) {
        Pieces pieces = notebook.evaluator.pieces();
        return Stream.iterate(
                        pieces.next("", cell, 0),
                        Optional::isPresent,
                        last -> pieces.next("", cell, last.orElseThrow().end()))
                .map(piece -> piece.orElseThrow().source())
                .toList();
    }

    /** The statements or members as the compiler prints them; the code must have no syntax error. */
    private static List<String> parsed(String code, boolean statements) throws IOException {
        JavaFileObject source = new SimpleJavaFileObject(URI.create("test:/C.java"), JavaFileObject.Kind.SOURCE) {
            @Override
            public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                return "class C {" + (statements ? "{" + code + "\n}" : code) + "\n}";
            }
        };
        DiagnosticCollector<JavaFileObject> problems = new DiagnosticCollector<>();
        JavacTask task = (JavacTask) ToolProvider.getSystemJavaCompiler()
                .getTask(null, null, problems, List.of("-proc:none"), null, List.of(source));
        CompilationUnitTree file = task.parse().iterator().next();
        assertEquals(List.of(), problems.getDiagnostics(), code);
        List<? extends Tree> trees = ((ClassTree) file.getTypeDecls().get(0)).getMembers();
        if (statements) trees = ((BlockTree) trees.get(0)).getStatements();
        return trees.stream().map(Tree::toString).toList();
    }

    @Test
    @Tag("slow")
    void thePiecesOfAGeneratedCellAreWhatTheCompilerParses() throws IOException {
        Random random = new Random(0);
        for (int trial = 0; trial < (TestKernels.LONG ? 1000 : 40); trial++) {
            boolean statements = trial % 4 > 0;
            String cell = cell(statements ? STATEMENTS : MEMBERS, 5, random);
            List<String> pieces = pieces(cell), trees = new ArrayList<>();
            assertEquals(5, pieces.size(), cell);
            for (String piece : pieces) trees.addAll(parsed(piece, statements));
            assertEquals(parsed(cell, statements), trees, cell);
        }
    }

    @Test
    @Tag("slow")
    void whatFollowsAnySnippetIsDeclared() {
        notebook.value("int n = 0;");
        List<String> onlyInCells = List.of(
                "import java.time.*;",
                "1 + new Object() { " + RULE + " }.hashCode();",
                "static var a# = new Object() { " + RULE + " };",
                "interface A# { // C:\\users\n public default void f() {} }");
        int k = 0;
        for (List<String> snippets : List.of(STATEMENTS, MEMBERS, onlyInCells))
            for (String snippet : snippets) {
                notebook.value(snippet.replace("#", "" + ++k) + "\nint last = " + k + ";");
                assertEquals(k, notebook.evaluator.value("last"), snippet);
            }
    }

    @Test
    @Tag("slow")
    void aGeneratedCellWithATypoFailsOrRunsToItsEnd() {
        notebook.value("int n = 0;");
        Random random = new Random(1);
        for (int trial = 0; trial < 30 * SCALE; trial++) {
            StringBuilder cell = new StringBuilder(cell(trial % 4 > 0 ? STATEMENTS : MEMBERS, 2, random));
            cell.insert(random.nextInt(cell.length() + 1), any(TYPOS, random));
            if (notebook.run(cell + "\n;int last = " + trial + ";").isEmpty())
                assertEquals(trial, notebook.evaluator.value("last"), cell.toString());
        }
    }

    @Test
    void aTypoThatCrashesTheCompilerIsACompileErrorInItsLine() {
        String said = notebook.failure("int n = 7;\nabstract cla)ss A { abstract void f(); static {} }\n;int last = 1;")
                .plain();
        assertEquals("Compile error in cell 1, line 2", said.lines().findFirst().orElseThrow(), said);
        assertEquals(8, notebook.value("n + 1"));
    }

    @Test
    void aVariableWhoseTypeIsAnIntersectionOfManyCanBeUsed() {
        assertEquals(
                "2 2.5 a 7",
                notebook.value(
                        """
                        int size(Map<String, ?> row) { return row.size(); }
                        var row = Map.of("weight", 170, "variety", "Elstar");
                        var numbers = List.of(1, 2.5);
                        var either = numbers.isEmpty() ? 1 : "a";
                        interface Rule<T> { int rate(); }
                        interface Trait {}
                        record One(int rate) implements Trait, Rule<One> {}
                        record Other(int rate) implements Trait, Rule<Other> {}
                        var rules = List.of(new One(3), new Other(4));
                        int sum = 0;
                        for (var rule : rules) sum += rule.rate();
                        size(row) + " " + numbers.get(1).doubleValue() + " " + String.valueOf(either) + " " + sum"""));
    }

    @Test
    void codeFromAStrayBraceOnIsOnePiece() {
        assertEquals(List.of(RULE, "}} int a = 1;"), pieces(RULE + "}} int a = 1;"));
    }

    @Test
    void aPublicDefaultMethodEndsWithItsInterface() {
        assertEquals(
                List.of(RULE, "double rate = 0.5;\n", "%lsmagic", RULE, "rate"),
                pieces(RULE + "\ndouble rate = 0.5;\n%lsmagic\n" + RULE + "rate"));
        assertEquals(Pieces.State.COMPLETE, notebook.evaluator.pieces().state(RULE));
        assertEquals(Pieces.State.INCOMPLETE, notebook.evaluator.pieces().state(RULE + " try { }"));
    }

    @Test
    @Tag("slow")
    void anUnclosedCommentIsReportedAfterTheCodeBeforeItHasRun() {
        for (String before : List.of("", "import java.time.*; int a = 1; int b = 2;", "counted(1)")) {
            String error = notebook.failure(before + "\n/* a note\nint c = 3;").plain();
            assertTrue(error.contains("line 2") && error.contains("unclosed comment"), error);
        }
        assertEquals("2/*", notebook.value("b + \"/*\" // /*"));
    }

    @Test
    @Tag("slow")
    void codeAfterAnEndOfFileCharacterIsReported() {
        for (String before : List.of("int a = 1 ", "int a = 1;", "counted(1) ", RULE))
            assertEquals(
                    "CompileError",
                    notebook.failure(before + "\032; int b = 2;").name());
    }

    @Test
    @Tag("slow")
    void textThatAMagicDoesNotUseIsRefused() {
        assertEquals(
                "%%time needs nothing else on its line, got int a = 1;; move that to the next line",
                notebook.failure("%%time int a = 1;\nint b = 2;").message());
        assertEquals("", warnings(() -> notebook.value("int b = 2;", "%%time // a comment\nb++;", "%time b++;")));
    }

    @Test
    @Tag("slow")
    void aUnicodeEscapeThatEndsACommentIsReportedOnce() {
        notebook.value("int n = 0;");
        for (String comment : List.of(
                "// \\u000a n++;",
                "// \\\\\\uu000D n++;",
                "/* \\u002a/ n++; /* */",
                "/* *\\u002F n++; // */",
                "/* \\u002A\\u002f n++;"))
            for (String cell :
                    List.of("\n#", "\n#\nn--;", "n = '\"';\nn--; #", "\nn #", "%%time\n#\nn--;", "\n#\n%time n--;")) {
                String code = cell.replace("#", comment), told = warnings(() -> notebook.run(code));
                assertEquals(
                        1,
                        told.lines()
                                .filter(line -> line.contains("line 2: a Unicode escape ends"))
                                .count(),
                        code + told);
            }
        assertEquals(
                "",
                warnings(() -> notebook.value(
                        "// \\\\u000a \\u002a/ C:\\users",
                        "/* \\u000a */ /*\\u002f */",
                        "var s = \"/* \\u002a/\";",
                        "s = \"\"\"\n// \\u000a\"\"\";")));
    }

    private static String warnings(Runnable cells) {
        PrintStream before = System.err;
        ByteArrayOutputStream told = new ByteArrayOutputStream();
        System.setErr(new PrintStream(told, true, StandardCharsets.UTF_8));
        try {
            cells.run();
        } finally {
            System.setErr(before);
        }
        return told.toString(StandardCharsets.UTF_8).strip();
    }

    @Test
    @Tag("slow")
    void aLoadedTextBlockKeepsALineThatLooksLikeAPackage(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("a.jsh"), "var s = \"\"\"\npackage a;\n\"\"\";");
        assertEquals("package a;\n", notebook.value("%load \"" + file + '"', "s"));
    }
}
