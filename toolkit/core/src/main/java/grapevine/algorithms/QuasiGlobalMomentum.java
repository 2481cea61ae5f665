package grapevine.algorithms;

import static grapevine.core.MessageReference.LAST_EXCHANGE;

import ai.djl.ndarray.NDArray;
import grapevine.core.Algorithm;
import grapevine.core.Local;
import grapevine.core.LocalOptimizer;
import grapevine.core.Promise;
import grapevine.core.Round;
import grapevine.core.TrainingOption;
import java.util.Set;

/**
 * Quasi-global momentum: gossip SGD whose momentum follows the averaged model instead of the client's own gradients.
 *
 * <pre>
 *   Y &lt;- Y - eta (beta M_t + G(Y))       H times, from Y = X_t;  M_0 = 0        (1)
 *   X_{t+1} = W Y                                                               (2)
 *   M_{t+1} = mu M_t + (1 - mu) (X_t - X_{t+1}) / (H eta)                       (3)
 * </pre>
 *
 * <p>Momentum from its own gradients would carry a client towards its own data for many rounds. M follows the whole
 * neighbourhood, and needs no extra messages. Like {@link GossipSgd}, it stops at a distance O(eta) from the optimum
 * if the clients' data differ; {@link GradientTracking} reaches the optimum, with twice the messages. Steps add up to
 * eta / (1 - beta), so a learning rate that suits gossipSgd may be too large here. In pairwise exchanges, M carries the
 * change of one exchange into the next; without gradients the clients still agree, but not on the initial mean.
 *
 * <p>Per round: H gradients, 1 message of d floats per link.
 *
 * <p>Faults: compression does not change the mean. Absent clients and dropped messages do, since the momenta then no
 * longer cancel, but clients still agree. See {@link grapevine.channel.Channel}.
 *
 * <p>Lin, Karimireddy, Stich, Jaggi, <a href="https://arxiv.org/abs/2102.04761">Quasi-Global Momentum: Accelerating
 * Decentralized Deep Learning on Heterogeneous Data</a>, ICML 2021, Algorithm 1 (QG-DSGDm, without its Nesterov
 * variant). With H > 1, M changes once in H steps, by their mean, as in the authors' code, which however mixes in
 * every step. Differs: if a schedule sets eta to 0, (3) omits its second term.
 *
 * @param learningRate eta in (1) and (3), > 0
 * @param beta beta in (1), the weight of the momentum, in [0, 1)
 * @param mu mu in (3), the decay rate of the momentum, in [0, 1)
 */
public record QuasiGlobalMomentum(double learningRate, double beta, double mu)
        implements Algorithm<QuasiGlobalMomentum.State> {

    /**
     * @param models X, shape (n, d)
     * @param momentum M, shape (n, d)
     */
    public record State(NDArray models, NDArray momentum) implements Algorithm.State {}

    public QuasiGlobalMomentum {
        Hyperparameters.positive("QuasiGlobalMomentum", "learningRate", learningRate);
        Hyperparameters.decay("QuasiGlobalMomentum", "beta", beta);
        Hyperparameters.decay("QuasiGlobalMomentum", "mu", mu);
    }

    /** Uses 0.9 for beta and mu, as in the paper. */
    public QuasiGlobalMomentum(double learningRate) {
        this(learningRate, 0.9, 0.9);
    }

    /** Uses learningRate 0.1. */
    public QuasiGlobalMomentum() {
        this(0.1);
    }

    /** M carries the change of one exchange into the next, which moves the mean if clients are absent. */
    @Override
    public Set<Promise> promises() {
        return Set.of(Promise.CONSENSUS_STAYS, Promise.AGREEMENT, Promise.ENDS_WITH_EXCHANGE);
    }

    @Override
    public boolean separable() {
        return true;
    }

    @Override
    public boolean stepsItself() {
        return true;
    }

    /** It has momentum of its own. */
    @Override
    public boolean accepts(TrainingOption option) {
        return !(option instanceof LocalOptimizer);
    }

    @Override
    public State init(NDArray X0) {
        return new State(X0, X0.zerosLike());
    }

    @Override
    public State step(State state, Round round) {
        Local local = round.local();
        double eta = round.scheduled(learningRate);
        NDArray X = state.models(), M = state.momentum();
        NDArray Y = local.iterate(
                X,
                local.steps(),
                (y, k) -> y.sub(M.mul(beta).add(local.gradients(y, k)).mul(eta))); // (1)
        NDArray next = round.messages().relativeTo(LAST_EXCHANGE).mix(Y); // (2)
        return new State(next, M.mul(mu).add(share(X.sub(next), local, eta))); // (3)
    }

    /** The second term of (3), with each client's own H. */
    private NDArray share(NDArray moved, Local local, double eta) {
        if (eta == 0) return moved.mul(0);
        return Rows.equalSteps(local)
                ? moved.mul((1 - mu) / (local.steps() * eta))
                : moved.mul(1 - mu).div(Rows.stepLengths(local, eta, moved));
    }
}
