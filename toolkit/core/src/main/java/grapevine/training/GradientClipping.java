package grapevine.training;

import static grapevine.base.Records.require;

import ai.djl.ndarray.NDArray;
import grapevine.core.GradientTransform;

/**
 * Gradient clipping: shortens a client's mini-batch gradient if its Euclidean norm exceeds a limit.
 *
 * <pre>
 *   g_i &lt;- g_i min(1, c / (||g_i|| + 1e-6))                                      (1)
 * </pre>
 *
 * <p>This is PyTorch's {@code clip_grad_norm_} over all parameters. As there, it acts before {@link WeightDecay} and
 * {@link Momentum}. It does not clip the gradients of single examples, as differential privacy needs.
 *
 * <pre>{@code Experiment.ring(8).trainWith(new GradientClipping(1))}</pre>
 *
 * @param maxNorm c in (1), > 0
 */
public record GradientClipping(double maxNorm) implements GradientTransform {
    private static final double TINY = 1e-6;

    public GradientClipping {
        require(
                maxNorm > 0 && Double.isFinite(maxNorm),
                "GradientClipping(maxNorm) needs a finite maxNorm > 0, got " + maxNorm);
    }

    @Override
    public int order() {
        return -1;
    }

    @Override
    public NDArray apply(NDArray G, NDArray X) {
        NDArray norms = G.square().sum(new int[] {1}, true).sqrt();
        return G.div(norms.add(TINY).div(maxNorm).maximum(1)); // (1)
    }
}
