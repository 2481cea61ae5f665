package grapevine.base;

/** Shortens user input that an error message quotes. */
public final class Quoted {
    private static final int MOST = 100; // characters

    private Quoted() {}

    /** The text, cut off if it is long. */
    public static String of(String text) {
        return text == null || text.length() <= MOST
                ? text
                : text.substring(0, MOST) + "... of " + text.length() + " characters";
    }
}
