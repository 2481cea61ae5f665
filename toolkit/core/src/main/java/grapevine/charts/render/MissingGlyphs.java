package grapevine.charts.render;

import grapevine.base.Notice;
import grapevine.charts.figure.Panel;
import grapevine.charts.figure.Theme;
import grapevine.charts.internal.text.Typeface;
import grapevine.charts.internal.text.Typesetter;
import java.awt.Font;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Warns on {@link System#err} of characters that the font of a saved picture lacks. */
public final class MissingGlyphs {
    private static final int MAX_LISTED = 10;

    private MissingGlyphs() {}

    /** Reports the characters that a PDF's font lacks. Java draws them as outlines if its own font has them. */
    static void reportPdf(String missing) {
        if (missing.isEmpty()) return;
        reportBoxes("PDF", missing);
        Font font = Theme.font(Theme.PIXELS);
        warn(
                "PDF",
                missing.codePoints().filter(font::canDisplay),
                "texts with them are outlines and cannot be searched.");
    }

    /** Reports the characters in these panels that Java cannot draw. */
    public static void reportPng(List<Panel> panels) {
        StringBuilder foreign = new StringBuilder();
        for (Panel panel : panels) {
            Typeface face = Typesetter.of(panel.figure()).face();
            panel.figure()
                    .toString()
                    .codePoints()
                    .distinct()
                    .filter(c -> !face.has(c) && !Typeface.SANS.has(c))
                    .forEach(foreign::appendCodePoint);
        }
        reportPng(foreign.toString());
    }

    /** Reports the characters in this text that Java cannot draw. */
    public static void reportPng(String text) {
        reportBoxes("PNG", text);
    }

    private static void reportBoxes(String format, String text) {
        if (text.isEmpty()) return;
        Font font = Theme.font(Theme.PIXELS);
        warn(
                format,
                text.codePoints().filter(c -> !font.canDisplay(c)),
                "they appear as boxes. Charts saved as .svg or .html use the viewer's fonts.");
    }

    private static void warn(String format, IntStream characters, String consequence) {
        int[] missing =
                characters.filter(c -> !Character.isWhitespace(c)).distinct().toArray();
        if (missing.length == 0) return;
        String listed = IntStream.of(missing)
                .limit(MAX_LISTED)
                .mapToObj(c -> String.format(Locale.ROOT, "%s (U+%04X)", Character.toString(c), c))
                .collect(Collectors.joining(", "));
        String more = missing.length > MAX_LISTED ? " and " + (missing.length - MAX_LISTED) + " more" : "";
        Notice.MISSING_GLYPHS.print(
                "The font of this " + format + " lacks the characters " + listed + more + ": " + consequence);
    }
}
