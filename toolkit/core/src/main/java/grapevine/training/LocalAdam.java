package grapevine.training;

import static grapevine.base.Records.require;

import ai.djl.ndarray.NDArray;
import grapevine.core.LocalOptimizer;

/**
 * Adam as the optimizer of each client's local steps. A {@link grapevine.core.ClientAlgorithm} can also give it to one
 * network alone.
 *
 * <pre>
 *   m &lt;- beta1 m + (1 - beta1) G,     v &lt;- beta2 v + (1 - beta2) G^2             (1)
 *   D =  m / (1 - beta1^k) / (sqrt(v / (1 - beta2^k)) + epsilon),  in step k      (2)
 * </pre>
 *
 * <p>The algorithm gets D in place of G, so it needs a learning rate of about 0.001. This is PyTorch's {@code Adam}. The
 * moments are never sent.
 *
 * <pre>{@code Experiment.federated(20, 5).localSteps(20).trainWith(new LocalAdam()).gossipSgd(0.001)}</pre>
 *
 * <p>Kingma, Ba, <a href="https://arxiv.org/abs/1412.6980">Adam: A Method for Stochastic Optimization</a>, ICLR 2015.
 *
 * @param beta1 in (1), in [0, 1)
 * @param beta2 in (1), in [0, 1)
 * @param epsilon in (2), > 0
 * @param reset whether m, v and k start at zero in each round
 */
public record LocalAdam(double beta1, double beta2, double epsilon, boolean reset) implements LocalOptimizer {

    public LocalAdam {
        check("LocalAdam", beta1, beta2, epsilon);
    }

    static void check(String name, double beta1, double beta2, double epsilon) {
        require(beta1 >= 0 && beta1 < 1, name + " needs 0 <= beta1 < 1, got " + beta1);
        require(beta2 >= 0 && beta2 < 1, name + " needs 0 <= beta2 < 1, got " + beta2);
        require(epsilon > 0 && Double.isFinite(epsilon), name + " needs a finite epsilon > 0, got " + epsilon);
    }

    /** PyTorch's defaults, with moments that are kept between rounds. */
    public LocalAdam() {
        this(0.9, 0.999, 1e-8, false);
    }

    /** A copy that starts at zero in each round, or is kept. */
    public LocalAdam reset(boolean reset) {
        return new LocalAdam(beta1, beta2, epsilon, reset);
    }

    /** A buffer holds m, 1 - beta1^k, v and 1 - beta2^k. The two factors are the moments of a gradient that is always 1. */
    @Override
    public int bufferSize(int d) {
        return 2 * (d + 1);
    }

    @Override
    public NDArray buffers(NDArray M, NDArray G) {
        long half = M.size(1) / 2;
        NDArray g = G.concat(G.get(":, :1").onesLike(), 1);
        NDArray m = M.get(":, :{}", half).mul(beta1).add(g.mul(1 - beta1)); // (1)
        NDArray v = M.get(":, {}:", half).mul(beta2).add(g.square().mul(1 - beta2));
        return m.concat(v, 1);
    }

    @Override
    public NDArray directions(NDArray M, NDArray G) {
        long d = G.size(1);
        return unbiased(M, 0, d).div(unbiased(M, d + 1, d).sqrt().add(epsilon)); // (2)
    }

    private static NDArray unbiased(NDArray M, long from, long d) {
        return M.get(":, {}:{}", from, from + d).div(M.get(":, {}:{}", from + d, from + d + 1));
    }
}
