package grapevine.kernel;

import grapevine.kernel.internal.advice.InferenceAdvice;
import grapevine.kernel.internal.advice.PythonAdvice;
import grapevine.kernel.internal.advice.TrialCompiler;
import grapevine.kernel.internal.advice.WindowsPath;
import grapevine.kernel.internal.docs.Spelling;
import grapevine.kernel.internal.docs.Types;
import grapevine.kernel.internal.jshell.Dependencies;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.Element;
import javax.lang.model.element.Modifier;
import javax.lang.model.util.ElementFilter;
import jdk.jshell.DeclarationSnippet;
import jdk.jshell.Diag;
import jdk.jshell.SourceCodeAnalysis;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Suggests what the user meant by a name that does not exist, or by a line of Python. */
final class Suggestions {
    private static final Logger LOG = LoggerFactory.getLogger("grapevine.kernel");

    private static final Pattern SYMBOL = Pattern.compile("symbol:\\s+(\\w+) ([\\w$]+)");
    private static final Pattern MEMBER_OF_SOMETHING = Pattern.compile("location: +\\w+ +\\S");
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
        List<String> of(Diag problem) {
            return windowsPath(problem)
                    .map(List::of)
                    .orElseGet(() -> lines(piece, problem, pythonHint(problem.getPosition()), () -> apiHints(problem)));
        }

        /** The one line that replaces an error's message and its hints, if there is one. */
        Optional<String> instead(Diag problem) {
            if (Warnings.GRADED) return Optional.empty(); // it might quote the arguments of a hidden test
            int caret = (int) problem.getPosition();
            String message = problem.getMessage(Locale.ENGLISH);
            return ask(
                    advice -> InferenceAdvice.of(compiler, piece.source(), caret, message)
                            .or(() -> NO_GENERIC_FIT.matcher(message).find()
                                    ? advice.genericCallAt(caret).flatMap(new ApiHints(types)::example)
                                    : Optional.empty()),
                    Optional.empty());
        }

        private List<String> apiHints(Diag problem) {
            if (Warnings.GRADED) return List.of(); // they might quote the arguments of a hidden test
            return ask(
                    advice -> advice.callAt((int) problem.getPosition())
                            .map(call -> new ApiHints(types).of(call))
                            .orElse(List.of()),
                    List.of());
        }

        /** Whether the errors after this one only follow from it. */
        boolean explainsAll(Diag problem) {
            return windowsPath(problem).isPresent()
                    || (pythonHint(problem.getPosition()).isPresent() && python.isForeign());
        }

        private Optional<String> windowsPath(Diag problem) {
            return ESCAPES.contains(problem.getCode())
                    ? WindowsPath.advice(piece.source(), problem.getPosition())
                    : Optional.empty();
        }

        /** The hint for names such as {@code True}, for which a declaration would otherwise wait. */
        List<String> ofMissingNames() {
            if (Warnings.GRADED) return List.of(); // these lines are printed, and might quote a hidden test
            return ask(PythonAdvice::all, List.of());
        }

