package grapevine.graph;

import grapevine.base.stored.Added;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

/**
 * Every client receives the average model of the round's participants, weighted by their data, equally, or by given
 * numbers. See {@link MixingMatrix#server}.
 *
 * <pre>{@code
 *   Experiment.federated(3, 2).mixing(new ServerWeights(false))           // equal weights
 *   Experiment.federated(3, 2).mixing(new ServerWeights(0.8, 0.1, 0.1))
 * }</pre>
 *
 * @param bySamples whether clients with more data have more weight, as in federated averaging
 * @param weights one for each client, > 0, which each round divides by their sum over its participants; empty: none are
 *     given
 */
public record ServerWeights(boolean bySamples, @Added("[]") List<Double> weights) implements Weights {
    private static final String CALL = "ServerWeights(weights)";

    /** Rejects weights that are not positive, and weights together with {@code bySamples}. */
    public ServerWeights {
        if (weights == null || weights.stream().anyMatch(w -> w == null || !(w > 0 && w <= Long.MAX_VALUE)))
            throw new IllegalArgumentException(CALL + " needs finite weights > 0, got " + weights
                    + "; graphs(new Participants().proportions(0, 1, 1)) leaves a client out");
        if (bySamples && !weights.isEmpty())
            throw new IllegalArgumentException(
                    "ServerWeights needs bySamples or weights, got both; call new ServerWeights(0.8, 0.1, 0.1)");
        weights = List.copyOf(weights);
    }

    /** Weights clients by their numbers of samples. */
    public ServerWeights() {
        this(true);
    }

    /** Weights clients by their numbers of samples, or equally. */
    public ServerWeights(boolean bySamples) {
        this(bySamples, List.of());
    }

    /** Weights clients by these numbers, one for each; they need not sum to 1. */
    public ServerWeights(double... weights) {
        this(false, listed(weights));
    }

    private static List<Double> listed(double[] weights) {
        if (weights == null || weights.length == 0)
            throw new IllegalArgumentException(CALL + " needs a weight for each client, got none");
        return Arrays.stream(weights).boxed().toList();
    }

    @Override
    public MixingMatrix on(Topology graph, Supplier<double[]> samples) {
        if (bySamples) return MixingMatrix.server(graph, samples.get());
        if (!weights.isEmpty() && weights.size() != graph.clients())
            throw new IllegalArgumentException(
                    CALL + " needs " + graph.clients() + " weights, one for each client, got " + weights.size());
        double[] each = new double[graph.clients()];
        Arrays.setAll(each, i -> weights.isEmpty() ? 1 : weights.get(i));
        return MixingMatrix.server(graph, each);
    }
}
