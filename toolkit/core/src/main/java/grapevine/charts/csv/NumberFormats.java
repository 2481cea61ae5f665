package grapevine.charts.csv;

import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.Arrays;
import java.util.Locale;
import tech.tablesaw.api.DoubleColumn;
import tech.tablesaw.api.NumberColumn;
import tech.tablesaw.api.Table;
import tech.tablesaw.columns.Column;

/** How tables print their numbers. */
public final class NumberFormats {
    private static final int MOST_DIGITS = 340; // after the point: all that a double can have
    private static final double SMALL = 0.01, LARGE = 1e6;

    private NumberFormats() {}

    /** The same table, which prints its numbers in the same way in every locale. */
    public static Table plain(Table table) {
        DecimalFormat format = new DecimalFormat("0", DecimalFormatSymbols.getInstance(Locale.ROOT));
        format.setMaximumFractionDigits(MOST_DIGITS);
        for (Column<?> column : table.columns())
            if (column instanceof NumberColumn<?, ?> numbers) numbers.setPrintFormatter(format, "");
        return table;
    }

    /** The same with four decimals for fractions, or with an exponent in a column of small or large ones. */
    public static Table brief(Table table) {
        for (Column<?> column : plain(table).columns())
            if (column instanceof DoubleColumn numbers) {
                double largest = Arrays.stream(numbers.asDoubleArray())
                        .filter(Double::isFinite)
                        .map(Math::abs)
                        .max()
                        .orElse(0);
                String pattern = largest > 0 && (largest < SMALL || largest >= LARGE) ? "0.000E0" : "0.0000";
                numbers.setPrintFormatter(
                        new DecimalFormat(pattern, DecimalFormatSymbols.getInstance(Locale.ROOT)), "");
            }
        return table;
    }
}
