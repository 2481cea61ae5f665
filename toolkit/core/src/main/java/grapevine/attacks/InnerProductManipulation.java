package grapevine.attacks;

import ai.djl.ndarray.NDArray;
import grapevine.core.Attack;
import java.util.random.RandomGenerator;

/**
 * All attackers send a negative multiple of the mean of the honest messages, so that the merged result points away from
 * that mean.
 *
 * <pre>
 *   a'_i = - epsilon mean_j a_j,    over the honest j                           (1)
 * </pre>
 *
 * <p>With a small epsilon, the message is close to the honest ones and passes robust operators. Against a plain
 * average, few attackers need a large epsilon.
 *
 * <p>Xie, Koyejo, Gupta, <a href="https://arxiv.org/abs/1903.03936">Fall of Empires: Breaking Byzantine-tolerant SGD by
 * Inner Product Manipulation</a>, UAI 2019. Differs: it manipulates whatever is sent, not only gradients.
 *
 * @param epsilon the factor in (1), > 0
 */
public record InnerProductManipulation(double epsilon) implements Attack {

    public InnerProductManipulation {
        if (!(epsilon > 0 && Double.isFinite(epsilon)))
            throw new IllegalArgumentException(
                    "InnerProductManipulation(epsilon) needs a finite epsilon > 0, got " + epsilon);
    }

    /** Uses epsilon = 1.1. */
    public InnerProductManipulation() {
        this(1.1);
    }

    @Override
    public NDArray forge(NDArray own, NDArray honest, RandomGenerator random) {
        if (honest.isEmpty()) return own;
        return own.zerosLike().add(honest.mean(new int[] {0}, true).mul(-epsilon)); // (1)
    }
}
