package grapevine.algorithms;

import static grapevine.core.MessageReference.LAST_EXCHANGE;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.types.Shape;
import grapevine.core.Algorithm;
import grapevine.core.ClassWeighting;
import grapevine.core.Consensus;
import grapevine.core.GradientTransform;
import grapevine.core.LocalOptimizer;
import grapevine.core.LossFunction;
import grapevine.core.MessageKind;
import grapevine.core.Promise;
import grapevine.core.Round;
import grapevine.core.Sampler;
import grapevine.core.TrainingOption;
import grapevine.core.traits.Activity;
import grapevine.core.traits.Condition;
import grapevine.core.traits.Guarantee;
import grapevine.graph.MixingMatrix;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntToDoubleFunction;

/**
 * Gossip Langevin: clients sample models from the posterior given all data, instead of searching for the best model. In
 * each exchange, two clients move towards each other, then each takes some noisy gradient steps on its own data.
 *
 * <pre>
 *   U_i(w)  = - ln p(X_i | w) - 1/n ln p0(w),   p* ~ exp(- sum_i U_i)                         (1)
 *   alpha   = a / (min(tau_i, tau_j) + 1)^delta           the pair's step in this exchange    (2)
 *   w_i    ←  w_i - beta (w_i - w_j),   w_j ←  w_j - beta (w_j - w_i)                         (3)
 *   w_i    ←  w_i - h_i n grad U_i(w_i) + sqrt(2 h_i n T) xi,  xi ~ N(0, I)      s_i times    (4)
 *   tau_i  ←  tau_i + 1 / r_i                                                                 (5)
 *   h_i     = alpha mean(s) / (r_i s_i)                   alpha if all are equally active     (6)
 * </pre>
 *
 * <p>All steps (4) of an exchange use the same mini-batch, scaled to the client's N_i examples. On the mean loss, the
 * learning rate is therefore alpha n N_i, about alpha times the number of all examples. The factor n in (4) lets a
 * client's data stand for all data. The noise has n times the variance, so that the mean of the clients samples from
 * p*; the samples of a single client are spread more widely. Without {@code asynchronous()}, (3) is w + 2 beta (W w -
 * w), and s = 1 is synchronous decentralized Langevin. T = 1 samples from p*, T = 0 climbs to its mode.
 *
 * <p>Client i is active r_i times as often as the mean client. With (5) and (6), the steps of all clients decay alike
 * and add up to the same length, so all data count alike. The run finds r_i from its graph, clocks, durations and local
 * epochs. A client that is rarely active takes long steps, which may need a smaller learning rate.
 *
 * <p>With a server, r_i in (6) also counts the client's weight there. Under churn or drops, its k participants do (4) first,
 * with their own tau_i and about k / n of the noise's variance. All then take the server's mean, whatever beta is.
 *
 * <p>The default learning rate suits about 1,000 examples. For N examples, set {@code learningRate(0.1 / N)}: on all of
 * MNIST, the default is a rate of 6 on the mean loss, at which networks diverge.
 *
 * <p>There is no Metropolis correction: at a constant alpha, samples from a Gaussian with precision L have variance 1/L
 * / (1 - alpha L/2), and mini-batches add more. If the likelihood is not Gaussian, disagreement between clients shifts
 * the mean: in a logistic regression of 200 points by up to 0.3 posterior standard deviations at a = 0.004, and less at
 * smaller a. With {@code localSteps(H)}, each local step counts as an exchange in (5), and (2) falls H times faster;
 * {@code steps(s)} follows the paper.
 *
 * <p>Per exchange: s gradients per client, 1 message of d + 1 floats each way.
 *
 * <p>Faults: if one of the two messages is dropped, only one client moves, which changes the mean. See {@link
 * grapevine.channel.Channel}. After a crash, the samples lose the data of the crashed clients. Without a server, the
 * columns of W must sum to 1, too. If links take time, a trigger changes r_i in a way that (6) does not know.
 *
 * <p>Bhar, Bai, George, Busart: <a href="https://arxiv.org/abs/2311.03496">Asynchronous Local Computations in
 * Distributed Bayesian Learning</a>. Differs: the paper has no temperature T. We derived the weights in (5) and
 * (6) ourselves, without the paper's text.
 *
 * <p>The samples do not follow the posterior during a network partition, or with late messages between clients.
 *
 * @param learningRate a in (2), > 0
 * @param decay delta in (2), >= 0
 * @param beta beta in (3), in (0, 1/2]
 * @param steps s in (4), >= 1: one number for all clients, or one per client
 * @param priorVariance v of the prior p0 = N(0, v I), > 0; infinity for no prior
 * @param temperature T in (4), >= 0
 */
