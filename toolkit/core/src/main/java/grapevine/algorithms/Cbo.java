package grapevine.algorithms;

import static grapevine.core.MessageReference.LAST_EXCHANGE;
import static grapevine.core.MessageReference.ZERO;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import grapevine.base.stored.Added;
import grapevine.core.Algorithm;
import grapevine.core.Consensus;
import grapevine.core.Promise;
import grapevine.core.Round;
import grapevine.core.traits.Condition;
import grapevine.core.traits.Guarantee;
import grapevine.core.traits.NoAbsentLosses;
import java.util.Set;

/**
 * Consensus-based optimization: each client moves towards the best positions in its neighbourhood, with noise that
 * fades as the clients agree. It needs losses, but no gradients.
 *
 * <pre>
 *   v_i = sum_j x_j exp(-alpha F(x_j)) / sum_j exp(-alpha F(x_j))     over the neighbours and i itself    (1)
 *   x_i &lt;- x_i - lambda dt (x_i - v_i) + sigma sqrt(dt) (x_i - v_i) * z,    z from N(0, I)              (2)
 *   x_i &lt;- v_i + sigma z                                             consensus hopping                 (3)
 * </pre>
 *
 * <p>With {@code isotropic(true)}, the noise in (2) is |x_i - v_i| z, as in the experiments of Riedl et al. The clients
 * then contract only if d noise^2 is below about 2 drift, so it suits a few dimensions.
 *
 * <p>In low dimensions it escapes local minima that trap gradient descent. If the clients start around the global
 * minimum, so does the best of n independent descents. If gradients are available, {@link GossipSgd} needs far fewer evaluations. In the paper every particle sees
 * all others; on sparse graphs they agree more slowly.
 *
 * <p>Per round: 1 loss evaluation, 1 message of d + 1 floats per link.
 *
 * <p>Riedl, Klock, Geldhauser, Fornasier, <a href="https://arxiv.org/abs/2306.09778">Gradient is All You Need?</a>,
 * 2023; (1) and (2) from Pinnau, Totzeck, Tse, Martin, <a href="https://arxiv.org/abs/1604.05648">A Consensus-Based
 * Model for Global Optimization and its Mean-Field Limit</a>, 2017, with independent noise in each coordinate.
 *
 * @param drift lambda dt in (2), in (0, 1]
 * @param noise sigma sqrt(dt) in (2), sigma in (3), >= 0
 * @param alpha alpha in (1), > 0; a larger value gives more weight to the best positions
 * @param hopping whether (3) replaces (2)
 * @param isotropic whether the noise in (2) is equally strong in all coordinates; that of (3) always is
 */
@Guarantee(
        to = "search between the clients' models",
        unless = {Condition.EQUAL_STARTS})
public record Cbo(double drift, double noise, double alpha, boolean hopping, @Added("false") boolean isotropic)
        implements Algorithm<Cbo.State>, NoAbsentLosses {

    /** @param models X, shape (n, d) */
    public record State(NDArray models) implements Algorithm.State {}

    public Cbo {
        if (!(drift > 0 && drift <= 1))
            throw new IllegalArgumentException("Cbo(drift) needs 0 < drift <= 1, got " + drift);
        if (!(noise >= 0 && Double.isFinite(noise)))
            throw new IllegalArgumentException("Cbo(noise) needs a finite noise >= 0, got " + noise);
        Hyperparameters.positive("Cbo", "alpha", alpha);
    }

    /** The noise in (2) is proportional to the distance in each coordinate. */
    public Cbo(double drift, double noise, double alpha, boolean hopping) {
        this(drift, noise, alpha, hopping, false);
    }

    /** Moves by (2), without hopping. */
    public Cbo(double drift, double noise, double alpha) {
        this(drift, noise, alpha, false);
    }

    /** Uses drift 0.05, noise 0.27 and alpha 30. */
    public Cbo() {
        this(0.05, 0.27, 30);
    }

    /** A copy whose noise in (2) is equally strong in all coordinates, or not. */
    public Cbo isotropic(boolean isotropic) {
        return new Cbo(drift, noise, alpha, hopping, isotropic);
    }

    /** The best positions get more weight, which moves the mean; hopping adds noise even to clients that agree. */
    @Override
    public Set<Promise> promises() {
        return hopping ? Set.of() : Set.of(Promise.CONSENSUS_STAYS);
    }

    @Override
    public boolean draws() {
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
        NDArray X = state.models(), z = round.local().gaussian(X);
        NDArray best = round.messages()
                .relativeTo(LAST_EXCHANGE, ZERO)
                .mix(new NDList(X, round.local().losses(X)), new Best(alpha))
                .head();
        if (hopping) return new State(best.add(z.mul(noise))); // (3)
        NDArray difference = X.sub(best);
        NDArray spread =
                isotropic ? difference.square().sum(new int[] {1}, true).sqrt() : difference;
        return new State(X.sub(difference.mul(drift)).add(spread.mul(z).mul(noise))); // (2)
    }

    /** (1), from positions and their losses. */
    private record Best(double alpha) implements Consensus {
        @Override
        public boolean usesWeights() {
            return false;
        }

        @Override
        public NDList merge(NDList parts, NDArray weights) {
            NDArray values = parts.get(1);
            NDArray shares =
                    values.sub(values.min(new int[] {1}, true)).mul(-alpha).exp();
            return new NDList(parts.get(0).mul(shares).sum(new int[] {1}).div(shares.sum(new int[] {1})));
        }
    }
}
