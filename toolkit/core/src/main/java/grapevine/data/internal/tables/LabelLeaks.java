package grapevine.data.internal.tables;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.regression.SimpleRegression;

/** Finds columns that give the label away: row numbers, since tables are often sorted by class, and copies of it. */
final class LabelLeaks {
    private static final int MIN_ROWS = 10, FEW_CLASSES = 20;
    private static final Pattern ID =
            Pattern.compile("(?i:(.*[ _.-])?id|id[ _.-].*|index|idx|level_0|row[ _.]?(names?|num(ber)?|no)?|#|n[or]\\.?"
                    + "|(patient|subject|participant|user|customer|sample|record|case|passenger)[ _.]?(id|n[or]\\.?|num(ber)?))"
                    + "|.*[a-z](Id|ID)");

    /** What R, data.table, tablesaw and Spark call a nameless first column, and a name that shows it to be data. */
    private static final Map<String, String> GENERATED = Map.of("X", "Y", "V1", "V2", "C0", "C1", "_c0", "_c1");

    private LabelLeaks() {}

    /** Whether a column has a name that ids or an index usually have. */
    static boolean hasIdName(List<String> names, int column) {
        String name = names.get(column);
        return ID.matcher(name).matches()
                || (column == 0 && GENERATED.containsKey(name) && !names.contains(GENERATED.get(name)));
    }

    /**
     * What an index column holds, such as "row numbers"; null for any other column.
     *
     * @param unnamed whether neither it nor a column before it has a name
     * @param idName see {@link #hasIdName}
     */
    static String index(
            List<TextColumn> parts, NumericColumn numbers, boolean unnamed, boolean idName, CellFormat format) {
        if (unnamed && numbers.invalid() > 0) {
            WordColumn words = new WordColumn(parts, format, true);
            return 2 * words.words().size() > Math.min(words.known(), WordColumn.MAX_COUNTED) ? "row names" : null;
        }
        if (!areIntegers(numbers)) return null;
        if (unnamed) return "row numbers";
        if (numbers.valid() < MIN_ROWS) return null;
        double[] values = numbers.values();
        if (countsUp(values) || numbers.parts().stream().allMatch(part -> part.valid > 1 && countsUp(part.values)))
            return "row numbers";
        if (!idName || !canBeIds(numbers)) return null;
        return numbers.parts().stream().mapToInt(part -> distinct(part.values)).sum() >= 0.9 * values.length
                ? "ids"
                : null;
    }

    /** Whether its integers count the rows, with few gaps, and each class is one run of rows. */
    static boolean countsSortedRows(NumericColumn numbers, TypedColumn label) {
        double[] values = numbers.values();
        return numbers.valid() >= MIN_ROWS * label.encoding.width()
                && Math.abs(values[values.length - 1] - values[0]) < 2 * values.length
                && label.isSorted()
                && areIntegers(numbers)
                && (isMonotonic(numbers, 1) || isMonotonic(numbers, -1));
    }

    private static boolean isMonotonic(NumericColumn numbers, int sign) {
        return numbers.parts().stream().allMatch(part -> IntStream.range(1, part.values.length)
                .allMatch(i -> sign * part.values[i] > sign * part.values[i - 1]));
    }

    private static boolean canBeIds(NumericColumn numbers) {
        return areIntegers(numbers) && Arrays.stream(numbers.values()).allMatch(id -> id >= 0);
    }

    private static boolean areIntegers(NumericColumn numbers) {
        return numbers.isValid()
                && numbers.unit().isEmpty()
                && Arrays.stream(numbers.values()).allMatch(value -> value == Math.rint(value));
    }

    private static boolean countsUp(double[] values) {
        return (values[0] == 0 || values[0] == 1)
                && IntStream.range(0, values.length).allMatch(i -> values[i] == values[0] + i);
    }

    private static int distinct(double[] values) {
        double[] sorted = Arrays.stream(values).sorted().toArray();
        return 1
                + (int) IntStream.range(1, sorted.length)
                        .filter(i -> sorted[i] != sorted[i - 1])
                        .count();
    }

    /** Whether a column of few values fixes the class in nearly all rows, or is nearly linear in a numeric target. */
    static boolean repeatsLabel(TypedColumn column, TypedColumn label) {
        if (label.values.length < MIN_ROWS) return false;
        if (!label.isWords()) return !column.isWords() && Math.abs(correlation(column.values, label.values)) > 0.9999;
        int classes = label.encoding.width(), rows = label.values.length;
        if (classes > FEW_CLASSES) return false; // any property of a place or a person would fix its name
        Map<Double, int[]> counts = new HashMap<>();
        int[] all = new int[classes];
        for (int i = 0; i < rows; i++) {
            counts.computeIfAbsent(column.values[i], value -> new int[classes])[(int) label.values[i]]++;
            all[(int) label.values[i]]++;
            if (counts.size() > Math.min(2 * classes, rows / 3)) return false;
        }
        int errors = rows - counts.values().stream().mapToInt(LabelLeaks::max).sum();
        return errors <= 0.02 * (rows - max(all)); // against always answering the largest class
    }

    private static int max(int[] counts) {
        return Arrays.stream(counts).max().orElseThrow();
    }

    private static double correlation(double[] xs, double[] ys) {
        SimpleRegression line = new SimpleRegression();
        for (int i = 0; i < xs.length; i++) if (!Double.isNaN(xs[i])) line.addData(xs[i], ys[i]);
        return line.getR();
    }
}
