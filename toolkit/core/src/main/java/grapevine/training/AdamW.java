package grapevine.training;

import static grapevine.base.Records.require;

import ai.djl.ndarray.NDArray;
import grapevine.core.Layout;
import grapevine.core.LocalOptimizer;

/**
 * AdamW as the optimizer of local steps: Adam, with a weight decay that does not pass through its moments.
 *
 * <pre>
 *   D = (the direction of LocalAdam) + lambda X                                  (1)
 * </pre>
 *
 * <p>The algorithm gets D in place of G, so it needs a learning rate of about 0.001. A step X - eta D is that of
 * PyTorch's {@code AdamW}, which decays biases too. The moments are never sent.
 *
 * <pre>{@code Experiment.ring(8).gossipSgd(0.001).trainWith(new AdamW().weightDecay(0.1).beta2(0.95))}</pre>
 *
 * <p>Loshchilov, Hutter, <a href="https://arxiv.org/abs/1711.05101">Decoupled Weight Decay Regularization</a>, ICLR 2019.
 *
 * @param weightDecay lambda in (1), >= 0
 * @param beta1 as in {@link LocalAdam}, in [0, 1)
 * @param beta2 as in {@link LocalAdam}, in [0, 1)
 * @param epsilon as in {@link LocalAdam}, > 0
 * @param reset whether the moments start at zero in each round
 */
public record AdamW(double weightDecay, double beta1, double beta2, double epsilon, boolean reset)
        implements LocalOptimizer {

    public AdamW {
        require(
                weightDecay >= 0 && Double.isFinite(weightDecay),
                "AdamW needs a finite weightDecay >= 0, got " + weightDecay);
        LocalAdam.check("AdamW", beta1, beta2, epsilon);
    }

    /** PyTorch's defaults: the decay 0.01, the betas 0.9 and 0.999, and epsilon 1e-8. Moments are kept between rounds. */
    public AdamW() {
        this(0.01, 0.9, 0.999, 1e-8, false);
    }

    /** A copy with this weight decay. */
    public AdamW weightDecay(double lambda) {
        return new AdamW(lambda, beta1, beta2, epsilon, reset);
    }

    /** A copy with this decay rate of the first moment. */
    public AdamW beta1(double beta) {
        return new AdamW(weightDecay, beta, beta2, epsilon, reset);
    }

    /** A copy with this decay rate of the second moment; language models often use 0.95. */
    public AdamW beta2(double beta) {
        return new AdamW(weightDecay, beta1, beta, epsilon, reset);
    }

    /** A copy that starts at zero in each round, or is kept. */
    public AdamW reset(boolean reset) {
        return new AdamW(weightDecay, beta1, beta2, epsilon, reset);
    }

    @Override
    public int bufferSize(int d) {
        return adam().bufferSize(d);
    }

    @Override
    public NDArray buffers(NDArray M, NDArray G) {
        return adam().buffers(M, G);
    }

    @Override
    public NDArray directions(NDArray M, NDArray G, NDArray X, Layout layout) {
        return adam().directions(M, G).add(X.mul(weightDecay)); // (1)
    }

    private LocalAdam adam() {
        return new LocalAdam(beta1, beta2, epsilon, reset);
    }
}
