package grapevine.graph;

import java.util.Arrays;
import java.util.function.Supplier;

/**
 * Clients with less data weigh more: with N_i for the number of examples of client i, its weight for neighbour j is
 * proportional to N_i / (N_i + N_j).
 *
 * <p>A third party's note on Beyond Euclidean Gossip, CVPR 2026, prints this formula without saying which client
 * receives. Here it is client i; if it is client j, the rule is {@link DataScaledWeights}.
 */
public record InverseDataScaledWeights() implements Weights {
    @Override
    public MixingMatrix on(Topology graph, Supplier<double[]> samples) {
        // N_i / (N_i + N_j) = (1 / N_j) / (1 / N_i + 1 / N_j); dataScaled rejects what is not above 0
        return MixingMatrix.dataScaled(
                graph, Arrays.stream(samples.get()).map(N -> N > 0 ? 1 / N : N).toArray());
    }
}
