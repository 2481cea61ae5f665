package grapevine.data.tables;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.Month;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.function.IntUnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads dates and times as days since 1970. A time without a zone counts as UTC. */
public final class DateParser {
    private static final int MAX_LENGTH = 60, PIVOT = 69; // years 69 to 99 are in the 20th century, as in POSIX
    private static final double DAY = 86_400;
    private static final String ISO = "0000-00-00 00:00:00";
    private static final Pattern FORM = Pattern.compile(
            "(?:(?:(?:mon|tue|wed|thu|fri|sat|sun)[a-z]*,? )?(?<a>\\d{1,4}|[a-z]{3,9})(?:st|nd|rd|th)?[-/. ] ?"
                    + "(?<b>\\d{1,2}|[a-z]{3,9})(?:st|nd|rd|th)?[-/., ] ?(?<c>\\d{1,4})(?:$|T|,? +))?"
                    + "(?:(?<hour>\\d{1,2}):(?<minute>\\d\\d)(?::(?<second>[0-5]\\d(?:\\.\\d+)?))?\\h?(?<half>[ap]m)?"
                    + " ?(?:Z|UTC|GMT|(?<zone>[-+]\\d\\d(?::?\\d\\d)?))?)?",
            Pattern.CASE_INSENSITIVE);

    private static final Pattern MONTH = Pattern.compile(
            "(?<year>[12]\\d{3})(?:[-/M](?<month>\\d\\d?)|[- ]?Q(?<quarter>[1-4]))|(?<name>\\d\\d?(?=/)|[a-z]{3,9})[-/ ](?<last>[12]\\d{3})",
            Pattern.CASE_INSENSITIVE);

    private static final Pattern COMPACT = Pattern.compile("^(\\d{4})(\\d\\d)(\\d\\d)T(\\d\\d)(\\d\\d)(\\d\\d)Z?$"),
            PRINTED = Pattern.compile("^\\p{Alpha}{3} (\\p{Alpha}{3}) +(\\d\\d?) (\\d\\d:\\d\\d:\\d\\d) (\\d{4})$");

    private DateParser() {}

    /** NaN unless the text is a date, a time, or both; {@code dayFirst} decides about 01/02/2024. */
    public static double parse(String text, boolean dayFirst) {
        if (text.length() > MAX_LENGTH || !NumberParser.hasDigit(text)) return Double.NaN;
        try {
            if (isIso(text)) return iso(text);
            Matcher parts = FORM.matcher(text);
            if (!parts.matches())
                return usualForm(text).equals(text) ? firstDay(text) : parse(usualForm(text), dayFirst);
            return (parts.group("a") == null ? 0 : days(parts, dayFirst))
                    + (parts.group("hour") == null ? 0 : seconds(parts) / DAY);
        } catch (DateTimeException | NumberFormatException noDate) {
            return Double.NaN;
        }
    }

    /** Whether the text is exactly like 2024-12-31 or 2024-12-31 18:30:00, as in most large tables. */
    static boolean isIso(String text) {
        if (text.length() != 10 && text.length() != ISO.length()) return false;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i), wanted = ISO.charAt(i);
            if (wanted == '0' ? c < '0' || c > '9' : c != wanted && !(wanted == ' ' && c == 'T')) return false;
        }
        return true;
    }

    private static double iso(String text) {
        IntUnaryOperator pair = at -> Integer.parseInt(text, at, at + 2, 10);
        double days = (double) LocalDate.of(Integer.parseInt(text, 0, 4, 10), pair.applyAsInt(5), pair.applyAsInt(8))
                .toEpochDay();
        return text.length() == 10
                ? days
                : days
                        + LocalTime.of(pair.applyAsInt(11), pair.applyAsInt(14), pair.applyAsInt(17))
                                        .toSecondOfDay()
                                / DAY;
    }

    /** Whether the text is a date or a time, in either order of day and month. */
    public static boolean isDate(String text) {
        return !Double.isNaN(parse(text, true)) || !Double.isNaN(parse(text, false));
    }

    /** Whether the text names a month or a quarter, such as 2021-01, or has a rare form. A few of these may be categories. */
    static boolean mayBeCategory(String text) {
        return MONTH.matcher(text).matches() || !usualForm(text).equals(text);
    }

    /** Rewrites 20241231T183000, and Tue Dec 31 18:30:00 2024 as C prints it. */
    private static String usualForm(String text) {
        return PRINTED.matcher(COMPACT.matcher(text).replaceFirst("$1-$2-$3 $4:$5:$6"))
                .replaceFirst("$1 $2 $4 $3");
    }

    private static double firstDay(String text) {
        Matcher parts = MONTH.matcher(text);
        if (!parts.matches()) return Double.NaN;
        if (parts.group("last") != null) return days(parts.group("last"), parts.group("name"), "1");
        String quarter = parts.group("quarter");
        return days(
                parts.group("year"),
                quarter == null ? parts.group("month") : Integer.toString(3 * Integer.parseInt(quarter) - 2),
                "1");
    }

    /** Whether the text begins like 18:30, and so has no date. */
    public static boolean isTime(String text) {
        return text.startsWith(":", 1) || text.startsWith(":", 2);
    }

    /** Whether the text begins like 31.12.2024. */
    public static boolean isDotted(String text) {
        return text.matches("\\d{1,2}\\..*");
    }

    /** Whether the text is a date without a century, such as 12/31/24. */
    static boolean hasShortYear(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches() || parts.group("a") == null) return false;
        return parts.group("c").length() == 2 && !parts.group("a").matches("\\d{4}");
    }

    private static double days(Matcher parts, boolean dayFirst) {
        String a = parts.group("a"), b = parts.group("b"), c = parts.group("c");
        if (isName(a)) return days(c, a, b);
        if (a.length() == 4) return days(a, b, c);
        return dayFirst || isName(b) ? days(c, b, a) : days(c, a, b);
    }

    private static double days(String year, String month, String day) {
        if (year.length() % 2 != 0) return Double.NaN;
        int number = Integer.parseInt(year);
        if (year.length() == 2) number += number < PIVOT ? 2000 : 1900;
        return (double)
                LocalDate.of(number, month(month), Integer.parseInt(day)).toEpochDay();
    }

    private static boolean isName(String part) {
        return Character.isLetter(part.charAt(0));
    }

    private static int month(String text) {
        if (!isName(text)) return Integer.parseInt(text);
        for (Month month : Month.values())
            if (month.name().startsWith(text.toUpperCase(Locale.ROOT))) return month.getValue();
        return 0;
    }

    private static double seconds(Matcher parts) {
        int hour = Integer.parseInt(parts.group("hour"));
        String half = parts.group("half"), second = parts.group("second"), zone = parts.group("zone");
        if (half != null) hour = hour % 12 + (half.equalsIgnoreCase("pm") ? 12 : 0);
        return LocalTime.of(hour, Integer.parseInt(parts.group("minute"))).toSecondOfDay()
                + (second == null ? 0 : Double.parseDouble(second))
                - (zone == null ? 0 : ZoneOffset.of(zone).getTotalSeconds());
    }
}
