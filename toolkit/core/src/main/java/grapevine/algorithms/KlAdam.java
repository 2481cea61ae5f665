package grapevine.algorithms;

import static grapevine.core.MessageReference.LAST_EXCHANGE;
import static grapevine.core.MessageReference.ZERO;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.types.Shape;
import grapevine.consensus.Geometry;
import grapevine.core.Algorithm;
import grapevine.core.LocalOptimizer;
import grapevine.core.MessageKind;
import grapevine.core.Posterior;
import grapevine.core.Promise;
import grapevine.core.Round;
import grapevine.core.TrainingOption;
import java.util.EnumSet;
import java.util.Set;

/**
 * KL-Adam: each client keeps a Gaussian distribution over its weights, and neighbours merge these posteriors instead of
 * averaging only the weights. This is KL-barycentric consensus in its information form.
 * Adam's second moment serves as the precision of the posterior, so the merge takes curvature into account.
 *
 * <pre>
 *   h_i    = b1 h_i + (1 - b1) g_i,    v_i = b2 v_i + (1 - b2) g_i^2                     (1)
 *   u_i    = (hhat_i + m_i / (N s2_0)) / (sqrt(vhat_i) + eps + 1 / (N s2_0)),
 *   m_i    = m_i - eta clip(u_i, -10, 10)                                                (2)
 *   s2_i   = 1 / (N (sqrt(vhat_i) + eps) + 1 / s2_0)                                     (3)
 *   m_bar  = sum_j w_ij m_j,    s2_bar = sum_j w_ij s2_j + sum_j w_ij (m_j - m_bar)^2    (4)
 *   v_i    : (3) solved for vhat, with sum_j w_ij s2_j instead of s2_i                   (5)
 *   q_i    = N(m_i, s2_bar)                                                              (6)
 * </pre>
 *
 * <p>It stays accurate if the clients' data differ strongly; {@link EuclideanAdam} does not. The disagreement in (4)
 * enters the posterior (6) but not (5), or the step size would grow with it. The denominator of (2) includes the
 * precision of the prior, as in (3). Without it, a weight whose gradient is always zero, such as that of a pixel that
 * is always black, would be multiplied by 1 - eta / (N s2_0 eps) in each round.
 *
 * <p>The clipping in (2) is not in the note. By (5), a neighbour without a gradient in some weight, such as that of a
 * dead ReLU, pulls sqrt(vhat) towards 0 while h stays large; the weight would then move by thousands of times eta.
 * Adam alone has |hhat| / sqrt(vhat) below 7.3 at the usual decay rates, so its own steps are left as they are.
 *
 * <p>In the other two orders, (4) and (5) come first, and (1) to (3) start from their result. The gradient is then
 * taken at m_bar, or at m_i so that clients compute while they communicate. If a round ends with a step, accuracy is
 * a few points lower.
 *
 * <p>Per round: 1 gradient, 1 message of 2d floats per link, and d floats more with momentum consensus.
 *
 * <p>Second moments have also been averaged without a posterior: Chen, Karimi, Zhao, Li, <a
 * href="https://arxiv.org/abs/2109.03194">On the Convergence of Decentralized Adaptive Gradient Methods</a>, 2021.
 *
 * <p>Faults: clients agree despite dropped or reordered messages and absent clients, but merging may change the mean.
 * See {@link grapevine.channel.Channel}.
 *
 * <p>This is our reading of Beyond Euclidean Gossip, CVPR 2026, which we know only from a third party's note. It is not
 * the note's Algorithm 1, which takes Adam's steps in the expectation parameters; that is {@link KlAdamLiteral}. The
 * reading follows variational Adam: Khan et al., <a
 * href="https://arxiv.org/abs/1806.04854">Fast and Scalable Bayesian Deep Learning by Weight-Perturbation in Adam</a>,
 * ICML 2018; Osawa et al., <a href="https://arxiv.org/abs/1906.02506">Practical Deep Learning with Bayesian
 * Principles</a>, NeurIPS 2019.
 *
 * @param learningRate eta in (2), > 0
 * @param b1 decay rate of the gradient's mean, in [0, 1)
 * @param b2 decay rate of the squared gradient's mean, in [0, 1)
 * @param eps avoids division by zero in (2), > 0
 * @param priorVariance s2_0 of the prior N(0, s2_0), > 0; infinity for none
 * @param geometry the barycenter that (4) computes; the paper uses forward KL
 * @param momentumConsensus whether clients also average h with their neighbours
 * @param order whether clients first step or first average
 * @param varianceConsensus whether s2 is sent; otherwise (4) is m_bar alone, whatever the geometry, and costs d floats
 */
