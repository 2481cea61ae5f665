package grapevine.kernel.internal.jshell;

import com.sun.source.tree.BlockTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/**
 * Asks the compiler's parser where a snippet ends. JShell judges that by the tokens alone, and gives up on some valid
 * Java. If it is then handed several snippets, it declares only the first and says nothing of the others.
 */
public final class SnippetParser {

    /** The errors that put a tree's end in doubt. Others are left to JShell, which allows more, such as {@code 1 + 1;}. */
    private static final Pattern SYNTAX_ERROR =
            Pattern.compile("compiler\\.err\\.(expected|illegal\\.(start|char)|premature|unclosed).*");

    private static final Pattern OPEN_COMMENT = Pattern.compile("compiler\\.err\\.unclosed\\.comment");

    /** What a snippet can be, with the text that precedes it in a source file. */
    private enum Form {
        STATEMENT("class Cell$ {{\n"),
        MEMBER("class Cell$ {\n"),
        IMPORT("");

        final String before;

        Form(String before) {
            this.before = before;
        }

        List<? extends Tree> trees(CompilationUnitTree file) {
            return switch (this) {
                case STATEMENT -> ((BlockTree) MEMBER.trees(file).get(0)).getStatements();
                case MEMBER -> members(file.getTypeDecls().get(0));
                case IMPORT -> file.getImports();
            };
        }

        /** After a stray brace, newer compilers put a class of their own around the whole file. */
        private static List<? extends Tree> members(Tree first) {
            ClassTree type = (ClassTree) first;
            return type.getSimpleName().contentEquals("Cell$")
                    ? type.getMembers()
                    : members(type.getMembers().get(0));
        }
    }

    /** Offsets in the code: where its trees end, and where the first error of some kind is. */
    private record Outline(List<Integer> ends, OptionalInt error) {}

    private SnippetParser() {}

    /** Where the first statement, declaration or import ends; empty if it is unfinished or has a syntax error. */
    public static OptionalInt firstEnd(String code) {
        if (!code.contains(";") && !code.contains("}")) return OptionalInt.empty();
        return Arrays.stream(Form.values())
                .flatMapToInt(form -> firstEnd(code, parse(code, form, SYNTAX_ERROR)).stream())
                .findFirst();
    }

    private static OptionalInt firstEnd(String code, Outline outline) {
        return outline.ends().stream()
                .mapToInt(end -> end)
                .dropWhile(end -> code.startsWith(",", end - 1)) // int a, b; has a tree for each variable
                .limit(1)
                .filter(end -> code.startsWith(";", end - 1) || code.startsWith("}", end - 1))
                .filter(end -> end <= outline.error().orElse(end))
                .findFirst();
    }

    /** Where a comment begins that is never closed, which JShell accepts. */
    public static OptionalInt openComment(String code) {
        int last = code.lastIndexOf("/*");
        if (last < 0 || code.indexOf("*/", last + 2) >= 0) return OptionalInt.empty();
        return parse(code, Form.STATEMENT, OPEN_COMMENT).error();
    }

    private static Outline parse(String code, Form form, Pattern errors) {
        JavaFileObject source =
                SimpleJavaFileObject.forSource(URI.create("cells:/Cell.java"), form.before + code + "\n;}}");
        JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
        DiagnosticCollector<JavaFileObject> problems = new DiagnosticCollector<>();
        try (JavaFileManager files = javac.getStandardFileManager(null, null, null)) {
            JavacTask task = (JavacTask)
                    javac.getTask(Writer.nullWriter(), files, problems, List.of("-proc:none"), null, List.of(source));
            CompilationUnitTree file = task.parse().iterator().next();
            SourcePositions positions = Trees.instance(task).getSourcePositions();
            return new Outline(
                    form.trees(file).stream()
                            .map(tree -> (int) positions.getEndPosition(file, tree) - form.before.length())
                            .toList(),
                    problems.getDiagnostics().stream()
                            .filter(problem -> errors.matcher(problem.getCode()).matches())
                            .mapToInt(problem -> (int) problem.getPosition() - form.before.length())
                            .min());
        } catch (IOException e) {
            throw new UncheckedIOException("Bug: code in memory cannot be read", e);
        }
    }
}
