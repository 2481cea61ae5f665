package grapevine.algorithms;

import static grapevine.core.MessageReference.LAST_EXCHANGE;

import ai.djl.ndarray.NDArray;
import grapevine.core.Algorithm;
import grapevine.core.Promise;
import grapevine.core.Round;
import grapevine.core.traits.EqualJobs;
import grapevine.core.traits.PlainGossip;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * Gossip SGD: each client takes a gradient step on its own data, then averages its model with its neighbours. Depending
 * on the order of the two, it is known as D-PSGD, D-SGD, DGD or diffusion.
 *
 * <pre>
 *   X_{t+1} = W (X_t - eta G(X_t))                 adapt then combine, the default    (1)
 *   X_{t+1} = V_t - eta G(V_t),  V_t = W X_t       combine then adapt                 (2)
 *   X_{t+1} = W X_t - eta G(X_t)                   simultaneous                       (3)
 * </pre>
 *
 * <p>If the clients' data differ, it stops at a distance O(eta) from the optimum for a constant eta; {@link
 * GradientTracking} does not. (1) keeps the clients closest together, since a round ends with the average; (3) lets
 * them compute while they communicate. On directed graphs, use {@link PushSum}.
 *
 * <p>Per round: 1 gradient, 1 message of d floats per link.
 *
 * <p>Faults: with symmetric weights, absent clients, network partitions and compression do not change the mean of the
 * models. Dropped or reordered messages do, but clients still agree. See {@link grapevine.channel.Channel}.
 *
 * <p>Lian et al., <a href="https://arxiv.org/abs/1705.09056">Can Decentralized Algorithms Outperform Centralized
 * Algorithms?</a>, NeurIPS 2017, Algorithm 1 (D-PSGD) is (3), and so is Nedic, Ozdaglar, <a
 * href="https://doi.org/10.1109/TAC.2008.2009515">Distributed Subgradient Methods</a>, IEEE Transactions on Automatic
 * Control 54, 2009. (1) and (2) are the diffusion strategies of Sayed, <a
 * href="https://doi.org/10.1561/2200000051">Adaptation, Learning, and Optimization over Networks</a>, Foundations and
 * Trends in Machine Learning 7, 2014.
 *
 * @param learningRate eta, > 0
 * @param order which of (1), (2) and (3)
 */
public record GossipSgd(double learningRate, Order order)
        implements Algorithm<GossipSgd.State>, PlainGossip, EqualJobs {

    /** Whether clients first step or first average. */
    public enum Order {
        /** Equation (1), diffusion ATC. */
        ADAPT_THEN_COMBINE,
        /** Equation (2), diffusion CTA. */
        COMBINE_THEN_ADAPT,
        /** Equation (3), D-PSGD and DGD. */
        SIMULTANEOUS
    }

    /** @param models X, shape (n, d) */
    public record State(NDArray models) implements Algorithm.State {}

    public GossipSgd {
        Hyperparameters.positive("GossipSgd", "learningRate", learningRate);
        if (order == null) throw new IllegalArgumentException("order(order) needs an order, got null");
    }

    /** Adapts, then combines: equation (1). */
    public GossipSgd(double learningRate) {
        this(learningRate, Order.ADAPT_THEN_COMBINE);
    }

    /** Uses learningRate 0.1. */
    public GossipSgd() {
        this(0.1);
    }

    /** A copy with this order. */
    public GossipSgd order(Order other) {
        return new GossipSgd(learningRate, other);
    }

    /** Only the default order ends a round with the exchange. */
    @Override
    public Set<Promise> promises() {
        return order == Order.ADAPT_THEN_COMBINE
                ? EnumSet.allOf(Promise.class)
                : EnumSet.complementOf(EnumSet.of(Promise.ENDS_WITH_EXCHANGE));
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
    public Optional<State> localSteps(State state, Round round, int steps) {
        return Optional.of(new State(round.local().descend(state.models(), round.scheduled(learningRate), steps)));
    }

    @Override
    public State step(State state, Round round) {
        NDArray X = state.models();
        double eta = round.scheduled(learningRate);
        return new State(
                switch (order) {
                    case ADAPT_THEN_COMBINE ->
                        round.messages()
                                .relativeTo(LAST_EXCHANGE)
                                .mixInPlace(round.local().descend(X, eta)); // (1)
                    case COMBINE_THEN_ADAPT ->
                        round.local()
                                .descend(
                                        round.messages()
                                                .relativeTo(LAST_EXCHANGE)
                                                .mix(X),
                                        eta); // (2)
                    case SIMULTANEOUS ->
                        round.messages()
                                .relativeTo(LAST_EXCHANGE)
                                .mix(X)
                                .sub(round.gradients(X).mul(eta)); // (3)
                });
    }
}
