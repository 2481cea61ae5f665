package grapevine.algorithms;

import static grapevine.core.MessageReference.LAST_EXCHANGE;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.types.Shape;
import grapevine.base.stored.Added;
import grapevine.core.Algorithm;
import grapevine.core.LocalOptimizer;
import grapevine.core.MessageKind;
import grapevine.core.Round;
import grapevine.core.TrainingOption;

/**
 * Euclidean Adam: each client takes an Adam step on its own data, then averages its model with its neighbours, but not
 * Adam's moments.
 *
 * <pre>
 *   M_t = b1 M_{t-1} + (1 - b1) G_t,         V_t = b2 V_{t-1} + (1 - b2) G_t^2   (1)
 *   X_{t+1} = W (X_t - eta M_t / (1 - b1^t) / (sqrt(V_t / (1 - b2^t)) + eps))    (2)
 * </pre>
 *
 * <p>The baseline for {@link KlAdam}, which also merges the second moments. If the clients' data differ
 * strongly, so do their second moments, and each client scales its steps differently. With {@link
 * #secondMomentConsensus(boolean)} they also replace V_t by W V_t after (2), which shares the curvature without any posterior.
 *
 * <p>Per round: 1 gradient, 1 message of d floats per link, and d floats more if second moments are averaged.
 *
 * <p>Faults: with symmetric weights, absent clients, network partitions and compression do not change the mean of the
 * models. Dropped or reordered messages do, but clients still agree. If a server averages second moments without a client's dropped
 * ones, that client may divide its first moment by eps alone, and jump. See {@link grapevine.channel.Channel}.
 *
 * <p>Kingma, Ba, <a href="https://arxiv.org/abs/1412.6980">Adam</a>, ICLR 2015, Algorithm 1, followed by gossip.
 *
 * @param learningRate eta in (2), > 0
 * @param b1 decay rate of the first moment, in [0, 1)
 * @param b2 decay rate of the second moment, in [0, 1)
 * @param eps avoids division by zero in (2), > 0
 * @param secondMomentConsensus whether clients also average V with their neighbours
 */
public record EuclideanAdam(
        double learningRate, double b1, double b2, double eps, @Added("false") boolean secondMomentConsensus)
        implements Algorithm<EuclideanAdam.State> {

    /**
     * @param models X, shape (n, d)
     * @param first M, shape (n, d)
     * @param second V, shape (n, d)
     * @param steps t, shape (n, 1)
     */
    public record State(NDArray models, NDArray first, NDArray second, NDArray steps) implements Algorithm.State {}

    public EuclideanAdam {
        Hyperparameters.positive("EuclideanAdam", "learningRate", learningRate);
        Hyperparameters.decay("EuclideanAdam", "b1", b1);
        Hyperparameters.decay("EuclideanAdam", "b2", b2);
        Hyperparameters.positive("EuclideanAdam", "eps", eps);
    }

    /** Averages only the models. */
    public EuclideanAdam(double learningRate, double b1, double b2, double eps) {
        this(learningRate, b1, b2, eps, false);
    }

    /** Uses the usual decay rates, 0.9 and 0.999. */
    public EuclideanAdam(double learningRate) {
        this(learningRate, 0.9, 0.999, 1e-8);
    }

    /** Uses learningRate 0.01. */
    public EuclideanAdam() {
        this(0.01);
    }

    /** A copy that also averages the second moments with the neighbours, or does not. */
    public EuclideanAdam secondMomentConsensus(boolean averaged) {
        return new EuclideanAdam(learningRate, b1, b2, eps, averaged);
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
        NDArray t = X0.getManager().zeros(new Shape(X0.getShape().get(0), 1), X0.getDataType());
        return new State(X0, X0.zerosLike(), X0.zerosLike(), t);
    }

    @Override
    public State step(State state, Round round) {
        double eta = round.scheduled(learningRate);
        NDArray X = state.models(), G = round.gradients(X), t = state.steps().add(1);
        NDArray M = state.first().mul(b1).add(G.mul(1 - b1)); // (1)
        NDArray V = state.second().mul(b2).add(G.square().mul(1 - b2)); // (1)
        NDArray Mhat = M.div(Moments.correction(b1, t)), Vhat = V.div(Moments.correction(b2, t));
        NDArray stepped = X.sub(Mhat.div(Vhat.sqrt().add(eps)).mul(eta));
        NDArray mixed = round.messages().relativeTo(LAST_EXCHANGE).mixInPlace(stepped); // (2)
        if (secondMomentConsensus) // delay(k) and flipped bits can make W V negative
        V = round.messages().mix(V, MessageKind.POSITIVE).maximum(0);
        return new State(mixed, M, V, t);
    }
}
