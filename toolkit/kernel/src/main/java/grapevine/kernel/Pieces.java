package grapevine.kernel;

import grapevine.kernel.internal.jshell.SnippetParser;
import java.util.Optional;
import java.util.OptionalInt;
import jdk.jshell.SourceCodeAnalysis;
import jdk.jshell.SourceCodeAnalysis.Completeness;
import jdk.jshell.SourceCodeAnalysis.CompletionInfo;

/** Splits a cell into the pieces that JShell takes one at a time, and the magics between them. */
final class Pieces {

    private final SourceCodeAnalysis analysis;

    Pieces(SourceCodeAnalysis analysis) {
        this.analysis = analysis;
    }

    /** The first piece of the cell at or after the offset, if there is one. */
    Optional<Piece> next(String label, String cell, int offset) {
        int start = skipBlank(cell, offset);
        if (start == cell.length()) return Optional.empty();
        if (MagicLine.startsAt(cell, start)) return Optional.of(magic(label, cell, start));
        Cut cut = cut(cell, start);
        return Optional.of(new Piece(label, cell, start, cut.end(), cut.source()));
    }

    /** Whether the code is complete, incomplete or invalid. */
    State state(String code) {
        int offset = skipBlank(code, 0);
        while (offset < code.length()) {
            State state = MagicLine.startsAt(code, offset)
                    ? magicState(code, offset)
                    : cut(code, offset).state();
            if (state != State.COMPLETE) return state;
            offset = next("", code, offset).map(Piece::end).orElse(code.length());
            offset = skipBlank(code, offset);
        }
        return State.COMPLETE;
    }

    /** The offset of the last piece that begins before the cursor. */
    int lastStart(String code, int cursor) {
        String typed = code.substring(0, cursor);
        int start = skipBlank(typed, 0);
        while (true) {
            int end = next("", typed, start).map(Piece::end).orElse(cursor);
            if (skipBlank(typed, end) >= cursor) return Math.min(start, cursor);
            start = skipBlank(typed, end);
        }
    }

    /** The state of a magic; a cell with text other than Java is complete when it ends with an empty line. */
    private State magicState(String code, int start) {
        Piece piece = magic("", code, start);
        MagicLine magic = MagicLine.of(piece);
        if (magic.name().equals(Magics.TIME)) return state(magic.whole() ? magic.body() : timed(piece));
        return !magic.whole() || magic.body().matches("(?s).*\n[ \t]*\n?") ? State.COMPLETE : State.INCOMPLETE;
    }

    private static String timed(Piece piece) {
        return piece.cell().substring(MagicLine.of(piece).argumentsStart(), piece.end());
    }

    /**
     * The piece of a magic: its line, the whole cell with two signs, or with {@code %time} all lines of the statement.
     */
    private Piece magic(String label, String cell, int start) {
        int end = cell.startsWith("%%", start) ? cell.length() : MagicLine.lineEnd(cell, start);
        Piece piece = piece(label, cell, start, end);
        if (!MagicLine.of(piece).name().equals(Magics.TIME)) return piece;
        while (end < cell.length() && state(timed(piece)) == State.INCOMPLETE) {
            end = MagicLine.lineEnd(cell, end + 1);
            piece = piece(label, cell, start, end);
        }
        return piece;
    }

    private static Piece piece(String label, String cell, int start, int end) {
        return new Piece(label, cell, start, end, cell.substring(start, end));
    }

    /** Splits off the first piece. Where JShell finds no end, the parser does; if neither can, it has a syntax error. */
    private Cut cut(String cell, int start) {
        Cut cut = cutByJShell(cell, start);
        if (cut.state() == State.COMPLETE) return cut;
        OptionalInt length = SnippetParser.firstEnd(cell.substring(start));
        if (length.isEmpty()) return cut;
        int end = start + length.getAsInt();
        if (cut.state() == State.INCOMPLETE && skipBlank(cell, end) == cell.length()) return cut;
        return new Cut(State.COMPLETE, end, cell.substring(start, end));
    }

    /** If possible, the piece ends before a line that looks like a magic. */
    private Cut cutByJShell(String cell, int start) {
        int magic = MagicLine.next(cell, start);
        while (magic < cell.length()) {
            Cut cut = analyse(cell, start, magic);
            if (cut.state() != State.INCOMPLETE && endsBefore(cell, start, cut, magic)) return cut;
            magic = MagicLine.next(cell, MagicLine.lineEnd(cell, magic));
        }
        return analyse(cell, start, cell.length());
    }

    private Cut analyse(String cell, int start, int limit) {
        String code = cell.substring(start, limit);
        CompletionInfo info = analysis.analyzeCompletion(code);
        if (!info.completeness().isComplete()) return new Cut(State.INCOMPLETE, limit, code);
        boolean shortened = info.source().length() + info.remaining().length() < code.length(); // at a Ctrl-Z
        if (info.completeness() == Completeness.UNKNOWN || shortened) return new Cut(State.INVALID, limit, code);
        return new Cut(State.COMPLETE, limit - info.remaining().length(), info.source());
    }

    /**
     * Whether the code ends before the {@code %}: an expression, which could go on with a modulo, only if the magic
     * exists.
     */
    private static boolean endsBefore(String cell, int start, Cut cut, int magic) {
        return !cell.substring(cut.end(), magic).isBlank()
                || cell.substring(start, magic).strip().matches("(?s).*[;}]")
                || Magics.isKnown(MagicLine.nameAt(cell, magic));
    }

    /** The end of a piece in its cell, and the source that JShell gets. */
    private record Cut(State state, int end, String source) {}

    /** Skips white space and comments, so that a piece begins where its code begins. An unclosed comment is code. */
    static int skipBlank(String code, int offset) {
        int i = offset;
        while (i < code.length()) {
            if (Character.isWhitespace(code.charAt(i))) i++;
            else if (code.startsWith("//", i)) i = lineEnd(code, i);
            else if (code.startsWith("/*", i) && code.indexOf("*/", i + 2) >= 0) i = code.indexOf("*/", i + 2) + 2;
            else return i;
        }
        return i;
    }

    /** To Java, a carriage return alone ends a line too. */
    private static int lineEnd(String code, int from) {
        int end = from;
        while (end < code.length() && code.charAt(end) != '\n' && code.charAt(end) != '\r') end++;
        return end;
    }

    /** The state of code that is still being typed. */
    enum State {
        COMPLETE,
        INCOMPLETE,
        INVALID
    }
}
