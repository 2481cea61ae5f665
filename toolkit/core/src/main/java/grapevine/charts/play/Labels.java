package grapevine.charts.play;

import grapevine.core.text.NumberText;
import java.math.MathContext;
import java.util.Locale;

/** Numbers and words that are short enough for a frame. */
public final class Labels {
    private Labels() {}

    /** With two or three digits, such as {@code 0.93}, {@code 120} or {@code 3e-7}. */
    static String brief(double number) {
        double size = Math.abs(number);
        if (!Double.isFinite(number)) return String.valueOf(number);
        if (size != 0 && (size < 1e-3 || size >= 1e5))
            return String.format(Locale.ROOT, "%.0e", number).replaceAll("e\\+?(-?)0?", "e$1");
        return NumberText.plain(number, new MathContext(size < 1 ? 2 : 3));
    }

    /** The words, cut to so many letters. */
    public static String shortened(String words, int letters) {
        if (words.codePointCount(0, words.length()) <= letters) return words;
        return words.substring(0, words.offsetByCodePoints(0, letters - 1)) + "…";
    }
}
