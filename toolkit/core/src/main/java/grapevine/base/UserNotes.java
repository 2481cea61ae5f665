package grapevine.base;

import java.io.PrintStream;
import java.util.function.BooleanSupplier;

/**
 * Prints notes: what was guessed, downloaded, reused or confirmed. They go to {@code System.err}, so that a program's
 * output stays its own. Jupyter paints that stream red, so in a notebook they go to {@code System.out}. Warnings, which
 * say that something is probably wrong, always belong on {@code System.err}.
 */
public final class UserNotes {
    private static volatile BooleanSupplier inNotebook = () -> false;

    private UserNotes() {}

    /** Sets how to find out whether a notebook shows what is printed. */
    public static void inNotebookIf(BooleanSupplier condition) {
        inNotebook = condition;
    }

    /** Prints a line as a note, unless it is marked as a warning. */
    public static void print(String line) {
        (isWarning(line) ? System.err : stream()).println(line);
    }

    /** Whether a line is marked as a warning, as in the lists that readers of data make. */
    public static boolean isWarning(String line) {
        return line.contains("warning: ");
    }

    /** The stream for notes, to rewrite a line of progress. */
    public static PrintStream stream() {
        return inNotebook.getAsBoolean() ? System.out : System.err;
    }
}
