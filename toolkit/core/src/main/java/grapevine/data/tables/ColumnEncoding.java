package grapevine.data.tables;

import grapevine.base.Change;
import grapevine.base.Quoted;
import grapevine.base.Records;
import grapevine.base.stored.Added;
import grapevine.base.stored.Persistent;
import grapevine.data.privacy.NoisyStatistics;
import grapevine.data.privacy.RowHashes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * How the cells of a column become features: a standardised number, or a one-hot vector.
 *
 * @param name of the column
 * @param type of its cells
 * @param words the categories, in the order of their features
 * @param literal whether marks such as NA are words
 * @param unit of the numbers; empty if they have none
 * @param decimal the decimal mark of the training rows, or null
 * @param dayFirst the order of day and month in the training rows, or null
 * @param single whether numbers are rounded to float before they are standardised
 * @param fill what replaces a missing value: the mean, or the position of the most frequent word
 * @param scaling of a number
 * @param dottedMonthFirst whether the training rows have dates such as 12.31.2024
 */
@Persistent("model files and job files")
public record ColumnEncoding(
        String name,
        Type type,
        List<String> words,
        boolean literal,
        String unit,
        String decimal,
        Boolean dayFirst,
        boolean single,
        double fill,
        Scaling scaling,
        @Added("false") boolean dottedMonthFirst) {

    private static final double FAR = 10; // standard deviations

    /** Tablesaw reads these words as booleans. */
    private static final Map<String, String> BOOLEANS = Map.of("t", "true", "y", "true", "f", "false", "n", "false");

    /** The features that words without one of their own may share are called this, followed by a number. */
    private static final String BUCKET = "\u2026";

    private static final int BUCKETS = 256;
    private static final double MOST_ROWS = 0.9; // with a smaller share, the named words leave the others buckets

    /** The position of a word that the training rows lack. */
    public static final int UNKNOWN = -1;

    /** What the cells of a column are. */
    public enum Type {
        NUMBER("a finite number"),
        DATE("a date"),
        WORDS("a word");

        final String needed;

        Type(String needed) {
            this.needed = needed;
        }
    }

    public ColumnEncoding {
        Records.require(
                name != null
                        && type != null
                        && words != null
                        && unit != null
                        && scaling != null
                        && Double.isFinite(fill)
                        && (decimal == null || decimal.matches("[.,]"))
                        && (type != Type.WORDS || (fill >= 0 && fill < Math.max(1, words.size()))),
                "an encoding needs complete columns, got " + Quoted.of(name));
        words = List.copyOf(words);
    }

    /** A column of these categories, not yet fitted. */
    public static ColumnEncoding ofWords(String name, List<String> words, boolean literal) {
        return new ColumnEncoding(name, Type.WORDS, words, literal, "", null, null, false, 0, Scaling.NONE, false);
    }

    /** A column of plain numbers, not yet fitted. */
    public static ColumnEncoding ofFloats(String name) {
        return new ColumnEncoding(name, Type.NUMBER, List.of(), false, "", ".", null, true, 0, Scaling.NONE, false);
    }

    /** Takes fill and scaling from the training values, not all of them NaN, and fills their gaps in place. */
    public ColumnEncoding fitted(double[] training) {
        double sum = 0;
        int known = 0, mode = 0;
        int[] counts = new int[words.size()];
        for (double value : training) {
            if (Double.isNaN(value)) continue;
            known++;
            sum += value;
            if (type == Type.WORDS && ++counts[(int) value] > counts[mode]) mode = (int) value;
        }
        double usual = type == Type.WORDS ? mode : rounded(sum / known);
        for (int i = 0; i < training.length; i++) if (Double.isNaN(training[i])) training[i] = usual;
        return new ColumnEncoding(
                name,
                type,
                words,
                literal,
                unit,
                decimal,
                dayFirst,
                single,
                usual,
                type == Type.WORDS ? Scaling.NONE : Scaling.fit(training),
                dottedMonthFirst);
    }

    /** Takes fill, scaling and categories from noisy statistics of the training values. If many rows have rare words, these share features by their hashes. */
    public ColumnEncoding estimated(double[] training, NoisyStatistics statistics) {
        boolean rounds = type == Type.NUMBER; // in any case, or one row would decide it for all
        Scaling scale = type == Type.WORDS
                ? Scaling.NONE
                : Scaling.fit(
                        Arrays.stream(training)
                                .map(value -> rounds ? (float) value : value)
                                .toArray(),
                        statistics);
        List<String> kept = new ArrayList<>();
        if (type == Type.WORDS) {
            NoisyStatistics.Categories found = statistics.frequent(training);
            found.named().forEach(word -> kept.add(words.get(word)));
            if (found.share() < MOST_ROWS) IntStream.range(0, BUCKETS).forEach(k -> kept.add(BUCKET + k));
        }
        return new ColumnEncoding(
                        name,
                        type,
                        kept,
                        literal,
                        unit,
                        decimal,
                        dayFirst,
                        rounds,
                        scale.mean(),
                        scale,
                        dottedMonthFirst)
                .sorted();
    }

    /** The same with its categories in sorted order. */
    public ColumnEncoding sorted() {
        if (words.isEmpty()) return this;
        List<String> sorted = words.stream().sorted(WordColumn.ORDER).toList();
        ColumnEncoding reordered = Change.of(this, ColumnEncoding::words).to(sorted);
        return Change.of(reordered, ColumnEncoding::fill).to((double) sorted.indexOf(words.get((int) fill)));
    }

    /** Its words, with its name. */
    public Stream<Category> categories() {
        return words.stream().map(word -> new Category(name, word));
    }

    double rounded(double value) {
        return single ? (float) value : value;
    }

    /** The number of its features. */
    public int width() {
        return type == Type.WORDS ? words.size() : 1;
    }

    /** Writes the features of a value into zeros. */
    void write(double value, float[] features, int from) {
        double known = Double.isNaN(value) ? fill : value;
        if (type != Type.WORDS) features[from] = (float) scaling.apply(rounded(known));
        else if (known != UNKNOWN) features[from + (int) known] = 1;
    }

    /** The values of new cells: numbers, or positions of words or {@link #UNKNOWN}; NaN where they are missing. */
    public double[] read(TextColumn text, CellFormat format, Report report) {
        if (type == Type.WORDS) return positions(new WordColumn(List.of(text), format, literal));
        ParsedColumn parsed =
                type == Type.DATE ? ParsedColumn.dates(text, format, this) : ParsedColumn.numbers(text, format, this);
        boolean foreign = Arrays.stream(parsed.values).anyMatch(value -> Math.abs(scaling.apply(value)) > FAR);
        if (type == Type.DATE && (foreign || parsed.times.cardinality() == parsed.valid))
            new NumericColumn(type, List.of(parsed)).mixedScales().ifPresent(report::doubt);
        if (type == Type.NUMBER) parsed.requireUnit(unit, "the training rows", report);
        if (text.duration != null && parsed.valid > 0 && !parsed.isNear(scaling))
            report.doubt(
                    name,
                    text.finding(parsed.firstBare, "the unit of the training rows") + " "
                            + text.duration.name().toLowerCase(Locale.ROOT),
                    "rescale(" + Cells.literal(name) + ", factor)",
                    "that is another unit");
        boolean bare = parsed.bare == parsed.valid;
        if (bare && !unit.isEmpty() && (!text.typed || unit.equals("%")))
            report.note("read {} in " + unit + ", like the training rows", name);
        if (bare
                && unit.equals("%")
                && text.typed
                && scaling.mean() > 1
                && parsed.valid > 0
                && Arrays.stream(parsed.values).noneMatch(value -> Math.abs(value) > 1))
            report.doubt(
                    name,
                    text.finding(parsed.firstBare, "per cent like the training rows") + " and no number above 1",
                    "rescale(" + Cells.literal(name) + ", 100)",
                    "0.4 means 40%");
        parsed.report(
                report,
                type.needed,
                bare ? "" : unit,
                "write it as in the training rows"
                        + (parsed.unit == null
                                        || parsed.unit.isEmpty()
                                        || parsed.unit.equals(unit)
                                        || text.advice != Advice.NONE
                                ? ""
                                : ", or call " + report.call("rescale(" + Cells.literal(name) + ", factor)")));
        return parsed.values;
    }

    private static String bucket(String word) {
        return BUCKET + Math.floorMod(RowHashes.of(WordColumn.key(word)), BUCKETS);
    }

    /** The position of a word, or of the feature that it shares with others; else {@link #UNKNOWN}. */
    int position(String word) {
        return words.contains(word) ? words.indexOf(word) : words.indexOf(bucket(word));
    }

    private double[] positions(WordColumn cells) {
        Records.require(
                cells.words().size() < WordColumn.MAX_COUNTED,
                name + " needs the words of the training rows, got " + cells.counted() + " different ones");
        Map<String, Integer> exact = new HashMap<>(), alike = new HashMap<>();
        for (int k = 0; k < words.size(); k++) {
            exact.put(words.get(k), k);
            alike.merge(WordColumn.key(words.get(k)), k, (one, other) -> UNKNOWN);
        }
        BOOLEANS.forEach((letter, value) -> {
            if (alike.containsKey(letter)) alike.putIfAbsent(value, alike.get(letter));
        });
        int[] codes = cells.words().stream()
                .mapToInt(word -> exact.getOrDefault(
                        word, alike.getOrDefault(WordColumn.key(word), exact.getOrDefault(bucket(word), UNKNOWN))))
                .toArray();
        return Arrays.stream(cells.values)
                .map(value -> Double.isNaN(value) ? value : codes[(int) value])
                .toArray();
    }

    /** The correction that would make this column one like that of other training rows; empty if it seems to need none. */
    public Optional<String> correction(ColumnEncoding other) {
        for (String word : words)
            for (String known : other.words)
                if (Cells.find(other.words, word) < 0 && Cells.find(words, known) < 0 && Synonyms.areAlike(word, known))
                    return Optional.of(Cells.call("replace", name, word, known));
        double ratio = scaling.deviation() / other.scaling.deviation(),
                shift = Math.abs(other.scaling.apply(scaling.mean()));
        if (type != Type.NUMBER || (shift < 3 && Math.abs(Math.log(ratio)) < Math.log(30))) return Optional.empty();
        return UnitConversion.suiting(name)
                .flatMap(one -> Stream.of(one, one.inverse()))
                .filter(one -> Math.abs(other.scaling.apply(one.apply(scaling.mean()))) < 1
                        && Math.abs(Math.log(ratio * one.factor())) < Math.log(1.5))
                .findFirst()
                .map(one -> one.call(name, ""));
    }

    /** Such as {@code number (g)} or {@code words: clay, sand}. */
    String description() {
        if (type != Type.WORDS) return type.name().toLowerCase(Locale.ROOT) + (unit.isEmpty() ? "" : " (" + unit + ")");
        return "words: " + Cells.listed(words.subList(0, Math.min(4, words.size())))
                + (words.size() > 4 ? ", ..." : "");
    }
}
