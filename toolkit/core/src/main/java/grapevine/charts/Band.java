package grapevine.charts;

import grapevine.core.ConfidenceInterval;
import grapevine.core.History;
import java.util.Arrays;
import java.util.Collection;
import java.util.IntSummaryStatistics;
import java.util.List;

/**
 * The band around the mean over seeds, or over clients.
 *
 * <p>Unless you choose one, up to three curves have their range shaded. More curves have thin lines for the seeds, and
 * only the mean over the clients. Dots and bars, such as the final scores of a sweep, have the standard deviation.
 */
public enum Band {
    /** From the lowest to the highest number. */
    RANGE("mean and range"),
    /** One standard deviation of the sample to both sides: how much the numbers differ. */
    DEVIATION("mean ± standard deviation"),
    /** One standard error to both sides: how uncertain the mean is. */
    ERROR("mean ± standard error"),
    /** No band, but a thin line for each number. */
    LINES("mean and each"),
    /** No band, but thin lines along the lowest and the highest number. */
    EDGES("mean and range"),
    /** The 95 % confidence interval of the mean, from Student's t distribution. */
    CONFIDENCE("mean and 95 % confidence interval");

    private static final int FEW_CURVES = 3;
    private static final int FEW_LINES = 10; // per curve

    private final String words;

    Band(String words) {
        this.words = words;
    }

    /** The default for these curves; more than three overlapping bands would be hard to read. */
    static Band of(int curves, List<Series.Point> points) {
        boolean few = points.stream().allMatch(point -> point.numbers().length <= FEW_LINES);
        return curves <= FEW_CURVES ? RANGE : few ? LINES : EDGES;
    }

    /** Whether curves get no band unless one is chosen: with many runs, the lines of all their clients would hide the means. */
    static boolean crowded(Collection<History> runs) {
        return runs.size() > FEW_CURVES
                && runs.stream()
                        .map(History::subject)
                        .allMatch(run -> !run.overSeeds() && !run.method().isEmpty());
    }

    /** What it spans, up to the word that the seeds, clients or rows follow. */
    String over() {
        return words + (this == LINES ? " of " : " over ");
    }

    /** Whether it is filled. */
    boolean filled() {
        return this != LINES && this != EDGES;
    }

    /** Its lower and its upper edge, which are equal if there is only one number. */
    double[] around(double... numbers) {
        double mean = Arrays.stream(numbers).average().orElse(Double.NaN);
        if (numbers.length < 2) return new double[] {mean, mean};
        if (this == CONFIDENCE) {
            ConfidenceInterval interval = ConfidenceInterval.of(numbers);
            return new double[] {interval.low(), interval.high()};
        }
        if (this != DEVIATION && this != ERROR)
            return new double[] {
                Arrays.stream(numbers).min().getAsDouble(),
                Arrays.stream(numbers).max().getAsDouble()
            };
        double distance = Arrays.stream(numbers).map(x -> x - mean).reduce(0, Math::hypot); // squares could overflow
        double half = distance / Math.sqrt((numbers.length - 1.0) * (this == ERROR ? numbers.length : 1));
        return new double[] {mean - half, mean + half};
    }

    /** What it spans, such as "mean and range over 3 seeds". Runs of unknown origin may hold any numbers. */
    String describe(Collection<History> runs, List<Series.Point> points) {
        List<String> kinds = runs.stream()
                .map(History::subject)
                .filter(subject -> subject.overSeeds() || !subject.method().isEmpty())
                .map(subject -> subject.overSeeds() ? "seeds" : "clients")
                .distinct()
                .toList();
        if (kinds.isEmpty()) return this == LINES ? words + " value" : words;
        IntSummaryStatistics counts = points.stream()
                .mapToInt(point -> point.numbers().length)
                .filter(count -> count > 1)
                .summaryStatistics();
        boolean counted = counts.getMin() == counts.getMax() && kinds.size() == 1;
        return over() + (counted ? counts.getMax() + " " : "the ") + String.join(" or ", kinds);
    }
}
