package grapevine.lab.keys;

/**
 * The underscore in the hash of something that is stored in a compact form: a graph with a number or a word for its
 * neighbours, or a state whose absent clients share one row. The hash of the full form never has it.
 */
public final class CompactMark {
    private static final int PLACE = 8;
    private static final char MARK = '_';

    private CompactMark() {}

    /** The hash with the mark as its ninth character. */
    public static String on(String hash) {
        return hash.substring(0, PLACE) + MARK + hash.substring(PLACE + 1);
    }

    /** Whether a name has the mark. */
    public static boolean isOn(String name) {
        return name.length() > PLACE && name.charAt(PLACE) == MARK;
    }
}
