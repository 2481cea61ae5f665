package grapevine.graph;

import java.util.function.Supplier;

/**
 * A rule for the mixing matrix W, which can be applied to any graph. A {@link MixingMatrix} is also a rule, but only
 * for its own graph. Rules are records.
 */
public interface Weights {

    /**
     * W on a graph.
     *
     * @param samples N_i, the number of training samples of each client
     */
    MixingMatrix on(Topology graph, Supplier<double[]> samples);

    /**
     * W in one round; the rows are the nodes of the graph. A rule that overrides this is asked in
     * every round.
     *
     * <p>It may be called more than once for a round, so draw only from the context. In
     * asynchronous gossip, the graph has only the two clients that exchange. If you override this
     * method, the one without a context may return null.
     */
    default MixingMatrix on(Topology graph, Supplier<double[]> samples, RoundContext at) {
        return on(graph, samples);
    }
}
