package grapevine.kernel;

import grapevine.kernel.internal.advice.Braces;
import grapevine.kernel.internal.advice.Problem;
import grapevine.kernel.internal.advice.PythonAdvice;
import grapevine.kernel.internal.jshell.Dependencies;
import grapevine.kernel.internal.jshell.Failure;
import grapevine.kernel.internal.jshell.SnippetParser;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import jdk.jshell.DeclarationSnippet;
import jdk.jshell.Diag;
import jdk.jshell.JShell;
import jdk.jshell.Snippet;

/** Describes errors in terms of the user's cells: the line, a caret, the message. */
final class Errors {

    private static final String UNKNOWN = "this cannot be compiled";

    private final JShell shell;
    private final Dependencies dependencies;
    private final Origins origins;
    private final Trace trace;
    private final Suggestions suggestions;

    Errors(JShell shell, Origins origins, Suggestions suggestions, ClassLoader loader) {
        this.shell = shell;
        this.origins = origins;
        this.suggestions = suggestions;
        dependencies = new Dependencies(shell);
        trace = new Trace(origins, loader);
    }

    /** Describes why a snippet of a piece does not compile. */
    Failure compile(Piece piece, Snippet snippet) {
        List<Problem> problems =
                Braces.explain(piece.source(), problems(snippet).toList());
        String heading = Failure.bold("Compile error") + " in "
                + piece.at(problems.isEmpty() ? 0 : problems.getFirst().start());
        if (problems.isEmpty()) return new Failure("CompileError", UNKNOWN, List.of(heading + ": " + UNKNOWN));
        List<String> lines = new ArrayList<>(List.of(heading));
        List<String> messages = explain(piece, suggestions.of(piece), problems, new HashSet<>(), lines);
        return new Failure("CompileError", messages.getFirst(), lines);
    }

    private Stream<Problem> problems(Snippet snippet) {
        return shell.diagnostics(snippet).filter(Diag::isError).map(Problem::of);
    }

    /**
     * Adds the line, the caret, the message and the advice of each error to the lines, and returns the messages.
     *
     * @param seen the declarations that the lines describe already
     */
    private List<String> explain(
            Piece piece, Suggestions.ForPiece advice, List<Problem> problems, Set<Snippet> seen, List<String> lines) {
        List<String> messages = new ArrayList<>();
        for (Problem problem : problems) {
            lines.addAll(underlined(piece, problem.start(), Math.max(1, problem.end() - problem.start())));
            Optional<String> instead = advice.instead(problem);
            messages.add(instead.orElseGet(() -> message(problem)));
            lines.add(Failure.bold(messages.getLast()));
            Optional<DeclarationSnippet> waiting = advice.bareName(problem).flatMap(dependencies::waiting);
            if (waiting.isPresent()) describeOnce(waiting.get(), seen, lines);
            else if (instead.isEmpty()) addOnce(lines, advice.of(problem));
            if (advice.explainsAll(problem)) break;
        }
        return messages;
    }

    /** Refuses Python such as {@code not done}, with which JShell would replace the variable by one of a missing type. */
    Optional<Failure> mistakenDeclaration(Piece piece) {
        if (!PythonAdvice.readsAsDeclaration(piece.source())) return Optional.empty();
        String message = "not a statement";
        List<String> lines = compileError(piece, 0, piece.end() - piece.start(), message);
        suggestions.of(piece).pythonHint(0).ifPresent(lines::add);
        return Optional.of(new Failure("CompileError", message, lines));
    }

    /** Reports a comment that hides the rest of the cell, since it is never closed. */
    Optional<Failure> openComment(Piece piece) {
        String message = "unclosed comment; end it with */";
        return SnippetParser.openComment(piece.source()).stream()
                .mapToObj(start -> new Failure("CompileError", message, compileError(piece, start, 2, message)))
                .findFirst();
    }

