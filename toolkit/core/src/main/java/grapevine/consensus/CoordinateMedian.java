package grapevine.consensus;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import grapevine.core.Consensus;
import grapevine.core.Promise;
import grapevine.core.traits.TrimsCoordinates;
import java.util.Set;

/**
 * The median of each coordinate: no minority can move it out of the range of the other values.
 *
 * <pre>
 *   a_bar = median of a_1, ..., a_r, the mean of the middle two if r is even       (1)
 * </pre>
 *
 * <p>It ignores most of what the honest clients send, and is far from their mean if their data differ strongly. If you
 * know the number of attackers, use the {@link TrimmedMean}, which ignores less. Neither uses the mixing weights.
 *
 * <p>Yin, Chen, Ramchandran, Bartlett, <a href="https://arxiv.org/abs/1803.01498">Byzantine-Robust Distributed
 * Learning: Towards Optimal Statistical Rates</a>, ICML 2018, Definition 1.
 */
public record CoordinateMedian() implements Consensus, TrimsCoordinates {

    /** Rejects two rows, since neither can outvote the other. */
    @Override
    public void check(int rows) {
        Near.check("CoordinateMedian()", rows, 2);
    }

    @Override
    public Set<Promise> promises() {
        return Set.of(Promise.MERGES_MODELS, Promise.CONSENSUS_STAYS, Promise.WITHIN_RANGE, Promise.OWN_LIKE_OTHERS);
    }

    @Override
    public int toleratedAttackers(int rows) {
        return (rows - 1) / 2;
    }

    @Override
    public boolean usesWeights() {
        return false;
    }

    @Override
    public NDList merge(NDList parts, NDArray weights) {
        long rows = weights.getShape().get(1);
        return new NDList(parts.stream()
                .map(part -> Near.trimmed(part, (rows - 1) / 2).mean(new int[] {1})) // (1)
                .toList());
    }
}
