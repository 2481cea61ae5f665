package grapevine.algorithms;

import static grapevine.core.MessageReference.LAST_EXCHANGE;

import ai.djl.ndarray.NDArray;
import grapevine.core.Algorithm;
import grapevine.core.Round;
import grapevine.core.traits.PlainGossip;

/**
 * DFedSAM and DFedSAM-MGS: each client takes its gradient at a nearby point with a higher loss, which steers it to flat
 * minima, and then gossips one or more times.
 *
 * <pre>
 *   G'_i    = G_i(x_i + rho G_i / ||G_i||)         on the same mini-batch          (1)
 *   X_{t+1} = W^Q (X_t - eta G'(X_t))                                             (2)
 * </pre>
 *
 * <p>Q = 1 is DFedSAM; Q > 1 is DFedSAM-MGS, with multiple gossip steps. If the clients' data differ strongly, the
 * gossip steps help most, but each one costs another message. To exchange less often, choose a graph with a larger
 * spectral gap instead.
 *
 * <p>Per round: 2 gradients per local step, Q messages of d floats per link.
 *
 * <p>Shi, Shen, Wei, Sun, Yuan, Wang, Tao, <a href="https://arxiv.org/abs/2302.04083">Improving the Model Consistency
 * of Decentralized Federated Learning</a>, ICML 2023, Algorithms 1 and 2. Its steps are plain SGD as there;
 * {@code Momentum} is refused.
 *
 * @param learningRate eta in (2), > 0
 * @param rho rho in (1), the distance to the worst point, >= 0; 0 is gossip SGD with Q gossip steps
 * @param gossipSteps Q in (2), >= 1
 */
public record DFedSam(double learningRate, double rho, int gossipSteps)
        implements Algorithm<DFedSam.State>, PlainGossip {
    private static final double TINY = 1e-12; // avoids division by zero

    /** @param models X, shape (n, d) */
    public record State(NDArray models) implements Algorithm.State {}

    public DFedSam {
        Hyperparameters.positive("DFedSam", "learningRate", learningRate);
        if (!(rho >= 0 && Double.isFinite(rho)))
            throw new IllegalArgumentException("DFedSam(rho) needs a finite rho >= 0, got " + rho);
        if (gossipSteps < 1)
            throw new IllegalArgumentException("DFedSam(gossipSteps) needs gossipSteps >= 1, got " + gossipSteps);
    }

    /** Uses learningRate 0.1 and rho 0.05. */
    public DFedSam(int gossipSteps) {
        this(0.1, 0.05, gossipSteps);
    }

    /** Uses one gossip step. */
    public DFedSam() {
        this(1);
    }

    @Override
    public int gradients(int client) {
        return rho == 0 ? 1 : 2;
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
        NDArray X = state.models(), G = round.gradients(X);
        if (rho > 0) {
            NDArray length = G.square().sum(new int[] {1}, true).sqrt().maximum(TINY);
            G = round.gradients(X.add(G.div(length).mul(rho))); // (1)
        }
        X = X.sub(G.mul(round.scheduled(learningRate)));
        for (int q = 0; q < gossipSteps; q++)
            X = round.messages().relativeTo(LAST_EXCHANGE).mix(X); // (2)
        return new State(X);
    }
}
