package grapevine.kernel.internal.advice;

import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Pattern;

/** Gives a fixed hint for each error that comes from a habit of Python. An instance serves one piece of code. */
public final class PythonAdvice {
    private static final Pattern WORD_AND_NAMES = Pattern.compile("(?:not|print|del) +\\p{javaJavaIdentifierStart}");

    private final String source;
    private final PythonSyntax syntax;
    private final Optional<Compilation> parsed;

    public PythonAdvice(TrialCompiler compiler, String source) {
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
        return syntax.command().or(() -> habit(caret)).map(Habit::explanation);
    }

    private Optional<Habit> habit(int caret) {
        if (parsed.isEmpty())
            return syntax.inLine(SourceText.line(
                    source, Math.min(caret, source.stripTrailing().length())));
        return parsed.get().errors().stream()
                .filter(error -> error.caret() == caret)
                .flatMap(error -> new PythonExpressions(parsed.get()).behind(error).stream())
                .findFirst();
    }

    /** The hints for all errors of code that parses. */
    public List<String> all() {
        return parsed.stream()
                .flatMap(code -> code.errors().stream())
                .flatMap(error -> at(error.caret()).stream())
                .distinct()
                .toList();
    }

    /** The call behind the error with its caret at this offset, from the compilation that the hints use. */
    public Optional<FailedCall> callAt(int caret) {
        return callAt(caret, FailedCall::behind);
    }

    /** The call whose types could not be inferred, for the error with its caret at this offset. */
    public Optional<FailedCall> genericCallAt(int caret) {
        return callAt(caret, FailedCall::notInferred);
    }

    private Optional<FailedCall> callAt(
            int caret, BiFunction<Compilation, Compilation.Problem, Optional<FailedCall>> find) {
        return parsed.flatMap(code -> code.errors().stream()
                .filter(error -> error.caret() == caret)
                .flatMap(error -> find.apply(code, error).stream())
                .findFirst());
    }
}
