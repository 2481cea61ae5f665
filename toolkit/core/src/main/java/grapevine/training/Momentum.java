package grapevine.training;

import static grapevine.base.Records.require;

import ai.djl.ndarray.NDArray;
import grapevine.core.LocalOptimizer;

/**
 * Momentum for local SGD: each client steps along a decaying sum of its own gradients.
 *
 * <pre>
 *   M &lt;- beta M + G                                                              (1)
 *   D =  M,   or with Nesterov   D = G + beta M                                   (2)
 * </pre>
 *
 * <p>The algorithm gets D in place of G. This is PyTorch's SGD with {@code momentum} and {@code nesterov}, without
 * dampening; steps become up to 1 / (1 - beta) times as long.
 *
 * <p>By default a client keeps M from round to round, also while it does not take part. With {@code reset(true)}, M
 * starts at zero in each round, as in federated code that creates a new optimizer for each round. M is never sent.
 *
 * <pre>{@code Experiment.federated(20, 5).localSteps(20).trainWith(new Momentum(0.9).reset(true))}</pre>
 *
 * <p>FedProx's pull passes through the momentum, but is not clipped. Other terms that an algorithm adds to the
 * gradient, such as SCAFFOLD's correction, pass through neither.
 *
 * @param beta beta in (1), in [0, 1)
 * @param nesterov which form of (2)
 * @param reset whether M starts at zero in each round
 */
public record Momentum(double beta, boolean nesterov, boolean reset) implements LocalOptimizer {

    public Momentum {
        require(beta >= 0 && beta < 1, "Momentum(beta) needs 0 <= beta < 1, got " + beta);
    }

    /** Heavy-ball momentum that clients keep between rounds. */
    public Momentum(double beta) {
        this(beta, false, false);
    }

    /** A copy with or without Nesterov's form. */
    public Momentum nesterov(boolean nesterov) {
        return new Momentum(beta, nesterov, reset);
    }

    /** A copy that starts at zero in each round, or is kept. */
    public Momentum reset(boolean reset) {
        return new Momentum(beta, nesterov, reset);
    }

    @Override
    public NDArray buffers(NDArray M, NDArray G) {
        return M.mul(beta).add(G); // (1)
    }

    @Override
    public NDArray directions(NDArray M, NDArray G) {
        return nesterov ? G.add(M.mul(beta)) : M; // (2)
    }
}
