package grapevine.algorithms;

import static grapevine.core.MessageReference.LAST_EXCHANGE;

import ai.djl.ndarray.NDArray;
import grapevine.consensus.Coupling;
import grapevine.core.Algorithm;
import grapevine.core.Promise;
import grapevine.core.Round;
import grapevine.core.traits.PlainGossip;
import grapevine.graph.MixingMatrix;
import java.util.EnumSet;
import java.util.Set;

/**
 * Nonlinear gossip (NGO): each client takes a gradient step, then moves towards its neighbours by a power of the
 * difference between their models.
 *
 * <pre>
 *   phi_p(z)  = sign(z) |z|^(2p-1)                        p = 1 linear, p = 1/2 the sign      (1)
 *   Phi(X)_i  = sum_j w_ij phi_p(x_j - x_i)               {@link Coupling}                    (2)
 *   X_{t+1}   = V_t + gamma Phi(V_t),  V_t = X_t - eta G(X_t)    adapt then combine, default  (3)
 *   X_{t+1}   = V_t - eta G(V_t),  V_t = X_t + gamma Phi(X_t)    combine then adapt           (4)
 *   X_{t+1}   = X_t + gamma Phi(X_t) - eta G(X_t)                simultaneous                 (5)
 * </pre>
 *
 * <p>Only gradients move the mean, as in {@link GossipSgd}, which is the case p = 1, gamma = 1. For p &lt; 1, clients
 * closer than gamma^(1/(2-2p)) are pulled together harder than in gossip SGD, and those farther apart less. In
 * continuous time they agree after a finite time, see {@link grapevine.graph.FiniteTime}.
 *
 * <p>In discrete rounds they do not. Once the clients are close, a round overshoots, and they oscillate from then on.
 * For each coordinate, let |w| be the sum of the link weights, lambda_n the largest eigenvalue of the Laplacian of W,
 * and lambda_2(B) the second smallest eigenvalue of the Laplacian of B_ij = w_ij^(1/p). Then
 *
 * <pre>
 *   V       = sum_i (x_i - x_bar)^2 falls whenever V > |w|^(1/p) a^2 / lambda_2(B)            (6)
 *   a       = (gamma lambda_n / 2)^(1/(2-2p))             gamma lambda_n / 2 for p = 1/2      (7)
 * </pre>
 *
 * <p>and stays below {@link grapevine.graph.FiniteTime#floor}. So for p &lt; 1 choose a small gamma, and a smaller one
 * for a smaller p; if the models must agree to the last digit, use p = 1. For p > 1 gossip is slowest, and it diverges
 * if gamma lambda_n z^(2p-2) > 2 for some difference z. The weights must be symmetric, or gossip moves the mean.
 *
 * <p>For parabolas with curvatures c_i of mean c >= mu and standard deviation s, exact gradients and step sizes eta_t =
 * 4 / (mu (a + t)), a >= 4 c / mu (learningRate 4 / (mu a) and {@code InverseDecay(a)}), every coupling satisfies
 *
 * <pre>
 *   f(x~) - f* ≤  mu (a-1)^2 (x_bar_0 - x*)^2 / (4 S) + s^2 / (n c) sum_t (a+t) V_t / S       (8)
 *   x~          = sum_t (a+t) x_bar_t / S,    S = sum_t (a+t), t &lt; T
 * </pre>
 *
 * <p>per coordinate: O(1/T^2), plus a term for the disagreement of the clients. Gradient noise of variance sigma^2 adds
 * 4 sigma^2 T / (mu n S). The proof starts from e_{t+1} ≤ (1 - eta_t c) e_t + eta_t s sqrt(V_t / n) with e = |x_bar -
 * x*|, squares it by convexity, and multiplies by (a+t)^2.
 *
 * <p>Per round: 1 gradient, 1 message of d floats per link.
 *
 * <p>Faults: with symmetric weights, absent clients, network partitions and compression do not change the mean of the
 * models. Dropped or reordered messages do, but for p = 1 clients still agree. See {@link grapevine.channel.Channel}.
 *
 * <p>Chen, Wang, Carin, Tao, <a href="https://arxiv.org/abs/2111.02949">Finite-Time Consensus Learning for
 * Decentralized Optimization with Nonlinear Gossiping</a>: Algorithm 1 is (3), and equation 8 is (5). Differs: (4) is
 * not in the paper.
 *
 * @param learningRate eta, > 0
 * @param p p in (1), >= 1/2
 * @param gamma gamma in (3) to (5), the step size of gossip, > 0
 * @param order which of (3), (4), (5)
 */