public record KlAdam(
        double learningRate,
        double b1,
        double b2,
        double eps,
        double priorVariance,
        Geometry geometry,
        boolean momentumConsensus,
        GossipSgd.Order order,
        boolean varianceConsensus)
        implements Algorithm<KlAdam.State> {
    private static final double MAX_STEP = 10; // in (2), in units of eta

    /**
     * @param models m, the posterior means, shape (n, d)
     * @param first h, shape (n, d)
     * @param root sqrt(vhat), shape (n, d)
     * @param steps the number of steps so far, shape (n, 1)
     * @param variance s2_bar of (6), including the disagreement, shape (n, d); at first that of the prior
     */
    public record State(NDArray models, NDArray first, NDArray root, NDArray steps, NDArray variance)
            implements Posterior {}

    public KlAdam {
        Hyperparameters.positive("KlAdam", "learningRate", learningRate);
        Hyperparameters.decay("KlAdam", "b1", b1);
        Hyperparameters.decay("KlAdam", "b2", b2);
        Hyperparameters.positive("KlAdam", "eps", eps);
        if (!(priorVariance > 0))
            throw new IllegalArgumentException("KlAdam(priorVariance) needs priorVariance > 0, got " + priorVariance);
        if (geometry == null) throw new IllegalArgumentException("geometry(geometry) needs a geometry, got null");
        if (order == null) throw new IllegalArgumentException("order(order) needs an order, got null");
    }

    /** Uses forward KL, the usual decay rates 0.9 and 0.999, and the prior N(0, 1). */
    public KlAdam(double learningRate) {
        this(learningRate, 0.9, 0.999, 1e-8, 1, Geometry.FORWARD_KL, false, GossipSgd.Order.ADAPT_THEN_COMBINE, true);
    }

    /** Uses learningRate 0.01. */
    public KlAdam() {
        this(0.01);
    }

    /** A copy with this prior variance; infinity for no prior. */
    public KlAdam priorVariance(double other) {
        return new KlAdam(learningRate, b1, b2, eps, other, geometry, momentumConsensus, order, varianceConsensus);
    }

    /** A copy with this barycenter. */
    public KlAdam geometry(Geometry other) {
        return new KlAdam(learningRate, b1, b2, eps, priorVariance, other, momentumConsensus, order, varianceConsensus);
    }

    /** A copy that also averages the momentum h with the neighbours, or does not. */
    public KlAdam momentumConsensus(boolean averaged) {
        return new KlAdam(learningRate, b1, b2, eps, priorVariance, geometry, averaged, order, varianceConsensus);
    }

    /** A copy with this order. */
    public KlAdam order(GossipSgd.Order other) {
        return new KlAdam(
                learningRate, b1, b2, eps, priorVariance, geometry, momentumConsensus, other, varianceConsensus);
    }

    /** A copy with posteriors N(m, s2_0) that sends only m: one vector per link, as the paper counts. */
    public KlAdam meanOnly() {
        return new KlAdam(learningRate, b1, b2, eps, priorVariance, geometry, momentumConsensus, order, false);
    }

    /** Some geometries weight the means by their variances, which changes the mean over the clients. */
    @Override
    public Set<Promise> promises() {
        Set<Promise> all = EnumSet.of(Promise.CONSENSUS_STAYS, Promise.AGREEMENT, Promise.AGREEMENT_IN_PAIRS);
        if (order == GossipSgd.Order.ADAPT_THEN_COMBINE) all.add(Promise.ENDS_WITH_EXCHANGE);
        return all;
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
        NDArray s2 = X0.onesLike().div(eps + 1 / priorVariance); // (3) for v = 0 and N = 1, finite even without a prior
        return new State(X0, X0.zerosLike(), X0.zerosLike(), t, s2);
    }

    @Override
    public State step(State state, Round round) {
        boolean adaptFirst = order == GossipSgd.Order.ADAPT_THEN_COMBINE;
        State now = adaptFirst ? state : combined(state, round);
        NDArray G = round.gradients(order == GossipSgd.Order.COMBINE_THEN_ADAPT ? now.models() : state.models());
        now = adapted(now, G, round);
        return adaptFirst ? combined(now, round) : now;
    }

    /** (1) and (2). */
    private State adapted(State state, NDArray G, Round round) {
        double eta = round.scheduled(learningRate), prior = prior(round);
        NDArray m = state.models(), t = state.steps().add(1);
        NDArray before =
                state.root().square().mul(Moments.correction(b2, state.steps().maximum(1)));
        NDArray h = state.first().mul(b1).add(G.mul(1 - b1)); // (1)
        NDArray v = before.mul(b2).add(G.square().mul(1 - b2)); // (1)
        NDArray root = v.div(Moments.correction(b2, t)).sqrt();
        NDArray u = h.div(Moments.correction(b1, t)).add(m.mul(prior)).div(root.add(eps + prior));
        return new State(m.sub(u.clip(-MAX_STEP, MAX_STEP).mul(eta)), h, root, t, state.variance()); // (2)
    }

    /** (3) to (6). */
    private State combined(State state, Round round) {
        if (!varianceConsensus)
            return new State(
                    round.messages().relativeTo(LAST_EXCHANGE).mix(state.models()),
                    momentum(state, round),
                    state.root(),
                    state.steps(),
                    state.variance());
        double N = round.local().totalSamples(), least = eps + prior(round);
        NDArray s2 = state.root().add(least).mul(N).pow(-1); // (3)
        NDList bar = round.messages()
                .relativeTo(LAST_EXCHANGE)
                .mix(new NDList(state.models(), s2), geometry, MessageKind.MODEL, MessageKind.POSITIVE); // (4)
        NDArray within = bar.get(1), root = within.mul(N).pow(-1).sub(least).maximum(0); // (5)
        return new State(bar.head(), momentum(state, round), root, state.steps(), within.add(bar.get(2))); // (6)
    }

    /** h, averaged with the neighbours if so chosen. */
    private NDArray momentum(State state, Round round) {
        return momentumConsensus ? round.messages().relativeTo(ZERO).mix(state.first()) : state.first();
    }

    /** The precision of the prior, divided by the number of examples. */
    private double prior(Round round) {
        return 1 / (round.local().totalSamples() * priorVariance);
    }
}
