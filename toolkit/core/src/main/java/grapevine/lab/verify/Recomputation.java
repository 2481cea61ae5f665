package grapevine.lab.verify;

import grapevine.base.Quoted;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The saved numbers of a result beside those that were computed now.
 *
 * @param extent how much was recomputed, such as {@code to round 200 of 4000}
 * @param numbers at least one, in the order in which they were measured, and the main metric first in each round
 * @param wholeSeconds what the whole run would take at the speed of this part; NaN if it is the whole
 */
public record Recomputation(String extent, List<Pair> numbers, double wholeSeconds) {
    private static final int SHOWN = 3;
    private static final MathContext DIGITS = new MathContext(7);
    private static final double MARGIN = 10; // by which rounding may exceed what a nudge has shown
    private static final double NEAR = 0.01;

    /** For a whole run. */
    public Recomputation(String extent, List<Pair> numbers) {
        this(extent, numbers, Double.NaN);
    }

    /**
     * A saved number and its recomputation.
     *
     * @param round after which it was measured; -1 for a final score
     * @param agree whether they differ by no more than rounding
     */
    public record Pair(String metric, int round, double saved, double now, boolean agree) {

        /** Two numbers that may differ by this much. Those that are not finite agree only with their like. */
        public static Pair within(String metric, int round, double saved, double now, double allowed) {
            boolean finite = Double.isFinite(saved) && Double.isFinite(now);
            boolean agree = finite ? Math.abs(saved - now) <= allowed : Double.compare(saved, now) == 0;
            return new Pair(metric, round, saved, now, agree);
        }

        private double relative() {
            return distance(saved, now);
        }

        @Override
        public String toString() {
            return Quoted.of(metric) + (round < 0 ? " " : " in round " + round + ": ") + text(saved) + " saved, "
                    + text(now) + " now";
        }

        private static String text(double number) {
            if (!Double.isFinite(number)) return Double.toString(number);
            if (number == Math.rint(number) && Math.abs(number) < 1e15) return Long.toString((long) number);
            return BigDecimal.valueOf(number).round(DIGITS).stripTrailingZeros().toString();
        }
    }

    /** The difference as a share of the larger number; 1 if only one of them is finite. */
    private static double distance(double one, double other) {
        if (one == other || Double.compare(one, other) == 0) return 0;
        double share = Math.abs(one - other) / Math.max(Math.abs(one), Math.abs(other));
        return Double.isNaN(share) ? 1 : share;
    }

    /** Whether all numbers agree. */
    public boolean agrees() {
        return numbers.stream().allMatch(Pair::agree);
    }

    /**
     * The same, in which also those numbers agree that a nudge of the run moves about as far, in their round or before.
     *
     * @param nudged the same comparison, for a run that differs only in last digits
     */
    Recomputation allowing(Recomputation nudged) {
        boolean alike = names(numbers).equals(names(nudged.numbers)); // else only one of the two has diverged
        List<Pair> allowed = new ArrayList<>();
        for (Pair pair : numbers) {
            double moved = alike ? 0 : 1;
            for (int k = 0; alike && !pair.agree && k < numbers.size(); k++)
                if (numbers.get(k).metric.equals(pair.metric) && numbers.get(k).round <= pair.round)
                    moved = Math.max(moved, distance(numbers.get(k).now, nudged.numbers.get(k).now));
            boolean agree = pair.agree || pair.relative() <= MARGIN * moved;
            allowed.add(new Pair(pair.metric, pair.round, pair.saved, pair.now, agree));
        }
        return new Recomputation(extent, allowed, wholeSeconds);
    }

    private static List<String> names(List<Pair> numbers) {
        return numbers.stream().map(Pair::metric).toList();
    }

    /** The main metric at the first measurement after training has begun. */
    Pair firstTrained() {
        return numbers.stream().filter(pair -> pair.round != 0).findFirst().orElse(numbers.get(0));
    }

    /** Whether that first number is within a hundredth, which is evidence even if rounding grows in the run. */
    boolean beginsAlike() {
        return firstTrained().relative() <= NEAR;
    }

    /** The last value of the main metric if all agree, and otherwise the first numbers that differ. */
    @Override
    public String toString() {
        if (agrees()) {
            int last = numbers.get(numbers.size() - 1).round;
            return extent + ", "
                    + numbers.stream()
                            .filter(pair -> pair.round == last)
                            .findFirst()
                            .orElseThrow();
        }
        List<Pair> different = numbers.stream()
                .filter(pair -> !pair.agree)
                .sorted(Comparator.comparingInt(Pair::round).thenComparingDouble(pair -> -pair.relative()))
                .toList();
        return extent + ", in " + different.size() + " of " + numbers.size() + " numbers:"
                + different.stream()
                        .limit(SHOWN)
                        .map(pair -> "\n           " + pair)
                        .collect(Collectors.joining());
    }
}
