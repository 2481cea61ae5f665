package grapevine.data.tables;

import com.fasterxml.jackson.core.io.NumberInput;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Reads a number as people write it: 1,234.5, 3,82E+00, $5, (12), 33.1 g. Not thread-safe. */
public final class NumberParser {
    private static final int MAX_LENGTH = 100, EXACT_DIGITS = 15;
    private static final double[] POWERS = IntStream.rangeClosed(0, EXACT_DIGITS)
            .mapToDouble(n -> Math.pow(10, n))
            .toArray();
    private static final Pattern WITH_POINT = grammar('.', ','), WITH_COMMA = grammar(',', '.');

    /** Excel's accounting format writes -12 as $ (12), and 0 as $ -. */
    private static final Pattern ACCOUNTING = Pattern.compile("(\\p{Sc})\\h*+(?:\\((.+)\\)|-)");

    private final char decimal;
    private Matcher matcher; // null until a cell is not plain

    /** The unit of the last number; empty if it had none. */
    public String unit = "";

    /** Whether any number so far had a decimal mark, or a thousands mark. */
    boolean sawDecimal, sawThousands;

    public NumberParser(char decimal) {
        this.decimal = decimal;
    }

    private static Pattern grammar(char decimal, char thousands) {
        String mark = "[" + thousands + "'’\\h]";
        String grouped = "[1-9]\\d{0,2}(?:" + mark + "\\d{3})+|[1-9]\\d?(?:" + mark + "\\d{2})+" + mark + "\\d{3}";
        return Pattern.compile(
                "(?<sign>[-+−–])?(?:(?<currency>[A-Z]{0,2}\\p{Sc}|USD|EUR|GBP|CHF|JPY|CNY|INR)\\h?(?<inner>[-−])?)?"
                        + "(?=[" + decimal + "]?\\d)(?:(?<grouped>" + grouped + ")|(?<whole>\\d*))"
                        + "(?:[" + decimal + "](?<fraction>\\d*))?(?<exponent>[eE][-+]?\\d+)?(?<trailing>-)?"
                        + "(?:\\h*(?<unit>[\\p{L}\\p{Sc}%‰°℃][\\p{L}/²³·^]{0,11}(?:(?<=[m^])[23])?\\.?))?");
    }

    static boolean isNumber(String text, char decimal) {
        return !Double.isNaN(new NumberParser(decimal).parse(TextColumn.Cursor.on(text)));
    }

    public static boolean isNumber(String text) {
        return isNumber(text, '.') || isNumber(text, ',');
    }

    /** NaN unless the text is a number within the range of a float. */
    public double parse(TextColumn.Cursor cell) {
        unit = "";
        double value = plain(cell);
        if (Double.isNaN(value) && cell.has(c -> c == '-' || (c >= '0' && c <= '9'))) value = decorated(cell.text());
        return Float.isFinite((float) value) ? value : Double.NaN;
    }

    static boolean hasDigit(String text) {
        for (int i = 0; i < text.length(); i++) if (text.charAt(i) >= '0' && text.charAt(i) <= '9') return true;
        return false;
    }

    /** Sign, digits, decimal mark and exponent. Up to 15 digits, one division gives the nearest double. */
    private double plain(TextColumn.Cursor cell) {
        byte[] bytes = cell.bytes;
        boolean negative = bytes[cell.from] == '-';
        long mantissa = 0;
        int digits = 0, mark = -1, at = cell.from + (negative ? 1 : 0);
        for (; at < cell.to; at++) {
            byte c = bytes[at];
            if (c >= '0' && c <= '9') {
                mantissa = 10 * mantissa + (c - '0');
                digits++;
            } else if (c == decimal && mark < 0) mark = digits;
            else break;
        }
        if (digits == 0 || (at < cell.to && !isExponent(cell.text(), at - cell.from))) return Double.NaN;
        sawDecimal |= mark >= 0;
        if (digits > EXACT_DIGITS || at < cell.to)
            return NumberInput.parseDouble(cell.text().replace(decimal, '.'), true);
        double value = (double) mantissa / POWERS[mark < 0 ? 0 : digits - mark];
        return negative ? -value : value;
    }

    private static boolean isExponent(String text, int from) {
        if (text.charAt(from) != 'e' && text.charAt(from) != 'E') return false;
        int first = from + (text.startsWith("-", from + 1) || text.startsWith("+", from + 1) ? 2 : 1);
        for (int i = first; i < text.length(); i++) if (text.charAt(i) < '0' || text.charAt(i) > '9') return false;
        return first < text.length();
    }

    private double decorated(String text) {
        if (text.length() > MAX_LENGTH || DateParser.isIso(text)) return Double.NaN;
        Matcher accounting = ACCOUNTING.matcher(text);
        if (accounting.matches())
            return decorated(accounting.replaceFirst(accounting.group(2) == null ? "$1 0" : "-$1$2"));
        if (!hasDigit(text)) return Double.NaN;
        if (matcher == null) matcher = (decimal == '.' ? WITH_POINT : WITH_COMMA).matcher("");
        boolean brackets = text.startsWith("(") && text.endsWith(")"); // an accountant's minus
        if (!matcher.reset(brackets ? text.substring(1, text.length() - 1) : text)
                .matches()) return Double.NaN;
        String signs = group("sign") + group("inner") + group("trailing") + (brackets ? "-" : "");
        if (signs.length() > 1
                || (!group("trailing").isEmpty() && !group("unit").isEmpty())) return Double.NaN;
        StringBuilder digits = new StringBuilder("0").append(group("whole"));
        group("grouped").chars().filter(Character::isDigit).forEach(digits::appendCodePoint);
        sawThousands |= !group("grouped").isEmpty();
        sawDecimal |= !group("fraction").isEmpty();
        unit = group("currency") + group("unit");
        double value = Double.parseDouble(digits + "." + group("fraction") + group("exponent"));
        return signs.isEmpty() || signs.equals("+") ? value : -value;
    }

    private String group(String name) {
        return Objects.requireNonNullElse(matcher.group(name), "");
    }
}