        /** The hint for Python at this offset. */
        Optional<String> pythonHint(long offset) {
            return ask(advice -> advice.at((int) offset), Optional.empty());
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
    private List<String> lines(
            Piece piece, Diag problem, Optional<String> pythonHint, Supplier<List<String>> apiHints) {
        String message = problem.getMessage(Locale.ENGLISH);
        if (message.startsWith(RECORD) && message.contains("stronger access"))
            return List.of("records of cells are public: write public before the constructor");
        if (pythonHint.isEmpty()
                && message.startsWith("'.' expected")
                && piece.source().startsWith("import"))
            return List.of("Java imports types, for example: import java.util.List;");
        if (piece.source().startsWith("/vars")) return List.of("%whos lists the variables");
        Matcher both = AMBIGUOUS.matcher(message);
        if (both.find())
            return List.of("choose one: import " + both.group(1) + ";", "or: import " + both.group(2) + ";");
        Matcher symbol = SYMBOL.matcher(message);
        if (!symbol.find()) return pythonHint.map(List::of).orElseGet(apiHints);
        String name = symbol.group(2);
        Optional<List<String>> keyword =
                KeywordArguments.explain(analysis, piece.source(), (int) problem.getStartPosition(), name);
        if (keyword.isPresent()) return keyword.get();
        boolean ofCells = !MEMBER_OF_SOMETHING.matcher(message).find();
        Optional<DeclarationSnippet> waiting = ofCells ? dependencies.waiting(name) : Optional.empty();
        if (waiting.isPresent()) return ofUnresolved(waiting.get());
        if (pythonHint.isPresent())
            return Stream.concat(pythonHint.stream(), misspeltTarget(piece, problem, name).stream())
                    .toList();
        boolean method = symbol.group(1).equals("method");
        if (method && ofCells && name.equals("printf")) return List.of("did you mean System.out.printf?");
        Optional<Element> called = method && ofCells && isCapital(name) ? compiler.type(name) : Optional.empty();
        if (called.isPresent()) return List.of(construction(called.get()));
        List<String> calls = apiHints.get();
        if (!calls.isEmpty()) return calls;
        List<String> imports = method && !ofCells ? List.of() : imports(name);
        if (!imports.isEmpty()) return imports;
        Set<String> names = names(piece, problem, symbol.group(1), name);
        return Spelling.nearest(name, names, 3)
                .map(nearest -> List.of("did you mean " + nearest + "?"))
                .orElse(ofCells ? List.of(name + " is not there yet: run the cell that makes it first") : List.of());
    }

    /** For a type that is called like a method. */
    private static String construction(Element type) {
        boolean constructible = !type.getModifiers().contains(Modifier.ABSTRACT)
                && ElementFilter.constructorsIn(type.getEnclosedElements()).stream()
                        .anyMatch(constructor -> constructor.getModifiers().contains(Modifier.PUBLIC));
        return constructible
                ? "a constructor needs new: new " + type.getSimpleName() + "(...)"
                : type.getSimpleName() + " is a type without a public constructor; Tab after a dot lists its methods";
    }

    /** An assignment may lack {@code var} or misspell a variable; {@code run2} is no misspelling of {@code run}. */
    private Optional<String> misspeltTarget(Piece piece, Diag problem, String name) {
        if (!name.matches("\\D{4,}") || !piece.source().matches("(?s)" + Pattern.quote(name) + "\\s*=[^=].*"))
            return Optional.empty();
        return Spelling.nearest(name, names(piece, problem, "variable", name), 1)
                .map(nearest -> "or did you mean " + nearest + "?");
    }

    /** A line that says what a declaration lacks, the same for those that it waits for, and the imports that may help. */
    List<String> ofUnresolved(DeclarationSnippet snippet) {
        List<DeclarationSnippet> chain = dependencies.chain(snippet);
        Stream<String> imports = chain.stream()
                .flatMap(link -> dependencies.missing(link).stream())
                .distinct()
                .filter(name -> dependencies.waiting(name).isEmpty())
                .flatMap(name -> imports(name).stream());
        return Stream.concat(chain.stream().map(dependencies::describe), imports)
                .toList();
    }

    private List<String> imports(String name) {
        return isCapital(name) ? importLines(types.importable(name)) : List.of();
    }

    /** The lines that propose to import the first few of these types. */
    static List<String> importLines(List<String> qualified) {
        return qualified.stream()
                .limit(IMPORTS)
                .map(i -> "perhaps: import " + i + ";")
                .toList();
    }

    /** The names that could replace this one. */
    private Set<String> names(Piece piece, Diag problem, String kind, String name) {
        int at = piece.source().indexOf(name, (int) Math.max(0, problem.getStartPosition()));
        if (at < 0) return Set.of();
        String rest = piece.source().substring(at + name.length());
        String before = piece.source().substring(0, at);
        Optional<String> onValue =
                before.stripTrailing().endsWith("::") ? types.filter().onValue(before) : Optional.empty();
        return Stream.concat(completions(before), onValue.stream().flatMap(this::completions))
                .filter(n -> !n.equals(name))
                .filter(n -> !kind.equals("variable") || isValue(n, name, rest))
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
