package grapevine.algorithms;

import static grapevine.base.Records.require;
import static grapevine.core.MessageReference.ZERO;

import ai.djl.ndarray.NDArray;
import grapevine.core.Algorithm;
import grapevine.core.LocalOptimizer;
import grapevine.core.Promise;
import grapevine.core.Round;
import grapevine.core.TrainingOption;
import grapevine.core.traits.Condition;
import grapevine.core.traits.Guarantee;
import grapevine.core.traits.RepeatedSteps;
import grapevine.graph.MixingMatrix;
import java.util.Set;

/**
 * ADOM+: an accelerated method for strongly convex objectives, on graphs that may change from round to round.
 *
 * <pre>
 *   x_g = tau_1 x + (1 - tau_1) x_f,    y_g and z_g alike with sigma_1,    q = G(x_g) - nu x_g          (1)
 *   x'  = x + eta nu (x_g - x') - eta (q - y'),    y' = y + theta beta (q - y') - theta (s / nu + x')   (2)
 *   z'  = z + gamma delta (z_g - z) - (I - W) u,   m' = W u,    s = y_g + z_g,    u = gamma s / nu + m  (3)
 *   x_f = x_g + tau_2 (x' - x),    y_f = y_g + sigma_2 (y' - y),    z_f = z_g - (I - W) s / 2           (4)
 *
 *   nu = mu / 2,  tau_2 = sqrt(mu / L),  sigma_2 = tau_2 / (16 chi),  1 / tau_1 = 1 / tau_2 + 1/2,  sigma_1 alike,
 *   eta = 1 / (L tau_2),  beta = 1 / (2 L),  delta = 1 / (17 L),  theta = nu / (4 sigma_2),
 *   gamma = nu / (14 sigma_2 chi^2),  chi = 1 / spectralGap
 * </pre>
 *
 * <p>It converges linearly, in a number of rounds that grows with chi sqrt(L / mu). Its constants are cautious: on a
 * fixed graph, a well-tuned {@link GradientTracking} is often faster. {@link Dadao} is the asynchronous alternative.
 *
 * <pre>{@code ring.algorithm(new AdomPlus(1, 0.1, ring.mixing().spectralGap()))}</pre>
 *
 * <p>Per round: 1 gradient, 1 message of 2 d numbers per link. With {@code staleness(k)}, it takes {@linkplain
 * grapevine.core.Messages#balanced differences of equal age}, for which chi is 4 k times as large. The paper has
 * no local steps; each of H adds only 1 / H of its term to m in (3), since one exchange then passes on their sum.
 *
 * <p>Kovalev, Gasanov, Gasnikov, Richtárik, <a href="https://arxiv.org/abs/2106.04469">Lower Bounds and Optimal
 * Algorithms for Smooth and Strongly Convex Decentralized Optimization Over Time-Varying Networks</a>, NeurIPS 2021.
 * Differs: the gossip matrix is I - W, and there is one exchange per round, without multi-consensus.
 *
 * @param smoothness L, the largest curvature of any client's objective
 * @param convexity mu, the smallest curvature of any client's objective, > 0
 * @param spectralGap the smallest {@link MixingMatrix#spectralGap} of any round, in (0, 1]
 */
@Guarantee(
        to = Guarantee.OPTIMUM,
        unless = {
            Condition.DROPS,
            Condition.ROUNDING,
            Condition.TRIGGER,
            Condition.CRASHES,
            Condition.DEFENCE,
            Condition.REORDERING,
            Condition.DELAY,
            Condition.ERROR_FEEDBACK,
            Condition.CHURN,
            Condition.PAIRS,
            Condition.LOST_UPLOADS,
            Condition.PARTIAL_PARTICIPATION
        })
public record AdomPlus(double smoothness, double convexity, double spectralGap) implements Algorithm<AdomPlus.State> {

