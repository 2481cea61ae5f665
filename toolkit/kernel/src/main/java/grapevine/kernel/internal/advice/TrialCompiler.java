package grapevine.kernel.internal.advice;

import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.URI;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.type.TypeKind;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import jdk.jshell.DeclarationSnippet;
import jdk.jshell.JShell;
import jdk.jshell.Snippet;

/**
 * Compiles code in the scope of the cells, without declaring or running anything. JShell keeps its own trees private,
 * so this is a second compiler, which needs only public interfaces.
 */
public final class TrialCompiler {
    private static final Pattern WORD = Pattern.compile("\\p{javaJavaIdentifierPart}+");
    private static final Set<String> ALWAYS_KNOWN = Set.of("Math", "String", "System");

    private final JShell shell;
    private final ClassLoader loader;
    private final List<String> options;
    private JavaCompiler javac;
    private CellFileManager files;

    public TrialCompiler(JShell shell, ClassLoader loader, List<String> options) {
        this.shell = shell;
        this.loader = loader;
        this.options = Stream.concat(
                        options.stream(),
                        Stream.of("-proc:none", "-Xlint:none", "-parameters", "-XDshould-stop.ifError=FLOW"))
                .toList();
    }

    /** What code can be, with the text that makes a member of a class out of it. */
    private enum Form {
        STATEMENTS("void trial$() throws java.lang.Throwable {\n", "\n;}"),
        DECLARATION("", "\n;"),
        EXPRESSION("java.lang.Object trial$() throws java.lang.Throwable { return\n", "\n;}");

        final String before;
        final String after;

        Form(String before, String after) {
            this.before = before;
            this.after = after;
        }
    }

    /** The class or interface that cells know by this name. */
    public Optional<Element> type(String name) {
        return parse(name + " value;").map(Compilation::attribute).flatMap(code -> code.paths().stream()
                .map(path -> code.type(path.getLeaf()))
                .filter(type -> type.getKind() == TypeKind.DECLARED)
                .map(code.types()::asElement)
                .findFirst());
    }

    /** The code's trees, as yet without types; empty if it has a syntax error. */
    Optional<Compilation> parse(String code) {
        return forms(code).filter(parsed -> parsed.errors().isEmpty()).findFirst();
    }

    /** The trees of code whose brackets may still be open, in the form that the parser follows furthest. */
    Compilation parseUnfinished(String code) {
        return forms(code)
                .max(Comparator.comparingInt(parsed -> parsed.errors().stream()
                        .mapToInt(error -> Math.min(error.caret(), code.length() - 1))
                        .findFirst()
                        .orElse(code.length())))
                .orElseThrow();
    }

    private Stream<Compilation> forms(String code) {
        String head = "package " + CellFileManager.PACKAGE + ";\n" + imports(code) + "class Trial$ {\n";
        return Stream.of(Form.values()).map(form -> parse(head + form.before, code, form.after + "}"));
    }

    private Compilation parse(String before, String code, String after) {
        if (javac == null) {
            javac = ToolProvider.getSystemJavaCompiler();
            files = new CellFileManager(javac.getStandardFileManager(null, null, null), loader);
        }
        JavaFileObject source = SimpleJavaFileObject.forSource(URI.create("cells:/Trial.java"), before + code + after);
        DiagnosticCollector<JavaFileObject> problems = new DiagnosticCollector<>();
        try {
            files.updateClassPath();
            JavacTask task =
                    (JavacTask) javac.getTask(Writer.nullWriter(), files, problems, options, null, List.of(source));
            return new Compilation(task, problems, code, before.length());
        } catch (IOException e) {
            throw new UncheckedIOException("the class path of the cells cannot be read", e);
        }
    }

    /** Imports what the code may name. Whole packages take most of a trial's time, so only an unknown type gets them. */
    private String imports(String code) {
        Set<String> words = WORD.matcher(code).results().map(MatchResult::group).collect(Collectors.toSet());
        List<DeclarationSnippet> named = shell.snippets()
                .filter(snippet -> snippet instanceof DeclarationSnippet
                        && shell.status(snippet).isDefined())
                .map(DeclarationSnippet.class::cast)
                .filter(declared -> words.contains(declared.name()))
                .toList();
        boolean unknownType = words.stream()
                .filter(word -> Character.isUpperCase(word.charAt(0)) && !ALWAYS_KNOWN.contains(word))
                .anyMatch(word ->
                        named.stream().noneMatch(declared -> declared.name().equals(word)));
        return Stream.concat(
                        shell.imports()
                                .filter(line -> unknownType || line.isStatic())
                                .map(Snippet::source),
                        named.stream().map(this::importOf))
                .collect(Collectors.joining("\n", "", "\n"));
    }

    private String importOf(DeclarationSnippet declared) {
        return "import static " + shell.sourceCodeAnalysis().wrapper(declared).fullClassName() + "." + declared.name()
                + ";";
    }
}
