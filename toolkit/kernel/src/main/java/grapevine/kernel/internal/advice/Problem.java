package grapevine.kernel.internal.advice;

import java.util.Locale;
import jdk.jshell.Diag;

/**
 * An error of the compiler. Positions are offsets in the code as it was typed.
 *
 * @param key the compiler's key for its kind, such as {@code compiler.err.cant.resolve}
 */
public record Problem(String key, int start, int end, int caret, String message) {

    public static Problem of(Diag error) {
        int caret = (int) error.getPosition();
        int start = error.getStartPosition() == Diag.NOPOS ? Math.max(0, caret) : (int) error.getStartPosition();
        return new Problem(
                error.getCode(), start, (int) error.getEndPosition(), caret, error.getMessage(Locale.ENGLISH));
    }

    /** Whether it says that a variable, method, type or package does not exist. */
    public boolean isMissingName() {
        return key.startsWith("compiler.err.cant.resolve") || key.equals("compiler.err.doesnt.exist");
    }
}