    /**
     * The variables of the equations, each of shape (n, d).
     *
     * @param models x
     * @param residual m
     */
    public record State(NDArray models, NDArray xf, NDArray y, NDArray yf, NDArray z, NDArray zf, NDArray residual)
            implements Algorithm.State {}

    public AdomPlus {
        Hyperparameters.positive("AdomPlus", "convexity", convexity);
        require(
                smoothness >= convexity && Double.isFinite(smoothness),
                "AdomPlus(smoothness, convexity) needs a finite smoothness >= convexity, got " + smoothness + " and "
                        + convexity);
        require(
                spectralGap > 0 && spectralGap <= 1 + 1e-9, // a computed gap may be rounded up
                "AdomPlus(spectralGap) needs 0 < spectralGap <= 1, got " + spectralGap);
    }

    /** Uses curvatures from 0.1 to 1 and the spectral gap 0.1. */
    public AdomPlus() {
        this(1, 0.1, 0.1);
    }

    /** Rejects weights under which z would not keep the sum 0. */
    @Override
    public void check(MixingMatrix W) {
        require(
                W.rowsSumToOne() && W.symmetric(),
                "AdomPlus() needs symmetric weights whose rows sum to 1, got " + W
                        + "; use new MetropolisWeights() on an undirected graph");
    }

    /** Without curvature, models drift. */
    @Override
    public Set<Promise> promises() {
        return Set.of();
    }

    /** It has momentum of its own. */
    @Override
    public boolean accepts(TrainingOption option) {
        return !(option instanceof LocalOptimizer);
    }

    @Override
    public State init(NDArray X0) {
        NDArray zeros = X0.zerosLike();
        return new State(X0, X0, zeros, zeros, zeros, zeros, zeros);
    }

    @Override
    public State step(State state, Round round) {
        double L = smoothness,
                nu = convexity / 2,
                chi = Math.max(1, 4.0 * round.messages().staleness()) / spectralGap;
        double tau = Math.sqrt(convexity / L), sigma = tau / (16 * chi), eta = 1 / (L * tau), beta = 1 / (2 * L);
        double theta = nu / (4 * sigma), gamma = nu / (14 * sigma * chi * chi), delta = 1 / (17 * L);
        NDArray x = state.models(), y = state.y(), z = state.z();
        NDArray xg = between(x, state.xf(), tau),
                yg = between(y, state.yf(), sigma),
                zg = between(z, state.zf(), sigma);
        NDArray q = round.gradients(xg).sub(xg.mul(nu)), s = yg.add(zg); // (1)
        double b = eta / (1 + eta * nu); // x' = a + b y'
        NDArray a = x.add(xg.mul(eta * nu)).sub(q.mul(eta)).div(1 + eta * nu);
        NDArray nextY = y.add(q.mul(beta).sub(s.div(nu)).sub(a).mul(theta)).div(1 + theta * (beta + b));
        NDArray nextX = a.add(nextY.mul(b)); // (2)
        NDArray u = s.mul(gamma / nu / RepeatedSteps.of(round)).add(state.residual()),
                mixed =
                        round.messages()
                                .balanced(round.messages().relativeTo(ZERO).mix(u.concat(s, 1)));
        long d = x.getShape().get(1);
        NDArray m = mixed.get(":, :" + d), Ws = mixed.get(":, " + d + ":");
        return new State(
                nextX,
                xg.add(nextX.sub(x).mul(tau)), // (4)
                nextY,
                yg.add(nextY.sub(y).mul(sigma)), // (4)
                z.add(zg.sub(z).mul(gamma * delta)).sub(u.sub(m)), // (3)
                zg.sub(s.sub(Ws).div(2)), // (4)
                m);
    }

    /** (1) for one variable, from tau_2 or sigma_2. */
    private static NDArray between(NDArray now, NDArray fast, double second) {
        double first = 1 / (1 / second + 0.5);
        return now.mul(first).add(fast.mul(1 - first));
    }
}
