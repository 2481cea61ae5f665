package grapevine.consensus;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import grapevine.core.Averages;
import grapevine.core.Consensus;
import java.util.Optional;

/**
 * The weighted mean, which is the default. It works as {@code mix(A)} does, on each array of a message.
 *
 * <pre>
 *   a_bar = argmin_a sum_j w_j ||a_j - a||^2 = sum_j w_j a_j                     (1)
 * </pre>
 */
public record WeightedMean() implements Consensus {
    @Override
    public Optional<NDList> merge(NDList parts, Averages averages) {
        return Optional.of(new NDList(parts.stream().map(averages::mean).toList())); // (1)
    }

    @Override
    public NDList merge(NDList parts, NDArray weights) {
        NDArray w = weights.transpose(0, 2, 1);
        return new NDList(parts.stream().map(rows -> w.matMul(rows).squeeze(1)).toList()); // (1)
    }

    @Override
    public boolean averages() {
        return true;
    }
}
