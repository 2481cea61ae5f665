package grapevine.core.evaluation;

import grapevine.base.Change;
import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.core.measures.ClientStatistic;
import grapevine.core.measures.MetricTable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The measurements of a run whose history is taken on a sample: of the test examples, as with {@code evaluateOn(examples)},
 * or of its many clients. They have the sample's size among their values, so that every table and file says so. If a run is
 * not kept, as in a sweep, the last one also has the scores without a sample, under names such as {@code accuracy_full}.
 */
public final class TestSample {
    public static final String SIZE = "test_sample", CLIENTS = "clients_tested", FULL = "_full";

    /** The most clients of a run on data that are tested for its history. */
    public static final int MOST_CLIENTS = 100;

    private TestSample() {}

    /** A task that can show a sample instead of its test examples. */
    public interface Provider {
        /** Draws the sample, unless the task has no more test examples. */
        void drawTestSample(int examples);

        /** As {@link #drawTestSample}, but takes {@linkplain #evenlySpaced evenly spaced} examples. */
        void spreadTestSample(int examples);

        /** Switches to the sample or back, and returns the size of the sample in use; 0: none. */
        int useTestSample(boolean use);
    }

    /** Calls {@link Provider#useTestSample} if the task has it. */
    public static int use(Object task, boolean use) {
        return task instanceof Provider provider ? provider.useTestSample(use) : 0;
    }

    public static boolean usedIn(Measurement row) {
        return usedIn(row.values().keySet());
    }

    /** Whether these are the names in a measurement on a sample. */
    public static boolean usedIn(Set<String> names) {
        return names.contains(SIZE) || names.contains(CLIENTS);
    }

    /** At most so many positions below a size. */
    public static int[] evenlySpaced(int size, int most) {
        int kept = Math.min(size, most);
        return IntStream.range(0, kept)
                .map(k -> (int) ((2L * k + 1) * size / (2L * kept)))
                .toArray();
    }

    /** Whether a value is one of the means on the whole test set that {@link #withFinal} adds. */
    public static boolean isFinalScore(Measurement row, String metric) {
        return usedIn(row) && metric.endsWith(FULL);
    }

    /** Such as {@code test sample of 1,000}; empty if the size is NaN, or the metric does not depend on it. */
    public static String words(double size, String metric) {
        boolean sampled = size > 0 && MetricTable.readsTestSet(metric) && !metric.endsWith(FULL);
        return sampled ? String.format(Locale.ROOT, "test sample of %,.0f", size) : "";
    }

    /** The samples behind a metric in a row, such as {@code sample of 100 clients}; empty if it has none. */
    public static String words(Measurement row, String metric) {
        String examples = words(row.mean(SIZE), metric);
        if (!isOfSomeClients(row, ClientStatistic.base(metric))) return examples;
        return (examples.isEmpty() ? "" : examples + ", ")
                + String.format(Locale.ROOT, "sample of %,.0f clients", row.mean(CLIENTS));
    }

    /** Published and averaged rows have only means. Those of the task's scores stand beside the scores of the mean model. */
    private static boolean isOfSomeClients(Measurement row, String metric) {
        return row.values().containsKey(CLIENTS)
                && row.values().containsKey(metric)
                && (row.values().get(metric).length == row.mean(CLIENTS)
                        || row.values().keySet().stream().anyMatch(("meanModel" + metric)::equalsIgnoreCase));
    }

    /** These words in brackets, to follow a metric's value. */
    public static String remark(Measurement row, String metric) {
        String words = words(row, metric);
        return words.isEmpty() ? "" : " (" + words + ")";
    }

    /** The history with the means of a measurement on the whole test set in its last row. */
    public static History withFinal(History history, Supplier<Measurement> measure) {
        Measurement last = history.last();
        if (!usedIn(last)) return history;
        Measurement full = measure.get();
        Map<String, double[]> values = new LinkedHashMap<>(last.values());
        for (String metric : full.values().keySet())
            if (MetricTable.readsTestSet(metric) || !Arrays.equals(full.counted(metric), last.counted(metric)))
                values.put(metric + FULL, full.counted(metric));
        return endingWith(history, Change.of(last, Measurement::values).to(values));
    }

    /** The last row of such a history with its means on the whole test set, under their usual names. */
    public static Measurement finalScores(Measurement last) {
        if (!usedIn(last)) return last;
        Map<String, double[]> means = new LinkedHashMap<>();
        for (String metric : last.values().keySet())
            means.put(metric, last.counted(last.values().containsKey(metric + FULL) ? metric + FULL : metric));
        last.values().keySet().forEach(metric -> means.remove(metric + FULL));
        means.remove(SIZE);
        means.remove(CLIENTS);
        Measurement full = Change.of(last, Measurement::values).to(means);
        return last.crashed() == null
                ? full
                : Change.of(full, Measurement::crashed).to(last.crashed().at(Map.of()));
    }

    /** The history with {@link #finalScores(Measurement)} as its last row. */
    public static History finalScores(History history) {
        return usedIn(history.last()) ? endingWith(history, finalScores(history.last())) : history;
    }

    /** A history whose last row also has these of its final scores, if it was measured on a sample. */
    public static History withFinal(History history, Measurement full, String... metrics) {
        return usedIn(history.last()) ? endingWith(history, withFinal(history.last(), full, metrics)) : history;
    }

    /** A row that also has these of its final scores, if it was measured on a sample. */
    public static Measurement withFinal(Measurement last, Measurement full, String... metrics) {
        if (!usedIn(last)) return last;
        Map<String, double[]> values = new LinkedHashMap<>(last.values());
        for (String metric : metrics)
            if (values.containsKey(metric)) values.put(metric + FULL, new double[] {full.mean(metric)});
        return Change.of(last, Measurement::values).to(values);
    }

    private static History endingWith(History history, Measurement last) {
        List<Measurement> rows = new ArrayList<>(history.rows());
        rows.set(rows.size() - 1, last);
        return new History(rows, history.subject());
    }
}
