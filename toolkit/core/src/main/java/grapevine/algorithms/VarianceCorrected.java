package grapevine.algorithms;

import static grapevine.core.MessageReference.LAST_EXCHANGE;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.index.NDIndex;
import grapevine.consensus.WeightedMean;
import grapevine.core.Algorithm;
import grapevine.core.Layout.Kind;
import grapevine.core.Layout.Slice;
import grapevine.core.MessageKind;
import grapevine.core.Promise;
import grapevine.core.Round;
import java.util.List;
import java.util.Set;

/**
 * Gossip SGD for clients that start from different models: averaging shrinks the spread of each layer's weights, so the
 * clients scale it back up.
 *
 * <pre>
 *   A     = W (X_t - eta G(X_t)),    v_i = sum_j w_ij Var(x_j)                     (1)
 *   x_i   = mean(a_i) + (a_i - mean(a_i)) sqrt((v_i + e) / (Var(a_i) + e))       (2)
 * </pre>
 *
 * <p>Mean and variance are taken over the entries of a weight array, and (2) is applied to each array, with e = 1e-4;
 * biases are only averaged. The average of independent random weights is nearly zero, and a network with such weights
 * hardly learns. If all clients start from the same model, {@link GossipSgd} is just as good.
 *
 * <p>Per round: 1 gradient, 1 message of d floats and one more per weight array.
 *
 * <p>Tian, Al-Ars, Kitsak, Hofstee, <a href="https://arxiv.org/abs/2404.04616">Vanishing Variance Problem in Fully
 * Decentralized Neural-Network Systems</a>, 2024. Differs: (1) averages by W; in the paper, half of the weight goes to
 * the client's own model.
 *
 * @param learningRate eta in (1), > 0
 */
public record VarianceCorrected(double learningRate) implements Algorithm<VarianceCorrected.State> {
    private static final double LEAST = 1e-4; // e

    /** @param models X, shape (n, d) */
    public record State(NDArray models) implements Algorithm.State {}

    public VarianceCorrected {
        Hyperparameters.positive("VarianceCorrected", "learningRate", learningRate);
    }

    /** Uses learningRate 0.1. */
    public VarianceCorrected() {
        this(0.1);
    }

    /** (2) rescales the average, which changes the mean. */
    @Override
    public Set<Promise> promises() {
        return Set.of(Promise.CONSENSUS_STAYS, Promise.ENDS_WITH_EXCHANGE);
    }

    @Override
    public boolean separable() {
        return true;
    }

    @Override
    public State init(NDArray X0) {
        return new State(X0);
    }

    @Override
    public State step(State state, Round round) {
        NDArray X = state.models();
        List<Slice> slices = round.local().layout().slices();
        X = X.sub(round.gradients(X).mul(round.scheduled(learningRate)));
        NDList mixed = round.messages()
                .relativeTo(LAST_EXCHANGE)
                .mix(
                        new NDList(X, variances(X, slices)),
                        new WeightedMean(),
                        MessageKind.MODEL,
                        MessageKind.POSITIVE); // (1)
        NDArray A = mixed.get(0),
                stretch =
                        mixed.get(1)
                                .maximum(0)
                                .add(LEAST)
                                .div(variances(A, slices).add(LEAST))
                                .sqrt();
        NDList parts = new NDList();
        for (int k = 0; k < slices.size(); k++) {
            NDArray a = columns(A, slices.get(k)), mean = a.mean(new int[] {1}, true);
            boolean weights = slices.get(k).kind() == Kind.WEIGHT;
            parts.add(
                    weights
                            ? a.sub(mean)
                                    .mul(stretch.get(":, " + k + ":" + (k + 1)))
                                    .add(mean)
                            : a); // (2)
        }
        return new State(NDArrays.concat(parts, 1));
    }

    private static NDArray columns(NDArray X, Slice slice) {
        return X.get(new NDIndex().addAllDim().addSliceDim(slice.offset(), slice.offset() + slice.size()));
    }

    /** The variance of each array, shape (n, arrays). */
    private static NDArray variances(NDArray X, List<Slice> slices) {
        return NDArrays.concat(
                new NDList(slices.stream()
                        .map(slice -> {
                            NDArray x = columns(X, slice);
                            return x.sub(x.mean(new int[] {1}, true)).square().mean(new int[] {1}, true);
                        })
                        .toList()),
                1);
    }
}
