package grapevine.consensus;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import grapevine.core.Consensus;
import grapevine.core.Promise;
import grapevine.core.traits.TrimsCoordinates;
import java.util.Set;

/**
 * The mean of each coordinate without its f largest and f smallest values; f is the argument, the number of attackers
 * to expect.
 *
 * <pre>
 *   a_bar = mean of a_(f+1), ..., a_(r-f),    a_(1) ≤  ... ≤  a_(r) the r rows   (1)
 * </pre>
 *
 * <p>Up to f attackers among the r > 2f rows cannot pull it out of the range of the honest values. It changes the mean
 * of the clients, and ignores the mixing weights. If messages are missing, fewer values are left out, so that at least
 * one remains.
 *
 * <p>Yin, Chen, Ramchandran, Bartlett, <a href="https://arxiv.org/abs/1803.01498">Byzantine-Robust Distributed
 * Learning: Towards Optimal Statistical Rates</a>, ICML 2018, Definition 2.
 *
 * @param trimmed f, the number of values left out on each side, >= 1
 */
public record TrimmedMean(int trimmed) implements Consensus, TrimsCoordinates {

    public TrimmedMean {
        if (trimmed < 1) throw new IllegalArgumentException("TrimmedMean(trimmed) needs trimmed >= 1, got " + trimmed);
    }

    /** Defends against one attacker. */
    public TrimmedMean() {
        this(1);
    }

    /** Rejects too few rows to outvote the attackers. */
    @Override
    public void check(int rows) {
        Near.check("TrimmedMean(" + trimmed + ")", rows, 2L * trimmed);
    }

    @Override
    public Set<Promise> promises() {
        return Set.of(Promise.MERGES_MODELS, Promise.CONSENSUS_STAYS, Promise.WITHIN_RANGE, Promise.OWN_LIKE_OTHERS);
    }

    @Override
    public int toleratedAttackers(int rows) {
        return Math.min(trimmed, (rows - 1) / 2);
    }

    @Override
    public boolean usesWeights() {
        return false;
    }

    @Override
    public NDList merge(NDList parts, NDArray weights) {
        long rows = weights.getShape().get(1), cut = Math.min(trimmed, (rows - 1) / 2);
        return new NDList(parts.stream()
                .map(part -> Near.trimmed(part, cut).mean(new int[] {1})) // (1)
                .toList());
    }
}
