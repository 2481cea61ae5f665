package grapevine.algorithms;

import static grapevine.core.MessageReference.LAST_EXCHANGE;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.types.Shape;
import grapevine.consensus.WeightedMean;
import grapevine.core.Algorithm;
import grapevine.core.LocalOptimizer;
import grapevine.core.Posterior;
import grapevine.core.Promise;
import grapevine.core.Round;
import grapevine.core.TrainingOption;
import java.util.Set;

/**
 * A variant of KL-Adam that follows the printed algorithm of its paper: each weight w has a Gaussian distribution,
 * whose E[w] and E[w^2] the clients average and optimize with Adam. This is KL-barycentric consensus in its literal
 * form. These two moments are the expectation parameters mu = (m, m^2 + s2) of N(m, diag(s2)), and each client
 * maximises its share of the ELBO.
 *
 * <pre>
 *   mu_bar_i = sum_j w_ij mu_j                                                   (1)
 *   g_i      = w_i (th_0 - th_i) + grad_mu E[log p(X_i | omega)]                 (2)
 *   d/dmu1   = d/dm - 2 m d/ds2,    d/dmu2 = d/ds2,    d/ds2 E[f] = 1/2 E[f'']   (3)
 *   mu_i     = mu_bar_i + eta ghat_i / (sqrt(vhat_i) + eps),    s2_i >= s2_min   (4)
 * </pre>
 *
 * <p>th = (m / s2, -1 / (2 s2)) are the natural parameters, th_0 those of the prior N(0, s2_0), and w_i = N_i / N. The
 * second derivative in (3) is approximated by -N_i times the squared mini-batch gradient (Gauss-Newton). It trains
 * worse than {@link KlAdam}, our own reading of the paper. The entropy in (2) moves the means even without data.
 *
 * <p>Per round: 1 gradient, 1 message of 2d floats per link.
 *
 * <p>Faults: like {@link KlAdam}, it may change the mean.
 *
 * <p>Beyond Euclidean Gossip, CVPR 2026, Algorithm 1, as a third party's note prints it. The note gives neither the
 * start variance nor s2_min, and both matter: on CIFAR-100, a start variance of 1e-4 did better than the default.
 *
 * @param learningRate eta in (4), > 0
 * @param b1 decay rate of the gradient's mean, in [0, 1)
 * @param b2 decay rate of the squared gradient's mean, in [0, 1)
 * @param eps avoids division by zero in (4), > 0
 * @param priorVariance s2_0, > 0
 * @param startVariance s2 before the first round, > 0
 * @param leastVariance s2_min, > 0
 */
public record KlAdamLiteral(
        double learningRate,
        double b1,
        double b2,
        double eps,
        double priorVariance,
        double startVariance,
        double leastVariance)
        implements Algorithm<KlAdamLiteral.State> {

    /**
     * @param models m = mu1, shape (n, d)
     * @param second mu2 = m^2 + s2, shape (n, d)
     * @param first1 running mean of g in mu1, shape (n, d)
     * @param square1 running mean of g^2 in mu1, shape (n, d)
     * @param first2 running mean of g in mu2, shape (n, d)
     * @param square2 running mean of g^2 in mu2, shape (n, d)
     * @param steps the number of steps so far, shape (n, 1)
     */
    public record State(
            NDArray models,
            NDArray second,
            NDArray first1,
            NDArray square1,
            NDArray first2,
            NDArray square2,
            NDArray steps)
            implements Posterior {
        /** s2 = mu2 - mu1^2, shape (n, d). */
        @Override
        public NDArray variance() {
            return second.sub(models.square()).maximum(0);
        }
    }

    public KlAdamLiteral {
        Hyperparameters.positive("KlAdamLiteral", "learningRate", learningRate);
        Hyperparameters.decay("KlAdamLiteral", "b1", b1);
        Hyperparameters.decay("KlAdamLiteral", "b2", b2);
        Hyperparameters.positive("KlAdamLiteral", "eps", eps);
        Hyperparameters.positive("KlAdamLiteral", "priorVariance", priorVariance);
        Hyperparameters.positive("KlAdamLiteral", "startVariance", startVariance);
        Hyperparameters.positive("KlAdamLiteral", "leastVariance", leastVariance);
    }

    /** Uses the usual decay rates, the prior N(0, 1), s2 = 0.01 at the start and s2_min = 1e-6. */
    public KlAdamLiteral(double learningRate) {
        this(learningRate, 0.9, 0.999, 1e-8, 1, 1e-2, 1e-6);
    }

    /** Uses learningRate 0.01. */
    public KlAdamLiteral() {
        this(0.01);
    }

    /** A copy with this variance s2 at the start, and this floor s2_min. */
    public KlAdamLiteral variances(double start, double least) {
        return new KlAdamLiteral(learningRate, b1, b2, eps, priorVariance, start, least);
    }

    /** The entropy in (2) moves even clients that agree. */
    @Override
    public Set<Promise> promises() {
        return Set.of();
    }

    @Override
    public boolean separable() {
        return true;
    }

    /** It has momentum of its own. */
    @Override
    public boolean accepts(TrainingOption option) {
        return !(option instanceof LocalOptimizer);
    }

    @Override
    public State init(NDArray X0) {
        NDArray t = X0.getManager().zeros(new Shape(X0.getShape().get(0), 1), X0.getDataType());
        NDArray mu2 = X0.square().add(startVariance);
        return new State(X0, mu2, X0.zerosLike(), X0.zerosLike(), X0.zerosLike(), X0.zerosLike(), t);
    }

    @Override
    public State step(State state, Round round) {
        NDArray m = state.models(), t = state.steps().add(1);
        NDList g = elboGradient(m, state.second().sub(m.square()).maximum(leastVariance), round); // (2)
        NDArray f1 = mean(b1, state.first1(), g.get(0)),
                v1 = mean(b2, state.square1(), g.get(0).square());
        NDArray f2 = mean(b1, state.first2(), g.get(1)),
                v2 = mean(b2, state.square2(), g.get(1).square());
        NDList mu = round.messages()
                .relativeTo(LAST_EXCHANGE)
                .mix(new NDList(m, state.second()), new WeightedMean()); // (1)
        NDArray mu1 = mu.get(0).add(ascent(f1, v1, t, round)), mu2 = mu.get(1).add(ascent(f2, v2, t, round)); // (4)
        return new State(mu1, mu2.maximum(mu1.square().add(leastVariance)), f1, v1, f2, v2, t); // (4)
    }

    /** (2) by (3), in mu1 and mu2. */
    private NDList elboGradient(NDArray m, NDArray s2, Round round) {
        NDArray G = round.gradients(m),
                samples = round.local().samples(),
                w = samples.div(round.local().totalSamples());
        NDArray byVariance = G.square().mul(samples).mul(-0.5);
        NDArray byMean = G.mul(samples).neg().sub(m.mul(byVariance).mul(2));
        NDArray prior1 = m.div(s2).mul(w).neg();
        NDArray prior2 = s2.pow(-1).sub(1 / priorVariance).mul(w).mul(0.5);
        return new NDList(prior1.add(byMean), prior2.add(byVariance));
    }

    private static NDArray mean(double memory, NDArray before, NDArray now) {
        return before.mul(memory).add(now.mul(1 - memory));
    }

    /** eta ghat / (sqrt(vhat) + eps). */
    private NDArray ascent(NDArray first, NDArray square, NDArray t, Round round) {
        NDArray ghat = first.div(Moments.correction(b1, t)), vhat = square.div(Moments.correction(b2, t));
        return ghat.div(vhat.sqrt().add(eps)).mul(round.scheduled(learningRate));
    }
}
