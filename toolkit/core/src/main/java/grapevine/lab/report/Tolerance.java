package grapevine.lab.report;

import grapevine.core.measures.MetricTable;

/**
 * How far rounding on another system may move the final numbers of a run. The measurements behind the limits are in
 * {@code toolkit/FORMATS.md}.
 *
 * @param relative the largest relative difference of any number
 * @param distance for distances between models. Once these are as small as the models' last digits, they are all
 *     rounding, and no relative limit holds
 * @param clients those of the run
 */
public record Tolerance(double relative, double distance, int clients) {
    /** The largest relative difference that rounding is taken to explain, however long the run. */
    public static final double MOST = 1e-3;

    private static final double PER_ROUND = 1e-6, LEAST = 1e-5, OF_FLOAT64 = 1e-9;
    private static final int LAST_PLACES = 16; // of a weight of size 1

    /** For models in float32, whose rounding adds up from round to round. */
    public static Tolerance ofFloat32(int rounds, int clients) {
        return new Tolerance(Math.min(MOST, Math.max(LEAST, PER_ROUND * rounds)), LAST_PLACES * Math.ulp(1f), clients);
    }

    /** For models in float64. */
    public static Tolerance ofFloat64(int clients) {
        return new Tolerance(OF_FLOAT64, LAST_PLACES * Math.ulp(1d), clients);
    }

    /** The same for numbers that were stored with only this many significant digits. */
    public Tolerance forDigits(int digits) {
        return new Tolerance(relative + 5 * Math.pow(10, -digits), distance, clients);
    }

    /** The difference as a share of the larger number; NaN unless both are finite. */
    static double relativeDifference(double one, double other) {
        return Math.abs(one - other) / Math.max(Math.abs(one), Math.abs(other));
    }

    /** Whether two values of a metric differ by no more than rounding. */
    public boolean covers(String metric, double one, double other) {
        return relativeDifference(one, other) <= relative
                || Math.abs(MetricTable.asDistance(metric, one, clients)
                                - MetricTable.asDistance(metric, other, clients))
                        <= distance;
    }
}
