package grapevine.benchmarks;

import java.util.List;

/**
 * The outcome of a trial; NaN where a number was not measured.
 *
 * @param milliseconds per round, the median of the blocks
 * @param spread half the range of the blocks, in percent of their median
 * @param baseline milliseconds per round of the baseline, the median of its blocks
 * @param mebibytes the peak memory of the process so far
 * @param first the milliseconds of the first round in its process
 * @param note one line, such as why there are no numbers; may be empty
 */
record TrialResult(double milliseconds, double spread, double baseline, double mebibytes, double first, String note) {
    private static final double NONE = Double.NaN;
    private static final String PREFIX = "trial result\t";

    /** Summarises the milliseconds per round of each block. */
    static TrialResult of(List<Double> blocks, List<Double> baselineBlocks, double mebibytes) {
        double[] times = sorted(blocks);
        double median = median(times), range = times[times.length - 1] - times[0];
        return new TrialResult(
                median,
                times.length == 1 ? NONE : 50 * range / median,
                median(sorted(baselineBlocks)),
                mebibytes,
                NONE,
                "");
    }

    static TrialResult failed(String reason) {
        return new TrialResult(NONE, NONE, NONE, NONE, NONE, reason.strip().replaceAll("\\s+", " "));
    }

    /** A copy with this note. */
    TrialResult noting(String other) {
        return new TrialResult(milliseconds, spread, baseline, mebibytes, first, other);
    }

    /** A copy with these milliseconds for the first round. */
    TrialResult withFirst(double round) {
        return new TrialResult(milliseconds, spread, baseline, mebibytes, round, note);
    }

    boolean measured() {
        return !Double.isNaN(milliseconds);
    }

    /** The time of a round over that of the baseline. */
    double ratio() {
        return milliseconds / baseline;
    }

    /** The line by which one process reports to another. */
    String line() {
        return PREFIX + milliseconds + "\t" + spread + "\t" + baseline + "\t" + mebibytes + "\t" + first + "\t" + note;
    }

    static boolean isLine(String line) {
        return line.startsWith(PREFIX);
    }

    /** Reads a {@link #line}. */
    static TrialResult parse(String line) {
        String[] fields = line.substring(PREFIX.length()).split("\t", -1);
        return new TrialResult(
                Double.parseDouble(fields[0]),
                Double.parseDouble(fields[1]),
                Double.parseDouble(fields[2]),
                Double.parseDouble(fields[3]),
                Double.parseDouble(fields[4]),
                fields[5]);
    }

    private static double[] sorted(List<Double> numbers) {
        return numbers.stream().mapToDouble(Double::doubleValue).sorted().toArray();
    }

    private static double median(double[] sorted) {
        return sorted.length == 0 ? NONE : (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }
}
