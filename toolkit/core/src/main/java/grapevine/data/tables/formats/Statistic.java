package grapevine.data.tables.formats;

import grapevine.data.tables.CellFormat;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import org.apache.commons.math3.stat.descriptive.DescriptiveStatistics;
import org.apache.commons.math3.stat.descriptive.rank.Percentile;

/** What a summary row may hold, with the words that name it. */
enum Statistic {
    /** A pivot table calls its last row a total, whatever it computes. */
    TOTAL(
            "total totals subtotal subtotals sum all overall summe gesamt gesamtsumme zwischensumme ergebnis gesamtergebnis"),
    MEAN("mean average avg mittelwert"),
    MEDIAN("median"),
    DEVIATION("sd std stdev stddev deviation dev stabw standardabweichung"),
    VARIANCE("var variance"),
    ERROR("se sem stderr standardfehler"),
    VARIATION("cv rsd"),
    /** Named as 25%, which counts only below another summary. */
    QUARTILE("quartile"),
    MINIMUM("min minimum"),
    MAXIMUM("max maximum"),
    COUNT("count n anzahl");

    /** A longer cell names none. */
    static final int LONGEST_NAME = 60;

    private static final Pattern PERCENT = Pattern.compile("\\d\\d?(\\.\\d+)?%");
    private static final Set<String> ERROR_NAMES = Set.of("stderror", "standarderr", "standarderror");
    private static final Map<String, Statistic> BY_WORD = new HashMap<>();

    static {
        for (Statistic one : values()) for (String word : one.words.split(" ", -1)) BY_WORD.put(word, one);
    }

    private final String words;

    Statistic(String words) {
        this.words = words;
    }

    /** The words of a cell, in lower case and without punctuation. */
    static List<String> words(String cell) {
        String text = cell.toLowerCase(Locale.ROOT);
        List<String> words = new ArrayList<>();
        for (int from = 0, to = 0; from < text.length(); from = ++to) {
            while (to < text.length() && isInWord(text.codePointAt(to)))
                to += Character.charCount(text.codePointAt(to));
            if (to > from) words.add(text.substring(from, to));
        }
        return words;
    }

    private static boolean isInWord(int character) {
        return Character.isLetter(character) || (character >= '0' && character <= '9');
    }

    /** The statistic in a name such as "Mean", "East Total" or "Sum of 2024"; null if there is none. */
    static Statistic named(String cell) {
        if (cell.endsWith("%") && PERCENT.matcher(cell).matches()) return QUARTILE;
        List<String> words = cell.length() > LONGEST_NAME ? List.of() : words(cell);
        if (words.isEmpty() || CellFormat.AUTO.isMissingNumber(cell)) return null; // n/a is no count
        String joined = String.join("", words); // as of S.E.M.
        if (ERROR_NAMES.contains(joined)) return ERROR;
        if (BY_WORD.containsKey(joined)) return BY_WORD.get(joined);
        return BY_WORD.getOrDefault(words.get(words.size() - 1), BY_WORD.get(words.get(0)));
    }

    /** The values that programs give it. */
    double[] of(DescriptiveStatistics rows) {
        return switch (this) {
            case TOTAL -> new double[] {rows.getSum(), rows.getMean()};
            case MEAN -> new double[] {rows.getMean()};
            case MEDIAN -> new double[] {rows.getPercentile(50)};
            case DEVIATION -> new double[] {rows.getStandardDeviation(), Math.sqrt(rows.getPopulationVariance())};
            case VARIANCE -> new double[] {rows.getVariance(), rows.getPopulationVariance()};
            case ERROR -> new double[] {Math.sqrt(rows.getVariance() / (double) rows.getN())};
            case VARIATION ->
                Arrays.stream(DEVIATION.of(rows))
                        .flatMap(one -> DoubleStream.of(one / rows.getMean(), 100 * one / rows.getMean()))
                        .toArray();
            case QUARTILE ->
                DoubleStream.of(25, 50, 75)
                        .map(p -> new Percentile(p)
                                .withEstimationType(Percentile.EstimationType.R_7)
                                .evaluate(rows.getValues()))
                        .toArray();
            case MINIMUM -> new double[] {rows.getMin()};
            case MAXIMUM -> new double[] {rows.getMax()};
            case COUNT -> new double[] {(double) rows.getN()};
        };
    }
}
