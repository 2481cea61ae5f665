package grapevine.data.tables;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.regression.SimpleRegression;

/** Finds columns that give the label away: row numbers, since tables are often sorted by class, and copies of it. */
final class LabelLeaks {
    private static final int MIN_ROWS = 10, MANY_ROWS = 100, FEW_CLASSES = 20;
    private static final Set<String> LABEL_WORDS = Set.of("label", "target", "outcome", "copy");
    private static final Pattern BEFORE_CAPITAL = Pattern.compile("(?<=\\p{Ll})(?=\\p{Lu})"),
            BETWEEN_WORDS = Pattern.compile("[ _.()-]+");
    private static final Pattern COUNTER = Pattern.compile(
            "(?i).*(n[or]\\.?|num(ber|mer)?|key|code|seq(uence)?|serial|counter|index|obs|record|entry|sample|specimen|case|patient|subject)");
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

    /** Whether a column with a name such as serial counts the rows, and each class is one run of rows. */
    static boolean countsSortedRows(String name, NumericColumn numbers, TypedColumn label) {
        return numbers.valid() >= MIN_ROWS
                && COUNTER.matcher(name).matches()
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

    /**
     * Whether a column is the label once more: it fixes the label, and has a related name, the same cells, or in a table of
     * some size the same answers of yes and no or numbers in another unit. Any other column that fixes the label is just a good feature.
     */
    static boolean repeatsLabel(TypedColumn column, TypedColumn label) {
        if (label.values.length < MIN_ROWS) return false;
        List<String> own = words(column.encoding.name()), other = words(label.encoding.name());
        boolean related =
                own.containsAll(other) || other.containsAll(own) || own.stream().anyMatch(LABEL_WORDS::contains);
        if (!label.isWords())
            return !column.isWords()
                    && (related || label.values.length >= MANY_ROWS)
                    && Math.abs(correlation(column.values, label.values)) > (related ? 0.9999 : 0.999999);
        TypedColumn categories =
                column.isWords() ? column : column.asWords(2 * Math.min(FEW_CLASSES, label.encoding.width()));
        if (categories == null
                || label.encoding.width() > FEW_CLASSES
                || categories.encoding.width() > 2 * label.encoding.width()) return false;
        List<String> cells = categories.encoding.words(), classes = label.encoding.words();
        boolean alike = (column.isWords() && Set.copyOf(cells).equals(Set.copyOf(classes)))
                || (label.values.length >= MANY_ROWS && Synonyms.areYesAndNo(cells) && Synonyms.areYesAndNo(classes));
        return (related || alike) && fixesClass(categories, label);
    }

    private static List<String> words(String name) {
        return List.of(
                BETWEEN_WORDS.split(BEFORE_CAPITAL.matcher(name).replaceAll(" ").toLowerCase(Locale.ROOT), 0));
    }

    /** In nearly all rows, against always answering the largest class. */
    private static boolean fixesClass(TypedColumn categories, TypedColumn label) {
        int[][] counts = new int[categories.encoding.width() + 1][label.encoding.width()];
        int[] all = new int[label.encoding.width()];
        for (int row = 0; row < label.values.length; row++) {
            counts[Double.isNaN(categories.values[row]) ? counts.length - 1 : (int) categories.values[row]][
                    (int) label.values[row]]++;
            all[(int) label.values[row]]++;
        }
        return label.values.length
                        - Arrays.stream(counts).mapToInt(LabelLeaks::max).sum()
                <= 0.02 * (label.values.length - max(all));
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
