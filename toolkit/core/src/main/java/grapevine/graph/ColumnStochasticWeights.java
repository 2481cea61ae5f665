package grapevine.graph;

import java.util.function.Supplier;

/**
 * The weights for push-sum: a client with k receivers keeps 1 / (k + 1) times its model, and sends the same to each of
 * them. See {@link MixingMatrix#columnStochastic}.
 */
public record ColumnStochasticWeights() implements Weights {
    @Override
    public MixingMatrix on(Topology graph, Supplier<double[]> samples) {
        return MixingMatrix.columnStochastic(graph);
    }
}
