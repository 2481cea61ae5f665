package grapevine.data;

import grapevine.base.internal.UserNotes;
import java.util.List;

/** Tells the user what a reader guessed. */
final class Notes {
    private static final int MAX_LINES = 12;

    private Notes() {}

    /** Prints the first guesses and the first warnings of a data set that has just been read, and returns it. */
    static Dataset print(Dataset data) {
        print(data.name(), data.notes());
        return data;
    }

    static void print(String name, List<String> notes) {
        int guesses = 0, warnings = 0, more = 0;
        for (String note : notes) {
            int before = UserNotes.isWarning(note) ? warnings++ : guesses++;
            if (before < MAX_LINES) UserNotes.print(name + ": " + note);
            else more++;
        }
        if (more > 0) UserNotes.print(name + ": and " + more + " more; load().notes() has all");
    }
}
