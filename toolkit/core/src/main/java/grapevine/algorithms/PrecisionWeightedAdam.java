package grapevine.algorithms;

import static grapevine.core.MessageReference.LAST_EXCHANGE;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import grapevine.core.Algorithm;
import grapevine.core.LocalOptimizer;
import grapevine.core.MessageKind;
import grapevine.core.Promise;
import grapevine.core.Round;
import grapevine.core.TrainingOption;
import grapevine.core.traits.Condition;
import grapevine.core.traits.Guarantee;
import java.util.Set;

/**
 * Adam with a weighted merge: for each parameter, a client counts for more in the average if its recent gradients for
 * that parameter were larger.
 *
 * <pre>
 *   h_i = 0.9 h_i + 0.1 g_i,    v_i = 0.999 v_i + 0.001 g_i^2,    p_i = sqrt(vhat_i) + c         (1)
 *   y_i = x_i - eta (hhat_i + c x_i) / p_i                                                       (2)
 *   x_i = sum_j w_ij p_j y_j / sum_j w_ij p_j                                                    (3)
 * </pre>
 *
 * <p>For N examples in all, c = 1 / (N s2_0) comes from the prior; in (1), it is at least 1e-8. (3) is the mean of the barycenter in the
 * reverse KL divergence. Unlike in {@link KlAdam}, each client keeps its own v, so this is the control that changes only the
 * merge of {@link EuclideanAdam}. It does not keep the mean of the models.
 *
 * <p>Faults: the two sums of (3) are sent apart. Compression, {@code delay} or a defence changes them differently, so their
 * quotient can diverge at any learning rate, and a run warns. Drops and staleness affect both alike.
 *
 * <p>Per round: 1 gradient, 2 messages of d floats per link.
 *
 * <p>Models are merged in this way, once and by their Fisher information, by Matena, Raffel, <a
 * href="https://arxiv.org/abs/2111.09832">Merging Models with Fisher-Weighted Averaging</a>, NeurIPS 2022.
 *
 * @param learningRate eta in (2), > 0
 * @param priorVariance s2_0 of the prior N(0, s2_0), > 0; infinity for none
 */
@Guarantee(
        to = "merge models into a weighted mean",
        unless = {Condition.COMPRESSION, Condition.DELAY, Condition.DEFENCE})
public record PrecisionWeightedAdam(double learningRate, double priorVariance)
        implements Algorithm<PrecisionWeightedAdam.State> {

    /**
     * The models, and each client's moments of Adam.
     *
     * @param models x, shape (n, d)
     * @param first h, shape (n, d)
     * @param second v, shape (n, d)
     * @param steps the number of steps so far, shape (n, 1)
     */
    public record State(NDArray models, NDArray first, NDArray second, NDArray steps) implements Algorithm.State {}

    public PrecisionWeightedAdam {
        Hyperparameters.positive("PrecisionWeightedAdam", "learningRate", learningRate);
        if (!(priorVariance > 0))
            throw new IllegalArgumentException(
                    "PrecisionWeightedAdam(priorVariance) needs priorVariance > 0, got " + priorVariance);
    }

    /** Uses the prior N(0, 1). */
    public PrecisionWeightedAdam(double learningRate) {
        this(learningRate, 1);
    }

    /** Uses learningRate 0.01. */
    public PrecisionWeightedAdam() {
        this(0.01);
    }

    @Override
    public Set<Promise> promises() {
        return Set.of(Promise.CONSENSUS_STAYS, Promise.ENDS_WITH_EXCHANGE);
    }

    @Override
    public boolean separable() {
        return true;
    }

    /** It has momentum of its own. */
    @Override
    public boolean accepts(TrainingOption option) {
        return !(option instanceof LocalOptimizer);
    }

    @Override
    public State init(NDArray X0) {
        NDArray t = X0.getManager().zeros(new Shape(X0.size(0), 1), X0.getDataType());
        return new State(X0, X0.zerosLike(), X0.zerosLike(), t);
    }

    @Override
    public State step(State state, Round round) {
        double prior = 1 / (round.local().totalSamples() * priorVariance), least = Math.max(prior, 1e-8);
        NDArray X = state.models(), G = round.gradients(X), t = state.steps().add(1);
        NDArray H = state.first().mul(0.9).addi(G.mul(0.1)); // (1)
        NDArray V = state.second().mul(0.999).addi(G.square().muli(0.001)); // (1)
        NDArray P = V.div(correction(0.999, t)).sqrt().addi(least); // (1)
        NDArray U = H.div(correction(0.9, t)).addi(X.mul(prior)).divi(P);
        NDArray Y = X.sub(U.muli(round.scheduled(learningRate))); // (2)
        NDArray weighted = round.messages().relativeTo(LAST_EXCHANGE).mix(Y.mul(P));
        NDArray weights = round.messages().mix(P, MessageKind.POSITIVE).maximum(least / 2); // even if damaged
        return new State(weighted.div(weights), H, V, t); // (3)
    }

    /** 1 - b^t, rounded only at the end. */
    private static NDArray correction(double b, NDArray t) {
        double[] steps = t.toType(DataType.FLOAT64, true).toDoubleArray();
        for (int i = 0; i < steps.length; i++) steps[i] = 1 - Math.pow(b, steps[i]);
        return t.getManager().create(steps, t.getShape()).toType(t.getDataType(), false);
    }
}