@Guarantee(
        to = "sample the posterior",
        unless = {
            Condition.DROPS,
            Condition.REORDERING,
            Condition.STALENESS,
            Condition.DELAY,
            Condition.CRASHES,
            Condition.UNEVEN_CHURN,
            Condition.TIMED_TRIGGER,
            Condition.UNEVEN_WEIGHTS
        })
public record GossipLangevin(
        double learningRate, double decay, double beta, List<Integer> steps, double priorVariance, double temperature)
        implements Algorithm<GossipLangevin.State>, Sampler {

    /**
     * @param models w, shape (n, d)
     * @param meetings tau, shape (n, 1)
     */
    public record State(NDArray models, NDArray meetings) implements Algorithm.State {}

    public GossipLangevin {
        Hyperparameters.positive("GossipLangevin", "learningRate", learningRate);
        require(decay >= 0 && Double.isFinite(decay), "a finite decay >= 0, got " + decay);
        require(beta > 0 && beta <= 0.5, "0 < beta <= 0.5, got " + beta + "; 0.5 moves both clients to their mean");
        require(priorVariance > 0, "priorVariance > 0, got " + priorVariance);
        require(temperature >= 0 && Double.isFinite(temperature), "a finite temperature >= 0, got " + temperature);
        require(
                steps != null && steps.stream().noneMatch(Objects::isNull),
                "one number of steps or one per client, got null");
        steps = List.copyOf(steps);
        require(!steps.isEmpty(), "one number of steps or one per client, got none");
        for (int s : steps) require(s >= 1, "steps >= 1, got " + s);
    }

    /** Takes one number of steps or one per client, and uses prior variance 1 and temperature 1. */
    public GossipLangevin(double learningRate, double decay, double beta, int... steps) {
        this(learningRate, decay, beta, list(steps), 1, 1);
    }

    /** Uses one step per exchange, and 0.5 for decay and beta. */
    public GossipLangevin(double learningRate) {
        this(learningRate, 0.5, 0.5, 1);
    }

    /** Uses learningRate 1e-4. */
    public GossipLangevin() {
        this(1e-4);
    }

    /** A copy with this number of steps, or one number per client. */
    public GossipLangevin steps(int... perClient) {
        return new GossipLangevin(learningRate, decay, beta, list(perClient), priorVariance, temperature);
    }

    private static List<Integer> list(int... steps) {
        return steps == null ? null : Arrays.stream(steps).boxed().toList();
    }

    /** A copy with this prior variance. */
    public GossipLangevin priorVariance(double variance) {
        return new GossipLangevin(learningRate, decay, beta, steps, variance, temperature);
    }

    /** A copy with this temperature. */
    public GossipLangevin temperature(double other) {
        return new GossipLangevin(learningRate, decay, beta, steps, priorVariance, other);
    }

    @Override
    public int gradients(int client) {
        return steps.size() == 1 ? steps.get(0) : steps.get(client);
    }

    /** Rejects a list of steps that does not have one number per client. */
    @Override
    public void check(MixingMatrix W) {
        Algorithm.super.check(W);
        int n = W.topology().clients();
        require(
                steps.size() == 1 || steps.size() == n,
                "one number of steps or one for each of " + n + " clients, got " + steps);
    }

    /** If one of the two messages is dropped, only one client moves, which changes the mean. */
    @Override
    public Set<Promise> promises() {
        return Set.of(Promise.CONSENSUS_STAYS, Promise.AGREEMENT, Promise.AGREEMENT_IN_PAIRS);
    }

    @Override
    public boolean separable() {
        return true;
    }

    /** With other gradients, the draws would not be from the posterior. */
    @Override
    public boolean accepts(TrainingOption option) {
        return !(option instanceof LocalOptimizer
                || option instanceof GradientTransform
                || option instanceof LossFunction
                || option instanceof ClassWeighting);
    }

    @Override
    public State init(NDArray X0) {
        long n = X0.getShape().get(0);
        return new State(X0, X0.getManager().zeros(new Shape(n, 1), X0.getDataType()));
    }

    @Override
    public State step(State state, Round round) {
        Activity activity = round.local() instanceof Activity.Source run ? run.activity() : Activity.EQUAL;
        NDArray w = state.models(), tau = state.meetings();
        if (activity.partialServer()) w = langevin(w, tau, activity, round);
        NDList merged = round.messages()
                .relativeTo(LAST_EXCHANGE)
                .mix(new NDList(w, tau), Fusion.MEAN_AND_LEAST, MessageKind.MODEL, MessageKind.COUNTER);
        if (activity.partialServer()) w = merged.get(0);
        else {
            w = w.mul(1 - 2 * beta).add(merged.get(0).mul(2 * beta)); // (3)
            w = langevin(w, merged.get(1), activity, round);
        }
        double[] counted = ofActive(round, i -> 1 / activity.frequency().applyAsDouble(i));
        return new State(w, allOnes(counted) ? tau.add(1) : tau.add(column(counted, tau))); // (5)
    }

    /** The models after all steps (4) of an exchange. */
    private NDArray langevin(NDArray start, NDArray tau, Activity activity, Round round) {
        int n = round.messages().clients();
        NDArray alpha = tau.add(1).pow(-decay).mul(round.scheduled(learningRate)); // (2)
        if (activity.partialServer()) alpha = alpha.mul(round.messages().participating());
        double mean = steps.stream().mapToInt(s -> s).average().orElseThrow();
        IntToDoubleFunction weight = i -> mean / (activity.influence().applyAsDouble(i) * gradients(i));
        int most = Arrays.stream(round.messages().active())
                .map(this::gradients)
                .max()
                .orElseThrow();
        NDArray w = start;
        for (int s = 0; s < most; s++) {
            int done = s;
            double[] weights = ofActive(round, i -> done < gradients(i) ? weight.applyAsDouble(i) : 0);
            NDArray h = allOnes(weights) ? alpha : alpha.mul(column(weights, alpha)); // (6)
            NDArray drift = h.mul(n).mul(potential(w, round));
            NDArray noise = temperature == 0 ? w.zerosLike() : round.local().gaussian(w);
            w = w.sub(drift)
                    .add(noise.mul(h.mul(2 * n * temperature * activity.noise()).sqrt())); // (4)
        }
        return w;
    }

    /** grad U_i of (1), with the mini-batch scaled to all N_i examples. */
    private NDArray potential(NDArray w, Round round) {
        NDArray likelihood = round.gradients(w).mul(round.local().samples());
        return priorVariance == Double.POSITIVE_INFINITY
                ? likelihood
                : likelihood.add(w.mul(1 / (round.messages().clients() * priorVariance)));
    }

    private static double[] ofActive(Round round, IntToDoubleFunction ofClient) {
        int[] clients = round.messages().active();
        double[] values = new double[clients.length];
        Arrays.setAll(values, row -> ofClient.applyAsDouble(clients[row]));
        return values;
    }

    private static boolean allOnes(double[] values) {
        for (double value : values) if (value != 1) return false;
        return true;
    }

    private static NDArray column(double[] values, NDArray like) {
        return like.getManager().create(values, new Shape(values.length, 1)).toType(like.getDataType(), false);
    }

    /** The weighted mean of the first part and the minimum of the second. */
    private enum Fusion implements Consensus {
        MEAN_AND_LEAST;

        @Override
        public NDList merge(NDList parts, NDArray weights) {
            return new NDList(
                    parts.get(0).mul(weights).sum(new int[] {1}), parts.get(1).min(new int[] {1}));
        }
    }

    private static void require(boolean holds, String needed) {
        if (!holds) throw new IllegalArgumentException("GossipLangevin(...) needs " + needed);
    }
}
