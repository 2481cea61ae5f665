package grapevine.kernel.internal.advice;

import com.sun.source.tree.VariableTree;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Answers an error with the corrected code, or with a rule if it comes from a habit of Python. An instance serves one piece of code. */
public final class PythonAdvice {
    private static final Pattern WORD_AND_NAMES = Pattern.compile("(?:not|print|del) +\\p{javaJavaIdentifierStart}");

    private final TrialCompiler compiler;
    private final String source;
    private final PythonSyntax syntax;
    private final Optional<Compilation> parsed;

    public PythonAdvice(TrialCompiler compiler, String source) {
        this.compiler = compiler;
        this.source = source;
        syntax = new PythonSyntax(new SourceText(source));
        parsed = readsAsDeclaration(source)
                ? Optional.empty()
                : compiler.parse(source).map(Compilation::attribute);
    }

    /** Whether Java would take Python's word for the type of new variables, as in {@code del x}. */
    public static boolean readsAsDeclaration(String code) {
        return WORD_AND_NAMES.matcher(code).lookingAt();
    }

    /** Whether the code is no Java at all, so that the compiler's errors after the first mean little. */
    public boolean isForeign() {
        return parsed.isEmpty() || syntax.command().isPresent();
    }

    /** The hint for the error with its caret at this offset. */
    public Optional<String> at(int caret) {
        return syntax.command()
                .map(Habit::rule)
                .or(() -> find(caret, (code, error) -> new Corrections(compiler, code).of(error)))
                .or(() -> habit(caret).map(Habit::rule));
    }

    private Optional<Habit> habit(int caret) {
        if (parsed.isEmpty())
            return syntax.inLine(SourceText.line(
                    source, Math.min(caret, source.stripTrailing().length())));
        return find(caret, (code, error) -> new PythonExpressions(code).behind(error));
    }

    /** The names that the code lacks. JShell accepts a declaration with such errors, and does not say where they are. */
    public List<Problem> missingNames() {
        return parsed.stream()
                .flatMap(code -> code.errors().stream())
                .filter(Problem::isMissingName)
                .toList();
    }

    /** The variables that the code declares before an offset: those that are still in scope there, or the others. */
    public List<String> variables(int offset, boolean inScope) {
        return parsed.stream()
                .flatMap(code -> code.paths().stream()
                        .filter(path -> code.end(path.getLeaf()) <= offset
                                && inScope
                                        == (offset
                                                < code.end(path.getParentPath().getLeaf()))))
                .flatMap(path -> path.getLeaf() instanceof VariableTree variable
                        ? Stream.of(variable.getName().toString())
                        : Stream.empty())
                .distinct()
                .toList();
    }

    /** The call behind the error with its caret at this offset, from the compilation that the hints use. */
    public Optional<FailedCall> callAt(int caret) {
        return find(caret, FailedCall::behind);
    }

    /** The call whose types could not be inferred, for the error with its caret at this offset. */
    public Optional<FailedCall> genericCallAt(int caret) {
        return find(caret, FailedCall::notInferred);
    }

    private <T> Optional<T> find(int caret, BiFunction<Compilation, Problem, Optional<T>> search) {
        return parsed.flatMap(code -> code.errors().stream()
                .filter(error -> error.caret() == caret)
                .flatMap(error -> search.apply(code, error).stream())
                .findFirst());
    }
}
