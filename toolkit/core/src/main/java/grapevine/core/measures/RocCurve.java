package grapevine.core.measures;

/** The receiver operating characteristic of a ranking. */
public final class RocCurve {
    private RocCurve() {}

    /**
     * The share of pairs in which the positive example ranks above the negative one; a tie counts half. NaN if either
     * are absent. Both scores are in ascending order.
     */
    public static double area(double[] positives, double[] negatives) {
        double pairs = 0;
        int below = 0, notAbove = 0;
        for (double p : positives) {
            while (below < negatives.length && negatives[below] < p) below++;
            while (notAbove < negatives.length && negatives[notAbove] <= p) notAbove++;
            pairs += below / 2.0 + notAbove / 2.0;
        }
        return pairs / positives.length / negatives.length;
    }
}
