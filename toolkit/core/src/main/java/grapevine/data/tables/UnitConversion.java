package grapevine.data.tables;

import grapevine.core.text.NumberText;
import java.math.MathContext;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A common conversion between two units: larger = factor smaller + offset. Small factors occur by chance, so the column's
 * name must fit them.
 */
record UnitConversion(double factor, double offset, Pattern names) {
    private static final String LENGTH =
            "height|length|width|depth|diam|size|waist|hip|circ|girth|alti|elev|rain|prec|\\bht\\b";
    private static final List<UnitConversion> CONVERSIONS = List.of(
            new UnitConversion(10, 0, ""),
            new UnitConversion(100, 0, ""),
            new UnitConversion(1e3, 0, ""),
            new UnitConversion(1e4, 0, ""),
            new UnitConversion(1e6, 0, ""),
            new UnitConversion(2.20462, 0, "weight|mass|\\bwt\\b"),
            new UnitConversion(2.54, 0, LENGTH),
            new UnitConversion(25.4, 0, LENGTH),
            new UnitConversion(3.28084, 0, LENGTH),
            new UnitConversion(39.3701, 0, LENGTH),
            new UnitConversion(1.60934, 0, "speed|dist"),
            new UnitConversion(3.6, 0, "speed|wind"),
            new UnitConversion(1.8, 32, "temp|fever"),
            new UnitConversion(1, 273.15, "temp"),
            new UnitConversion(7.50062, 0, "press|bp|o2"),
            new UnitConversion(18.016, 0, "gluc|sugar"),
            new UnitConversion(38.67, 0, "chol|[hl]dl"),
            new UnitConversion(88.42, 0, "creat|trig"),
            new UnitConversion(17.1, 0, "bili"),
            new UnitConversion(12, 0, "\\bage|duration|tenure"),
            new UnitConversion(365.25, 0, "\\bage|duration|tenure"),
            new UnitConversion(7, 0, "week|day|gestation|duration"),
            new UnitConversion(453.592, 0, "weight|mass"),
            new UnitConversion(60, 0, "time|duration"));

    private UnitConversion(double factor, double offset, String names) {
        this(factor, offset, Pattern.compile("(?i)" + names));
    }

    /** Those that may apply to a column with this name. */
    static Stream<UnitConversion> suiting(String column) {
        if (column.matches("(?i)time|year|month|week|day|hour|step"))
            return Stream.empty(); // other rows have other times
        return CONVERSIONS.stream()
                .filter(conversion ->
                        conversion.names.matcher(column.replace('_', ' ')).find());
    }

    boolean isPowerOfTen() {
        return names.pattern().equals("(?i)");
    }

    double apply(double value) {
        return factor * value + offset;
    }

    UnitConversion inverse() {
        return new UnitConversion(1 / factor, -offset / factor, names);
    }

    /** The option that makes it; {@code sites} are its further arguments, each after a comma. */
    String call(String column, String sites) {
        return "rescale(" + Cells.literal(column) + ", " + rounded(factor) + (offset == 0 ? "" : ", " + rounded(offset))
                + sites + ")";
    }

    /** A number with six significant digits. */
    static String rounded(double value) {
        return NumberText.plain(value, new MathContext(6));
    }
}
