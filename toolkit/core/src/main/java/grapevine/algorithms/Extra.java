package grapevine.algorithms;

import static grapevine.core.MessageReference.LAST_EXCHANGE;

import ai.djl.ndarray.NDArray;
import grapevine.core.Algorithm;
import grapevine.core.Promise;
import grapevine.core.Round;
import grapevine.core.traits.Condition;
import grapevine.core.traits.Guarantee;
import grapevine.core.traits.RepeatedSteps;
import grapevine.graph.MixingMatrix;
import java.util.EnumSet;
import java.util.Set;

/**
 * EXTRA: gossip SGD with a correction from the previous round, so that clients reach the exact optimum with a constant
 * learning rate.
 *
 * <pre>
 *   X_{t+1} = X_t + W X_t - eta G_t - C_t,    C_0 = X_0      (1)
 *   C_{t+1} = (X_t + W X_t) / 2 - eta G_t                    (2)
 * </pre>
 *
 * <p>With exact gradients and a constant eta it converges to the optimum, however different the clients' data. {@link
 * GradientTracking} does so too, with twice the messages. {@link D2} is the same but for its gradients, which are averaged
 * with the models.
 *
 * <p>The paper has no local steps. Each of H > 1 steps adds the correction X - C of (1), so an exchange adds only 1 / H
 * of its change to it, and (I + W) / 2 stands for W. Clients then agree on every graph, and still reach the optimum.
 *
 * <p>Per round: 1 gradient, 1 message of d floats per link.
 *
 * <p>Faults: C - X adds up the differences between clients, whose sum has to be 0. With stale messages it therefore takes
 * {@linkplain grapevine.core.Messages#balanced those of equal age}, and the method stays exact.
 *
 * <p>Shi, Ling, Wu, Yin, <a href="https://arxiv.org/abs/1404.6264">EXTRA: An Exact First-Order Algorithm for Decentralized
 * Consensus Optimization</a>, SIAM Journal on Optimization 25, 2015, Algorithm 1 with the second matrix (I + W) / 2. The
 * paper's X_{t+2} = (I + W) X_{t+1} - (I + W) / 2 X_t - eta (G_{t+1} - G_t) is (1) with (2) inserted, and its first step
 * X_1 = W X_0 - eta G_0 is (1) with C_0 = X_0. Differs: mini-batches and a schedule, where the paper has exact gradients
 * and a constant eta.
 *
 * @param learningRate eta in (1) and (2), > 0
 */
@Guarantee(
        to = Guarantee.OPTIMUM,
        unless = {
            Condition.DROPS,
            Condition.ROUNDING,
            Condition.TRIGGER,
            Condition.CRASHES,
            Condition.DEFENCE,
            Condition.REORDERING,
            Condition.DELAY,
            Condition.COARSE_ERROR_FEEDBACK,
            Condition.CHURN_WITH_STALENESS,
            Condition.LOST_UPLOADS,
            Condition.PARTIAL_PARTICIPATION,
            Condition.LOCAL_STEPS_ON_CHANGING_LINKS
        })
public record Extra(double learningRate) implements Algorithm<Extra.State> {

    /**
     * @param models X, shape (n, d)
     * @param correction C, shape (n, d)
     */
    public record State(NDArray models, NDArray correction) implements Algorithm.State {}

    public Extra {
        Hyperparameters.positive("Extra", "learningRate", learningRate);
    }

    /** Uses learningRate 0.1. */
    public Extra() {
        this(0.1);
    }

    /** Rejects one-way weights, on which (1) diverges even without gradients. */
    @Override
    public void check(MixingMatrix W) {
        if (!W.rowsSumToOne() || !W.symmetric())
            throw new IllegalArgumentException("Extra() needs symmetric weights whose rows sum to 1, got " + W
                    + "; use new MetropolisWeights() on an undirected graph");
    }

    /** Clients agree, but slowly, and not where some are absent or exchange in pairs: (1) needs the W of the round before. */
    @Override
    public Set<Promise> promises() {
        return EnumSet.of(Promise.CONSENSUS_STAYS);
    }

    @Override
    public boolean separable() {
        return true;
    }

    @Override
    public State init(NDArray X0) {
        return new State(X0, X0);
    }

    @Override
    public State step(State state, Round round) {
        int H = RepeatedSteps.of(round);
        NDArray X = state.models(),
                mixed = round.messages().relativeTo(LAST_EXCHANGE).mix(X);
        NDArray step = round.gradients(X).mul(round.scheduled(learningRate));
        NDArray both = X.add(H == 1 ? mixed : X.add(mixed).div(2));
        NDArray C = both.div(2).sub(step); // (2)
        if (H > 1) C = C.add(mixed.sub(X).mul((1 - 1.0 / H) / 4));
        if (round.messages().staleness() > 0)
            C = C.add(mixed.sub(round.messages().balanced(mixed)).div(H == 1 ? 2 : 4 * H));
        return new State(both.sub(step).sub(state.correction()), C); // (1)
    }
}
