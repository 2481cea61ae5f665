package grapevine.kernel.internal.advice;

import com.sun.source.tree.ArrayAccessTree;
import com.sun.source.tree.Tree;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Gives the Java form of lines that are written as in Python.
 *
 * <p>A line is rewritten habit by habit, and is shown only if the compiler then accepts it. Otherwise its first habit
 * is explained with an example. An instance serves one piece of code, as long as the cells declare nothing new.
 */
public final class PythonAdvice {
    private static final int MOST_REWRITES = 40;
    private static final int MOST_ATTRIBUTIONS = 24;
    private static final Pattern WORD_AND_NAMES = Pattern.compile("(?:not|print|del) +\\p{javaJavaIdentifierStart}");
    private static final Pattern PROSE =
            Pattern.compile("(?m)\\p{Lu}\\p{Ll}+ (?!and |or |if )\\p{L}+ [\\p{L} ,.:;'?!]+$");

    private final TrialCompiler compiler;
    private final String source;
    private final Optional<Compilation> original;
    private final Map<Integer, Optional<String>> translations = new HashMap<>();
    private int rewrites;
    private int attributions;

    public PythonAdvice(TrialCompiler compiler, String source) {
        this.compiler = compiler;
        this.source = source;
        original = compile(source);
    }

    /** Whether Java would take Python's word for the type of new variables, as in {@code del x}. */
    public static boolean readsAsDeclaration(String code) {
        return WORD_AND_NAMES.matcher(code).lookingAt();
    }

    private Optional<Compilation> compile(String code) {
        return readsAsDeclaration(code)
                ? Optional.empty()
                : compiler.parse(code).map(Compilation::attribute);
    }

    /** Whether the code is no Java at all, so that the compiler's errors after the first mean little. */
    public boolean isForeign() {
        return original.isEmpty() || command().isPresent();
    }

    /** The advice for the error with its caret at this offset. */
    public Optional<String> at(int caret) {
        int line =
                SourceText.line(source, Math.min(caret, source.stripTrailing().length()));
        Optional<Rewrite> habit = original.isPresent()
                ? original.get().errors().stream()
                        .filter(error -> error.caret() == caret)
                        .flatMap(error -> rewrite(original.get(), error).stream())
                        .findFirst()
                : syntaxRewrites(source)
                        .filter(rewrite -> SourceText.line(source, rewrite.start()) == line)
                        .findFirst();
        if (command().isPresent()) return command().map(found -> found.habit().explanation());
        if (original.isEmpty() && (habit.isEmpty() || PROSE.matcher(source).lookingAt())) return Optional.empty();
        return translations
                .computeIfAbsent(line, unused -> translate(source, line, Set.of()))
                .or(() -> habit.filter(Rewrite::certain)
                        .map(found -> found.habit().explanation()));
    }

    /** The advice for all errors of code that parses. */
    public List<String> all() {
        return original.stream()
                .flatMap(code -> code.errors().stream())
                .flatMap(error -> at(error.caret()).stream())
                .distinct()
                .toList();
    }

    private Optional<Rewrite> command() {
        return new PythonStatements(new SourceText(source))
                .commands()
                .filter(found -> found.start() == 0)
                .findFirst();
    }

    private Optional<String> translate(String code, int line, Set<Habit> habits) {
        if (rewrites++ >= MOST_REWRITES || attributions >= MOST_ATTRIBUTIONS) return Optional.empty();
        Optional<Compilation> parsed = code.equals(source) ? original : compile(code);
        if (parsed.isEmpty())
            return syntaxRewrites(code).findFirst().flatMap(rewrite -> translate(code, line, habits, rewrite));
        attributions++;
        Compilation compiled = parsed.get();
        List<Compilation.Problem> errors = compiled.errors().stream()
                .filter(error -> !error.key().endsWith("unreachable.stmt")
                        || error.start() < code.length()) // the trial's own semicolon
                .filter(error -> SourceText.line(code, error.caret()) <= line)
                .toList();
        if (errors.isEmpty()) return advice(compiled, line, habits);
        return errors.stream()
                .flatMap(error -> rewrite(compiled, error).stream())
                .findFirst()
                .flatMap(rewrite -> translate(code, line, habits, rewrite));
    }

    private Optional<String> translate(String code, int line, Set<Habit> habits, Rewrite rewrite) {
        Set<Habit> more = new HashSet<>(habits);
        if (SourceText.line(code, rewrite.start()) == line) more.add(rewrite.habit());
        for (String form : rewrite.forms()) {
            Optional<String> advice = translate(rewrite.apply(code, form), line, more);
            if (advice.isPresent()) return advice;
        }
        return Optional.empty();
    }

    /** Nothing if the line compiles but would compute something else than in Python, as {@code x ** (1/2)} would. */
    private static Optional<String> advice(Compilation code, int line, Set<Habit> habits) {
        boolean trap = Linter.warnings(code, List.of(new IntegerDivision(), new XorAsPower())).stream()
                .anyMatch(warning -> SourceText.line(code.code(), warning.start()) == line);
        if (habits.isEmpty() || trap) return Optional.empty();
        String java = code.code().split("\n", -1)[line].strip().replace(PythonStatements.OMITTED, "...");
        boolean last =
                line == SourceText.line(code.code(), code.code().stripTrailing().length());
        if (last && java.startsWith("var ") && !java.endsWith(";") && !java.contains("//")) java += ";";
        return Optional.of((habits.size() == 1 ? habits.iterator().next().rule() : "in Java") + ": " + java);
    }

    private static Stream<Rewrite> syntaxRewrites(String code) {
        SourceText text = new SourceText(code);
        if (!text.isBalanced()) return Stream.empty();
        PythonLiterals literals = new PythonLiterals(text);
        PythonStatements statements = new PythonStatements(text);
        return Stream.of(
                        statements.blocks(),
                        literals.comments(),
                        literals.collections(),
                        literals.strings(),
                        new PythonOperators(text).all(),
                        statements.semicolons())
                .flatMap(found -> found);
    }

    private static Optional<Rewrite> rewrite(Compilation code, Compilation.Problem error) {
        OverloadedOperators operators = new OverloadedOperators(code);
        return code.underlined(error).flatMap(path -> {
            Tree tree = path.getLeaf();
            String key = error.key();
            if (key.contains("cant.resolve") || key.contains("report.access") || key.contains("not.def.public"))
                return new PythonNames(code).rewrite(path);
            if (key.contains("doesnt.exist") && code.text(tree).matches("(np|numpy)\\..*"))
                return Optional.of(Rewrite.of(Habit.NUMPY, code, tree));
            if (key.contains("operator.cant.be.applied")) return operators.operator(path);
            if (key.contains("array.req.but.found") && tree instanceof ArrayAccessTree) return operators.index(path);
            if (tree.getKind() == Tree.Kind.CHAR_LITERAL)
                return Optional.of(Rewrite.of(Habit.QUOTES, code, tree, PythonLiterals.doubleQuoted(code.text(tree)))
                        .onlyIfItCompiles());
            return operators.mathFunction(path);
        });
    }
}
