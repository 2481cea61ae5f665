package grapevine.lab.formats;

/** Counts the releases that have corrected results. A stored result holds until a rule that its run uses is corrected. */
public final class Corrections {
    /** That of today's rules. It is stored with results, and a file without it has revision 0. */
    public static final int REVISION = 7;

    /** The name under which runs and pictures hold the revision that wrote their settings. */
    public static final String WRITER = "settingsRevision";

    private Corrections() {}
}
