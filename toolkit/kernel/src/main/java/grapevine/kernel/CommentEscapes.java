package grapevine.kernel;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Warns of Unicode escapes that end a comment. The compiler reads them, but JShell takes what follows for the comment. */
final class CommentEscapes {
    private static final Pattern LITERAL_OR_COMMENT = Pattern.compile(
            String.join(
                    "|",
                    "\"\"\"(?:\\\\.|(?!\"\"\").)*+\"\"\"",
                    "\"(?:\\\\.|[^\"\\n])*+\"",
                    "'(?:\\\\.|[^'\\n])*+'",
                    "//(?<line>[^\\r\\n]*)",
                    "/\\*(?<block>.*?)(?:\\*/|\\z)"),
            Pattern.DOTALL);

    /** Only the last of an odd number of backslashes begins an escape. */
    private static final String ESCAPE = "(?<!\\\\)(?:\\\\\\\\)*+\\\\u+00";

    private static final Pattern LINE_END = Pattern.compile(ESCAPE + "0[aAdD]"),
            BLOCK_END = Pattern.compile("(?:\\*|" + ESCAPE + "2[aA])(?:/|\\\\u+002[fF])");

    private final Piece cell;
    private int checked;

    CommentEscapes(String label, String code, int from) {
        cell = new Piece(label, code, 0, code.length(), code);
        checked = from;
    }

    /** Checks the next piece and the comments before it. The text of a magic is not Java. */
    void check(Piece piece) {
        checkUpTo(piece.isMagic() ? piece.start() : piece.end());
        checked = Math.max(checked, piece.end());
    }

    /** Checks the remaining comments that begin before this offset. */
    void checkUpTo(int end) {
        if (cell.source().indexOf("\\u", checked) < 0) return;
        Matcher token = LITERAL_OR_COMMENT.matcher(cell.source());
        while (token.find(checked) && token.start() < end) {
            warn(token, "line", LINE_END);
            warn(token, "block", BLOCK_END);
            checked = token.end();
        }
    }

    private void warn(Matcher token, String kind, Pattern end) {
        if (token.group(kind) == null) return;
        Matcher escape = end.matcher(token.group(kind));
        if (escape.find())
            System.err.println("Warning in " + cell.at(token.start(kind) + escape.start())
                    + ": a Unicode escape ends this comment, and code after it may not run; replace " + escape.group()
                    + " by what it stands for, or remove it");
    }
}
