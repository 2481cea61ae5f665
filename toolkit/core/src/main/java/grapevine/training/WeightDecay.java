package grapevine.training;

import static grapevine.base.Records.require;

import ai.djl.ndarray.NDArray;
import grapevine.core.GradientTransform;

/**
 * Weight decay: pulls all parameters, biases too, towards zero.
 *
 * <pre>
 *   G &lt;- G + lambda X                                                           (1)
 * </pre>
 *
 * <p>This is {@code weight_decay} of PyTorch's SGD and Adam, an L2 penalty; it is not the decoupled decay of {@link AdamW}.
 * Measured losses do not include the penalty.
 *
 * <pre>{@code Experiment.ring(8).trainWith(new WeightDecay(5e-4))}</pre>
 *
 * @param lambda lambda in (1), >= 0
 */
public record WeightDecay(double lambda) implements GradientTransform {

    public WeightDecay {
        require(
                lambda >= 0 && Double.isFinite(lambda),
                "WeightDecay(lambda) needs a finite lambda >= 0, got " + lambda);
    }

    @Override
    public NDArray apply(NDArray G, NDArray X) {
        return G.add(X.mul(lambda)); // (1)
    }
}
