package grapevine.consensus;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.index.NDIndex;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import grapevine.core.Consensus;
import grapevine.core.Promise;
import grapevine.core.traits.IgnoresRowOrder;
import java.util.Arrays;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Krum and multi-Krum: scores each row by its distances to the other rows nearest to it, and takes the row with the
 * lowest score, or the mean of several such rows.
 *
 * <pre>
 *   s_j   = sum of the r - f - 2 smallest ||a_j - a_k||^2,  k != j               (1)
 *   a_bar = mean of the m rows with the smallest s_j                             (2)
 * </pre>
 *
 * <p>m = 1 is Krum, which learns slowly, from one client at a time; multi-Krum averages more. Honest rows must be close
 * to each other: if the clients' data differ strongly, Krum mistakes honest clients for attackers. It ignores the
 * mixing weights. If messages are missing, (2) still leaves out f rows, which protects as long as r > 2f.
 *
 * <p>Blanchard, El Mhamdi, Guerraoui, Stainer, <a href="https://arxiv.org/abs/1703.02757">Machine Learning with
 * Adversaries: Byzantine Tolerant Gradient Descent</a>, NeurIPS 2017.
 *
 * @param attackers f in (1), >= 1
 * @param kept m in (2), >= 1
 */
public record Krum(int attackers, int kept) implements Consensus, IgnoresRowOrder {
    private static final int PRODUCTS = 1 << 18; // inner products that are held at once

    public Krum {
        if (attackers < 1 || kept < 1)
            throw new IllegalArgumentException(
                    "Krum(attackers, kept) needs attackers >= 1 and kept >= 1, got " + attackers + " and " + kept);
    }

    /** Keeps one row, as Krum does. */
    public Krum(int attackers) {
        this(attackers, 1);
    }

    /** Defends against one attacker. */
    public Krum() {
        this(1);
    }

    /** Rejects too few rows to outvote the attackers. */
    @Override
    public void check(int rows) {
        Near.check("Krum(" + attackers + ", " + kept + ")", rows, Math.max(2L * attackers + 2, attackers + kept - 1L));
    }

    @Override
    public Set<Promise> promises() {
        return Set.of(Promise.MERGES_MODELS, Promise.CONSENSUS_STAYS, Promise.WITHIN_RANGE, Promise.OWN_LIKE_OTHERS);
    }

    @Override
    public int toleratedAttackers(int rows) {
        return Math.min(attackers, (rows - 1) / 2);
    }

    @Override
    public boolean usesWeights() {
        return false;
    }

    @Override
    public NDList merge(NDList parts, NDArray weights) {
        long rows = weights.getShape().get(1);
        long outvoted = Math.min(attackers, (rows - 1) / 2); // with fewer neighbours, identical attackers would score 0
        long nearest = Math.max(1, Math.max(outvoted, rows - attackers - 2));
        NDArray scores = scores(centred(parts, weights), (int) Math.max(0, rows - 1 - nearest)); // (1)
        return Near.mean(parts, Near.finite(scores), Math.min(kept, Math.max(1, rows - attackers))); // (2)
    }

    /** The {@link #score} of each row, shape (g, r, 1). A few groups are taken at a time, since each has r^2 products. */
    private static NDArray scores(NDList parts, int farthest) {
        NDArray first = parts.head();
        int groups = (int) first.size(0), r = (int) first.size(1), atOnce = Math.max(1, PRODUCTS / r / r);
        double[] scores = new double[groups * r];
        for (int from = 0; from < groups; from += atOnce)
            try (NDManager scope = first.getManager().newSubManager()) {
                NDIndex some = new NDIndex().addSliceDim(from, Math.min(groups, from + atOnce));
                NDList rows = new NDList(
                        parts.stream().map(part -> part.get(scope, some)).toList());
                double[] products =
                        Near.products(rows).toType(DataType.FLOAT64, false).toDoubleArray();
                double[] squares = new double[products.length / r];
                Arrays.setAll(squares, j -> products[j * r + j % r]);
                int start = from * r;
                IntStream.range(0, squares.length)
                        .parallel()
                        .forEach(j -> scores[start + j] = score(products, squares, j, r, farthest));
            }
        return first.getManager().create(scores, new Shape(groups, r, 1)).toType(first.getDataType(), false);
    }

    /**
     * Inner products lose the digits of rows that are far from the origin, so the origin is moved to the median, which
     * attackers cannot pull away from the honest rows.
     */
    private static NDList centred(NDList parts, NDArray weights) {
        NDList median = new CoordinateMedian().merge(parts, weights), centred = new NDList();
        for (int k = 0; k < parts.size(); k++)
            centred.add(parts.get(k).sub(median.get(k).expandDims(1)));
        return centred;
    }

    /**
     * The sum of a row's squared distances to all r rows of its group, without the farthest ones. It is compensated, so that
     * equal distances in another order give the same sum.
     *
     * @param products r for each row
     * @param squares of each row's length
     */
    private static double score(double[] products, double[] squares, int row, int r, int farthest) {
        int first = row - row % r;
        double sum = 0, lost = 0;
        PriorityQueue<Double> far = new PriorityQueue<>(farthest + 1);
        for (int k = 0; k < r; k++) {
            double distance = Math.abs(squares[row] + squares[first + k] - 2 * products[row * r + k]);
            if (!(distance < Float.MAX_VALUE)) distance = Float.MAX_VALUE;
            if (k < farthest || (farthest > 0 && distance > far.element())) {
                far.add(distance);
                if (k < farthest) continue;
                distance = far.remove();
            }
            double next = sum + distance;
            lost += Math.min(sum, distance) - (next - Math.max(sum, distance));
            sum = next;
        }
        return sum + lost;
    }
}
