package grapevine.algorithms;

import ai.djl.ndarray.NDArray;
import grapevine.core.Algorithm;
import grapevine.core.Promise;
import grapevine.core.Round;
import grapevine.core.traits.SendsNothing;
import grapevine.graph.MixingMatrix;
import java.util.Set;

/**
 * Training alone: each client runs SGD on its own data and sends nothing.
 *
 * <pre>
 *   X &lt;- X - eta G(X)      H times in each round                                 (1)
 * </pre>
 *
 * <p>The baseline that an algorithm has to beat to be worth its messages; {@code centralized()} is the other end. With
 * label skew it scores low on the common test set, and high by {@link grapevine.core.Metric metrics} on each client's
 * own classes, such as {@code PersonalAccuracy}.
 *
 * <pre>{@code Experiment.ring(8).dirichlet(0.1).compare(new LocalOnly(0.1), new GossipSgd(0.1))}</pre>
 *
 * <p>Per round: H gradients, no messages.
 *
 * @param learningRate eta in (1), > 0
 */
public record LocalOnly(double learningRate) implements Algorithm<LocalOnly.State>, SendsNothing {

    /**
     * All that the clients keep.
     *
     * @param models X, shape (n, d)
     */
    public record State(NDArray models) implements Algorithm.State {}

    public LocalOnly {
        Hyperparameters.positive("LocalOnly", "learningRate", learningRate);
    }

    /** Uses learningRate 0.1. */
    public LocalOnly() {
        this(0.1);
    }

    /** Accepts any weights, since it uses none. */
    @Override
    public void check(MixingMatrix W) {}

    /** Clients that differ never agree. */
    @Override
    public Set<Promise> promises() {
        return Set.of(Promise.CONSENSUS_STAYS, Promise.MEAN_STAYS);
    }

    @Override
    public boolean stepsItself() {
        return true;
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
        double eta = round.scheduled(learningRate);
        return new State(
                round.local().descend(state.models(), eta, round.local().steps())); // (1)
    }
}
