package grapevine.algorithms;

import static grapevine.core.MessageReference.LAST_EXCHANGE;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.types.Shape;
import grapevine.consensus.WeightedMean;
import grapevine.core.Algorithm;
import grapevine.core.MessageKind;
import grapevine.core.Promise;
import grapevine.core.Round;
import grapevine.core.traits.Condition;
import grapevine.core.traits.Guarantee;
import grapevine.core.traits.PlainGossip;
import grapevine.graph.MixingMatrix;
import java.util.Set;

/**
 * Stochastic gradient push: gossip SGD for directed graphs, with extra weights that correct for how much each client
 * receives.
 *
 * <pre>
 *   X_{t+1} = P (X_t - eta G(Z_t))                                               (1)
 *   w_{t+1} = P w_t,    w_0 = 1                                                  (2)
 *   Z_{t+1} = X_{t+1} / w_{t+1}, row by row                                      (3)
 * </pre>
 *
 * <p>The columns of P sum to 1, but its rows need not. X alone is too large at clients that receive from many others;
 * (3) corrects this bias. Without gradients, Z converges to the initial mean on every strongly connected graph. If the
 * clients' data differ, it stops at a distance O(eta) from the optimum for a constant eta. If the rows of P also sum to
 * 1, w stays 1 and the method equals {@link GossipSgd}.
 *
 * <p>Per round: 1 gradient, 1 message of d + 1 floats per link.
 *
 * <p>Faults: clients agree on the mean despite stale, reordered and dropped messages, churn, network partitions, changing
 * graphs, {@code TopK} and {@code Choco}. A dropped share arrives with the next message over its link. With duplicated messages, and after a
 * crash, they agree on another value. Under {@code delay(k)}, they need {@code new ColumnStochasticWeights()} if their numbers of neighbours differ.
 *
 * <p>Assran, Loizou, Ballas, Rabbat, <a href="https://arxiv.org/abs/1811.10792">Stochastic Gradient Push for
 * Distributed Deep Learning</a>, ICML 2019, Algorithm 1 (SGP). Differs: P is the same in all rounds, and the momentum
 * used in the paper's experiments is left out.
 *
 * @param learningRate eta in (1), > 0
 */
@Guarantee(
        to = Guarantee.MEAN,
        unless = {Condition.DUPLICATES, Condition.ROUNDING, Condition.TRIGGER, Condition.CRASHES})
public record PushSum(double learningRate) implements Algorithm<PushSum.State>, PlainGossip {

    /**
     * @param models Z, shape (n, d)
     * @param sums X, shape (n, d)
     * @param weights w, shape (n, 1)
     */
    public record State(NDArray models, NDArray sums, NDArray weights) implements Algorithm.State {}

    public PushSum {
        Hyperparameters.positive("PushSum", "learningRate", learningRate);
    }

    /** Uses learningRate 0.1. */
    public PushSum() {
        this(0.1);
    }

    /** Rejects weights that would change the sum over the clients. */
    @Override
    public void check(MixingMatrix W) {
        if (!W.columnsSumToOne())
            throw new IllegalArgumentException(
                    "PushSum() needs weights whose columns sum to 1, got " + W + "; use new ColumnStochasticWeights()");
    }

    /** The mean of Z equals the initial mean only once all clients agree. */
    @Override
    public Set<Promise> promises() {
        return Set.of(Promise.CONSENSUS_STAYS, Promise.AGREEMENT, Promise.AGREEMENT_IN_PAIRS);
    }

    @Override
    public boolean separable() {
        return true;
    }

    @Override
    public State init(NDArray X0) {
        NDArray w0 = X0.getManager().ones(new Shape(X0.getShape().get(0), 1), X0.getDataType());
        return new State(X0, X0, w0);
    }

    @Override
    public State step(State state, Round round) {
        double eta = round.scheduled(learningRate);
        NDArray half = state.sums().sub(round.gradients(state.models()).mul(eta));
        NDList mixed = round.messages()
                .relativeTo(LAST_EXCHANGE)
                .mix(new NDList(half, state.weights()), new WeightedMean(), MessageKind.SHARES, MessageKind.COUNTER);
        NDArray X = mixed.get(0), w = mixed.get(1); // (1), (2)
        return new State(round.messages().keepLocalLayers(X.div(w), X), X, w); // (3)
    }
}
