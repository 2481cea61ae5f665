package grapevine.algorithms;

import static grapevine.core.MessageReference.LAST_EXCHANGE;

import ai.djl.ndarray.NDArray;
import grapevine.base.stored.Added;
import grapevine.core.Algorithm;
import grapevine.core.Promise;
import grapevine.core.Round;
import grapevine.core.traits.Condition;
import grapevine.core.traits.Guarantee;
import grapevine.core.traits.RepeatedSteps;
import grapevine.graph.MixingMatrix;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/**
 * D2: gossip SGD with a correction from the previous round that cancels the effect of the clients' different data.
 *
 * <pre>
 *   Y_{t+1} = X_t - eta G_t,    Y_0 = X_0                    (1)
 *   Z       = Y_{t+1} + X_t - Y_t                            (2)
 *   X_{t+1} = (Z + W Z) / 2,    or W Z if not lazy           (3)
 * </pre>
 *
 * <p>With exact gradients and a constant eta it converges to the optimum, however different the clients' data. {@link
 * GradientTracking} does so too, with twice the messages, and also if the graph changes or clients are sometimes
 * absent.
 *
 * <p>Each of H local steps adds the correction X - Y of (2), so an exchange adds only 1 / H of its change to it. This
 * is Alghunaim's local exact diffusion, which reaches the optimum too.
 *
 * <p>Per round: 1 gradient, 1 message of d floats per link. Stale messages are treated as in {@link Extra}.
 *
 * <p>Tang, Lian, Yan, Zhang, Liu, <a href="https://arxiv.org/abs/1803.07068">D2: Decentralized Training over
 * Decentralized Data</a>, ICML 2018. Differs: the paper has W Z in (3), which diverges if W has an eigenvalue below
 * -1/3. {@code new D2(0.1).lazy(false)} chooses that. The default, also known as exact diffusion, works on every graph.
 *
 * @param learningRate eta in (1), > 0
 * @param lazy which form of (3)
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
public record D2(double learningRate, @Added("true") boolean lazy) implements Algorithm<D2.State> {

    /**
     * @param models X, shape (n, d)
     * @param stepped Y of the previous round, shape (n, d)
     */
    public record State(NDArray models, NDArray stepped) implements Algorithm.State {}

    public D2 {
        Hyperparameters.positive("D2", "learningRate", learningRate);
    }

    /** Uses the lazy form. */
    public D2(double learningRate) {
        this(learningRate, true);
    }

    /** Uses learningRate 0.1. */
    public D2() {
        this(0.1);
    }

    /** A copy with the lazy form of (3), or with the published one. */
    public D2 lazy(boolean lazy) {
        return new D2(learningRate, lazy);
    }

    /** Rejects weights on which (2) diverges. */
    @Override
    public void check(MixingMatrix W) {
        if (!W.rowsSumToOne() || !W.symmetric())
            throw new IllegalArgumentException("D2() needs symmetric weights whose rows sum to 1, got " + W
                    + "; use new MetropolisWeights() on an undirected graph");
        if (lazy) return;
        double smallest = SmallestEigenvalue.upperBound(W.senders(), W.nearWeights());
        if (smallest < -1.0 / 3 - 1e-9)
            throw new IllegalArgumentException(String.format(
                    Locale.ROOT,
                    "D2().lazy(false) needs weights without an eigenvalue below -1/3, got %.3f in %s; leave out lazy(false)",
                    smallest,
                    W));
    }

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
        NDArray X = state.models(), Y = X.sub(round.gradients(X).mul(round.scheduled(learningRate))); // (1)
        NDArray Z = Y.add(X).sub(state.stepped()); // (2)
        NDArray mixed = round.messages().relativeTo(LAST_EXCHANGE).mix(Z);
        NDArray next = lazy ? Z.add(mixed).div(2) : mixed; // (3)
        int H = RepeatedSteps.of(round);
        if (H > 1) Y = Y.add(next.sub(Z).mul(1 - 1.0 / H));
        if (round.messages().staleness() > 0)
            Y = Y.add(mixed.sub(round.messages().balanced(mixed)).div(lazy ? 2 * H : H));
        return new State(next, Y);
    }
}
