package grapevine.data.tables;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** A column read as categories, which are numbered by first appearance. */
public final class WordColumn {
    /** Counting stops here, far beyond any number of categories that can be used. */
    public static final int MAX_COUNTED = 100_000;

    /** 2 before 10, and words after numbers. */
    static final Comparator<String> ORDER = Comparator.<String>comparingDouble(word -> word.matches("-?\\d+([.,]\\d*)?")
                    ? Double.parseDouble(word.replace(',', '.'))
                    : Double.POSITIVE_INFINITY)
            .thenComparing(Comparator.naturalOrder());

    private static final Pattern NUMBER = Pattern.compile("[-+]?\\d{1,30}(\\.\\d{0,30}|,\\d{1,2})?(e[-+]?\\d{1,2})?");

    /** The category of each row; NaN where it is missing. */
    final double[] values;

    /** The cells that count as missing without the user saying so, such as NA. */
    final List<String> guessedMissing;

    private final List<TextColumn> parts;
    private final boolean literal;
    private final Map<String, Integer> counts = new HashMap<>();
    private List<String> words = new ArrayList<>();

    /** Reads the parts; if {@code literal}, every spelling is its own word, and NA is one too. */
    WordColumn(List<TextColumn> parts, CellFormat format, boolean literal) {
        this.parts = parts;
        this.literal = literal;
        values = new double[parts.stream().mapToInt(TextColumn::size).sum()];
        Map<String, Integer> byCell = new HashMap<>(), byWord = new LinkedHashMap<>();
        Function<String, Integer> number = cell -> format.isMissingWord(cell, literal)
                ? -1
                : byWord.computeIfAbsent(Cells.composed(cell), word -> byWord.size());
        int row = 0;
        for (TextColumn part : parts)
            for (TextColumn.Cursor cell = part.cursor(); cell.advance(); ) {
                int code = byWord.size() < MAX_COUNTED ? byCell.computeIfAbsent(cell.text(), number) : 0;
                values[row++] = code < 0 ? Double.NaN : code;
            }
        guessedMissing = byCell.keySet().stream()
                .filter(cell -> byCell.get(cell) < 0 && !format.isMissingWord(cell, true))
                .sorted()
                .toList();
        words.addAll(byWord.keySet());
        int[] rows = rowsPerWord();
        byWord.forEach((word, code) -> counts.put(word, rows[code]));
    }

    /** What the spellings of a category share; 1 and 1.0 are one. */
    public static String key(String word) {
        if (word.length() < 30 && !word.startsWith("0") && word.chars().allMatch(c -> c >= '0' && c <= '9'))
            return word; // most ids
        String key = Cells.key(word);
        return NUMBER.matcher(key).matches()
                ? new BigDecimal(key.replace(',', '.')).stripTrailingZeros().toPlainString()
                : key;
    }

    /** Merges the spellings of each category into the most frequent one, or the shortest of a number. */
    WordColumn merged(Report report) {
        if (literal || words.size() == MAX_COUNTED) return this;
        Map<String, String> usual = new LinkedHashMap<>();
        for (String word : words) usual.merge(key(word), word, this::preferred);
        List<String> others = words.stream()
                .filter(word -> !word.equals(usual.get(key(word))))
                .toList();
        if (others.isEmpty()) return this;
        if (isCaseSensitive(others)) {
            report.note("kept " + others.get(0) + " and " + usual.get(key(others.get(0))) + " apart in " + name()
                    + ", as codes that differ by case; write them alike if they are one");
            return this;
        }
        report.note("read "
                + Cells.listed(others.stream()
                        .map(word -> '"' + word + "\" as \"" + usual.get(key(word)) + '"')
                        .toList())
                + " in " + name() + "; " + Cells.call("words", name()) + " keeps them apart");
        renumber(List.copyOf(usual.values()), word -> usual.get(key(word)));
        return this;
    }

    private String preferred(String first, String second) {
        if (NUMBER.matcher(key(first)).matches()) return second.length() < first.length() ? second : first;
        return counts.get(second) > counts.get(first) ? second : first;
    }

    /** Letters such as a and A, or genotypes such as Aa and AA, where the rarer spellings fill a fifth of the rows. */
    private boolean isCaseSensitive(List<String> rarer) {
        return words.stream().allMatch(word -> word.matches("\\p{L}{1,2}|\\d"))
                && 5L * rarer.stream().mapToInt(counts::get).sum() >= known();
    }

    /** Numbers the categories in this order. */
    void sort(Comparator<String> order) {
        renumber(words.stream().sorted(order).toList(), word -> word);
    }

    private void renumber(List<String> next, UnaryOperator<String> spelling) {
        Map<String, Integer> positions = new HashMap<>();
        for (String word : next) positions.put(word, positions.size());
        int[] codes = words.stream().map(spelling).mapToInt(positions::get).toArray();
        for (int row = 0; row < values.length; row++)
            if (!Double.isNaN(values[row])) values[row] = codes[(int) values[row]];
        words = next;
    }

    /** Takes these rows of each part for missing, and forgets the categories that only they had. */
    void clear(List<BitSet> rows) {
        for (int part = 0, from = 0;
                part < parts.size();
                from += parts.get(part++).size())
            for (int row : rows.get(part).stream().toArray()) values[from + row] = Double.NaN;
        int[] left = rowsPerWord();
        List<String> kept = IntStream.range(0, left.length)
                .filter(k -> left[k] > 0)
                .mapToObj(words::get)
                .toList();
        Set<String> known = Set.copyOf(kept);
        if (!kept.isEmpty()) renumber(kept, word -> known.contains(word) ? word : kept.get(0));
    }

    /** Reports the first missing cell, with the remedy for its text. */
    void reportMissing(Report report, String needed, UnaryOperator<String> remedy) {
        int from = 0;
        for (TextColumn part : parts) {
            for (int row = 0; row < part.size(); row++)
                if (Double.isNaN(values[from + row])) {
                    report.problem(part.problem(row, needed, remedy.apply(part.cell(row))));
                    return;
                }
            from += part.size();
        }
    }

    private int[] rowsPerWord() {
        int[] rows = new int[words.size()];
        for (double value : values) if (!Double.isNaN(value)) rows[(int) value]++;
        return rows;
    }

    /** The categories that occur once. */
    List<String> singletons() {
        int[] rows = rowsPerWord();
        return IntStream.range(0, rows.length)
                .filter(k -> rows[k] == 1)
                .mapToObj(words::get)
                .toList();
    }

    /** The number of rows that have this spelling. */
    int count(String word) {
        return counts.get(word);
    }

    /** The number of rows that have a word. */
    int known() {
        return counts.values().stream().mapToInt(Integer::intValue).sum();
    }

    /** The number of categories, for a message. */
    String counted() {
        return words.size() + (words.size() == MAX_COUNTED && values.length > MAX_COUNTED ? " or more" : "");
    }

    List<String> words() {
        return words;
    }

    private String name() {
        return parts.get(0).name();
    }

    ColumnEncoding encoding() {
        return ColumnEncoding.ofWords(name(), words, literal);
    }
}
