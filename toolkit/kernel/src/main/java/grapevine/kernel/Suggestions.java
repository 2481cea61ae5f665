package grapevine.kernel;

import grapevine.kernel.internal.advice.Habit;
import grapevine.kernel.internal.advice.InferenceAdvice;
import grapevine.kernel.internal.advice.Problem;
import grapevine.kernel.internal.advice.PythonAdvice;
import grapevine.kernel.internal.advice.TrialCompiler;
import grapevine.kernel.internal.advice.WindowsPath;
import grapevine.kernel.internal.docs.Spelling;
import grapevine.kernel.internal.docs.Types;
import grapevine.kernel.internal.jshell.Dependencies;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.Element;
import javax.lang.model.element.Modifier;
import javax.lang.model.util.ElementFilter;
import jdk.jshell.SourceCodeAnalysis;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Suggests what the user meant by a name that does not exist, or by a line of Python. */
final class Suggestions {
    private static final Logger LOG = LoggerFactory.getLogger("grapevine.kernel");

    private static final Pattern SYMBOL = Pattern.compile("symbol:\\s+(\\w+) ([\\w$]+)");
    private static final Pattern QUALIFIER = Pattern.compile("\\s*(\\.|::)");
    private static final Pattern MEMBER = Pattern.compile("\\s*\\.\\s*\\w+");
    private static final Pattern AMBIGUOUS =
            Pattern.compile("both (?:class|@?interface|enum|record) (\\S+) in \\S+ and \\S+ (\\S+) in \\S+ match");
    private static final Pattern NO_GENERIC_FIT =
            Pattern.compile("cannot infer type-variable|abstract methods found in interface");
    private static final String RECORD = "invalid canonical constructor in record";
    private static final Set<String> ESCAPES =
            Set.of("compiler.err.illegal.esc.char", "compiler.err.illegal.unicode.esc");
    private static final int IMPORTS = 3;

    private final SourceCodeAnalysis analysis;
    private final Types types;
    private final Dependencies dependencies;
    private final TrialCompiler compiler;

    Suggestions(SourceCodeAnalysis analysis, Types types, Dependencies dependencies, TrialCompiler compiler) {
        this.analysis = analysis;
        this.types = types;
        this.dependencies = dependencies;
        this.compiler = compiler;
    }

    ForPiece of(Piece piece) {
        return new ForPiece(piece);
    }

    /** The suggestions for the errors of one piece. */
    final class ForPiece {
        private final Piece piece;
        private PythonAdvice python;

        private ForPiece(Piece piece) {
            this.piece = piece;
        }

        /** The lines to show after an error's message. */
        List<String> of(Problem problem) {
            return windowsPath(problem).map(List::of).orElseGet(() -> lines(this, problem));
        }

        /** The one line that replaces an error's message and its hints, if there is one. */
        Optional<String> instead(Problem problem) {
            if (Warnings.GRADED) return Optional.empty(); // it might quote the arguments of a hidden test
            int caret = problem.caret();
            String message = problem.message();
            return ask(
                    advice -> InferenceAdvice.of(compiler, piece.source(), caret, message)
                            .or(() -> NO_GENERIC_FIT.matcher(message).find()
                                    ? advice.genericCallAt(caret).flatMap(new ApiHints(types)::example)
                                    : Optional.empty()),
                    Optional.empty());
        }

        private List<String> apiHints(Problem problem) {
            if (Warnings.GRADED) return List.of(); // they might quote the arguments of a hidden test
            return ask(
                    advice -> advice.callAt(problem.caret())
                            .map(call -> new ApiHints(types).of(call))
                            .orElse(List.of()),
                    List.of());
        }

        /** Whether the errors after this one only follow from it. */
        boolean explainsAll(Problem problem) {
            return windowsPath(problem).isPresent()
                    || (pythonHint(problem.caret()).isPresent() && python.isForeign());
        }

        private Optional<String> windowsPath(Problem problem) {
            return ESCAPES.contains(problem.key())
                    ? WindowsPath.advice(piece.source(), problem.caret())
                    : Optional.empty();
        }

