package grapevine.charts.tidy;

import grapevine.base.stored.Persistent;
import java.math.BigDecimal;

/**
 * One value of a factor, or of another column.
 *
 * @param name how it stands alone, as in a legend: {@code alpha = 0.1}
 * @param label how it stands under the name of its column: {@code 0.1}
 * @param number null for a category
 */
@Persistent("pictures")
public record Level(String name, String label, Double number) {
    public static Level category(String name) {
        return new Level(name, name, null);
    }

    /** A number with all its digits. Infinity has no place on an axis, and so is a category. */
    public static Level of(String column, double number) {
        boolean finite = Double.isFinite(number);
        String label = finite ? digits(number) : Double.toString(number).replace("Infinity", "∞");
        return new Level(column + " = " + label, label, finite ? number : null);
    }

    /** The column that its name has before its label; empty if the name stands for itself. */
    public String column() {
        String end = " = " + label;
        return name.endsWith(end) ? name.substring(0, name.length() - end.length()) : "";
    }

    private static String digits(double number) {
        BigDecimal exact = BigDecimal.valueOf(number).stripTrailingZeros();
        return Math.abs(number) >= 1 && Math.abs(number) < 1e12
                ? exact.toPlainString()
                : exact.toString().replace('E', 'e');
    }
}
