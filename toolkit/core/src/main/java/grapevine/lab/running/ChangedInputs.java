package grapevine.lab.running;

import grapevine.lab.setup.Lineage;
import java.nio.file.Path;

/**
 * What a resumed run no longer has as it was saved. Such a run shows what its file holds, and at most a fork goes on.
 *
 * @param data whether its data are known to have changed
 * @param needs what further rounds need, what they got and what to do, in words that follow "needs"
 * @param forks whether a fork can go on
 */
public record ChangedInputs(Path file, boolean data, String needs, boolean forks) {

    /** A change of the data or else of the code, with which a fork can go on; {@code got} says how it shows. */
    public static ChangedInputs forked(Path file, boolean data, String got) {
        String what = data ? "these data, and may test on rows that it has trained on" : "this code";
        return new ChangedInputs(
                file, data, asSaved(file, data) + got + "; run.fork(e -> e) goes on with " + what, true);
    }

    /** A change of the data or else of the code, with which nothing can go on; {@code reason} follows "since". */
    public static ChangedInputs ended(Path file, boolean data, String reason) {
        return new ChangedInputs(
                file, data, asSaved(file, data) + label(data) + "; no fork can go on either, since " + reason, false);
    }

    /** The experiment cannot be made here, and has been refused with this message. */
    public static ChangedInputs missing(Path file, String message) {
        return new ChangedInputs(file, false, "the experiment with which " + file + " was saved: " + message, false);
    }

    private static String asSaved(Path file, boolean data) {
        return "the " + (data ? "data" : "code") + " with which " + file + " was saved, got ";
    }

    /** The message that refuses a call. */
    public String refusal(String call) {
        return call + " needs " + needs;
    }

    /** What charts call the change. */
    String label() {
        return label(data);
    }

    private static String label(boolean data) {
        return data ? Lineage.OTHER_DATA : Lineage.OTHER_CODE;
    }
}
