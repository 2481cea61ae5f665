package grapevine.base.tables;

import java.util.regex.Pattern;

/** What the text of a cell is, whatever its column holds. */
public final class CellText {
    private static final Pattern NUMBER = Pattern.compile("[-+]?(\\d++([.,]\\d*+)?|[.,]\\d++)([eE][-+]?\\d{1,3})?");
    private static final Pattern MISSING = Pattern.compile("(?i)\\p{Pd}*+|\\?|#?n/?a|nan|null|none|inf(inity)?");

    private CellText() {}

    /** Without surrounding spaces of any kind. */
    public static String strip(String text) {
        int from = 0, to = text.length();
        while (from < to && isSpace(text.charAt(from))) from++;
        while (from < to && isSpace(text.charAt(to - 1))) to--;
        return text.substring(from, to);
    }

    private static boolean isSpace(char c) {
        if (c > ' ' && c < 0x80) return false;
        return Character.isWhitespace(c) || Character.isSpaceChar(c) || Character.getType(c) == Character.FORMAT;
    }

    /** Whether it is a number with a decimal point or comma, and without a unit. */
    public static boolean isNumber(String cell) {
        return NUMBER.matcher(cell).matches();
    }

    /** The value of such a number; NaN for any other text. */
    public static double value(String cell) {
        return isNumber(cell) ? Double.parseDouble(cell.replace(',', '.')) : Double.NaN;
    }

    /** Whether it is empty, or stands for no value. */
    public static boolean isMissing(String cell) {
        return (cell.isEmpty() || !Character.isDigit(cell.charAt(0)))
                && MISSING.matcher(cell).matches();
    }

    /** Whether it is neither a number nor missing. */
    public static boolean isWord(String cell) {
        return !isNumber(cell) && !isMissing(cell);
    }
}