public record NonlinearGossip(double learningRate, double p, double gamma, GossipSgd.Order order)
        implements Algorithm<NonlinearGossip.State>, PlainGossip {

    /** @param models X, shape (n, d) */
    public record State(NDArray models) implements Algorithm.State {}

    public NonlinearGossip {
        Hyperparameters.positive("NonlinearGossip", "learningRate", learningRate);
        if (!(p >= 0.5 && p < Double.POSITIVE_INFINITY))
            throw new IllegalArgumentException("NonlinearGossip(p, gamma) needs p >= 0.5, got " + p
                    + "; 0.5 pulls equally at every distance, 1 is linear gossip");
        Hyperparameters.positive("NonlinearGossip", "gamma", gamma);
        if (order == null) throw new IllegalArgumentException("order(order) needs an order, got null");
    }

    /** Uses learningRate 0.1, and adapts, then combines. */
    public NonlinearGossip(double p, double gamma) {
        this(0.1, p, gamma, GossipSgd.Order.ADAPT_THEN_COMBINE);
    }

    /** Uses p = 3/4 and gamma 0.1. */
    public NonlinearGossip() {
        this(0.75, 0.1);
    }

    /** A copy with this learning rate. */
    public NonlinearGossip learningRate(double other) {
        return new NonlinearGossip(other, p, gamma, order);
    }

    /** A copy with this gamma. */
    public NonlinearGossip gamma(double other) {
        return new NonlinearGossip(learningRate, p, other, order);
    }

    /** A copy with this order. */
    public NonlinearGossip order(GossipSgd.Order other) {
        return new NonlinearGossip(learningRate, p, gamma, other);
    }

    /** Rejects weights with which (2) would move the mean of the clients. */
    @Override
    public void check(MixingMatrix W) {
        if (!W.symmetric())
            throw new IllegalArgumentException("NonlinearGossip() needs symmetric weights, got " + W
                    + "; use new MetropolisWeights() on an undirected graph");
    }

    /** For p below 1 clients oscillate around the consensus; above 1 the pull fades before they agree. */
    @Override
    public Set<Promise> promises() {
        return p == 1
                ? EnumSet.complementOf(EnumSet.of(Promise.ENDS_WITH_EXCHANGE))
                : Set.of(Promise.CONSENSUS_STAYS, Promise.MEAN_STAYS);
    }

    @Override
    public double linearStep() {
        return p == 1 ? gamma : Double.NaN;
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
        return new State(
                switch (order) {
                    case ADAPT_THEN_COMBINE -> coupled(X.sub(step(X, round)), round); // (3)
                    case COMBINE_THEN_ADAPT -> {
                        NDArray V = coupled(X, round);
                        yield V.sub(step(V, round)); // (4)
                    }
                    case SIMULTANEOUS -> coupled(X, round).sub(step(X, round)); // (5)
                });
    }

    /** V + gamma Phi(V). */
    private NDArray coupled(NDArray V, Round round) {
        return round.messages()
                .relativeTo(LAST_EXCHANGE)
                .mix(V, new Coupling(p))
                .mul(gamma)
                .add(V); // (2)
    }

    /** eta G(X). */
    private NDArray step(NDArray X, Round round) {
        return round.gradients(X).mul(round.scheduled(learningRate));
    }
}
