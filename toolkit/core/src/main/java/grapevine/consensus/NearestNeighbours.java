package grapevine.consensus;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import grapevine.core.Consensus;
import grapevine.core.Promise;
import java.util.Set;

/**
 * Drops the f rows that are farthest from the client's own, and averages the rest; f is the argument, the number of
 * attackers to expect.
 *
 * <pre>
 *   a_bar_i = mean of the r - f of r rows a_j with the least ||a_j - a_i||       (1)
 * </pre>
 *
 * <p>An attacker has influence only if it is as close as the honest clients, and then it does little harm. The distance
 * is taken over all parts of a message together. It ignores the mixing weights.
 *
 * <p>Farhadkhani, Guerraoui, Gupta, Hoang, Pinot, Stephan, <a href="https://arxiv.org/abs/2209.10931">Robust
 * Collaborative Learning with Linear Gradient Overhead</a>, ICML 2023, Algorithm 1.
 *
 * @param attackers f, the number of rows that are left out, >= 1
 */
public record NearestNeighbours(int attackers) implements Consensus {

    public NearestNeighbours {
        if (attackers < 1)
            throw new IllegalArgumentException("NearestNeighbours(attackers) needs attackers >= 1, got " + attackers);
    }

    /** Defends against one attacker. */
    public NearestNeighbours() {
        this(1);
    }

    /** Rejects too few rows to outvote the attackers. */
    @Override
    public void check(int rows) {
        Near.check("NearestNeighbours(" + attackers + ")", rows, 2L * attackers);
    }

    /** The client's own row decides which others are averaged. */
    @Override
    public Set<Promise> promises() {
        return Set.of(Promise.MERGES_MODELS, Promise.CONSENSUS_STAYS, Promise.WITHIN_RANGE);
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
        return Near.mean(parts, Near.toOwn(parts), Math.max(1, rows - attackers)); // (1)
    }

    /** The mean of the uploads that are nearest to the server's model. */
    @Override
    public NDList mergeAtServer(NDList parts, NDArray weights) {
        NDList uploads =
                new NDList(parts.stream().map(part -> part.get(":, 1:")).toList());
        return Near.mean(uploads, Near.toOwn(parts).get(":, 1:"), Math.max(1, weights.size(1) - 1 - attackers));
    }
}
