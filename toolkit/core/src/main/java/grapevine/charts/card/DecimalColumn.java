package grapevine.charts.card;

import java.util.IntSummaryStatistics;
import java.util.stream.Stream;

/** Aligns the decimal points of a column of numbers, without adding digits. */
public final class DecimalColumn {

    private final IntSummaryStatistics fractions;

    /** A column of these formatted numbers. */
    public DecimalColumn(Stream<String> numbers) {
        fractions = numbers.filter(number -> !number.isEmpty())
                .mapToInt(number -> fraction(number).length())
                .summaryStatistics();
    }

    /** The point and all that follows it; without one, the exponent. */
    private static String fraction(String number) {
        return number.replaceFirst("^[^.E]*", "");
    }

    /** A number for a cell that is aligned on the right. */
    public String html(String number) {
        if (number.isEmpty() || fractions.getMin() == fractions.getMax()) return number;
        String fraction = fraction(number);
        return number.substring(0, number.length() - fraction.length())
                + "<span style=\"display:inline-block;text-align:left;width:" + (6 * fractions.getMax() - 1) / 10.0
                + "em\">" + fraction + "</span>";
    }

    String text(String number) {
        return number
                + " ".repeat(Math.max(0, fractions.getMax() - fraction(number).length()));
    }
}
