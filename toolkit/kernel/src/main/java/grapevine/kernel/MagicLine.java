package grapevine.kernel;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A magic: a line {@code %name} with arguments, which gives the kernel a command. With two signs, {@code %%name}, it
 * begins a cell and applies to all of it.
 *
 * <p>The library's own parser rewrites every line that begins with a sign, even inside strings, comments and
 * expressions, and errors would show the rewritten lines.
 *
 * @param whole whether it begins with two signs
 * @param name the word after the signs
 * @param argumentsStart where the text after the name begins in the cell
 * @param bodyStart where the next line begins in the cell
 * @param line the text after the name, up to the end of the line
 * @param body the text from the next line on
 */
record MagicLine(boolean whole, String name, int argumentsStart, int bodyStart, String line, String body) {

    private static final Pattern START = Pattern.compile("(%%?)([A-Za-z]\\w*)");
    private static final Pattern IN_TEXT = Pattern.compile("(?m)^[ \t]*(?=%[A-Za-z])");

    /** Parses a piece that is a magic. */
    static MagicLine of(Piece piece) {
        Matcher start = matcher(piece.cell(), piece.start());
        if (!start.lookingAt()) throw new IllegalArgumentException("Bug: no magic at " + piece.start());
        int lineEnd = lineEnd(piece.cell(), start.end());
        int bodyStart = Math.min(piece.end(), lineEnd + 1);
        return new MagicLine(
                start.group(1).length() == 2,
                start.group(2),
                start.end(),
                bodyStart,
                piece.cell().substring(start.end(), lineEnd).strip(),
                piece.cell().substring(bodyStart, piece.end()));
    }

    /** Whether a magic begins at the offset, which must be where a statement could begin. */
    static boolean startsAt(String cell, int offset) {
        Matcher start = matcher(cell, offset);
        if (!start.lookingAt()) return false;
        String before = cell.substring(0, offset);
        boolean whole = start.group(1).length() == 2;
        return whole
                ? Pieces.skipBlank(before, 0) == offset
                : before.substring(before.lastIndexOf('\n') + 1).isBlank();
    }

    /** The offset of the next {@code %} that looks like a magic; it may still be part of a string or an expression. */
    static int next(String cell, int offset) {
        Matcher line = IN_TEXT.matcher(cell);
        return line.find(offset) ? line.end() : cell.length();
    }

    /** The name of the magic at the offset; empty if there is none. */
    static String nameAt(String cell, int offset) {
        Matcher start = matcher(cell, offset);
        return start.lookingAt() ? start.group(2) : "";
    }

    /** Where the line that contains the offset ends, without its line break. */
    static int lineEnd(String cell, int offset) {
        int end = cell.indexOf('\n', offset);
        return end < 0 ? cell.length() : end;
    }

    /**
     * The words after the name; those in double quotes may contain blanks. A backslash escapes only a quote, and not the
     * last closing one, before which it ends the name of a folder on Windows.
     */
    List<String> arguments() {
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        boolean quoted = false;
        for (int k = 0; k <= line.length(); k++) {
            if (k == line.length() || !quoted && Character.isWhitespace(line.charAt(k))) {
                if (!word.isEmpty()) words.add(word.toString());
                word.setLength(0);
            } else if (line.startsWith("\\\"", k) && !(quoted && line.indexOf('"', k + 2) < 0))
                word.append(line.charAt(++k));
            else if (line.charAt(k) == '"') quoted = !quoted;
            else word.append(line.charAt(k));
        }
        return words;
    }

    /** The magic as written, without arguments. */
    String title() {
        return (whole ? "%%" : "%") + name;
    }

    private static Matcher matcher(String cell, int offset) {
        return START.matcher(cell).region(offset, cell.length());
    }
}
