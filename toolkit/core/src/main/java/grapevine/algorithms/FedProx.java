package grapevine.algorithms;

import static grapevine.core.MessageReference.LAST_EXCHANGE;

import ai.djl.ndarray.NDArray;
import grapevine.core.Algorithm;
import grapevine.core.Local;
import grapevine.core.Round;
import grapevine.core.traits.EqualJobs;

/**
 * FedProx: local steps are pulled back towards the model at the start of the round, which keeps clients with different
 * data from drifting apart.
 *
 * <pre>
 *   Y &lt;- Y - eta (G(Y) + mu (Y - X_t))      H times, from Y = X_t                (1)
 *   X_{t+1} = W Y                                                               (2)
 * </pre>
 *
 * <p>With mu = 0 it is {@link GossipSgd}, or FedAvg if there is a server. The pull also slows down convergence; {@link
 * Scaffold} corrects the direction of the steps instead. Local momentum acts on the gradient and the pull together.
 *
 * <p>Per round: H gradients, 1 message of d floats per link.
 *
 * <p>Li, Sahu, Zaheer, Sanjabi, Talwalkar, Smith, <a href="https://arxiv.org/abs/1812.06127">Federated Optimization in
 * Heterogeneous Networks</a>, MLSys 2020, Algorithm 2. Differs: there are no stragglers that stop early.
 *
 * @param learningRate eta in (1), > 0
 * @param mu mu in (1), the strength of the pull, >= 0
 */
public record FedProx(double learningRate, double mu) implements Algorithm<FedProx.State>, EqualJobs {

    /** @param models X, shape (n, d) */
    public record State(NDArray models) implements Algorithm.State {}

    public FedProx {
        Hyperparameters.positive("FedProx", "learningRate", learningRate);
        if (!(mu >= 0 && Double.isFinite(mu)))
            throw new IllegalArgumentException("FedProx(mu) needs a finite mu >= 0, got " + mu);
    }

    /** Uses learningRate 0.1 and mu 0.1. */
    public FedProx() {
        this(0.1, 0.1);
    }

    @Override
    public boolean stepsItself() {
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
        double eta = round.scheduled(learningRate);
        NDArray X = state.models(), S = round.messages().staleModels(X);
        NDArray Y = local.iterate(S, local.steps(), (y, k) -> {
            NDArray pull = y.sub(S).mul(mu);
            NDArray G = local.gradients(y, k, pull);
            return y.sub(G.mul(eta)); // (1)
        });
        return new State(round.messages()
                .relativeTo(LAST_EXCHANGE)
                .mix(S == X ? Y : Y.sub(S).add(X))); // (2)
    }
}
