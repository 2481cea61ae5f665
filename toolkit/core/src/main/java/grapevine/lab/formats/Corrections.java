package grapevine.lab.formats;

import java.util.Optional;

/** Counts the releases that have corrected results. Results from before the last of them are used with a note. */
public final class Corrections {
    /** Stored with results; a file without it has revision 0. Raise it in each release that changes any result. */
    public static final int REVISION = 6;

    /** The revision of today's rules, which awaits its release while it is above {@link #REVISION}. */
    public static final int RULES = 7;

    /** The name under which runs and pictures hold the {@link #RULES} that wrote their settings. */
    public static final String WRITER = "settingsRevision";

    private Corrections() {}

    /**
     * The note for results of an earlier revision; empty for others.
     *
     * @param place what holds them
     * @param remedy how to compute them again
     */
    public static Optional<String> note(int revision, Object place, String remedy) {
        if (revision >= REVISION) return Optional.empty();
        return Optional.of(place + " holds results of an earlier Grapevine, which may have been corrected since."
                + " To compute them again, " + remedy + ".");
    }
}
