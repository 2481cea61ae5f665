package grapevine.algorithms;

import static grapevine.core.MessageReference.LAST_EXCHANGE;

import ai.djl.ndarray.NDArray;
import grapevine.core.Algorithm;
import grapevine.core.Round;

/**
 * Gossip SGD with momentum: clients step along a running sum of their gradients, then average with their neighbours.
 *
 * <pre>
 *   M_{t+1} = beta M_t + G(X_t)            (1)
 *   X_{t+1} = W (X_t - eta M_{t+1})        (2)
 * </pre>
 *
 * <p>Faster than {@link GossipSgd} where clients have similar data. Where they differ, each client's momentum points to its own
 * optimum; {@link QuasiGlobalMomentum} avoids that.
 *
 * <p>Per round: 1 gradient, 1 message of d floats per link.
 *
 * <p>Authors, <a href="https://example.org">Title</a>, venue and year, Algorithm 1; what differs from it here.
 *
 * @param learningRate eta in (2), > 0
 * @param momentum beta in (1), in [0, 1)
 */
public record Skeleton(double learningRate, double momentum) implements Algorithm<Skeleton.State> {

    /**
     * @param models X, shape (n, d)
     * @param momenta M, shape (n, d)
     */
    public record State(NDArray models, NDArray momenta) implements Algorithm.State {}

    /** Refuses what the equations do not allow. */
    public Skeleton {
        Hyperparameters.positive("Skeleton", "learningRate", learningRate);
        if (!(momentum >= 0 && momentum < 1))
            throw new IllegalArgumentException("Skeleton needs 0 <= momentum < 1, got " + momentum);
    }

    /** With learningRate 0.05 and momentum 0.5. */
    public Skeleton() {
        this(0.05, 0.5);
    }

    @Override
    public State init(NDArray X0) {
        return new State(X0, X0.zerosLike());
    }

    @Override
    public State step(State state, Round round) {
        NDArray X = state.models();
        NDArray M = state.momenta().mul(momentum).add(round.gradients(X)); // (1)
        NDArray Y = X.sub(M.mul(round.scheduled(learningRate)));
        return new State(round.messages().relativeTo(LAST_EXCHANGE).mix(Y), M); // (2)
    }
}
