package grapevine.charts.figure;

/** Keeps users' text as text in pages. */
public final class Html {
    private Html() {}

    /** The text as part of HTML or SVG, or of an attribute's value. */
    public static String escaped(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }
}