        /** The errors of a declaration that waits for these names. */
        List<Problem> missing(List<String> names) {
            return ask(PythonAdvice::missingNames, List.<Problem>of()).stream()
                    .filter(problem -> missingName(problem).map(names::contains).orElse(true))
                    .toList();
        }

        private List<String> variables(Problem problem, boolean inScope) {
            return ask(advice -> advice.variables(problem.start(), inScope), List.of());
        }

        /** The name that an error misses, unless it is a member of something. */
        Optional<String> bareName(Problem problem) {
            return missingName(problem).filter(name -> isBare(piece, problem, name));
        }

        /** The hint for Python at this offset. */
        Optional<String> pythonHint(int offset) {
            return ask(advice -> advice.at(offset), Optional.empty());
        }

        /** If the search for advice fails, the compiler's error is still shown. */
        private <T> T ask(Function<PythonAdvice, T> question, T otherwise) {
            try {
                if (python == null) python = new PythonAdvice(compiler, piece.source());
                return question.apply(python);
            } catch (RuntimeException | StackOverflowError | LinkageError e) {
                LOG.warn("{} could not be checked for hints", piece.at(0), e);
                return otherwise;
            }
        }
    }

    /** The hint for Python, a library's call, a missing import, the nearest name, or what to run first. */
    private List<String> lines(ForPiece advice, Problem problem) {
        Piece piece = advice.piece;
        Optional<String> pythonHint = advice.pythonHint(problem.caret());
        String message = problem.message();
        if (message.startsWith(RECORD) && message.contains("stronger access"))
            return List.of("records of cells are public: write public before the constructor");
        if (pythonHint.isEmpty()
                && message.startsWith("'.' expected")
                && piece.source().startsWith("import"))
            return List.of("Java imports a type together with the name of its package");
        if (piece.source().startsWith("/vars")) return List.of("%whos lists the variables");
        Matcher both = AMBIGUOUS.matcher(message);
        if (both.find())
            return List.of("choose one: import " + both.group(1) + ";", "or: import " + both.group(2) + ";");
        Matcher symbol = SYMBOL.matcher(message);
        if (!symbol.find()) return pythonHint.map(List::of).orElseGet(() -> advice.apiHints(problem));
        String name = symbol.group(2);
        Optional<List<String>> keyword =
                KeywordArguments.explain(analysis, piece.source(), problem.start(), name, pythonHint);
        if (keyword.isPresent()) return keyword.get();
        boolean ofCells = isBare(piece, problem, name);
        if (pythonHint.isPresent())
            return Stream.concat(pythonHint.stream(), misspeltTarget(piece, problem, name).stream())
                    .toList();
        boolean method = symbol.group(1).equals("method");
        if (method && ofCells && name.equals("printf")) return List.of("did you mean System.out.printf?");
        Optional<Element> called = method && ofCells && isCapital(name) ? compiler.type(name) : Optional.empty();
        if (called.isPresent()) return List.of(construction(called.get()));
        if (method && ofCells && Dependencies.declaresType(piece.source(), name))
            return List.of(Habit.NEW.rule() + ": new " + name + "(...)");
        List<String> calls = advice.apiHints(problem);
        if (!calls.isEmpty()) return calls;
        boolean variable = ofCells && symbol.group(1).equals("variable");
        if (variable && advice.variables(problem, false).contains(name))
            return List.of(name + " exists only inside the block or method that declares it");
        boolean value = variable
                && !QUALIFIER.matcher(piece.source().substring(problem.end())).lookingAt();
        List<String> meant = ofCells && isCapital(name) && !value ? typesNamed(name) : List.of();
        if (!meant.isEmpty()) return meant;
        Set<String> names = new HashSet<>(names(piece, problem, symbol.group(1), name));
        List<String> around = variable ? advice.variables(problem, true) : List.of();
        names.addAll(around);
        String missing = around.isEmpty()
                ? " is not there yet: run the cell that makes it first"
                : " is not declared here or in a cell that has run; the variables here are "
                        + String.join(", ", around);
        return Spelling.nearest(name, names, 3)
                .map(nearest -> List.of("did you mean " + nearest + "?"))
                .orElse(ofCells ? List.of(name + missing) : List.of());
    }

