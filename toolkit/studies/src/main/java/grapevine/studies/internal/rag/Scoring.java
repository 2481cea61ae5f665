package grapevine.studies.internal.rag;

import static org.apache.commons.math3.util.CombinatoricsUtils.factorial;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.random.RandomGenerator;
import org.apache.commons.math3.stat.StatUtils;
import org.apache.commons.math3.util.MathArrays;

/** The arithmetic of Reliable-dRAG. */
public final class Scoring {
    /** A lead of 1/2 in rank, which reliability gives by default, then outweighs all 11 other passages that can be read. */
    private static final double TEMPERATURE = 0.2;

    private Scoring() {}

    /** The weight of a passage whose rank differs by this much from the best. */
    public static double weight(double difference) {
        return StrictMath.exp(difference / TEMPERATURE);
    }

    /** Scales the numbers to [0, 1]; all 0 if they are equal. */
    public static double[] minmax(double[] numbers) {
        double least = StatUtils.min(numbers), most = StatUtils.max(numbers);
        return Arrays.stream(numbers)
                .map(x -> most == least ? 0 : (x / 2 - least / 2) / (most / 2 - least / 2)) // halves cannot overflow
                .toArray();
    }

    /** Returns (1 - w) minmax(first) + w minmax(second). */
    public static double[] blend(double[] first, double[] second, double w) {
        return MathArrays.ebeAdd(MathArrays.scale(1 - w, minmax(first)), MathArrays.scale(w, minmax(second)));
    }

    /** Draws a position in proportion to the positive weights; any if there is none. */
    public static int draw(double[] weights, RandomGenerator random) {
        double[] sums =
                Arrays.stream(weights).map(weight -> Math.max(0, weight)).toArray();
        for (int k = 1; k < sums.length; k++) sums[k] += sums[k - 1];
        double total = sums[sums.length - 1];
        if (total == 0) return random.nextInt(weights.length);
        double at = random.nextDouble(total);
        int drawn = 0;
        while (sums[drawn] <= at) drawn++;
        return drawn;
    }

    /** An answer from one passage. */
    public record Vote(String answer, double weight) {}

    /** The answer with the most weight, the first in a tie; empty if none has words. */
    public static String winner(List<Vote> votes) {
        Map<List<String>, Vote> sums = new LinkedHashMap<>();
        for (Vote vote : votes)
            sums.merge(Words.ofAnswer(vote.answer()), vote, (a, b) -> new Vote(a.answer(), a.weight() + b.weight()));
        sums.remove(List.<String>of());
        return sums.values().stream()
                .reduce((best, next) -> next.weight() > best.weight() ? next : best)
                .map(Vote::answer)
                .orElse("");
    }

    /**
     * The exact Shapley values of n passages, shifted so that the least is 0 and scaled to the sum 1; 1 / n each if they
     * are equal.
     *
     * @param gives whether some passages, one bit each, lead to the answer; none of them do not, and all do
     */
    public static double[] importance(int n, IntPredicate gives) {
        int[] value = new int[1 << n];
        for (int some = 1; some < value.length; some++)
            value[some] = some == value.length - 1 || gives.test(some) ? 1 : 0;
        double[] phi = new double[n]; // times n!, so whole numbers
        for (int k = 0; k < n; k++)
            for (int others = 0; others < value.length; others++)
                if ((others >> k & 1) == 0) {
                    int size = Integer.bitCount(others);
                    phi[k] += (double)
                            (factorial(size) * factorial(n - 1 - size) * (value[others | 1 << k] - value[others]));
                }
        double[] shifted = minmax(phi);
        if (StatUtils.sum(shifted) == 0) Arrays.fill(shifted, 1);
        return MathArrays.normalizeArray(shifted, 1);
    }
}
