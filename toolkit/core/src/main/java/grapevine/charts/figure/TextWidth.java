package grapevine.charts.figure;

/** Estimates the width of texts in DejaVu Sans without a font, so that lines break alike on every machine. */
public final class TextWidth {

    private TextWidth() {}

    /** The width of the longest line, in the unit of the font size. */
    public static double of(String text, double fontSize) {
        return fontSize
                * text.lines()
                        .mapToDouble(line ->
                                line.codePoints().mapToDouble(TextWidth::ems).sum())
                        .max()
                        .orElse(0);
    }

    private static double ems(int character) {
        if (" ijlIJ.,:;'|/".indexOf(character) >= 0) return 0.31;
        if ("frt()[]-".indexOf(character) >= 0) return 0.39;
        if ("cksvxyz".indexOf(character) >= 0) return 0.56;
        if ("mwMW%=±+<>".indexOf(character) >= 0 || Character.isIdeographic(character)) return 0.95;
        return Character.isUpperCase(character) ? 0.72 : 0.63;
    }
}
