package grapevine.attacks;

import ai.djl.ndarray.NDArray;
import grapevine.core.Attack;
import java.util.random.RandomGenerator;

/**
 * Attackers send the negative of what the algorithm computes, which pulls averages towards zero, or past it if the
 * scale is large.
 *
 * <pre>
 *   a'_i = - scale a_i                                                           (1)
 * </pre>
 *
 * <p>Li, Xu, Chen, Giannakis, Ling, <a href="https://arxiv.org/abs/1811.03761">RSA: Byzantine-Robust Stochastic
 * Aggregation Methods for Distributed Learning from Heterogeneous Datasets</a>, AAAI 2019. Differs: it flips updates with a server, and models on a graph.
 *
 * @param scale the factor in (1), > 0
 */
public record SignFlip(double scale) implements Attack {

    public SignFlip {
        if (!(scale > 0 && Double.isFinite(scale)))
            throw new IllegalArgumentException("SignFlip(scale) needs a finite scale > 0, got " + scale);
    }

    /** Uses scale 1. */
    public SignFlip() {
        this(1);
    }

    @Override
    public NDArray forge(NDArray own, NDArray honest, RandomGenerator random) {
        return own.mul(-scale); // (1)
    }
}
