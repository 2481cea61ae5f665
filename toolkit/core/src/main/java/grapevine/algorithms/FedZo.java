package grapevine.algorithms;

import static grapevine.core.MessageReference.LAST_EXCHANGE;

import ai.djl.ndarray.NDArray;
import grapevine.algorithms.internal.RestartedAdam;
import grapevine.base.stored.Added;
import grapevine.core.Algorithm;
import grapevine.core.Local;
import grapevine.core.Promise;
import grapevine.core.Round;
import grapevine.core.traits.NoAbsentLosses;
import java.util.Set;

/**
 * FedZO: federated averaging without gradients, which clients estimate from losses along random directions.
 *
 * <pre>
 *   G = 1/S sum_s (F(Y + mu u_s) - F(Y)) / mu  u_s,    u_s from N(0, I)            (1)
 *   Y &lt;- Y - eta G                                H times, from Y = X_t            (2)
 *   X_{t+1} = W Y                                                                (3)
 * </pre>
 *
 * <p>The estimate is noisier in higher dimensions, so S should grow with d. {@link Fzoos} also learns from earlier
 * losses, and needs fewer evaluations.
 *
 * <p>Per round: H (S + 1) loss evaluations, 1 message of d floats per link.
 *
 * <p>Fang, Yu, Jiang, Shi, Jones, Zhou, <a href="https://arxiv.org/abs/2201.09531">Communication-Efficient Stochastic
 * Zeroth-Order Optimization for Federated Learning</a>, IEEE Transactions on Signal Processing 70, 2022.
 *
 * @param learningRate eta in (2), > 0
 * @param distance mu in (1), > 0
 * @param directions S in (1), >= 1
 * @param adam whether (2) is a step of Adam, whose moments start at zero in each round, as in the experiments of FZooS
 */
public record FedZo(double learningRate, double distance, int directions, @Added("false") boolean adam)
        implements Algorithm<FedZo.State>, NoAbsentLosses {

    /** @param models X, shape (n, d) */
    public record State(NDArray models) implements Algorithm.State {}

    public FedZo {
        Hyperparameters.positive("FedZo", "learningRate", learningRate);
        Hyperparameters.positive("FedZo", "distance", distance);
        if (directions < 1)
            throw new IllegalArgumentException("FedZo(directions) needs directions >= 1, got " + directions);
    }

    /** Takes plain gradient steps. */
    public FedZo(double learningRate, double distance, int directions) {
        this(learningRate, distance, directions, false);
    }

    /** Uses distance 0.01 and 20 directions. */
    public FedZo(double learningRate) {
        this(learningRate, 0.01, 20);
    }

    /** Uses learningRate 0.1. */
    public FedZo() {
        this(0.1);
    }

    /** A copy that steps by Adam, or not. */
    public FedZo adam(boolean adam) {
        return new FedZo(learningRate, distance, directions, adam);
    }

    /** The estimated gradients are never exact. */
    @Override
    public Set<Promise> promises() {
        return Set.of(Promise.CONSENSUS_STAYS, Promise.ENDS_WITH_EXCHANGE);
    }

    @Override
    public boolean stepsItself() {
        return true;
    }

    @Override
    public boolean draws() {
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
        Local local = round.local();
        NDArray Y = state.models();
        RestartedAdam moments = new RestartedAdam();
        for (int k = 0; k < local.steps(); k++) {
            NDArray here = local.losses(Y), G = Y.zerosLike();
            for (int s = 0; s < directions; s++) {
                NDArray u = local.gaussian(Y);
                NDArray slope = local.losses(Y.add(u.mul(distance))).sub(here).div(distance);
                G = G.add(u.mul(slope).div(directions)); // (1)
            }
            Y = Y.sub((adam ? moments.direction(G) : G).mul(round.scheduled(learningRate))); // (2)
        }
        return new State(round.messages().relativeTo(LAST_EXCHANGE).mix(Y)); // (3)
    }
}
