package grapevine.consensus;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import grapevine.core.Consensus;
import grapevine.core.Promise;
import java.util.Set;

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
public record Krum(int attackers, int kept) implements Consensus {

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
        NDArray scores = squaredDistances(parts, weights)
                .sort(2)
                .get(":, :, 0:" + Math.min(rows, nearest + 1)) // the first is the distance to itself
                .sum(new int[] {2}, true); // (1)
        return Near.mean(parts, Near.finite(scores), Math.min(kept, Math.max(1, rows - attackers))); // (2)
    }

    /**
     * ||a_j - a_k||^2, shape (g, r, r). Inner products lose the digits of rows that are far from the origin, so the
     * origin is moved to the median, which attackers cannot pull away from the honest rows.
     */
    private static NDArray squaredDistances(NDList parts, NDArray weights) {
        NDList median = new CoordinateMedian().merge(parts, weights), centred = new NDList();
        for (int k = 0; k < parts.size(); k++)
            centred.add(parts.get(k).sub(median.get(k).expandDims(1)));
        NDArray products = Near.products(centred);
        NDArray diagonal = products.getManager()
                .eye((int) weights.getShape().get(1))
                .expandDims(0)
                .gt(0);
        NDArray squares = Near.chosen(products, diagonal).sum(new int[] {2}, true);
        return Near.finite(
                squares.add(squares.transpose(0, 2, 1)).sub(products.mul(2)).abs());
    }
}