    /** For a type that is called like a method. */
    private static String construction(Element type) {
        boolean constructible = !type.getModifiers().contains(Modifier.ABSTRACT)
                && ElementFilter.constructorsIn(type.getEnclosedElements()).stream()
                        .anyMatch(constructor -> constructor.getModifiers().contains(Modifier.PUBLIC));
        return constructible
                ? Habit.NEW.rule() + ": new " + type.getSimpleName() + "(...)"
                : type.getSimpleName() + " is a type without a public constructor; Tab after a dot lists its methods";
    }

    /** An assignment may lack {@code var} or misspell a variable; {@code run2} is no misspelling of {@code run}. */
    private Optional<String> misspeltTarget(Piece piece, Problem problem, String name) {
        if (!name.matches("\\D{4,}") || !piece.source().matches("(?s)" + Pattern.quote(name) + "\\s*=[^=].*"))
            return Optional.empty();
        return Spelling.nearest(name, names(piece, problem, "variable", name), 1)
                .map(nearest -> "or did you mean " + nearest + "?");
    }

    /** The types that a name may mean: those inside the cells' own, or else those that can be imported. */
    private List<String> typesNamed(String name) {
        List<String> own = dependencies.typesAround(name);
        if (own.isEmpty()) return importLines(types.worthImporting(name));
        return List.of("did you mean " + own.getLast() + "." + name + "?");
    }

    private static Optional<String> missingName(Problem problem) {
        return SYMBOL.matcher(problem.message()).results().findFirst().map(symbol -> symbol.group(2));
    }

    private static boolean isBare(Piece piece, Problem problem, String name) {
        return problem.end() - problem.start() == name.length()
                && piece.source().startsWith(name, problem.start());
    }

    /** The lines that propose to import the first few of these types. */
    static List<String> importLines(List<String> qualified) {
        return qualified.stream()
                .limit(IMPORTS)
                .map(i -> "perhaps: import " + i + ";")
                .toList();
    }

    /** The names that could replace this one. */
    private Set<String> names(Piece piece, Problem problem, String kind, String name) {
        int at = piece.source().indexOf(name, problem.start());
        if (at < 0) return Set.of();
        String rest = piece.source().substring(at + name.length());
        String before = piece.source().substring(0, at);
        Optional<String> onValue =
                before.stripTrailing().endsWith("::") ? types.filter().onValue(before) : Optional.empty();
        return Stream.concat(completions(before), onValue.stream().flatMap(this::completions))
                .filter(n -> !n.equals(name))
                .filter(n -> !kind.equals("variable") || isValue(n, name, rest))
                .filter(n -> !kind.equals("method") || !isCapital(n) || isCapital(name))
                .collect(Collectors.toSet());
    }

    /** Whether a candidate can replace a variable: {@code math.abs(1)} means Math, but a type alone has no value. */
    private boolean isValue(String candidate, String name, String rest) {
        if (SourceVersion.isKeyword(candidate)) return false;
        if (!isCapital(candidate) || isCapital(name)) return true;
        if (!candidate.equalsIgnoreCase(name)) return false;
        Matcher member = MEMBER.matcher(rest);
        return member.lookingAt()
                ? completions(candidate + member.group()).findAny().isPresent()
                : analysis.analyzeType(candidate, candidate.length()) != null;
    }

    private Stream<String> completions(String code) {
        int[] anchor = {code.length()};
        List<String> found = analysis.completionSuggestions(code, code.length(), anchor).stream()
                .map(SourceCodeAnalysis.Suggestion::continuation)
                .toList();
        return types.filter().offered(code.substring(0, anchor[0]), found).stream()
                .map(text -> text.replaceFirst("\\(.*", ""))
                .filter(name -> !name.isEmpty());
    }

    private static boolean isCapital(String name) {
        return Character.isUpperCase(name.charAt(0));
    }
}
