package grapevine.algorithms;

import ai.djl.ndarray.NDArray;
import grapevine.core.Algorithm;
import grapevine.core.MessageKind;
import grapevine.core.Promise;
import grapevine.core.Round;
import grapevine.core.traits.Condition;
import grapevine.core.traits.Guarantee;
import grapevine.core.traits.UploadEffects;
import java.util.Set;

/**
 * Parallel SGD: all clients keep the same model, and average gradients instead of models.
 *
 * <pre>
 *   X_{t+1} = X_t - eta W G(X_t)                                                 (1)
 * </pre>
 *
 * <p>Use it on complete graphs or with a server, where every client gets the same mean gradient. On sparse graphs, or
 * if messages are dropped, the models drift apart for good; use {@link GossipSgd} there. Most defences against
 * Byzantine clients are studied in this setting, with {@code consensus(operator)}.
 *
 * <p>With an optimizer such as {@code AdamW}, each client applies it to its own gradient, and the steps are averaged.
 *
 * <p>Per round: 1 gradient, 1 message of d floats per link.
 *
 * <p>Zinkevich, Weimer, Li, Smola, <a
 * href="https://papers.nips.cc/paper/2010/hash/abea47ba24142ed16b7d8fbf2c740e0d-Abstract.html">Parallelized Stochastic
 * Gradient Descent</a>, NeurIPS 2010. Differs: the paper averages the models once, at the end; averaging gradients in
 * each round is mini-batch SGD.
 *
 * @param learningRate eta, > 0
 */
@Guarantee(
        to = Guarantee.EQUAL_MODELS,
        unless = {
            Condition.DROPS,
            Condition.REORDERING,
            Condition.STALENESS,
            Condition.DELAY,
            Condition.CHURN,
            Condition.PARTITIONS,
            Condition.GOSSIP_CRASHES,
            Condition.CHANGING_GRAPH,
            Condition.PAIRS,
            Condition.LOCAL_STEPS,
            Condition.SPARSE_GRAPH,
            Condition.DIFFERENT_STARTS,
            Condition.OWN_ROW_UNCOMPRESSED
        })
public record ParallelSgd(double learningRate) implements Algorithm<ParallelSgd.State> {

    /** @param models X, shape (n, d) */
    public record State(NDArray models) implements Algorithm.State {}

    public ParallelSgd {
        Hyperparameters.positive("ParallelSgd", "learningRate", learningRate);
    }

    /** Uses learningRate 0.1. */
    public ParallelSgd() {
        this(0.1);
    }

    /** Models are never averaged, so clients that differ never agree. */
    @Override
    public Set<Promise> promises() {
        return Set.of(Promise.CONSENSUS_STAYS, Promise.MEAN_STAYS);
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
        NDArray G = round.messages().mix(round.gradients(X), MessageKind.SHARES);
        UploadEffects effects = UploadEffects.of(round);
        if (effects.mixesOwnRow()) G = effects.compressionError(0).map(G::add).orElse(G); // so all take the same mean
        return new State(X.sub(G.mul(round.scheduled(learningRate)))); // (1)
    }
}
