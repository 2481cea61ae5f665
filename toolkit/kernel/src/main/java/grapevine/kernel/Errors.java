package grapevine.kernel;

import grapevine.kernel.internal.advice.PythonAdvice;
import grapevine.kernel.internal.jshell.Failure;
import grapevine.kernel.internal.jshell.SnippetParser;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import jdk.jshell.DeclarationSnippet;
import jdk.jshell.Diag;
import jdk.jshell.JShell;

/** Describes errors in terms of the user's cells: the line, a caret, the message. */
final class Errors {

    private final Origins origins;
    private final Trace trace;
    private final Suggestions suggestions;

    Errors(Origins origins, Suggestions suggestions, ClassLoader loader) {
        this.origins = origins;
        this.suggestions = suggestions;
        trace = new Trace(origins, loader);
    }

    /** Describes why code does not compile. */
    Failure compile(Piece piece, List<Diag> problems) {
        List<String> lines = new ArrayList<>(), messages = new ArrayList<>();
        Suggestions.ForPiece advice = suggestions.of(piece);
        for (Diag problem : problems) {
            if (!problem.isError()) continue;
            if (lines.isEmpty()) lines.add(Failure.bold("Compile error") + " in " + piece.at(position(problem)));
            lines.addAll(underlined(piece, problem));
            Optional<String> instead = advice.instead(problem);
            messages.add(instead.orElseGet(() -> message(problem)));
            lines.add(Failure.bold(messages.get(messages.size() - 1)));
            if (instead.isEmpty()) addOnce(lines, advice.of(problem));
            if (advice.explainsAll(problem)) break;
        }
        String first = messages.isEmpty() ? "this cannot be compiled" : messages.get(0);
        if (lines.isEmpty()) lines.add(Failure.bold("Compile error") + " in " + piece.at(0) + ": " + first);
        return new Failure("CompileError", first, lines);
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
    Failure unresolved(JShell shell, DeclarationSnippet snippet) {
        List<String> lines = new ArrayList<>(suggestions.ofUnresolved(snippet));
        String message = lines.get(0);
        lines.set(0, Failure.bold("Unresolved") + ": " + Failure.bold(message));
        origins.piece(snippet).ifPresent(piece -> {
            Suggestions.ForPiece advice = suggestions.of(piece);
            shell.diagnostics(snippet).filter(Diag::isError).forEach(d -> {
                lines.addAll(underlined(piece, d));
                lines.add(message(d));
                addOnce(lines, advice.of(d));
            });
            advice.ofMissingNames().forEach(line -> addOnce(lines, List.of(line)));
        });
        return new Failure("Unresolved", message, lines);
    }

    private static void addOnce(List<String> lines, List<String> advice) {
        if (!lines.containsAll(advice)) lines.addAll(advice);
    }

    private static List<String> underlined(Piece piece, Diag problem) {
        return underlined(
                piece, position(problem), (int) Math.max(1, problem.getEndPosition() - problem.getStartPosition()));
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

    private static int position(Diag problem) {
        long start = problem.getStartPosition();
        return (int) (start == Diag.NOPOS ? Math.max(0, problem.getPosition()) : start);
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

    private static String message(Diag problem) {
        return Trace.readable(withOneReason(problem.getMessage(Locale.ENGLISH))
                .replaceAll("\n *location: class *(?=\n|$)", "")
                .strip());
    }
}