    /** The compiler crashes on some typos instead of reporting them. */
    Failure compilerCrash(Piece piece, InternalError crash) {
        String message = "the compiler failed on the code from here on; look for a typo, such as a stray bracket";
        List<String> lines = compileError(piece, Pieces.skipBlank(piece.source(), 0), 1, message);
        lines.add(crash.toString());
        return new Failure("CompileError", message, lines);
    }

    private static List<String> compileError(Piece piece, int start, int length, String message) {
        List<String> lines = new ArrayList<>(List.of(Failure.bold("Compile error") + " in " + piece.at(start)));
        lines.addAll(underlined(piece, start, length));
        lines.add(Failure.bold(message));
        return lines;
    }

    /** Describes an exception that the code threw. */
    Failure thrown(Throwable thrown) {
        return trace.describe(thrown);
    }

    /** Describes an interruption; {@code place} is the exception that ended the code, or null. */
    Failure interrupted(String why, Throwable place) {
        List<String> lines = new ArrayList<>();
        lines.add(Failure.bold("Interrupted") + ": " + why);
        if (place != null) lines.addAll(trace.places(place));
        return new Failure("Interrupted", why, lines);
    }

    /** Describes a declaration that uses something that does not exist yet. */
    Failure unresolved(DeclarationSnippet snippet) {
        List<String> lines = new ArrayList<>();
        describeOnce(snippet, new HashSet<>(), lines);
        return new Failure("Unresolved", dependencies.describe(snippet), lines);
    }

    private void describeOnce(DeclarationSnippet snippet, Set<Snippet> seen, List<String> lines) {
        if (!seen.add(snippet)) return;
        Piece piece = origins.piece(snippet)
                .orElseGet(() -> new Piece(
                        "an earlier cell", snippet.source(), 0, snippet.source().length(), snippet.source()));
        Suggestions.ForPiece advice = suggestions.of(piece);
        List<Problem> problems = Stream.concat(
                        problems(snippet), advice.missing(dependencies.missing(snippet)).stream())
                .sorted(Comparator.comparingInt(Problem::start))
                .toList();
        Piece.Place place =
                piece.at(problems.isEmpty() ? 0 : problems.getFirst().start());
        lines.add(Failure.bold("Unresolved") + " in " + place + ": " + Failure.bold(dependencies.describe(snippet)));
        explain(piece, advice, problems, seen, lines);
    }

    private static void addOnce(List<String> lines, List<String> advice) {
        if (!lines.containsAll(advice)) lines.addAll(advice);
    }

    /** The line in which a part of a piece begins, and carets below that part. */
    static List<String> underlined(Piece piece, int start, int length) {
        Piece.Place place = piece.at(start);
        int room = Math.max(1, place.text().length() - place.column());
        String indent = place.text()
                .substring(0, Math.min(place.column(), place.text().length()))
                .replaceAll("[^\t]", " ");
        return List.of("    " + place.text(), "    " + indent + Failure.bold("^".repeat(Math.min(length, room))));
    }

    /** The compiler tells of each generic overload why it does not fit. The most deeply nested reason is the telling one. */
    private static String withOneReason(String message) {
        if (!message.contains("is not applicable") || !message.contains("cannot infer type-variable")) return message;
        String reason = message.lines()
                .max(Comparator.comparingInt(
                        line -> line.length() - line.stripLeading().length()))
                .orElseThrow()
                .strip()
                .replaceFirst("^\\((argument mismatch; )?", "");
        long surplus = reason.chars().map(c -> c == ')' ? 1 : c == '(' ? -1 : 0).sum();
        return message.lines().findFirst().orElseThrow() + ": "
                + reason.substring(0, reason.length() - (int) Math.max(0, surplus));
    }

    private static String message(Problem problem) {
        return Trace.readable(withOneReason(problem.message())
                .replaceAll("\n *location: class *(?=\n|$)", "")
                .strip());
    }
}
