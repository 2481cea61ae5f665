package grapevine.charts.internal.csv;

import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.Locale;
import tech.tablesaw.api.NumberColumn;
import tech.tablesaw.api.Table;
import tech.tablesaw.columns.Column;

/** How tables print their numbers. */
public final class NumberFormats {
    private static final int MOST_DIGITS = 340; // after the point: all that a double can have

    private NumberFormats() {}

    /** The same table, which prints its numbers in the same way in every locale. */
    public static Table plain(Table table) {
        DecimalFormat format = new DecimalFormat("0", DecimalFormatSymbols.getInstance(Locale.ROOT));
        format.setMaximumFractionDigits(MOST_DIGITS);
        for (Column<?> column : table.columns())
            if (column instanceof NumberColumn<?, ?> numbers) numbers.setPrintFormatter(format, "");
        return table;
    }
}
