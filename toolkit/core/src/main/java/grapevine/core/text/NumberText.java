package grapevine.core.text;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Numbers and long lists in the short texts that values show in a notebook. */
public final class NumberText {
    private static final MathContext DIGITS = new MathContext(4), TYPED = new MathContext(15);
    private static final int MOST_LINES = 40;

    private NumberText() {}

    /** With four significant digits, such as {@code 0.8123} or {@code 1.2e-09}. */
    public static String of(double number) {
        if (!Double.isFinite(number)) return Double.toString(number);
        double size = Math.abs(number);
        if (size != 0 && (size < 1e-4 || size >= 1e4)) return String.format(Locale.ROOT, "%.3e", number);
        return plain(number, DIGITS);
    }

    /** A finite number, rounded, without an exponent and without zeros after its last decimal. */
    public static String plain(double number, MathContext digits) {
        return BigDecimal.valueOf(number).round(digits).stripTrailingZeros().toPlainString();
    }

    /** A number in full, but without the rounding error of a product: {@code 3 * 0.3} gives {@code 0.9}. */
    public static String asTyped(double number) {
        if (!Double.isFinite(number)) return Double.toString(number);
        return Double.toString(BigDecimal.valueOf(number).round(TYPED).doubleValue());
    }

    /** Such as {@code 1 round} or {@code 1,200 rounds}. */
    public static String count(long number, String thing) {
        return String.format(Locale.ROOT, "%,d %s%s", number, thing, number == 1 ? "" : "s");
    }

    /** The first of these lines, each indented below a heading, and how many more there are. */
    public static String lines(List<String> lines) {
        String more = lines.size() > MOST_LINES ? "\n  and " + (lines.size() - MOST_LINES) + " more" : "";
        return lines.stream().limit(MOST_LINES).map(line -> "\n  " + line).collect(Collectors.joining()) + more;
    }
}
