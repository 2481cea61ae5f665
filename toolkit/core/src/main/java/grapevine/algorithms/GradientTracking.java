package grapevine.algorithms;

import static grapevine.core.MessageReference.LAST_EXCHANGE;

import ai.djl.ndarray.NDArray;
import grapevine.core.Algorithm;
import grapevine.core.MessageKind;
import grapevine.core.Round;
import grapevine.core.traits.Condition;
import grapevine.core.traits.Guarantee;
import grapevine.graph.MixingMatrix;

/**
 * Gradient tracking: clients average gradients as well as models, so each client steps along an estimate of the mean
 * gradient.
 *
 * <pre>
 *   Y_t     = W Y_{t-1} + G_t - G_{t-1},    Y_{-1} = G_{-1} = 0                  (1)
 *   X_{t+1} = W (X_t - eta Y_t)                                                  (2)
 * </pre>
 *
 * <p>By (1), the mean of Y always equals the mean of G. With exact gradients and a constant eta it converges to the
 * optimum, however different the clients' data; {@link GossipSgd} stops at a distance O(eta). The noise of mini-batches
 * remains, and (1) doubles it. If the clients' data hardly differ, it only costs twice as many messages.
 *
 * <p>Per round: 1 gradient, 2 messages of d floats per link.
 *
 * <p>Faults: Y is sent as shares, so the trackers still add up to the gradients if messages are stale or reordered, or
 * clients are absent for a while; staleness slows it much. With dropped messages or a crash they do not, and the
 * clients converge to another point.
 *
 * <p>Pu, Nedic, <a href="https://arxiv.org/abs/1805.11454">Distributed Stochastic Gradient Tracking Methods</a>,
 * Mathematical Programming 187, 2021 (DSGT); before that Di Lorenzo, Scutari, <a
 * href="https://arxiv.org/abs/1602.00591">NEXT</a>, IEEE Transactions on Signal and Information Processing over
 * Networks 2, 2016. Differs: with {@code localSteps(H)}, local steps use (1) and (2) with W = I.
 *
 * @param learningRate eta in (2), > 0
 */
@Guarantee(
        to = Guarantee.OPTIMUM,
        unless = {
            Condition.DROPS,
            Condition.ROUNDING,
            Condition.TRIGGER,
            Condition.CRASHES,
            Condition.DEFENCE,
            Condition.CHURN_WITH_DELAY,
            Condition.REORDERING_WITH_DELAY,
            Condition.LOST_UPLOADS,
            Condition.PARTIAL_PARTICIPATION
        })
public record GradientTracking(double learningRate) implements Algorithm<GradientTracking.State> {

    /**
     * @param models X, shape (n, d)
     * @param tracker Y of the previous step, shape (n, d)
     * @param gradients G of the previous step, shape (n, d)
     */
    public record State(NDArray models, NDArray tracker, NDArray gradients) implements Algorithm.State {}

    public GradientTracking {
        Hyperparameters.positive("GradientTracking", "learningRate", learningRate);
    }

    /** Uses learningRate 0.1. */
    public GradientTracking() {
        this(0.1);
    }

    /** Rejects weights with which Y and G would have different means, or (2) would not average. */
    @Override
    public void check(MixingMatrix W) {
        if (!W.doublyStochastic())
            throw new IllegalArgumentException("GradientTracking() needs weights whose rows and columns sum to 1, got "
                    + W + "; use new MetropolisWeights() on an undirected graph");
    }

    @Override
    public boolean separable() {
        return true;
    }

    @Override
    public State init(NDArray X0) {
        return new State(X0, X0.zerosLike(), X0.zerosLike());
    }

    @Override
    public State step(State state, Round round) {
        double eta = round.scheduled(learningRate);
        NDArray X = state.models(), G = round.gradients(X);
        NDArray Y =
                round.messages().mix(state.tracker(), MessageKind.SHARES).add(G).sub(state.gradients()); // (1)
        return new State(round.messages().relativeTo(LAST_EXCHANGE).mixInPlace(X.sub(Y.mul(eta))), Y, G); // (2)
    }
}
