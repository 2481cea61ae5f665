package grapevine.base.tables;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * What the format of a cell in Excel makes of its number. Numbers keep all their digits, however many are shown.
 *
 * @param digits the width to which a code such as 01067 is filled with zeros
 */
record NumberStyle(Type type, int digits) {
    static final NumberStyle PLAIN = new NumberStyle(Type.PLAIN, 0);

    private static final int SHORT = 15, LAST_DAY = 2_958_465, FALSE_LEAP_DAY = 60; // 9999-12-31, 1900-02-29
    private static final double MILLIS = 86_400_000;
    private static final MathContext EXCEL = new MathContext(SHORT);
    private static final Pattern LITERALS = Pattern.compile("\"[^\"]*\"|[\\\\_*].|\\[[^]]*]"),
            ELAPSED = Pattern.compile("\\[(h+|m+|s+)]");

    enum Type {
        PLAIN,
        PERCENT,
        DATE,
        TIME
    }

    /** The style of a format that has only a number. Those from 27 on are the dates and times of East Asia. */
    static NumberStyle builtIn(int id) {
        if (id == 9 || id == 10 || id == 67 || id == 68) return new NumberStyle(Type.PERCENT, 0);
        if ((id >= 18 && id <= 21) || id == 32 || id == 33 || id == 45 || id == 47)
            return new NumberStyle(Type.TIME, 0);
        boolean date =
                (id >= 14 && id <= 22) || (id >= 27 && id <= 36) || (id >= 50 && id <= 58) || (id >= 71 && id <= 81);
        return date ? new NumberStyle(Type.DATE, 0) : PLAIN;
    }

    /** The style of a format such as {@code dd.mm.yyyy}. A duration such as {@code [h]:mm} is a number of days. */
    static NumberStyle of(String format) {
        String lower = format.toLowerCase(Locale.ROOT);
        if (format.length() > 255 || ELAPSED.matcher(lower).find()) return PLAIN;
        String code = LITERALS.matcher(lower)
                .replaceAll("")
                .replaceFirst("(?s);.*", "")
                .replaceAll("s[.,]0+", "s");
        if (code.contains("%")) return new NumberStyle(Type.PERCENT, 0);
        if (lower.matches("00+")) return new NumberStyle(Type.PLAIN, lower.length());
        if (code.matches("(?s).*([0#?]|general|standard).*")) return PLAIN;
        if (code.matches("(?s).*[yd].*|[^hs]*m[^hs]*")) return new NumberStyle(Type.DATE, 0);
        return code.matches("(?s).*[hs].*") ? new NumberStyle(Type.TIME, 0) : PLAIN;
    }

    /** The day from which a workbook counts. */
    static LocalDate zero(boolean from1904) {
        return from1904 ? LocalDate.of(1904, 1, 1) : LocalDate.of(1899, 12, 31);
    }

    /**
     * The cell of a number; with {@code earlier}, as a stored run may need it.
     *
     * @throws NumberFormatException if the value is no number
     */
    TypedCell cell(String value, boolean from1904, boolean earlier) {
        if (type == Type.PERCENT)
            return TypedCell.number(plain(TypedCell.shortest(value)
                            .movePointRight(2)
                            .round(EXCEL)
                            .stripTrailingZeros()) + "%");
        if (type != Type.PLAIN) {
            double days = Double.parseDouble(value);
            if (type == Type.TIME && !earlier && days >= 1 && days < Workbook.LONGEST_TIME)
                return new TypedCell(date(days, zero(from1904), false), TypedCell.Kind.LONG_TIME);
            if (days >= 0 && days < LAST_DAY + 1) return TypedCell.of(date(days, from1904));
        }
        boolean asItIs = value.length() <= SHORT || value.indexOf('.') < 0;
        String text = asItIs ? value : plain(TypedCell.shortest(value));
        boolean padded = text.length() < digits && text.matches("\\d+");
        return TypedCell.number(padded ? "0".repeat(digits - text.length()) + text : text);
    }

    private static String plain(BigDecimal number) {
        return Math.abs(number.scale()) > 2 * SHORT ? number.toString() : number.toPlainString();
    }

    /** Excel counts a 29 February in 1900, so the days before it are one off. */
    private String date(double days, boolean from1904) {
        LocalDate zero = zero(from1904).minusDays(from1904 || days < FALSE_LEAP_DAY ? 0 : 1);
        return date(days, zero, days < 1 && (type == Type.TIME || !from1904));
    }

    private static String date(double days, LocalDate zero, boolean clockOnly) {
        LocalDateTime time = zero.atStartOfDay().plus(Math.round(days * MILLIS), ChronoUnit.MILLIS);
        String clock = DateTimeFormatter.ISO_LOCAL_TIME.format(time);
        if (clockOnly) return clock;
        return time.toLocalDate() + (clock.equals("00:00:00") ? "" : " " + clock);
    }
}
