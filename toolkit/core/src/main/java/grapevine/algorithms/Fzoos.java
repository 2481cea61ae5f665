package grapevine.algorithms;

import static grapevine.core.MessageReference.LAST_EXCHANGE;
import static grapevine.core.MessageReference.ZERO;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.types.Shape;
import grapevine.algorithms.internal.GaussianProcess;
import grapevine.algorithms.internal.RestartedAdam;
import grapevine.base.stored.Added;
import grapevine.consensus.WeightedMean;
import grapevine.core.Algorithm;
import grapevine.core.Local;
import grapevine.core.Promise;
import grapevine.core.Round;
import grapevine.core.traits.NoAbsentLosses;
import java.util.Arrays;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * FZooS: each client fits a smooth function to the losses it has evaluated and follows the gradient of this function,
 * corrected by the fits of its neighbours.
 *
 * <pre>
 *   mu_w(x) = w' phi(x),   phi(x) = sqrt(2 / M) cos(Omega x + b)                     (1)
 *   w_i     = the ridge regression of client i's newest values on phi             (2)
 *   Y &lt;- Y - eta (grad mu_{w_i}(Y) + (grad mu_w(Y) - grad mu_{w_i sent}(Y)) / (k + 1))   in step k     (3)
 *   X_{t+1} = W Y,   w = W (w_1, ..., w_n)                                        (4)
 * </pre>
 *
 * <p>Omega and b come from a shared seed, so M numbers describe a client's fit. It suits smooth functions without
 * noise in a few dozen dimensions, if all clients take part in all rounds. If gradients are available, it has no
 * advantage. This is the paper's algorithm:
 *
 * <pre>{@code new Fzoos(0.03).queries(new ActiveQueries()).adam(true)}</pre>
 *
 * <p>With {@link ActiveQueries}, the first gradient in (3) is that of an exact Gaussian process. After each step, a
 * client evaluates its loss at the new point, and nearby where this gradient is least certain. The last step of a round
 * ends at the averaged model, so that w_i is fitted there. Per round: H (1 + chosen) loss evaluations, and 11 more in
 * the first; 2 messages per link, of d and of M floats.
 *
 * <p>Without them, a client evaluates its loss at its point and at one random point nearby. Per round: 2 H + 2 loss
 * evaluations, and d - 1 more in the first; 1 message of d + M floats per link.
 *
 * <p>Shu, Lin, Dai, Low, <a href="https://arxiv.org/abs/2308.04077">Federated Zeroth-Order Optimization using
 * Trajectory-Informed Surrogate Gradients</a>, 2023. Differs from the authors' code: M is 400, not 10,000; the
 * kernel is Gaussian with a fixed length, not a fitted Matern kernel; fits use the newest points, not the nearest;
 * candidates are Gaussian, not uniform; there are as many queries after the average as after a step, not 50; and no
 * server takes back a round in which the loss rose.
 *
 * @param learningRate eta in (3), > 0
 * @param memory number of recent losses that (2) uses, >= 2
 * @param length the length scale of the function, > 0: Omega is drawn from N(0, 1 / length^2)
 * @param corrected whether (3) includes the correction by the neighbours' fits
 * @param queries how nearby points are chosen; null: one at random
 * @param adam whether (3) is a step of Adam, whose moments start at zero in each round
 */
public record Fzoos(
        double learningRate,
        int memory,
        double length,
        boolean corrected,
        @Added ActiveQueries queries,
        @Added("false") boolean adam)
        implements Algorithm<Fzoos.State>, NoAbsentLosses {
    private static final double NEARBY = 0.3; // standard deviation of a nearby point
    private static final int FIRST_QUERIES = 10; // random ones, before active queries

    /**
     * @param models X, shape (n, d)
     * @param points where losses were evaluated, shape (n, memory d); new points overwrite the oldest
     * @param values the losses there, shape (n, memory)
     * @param asked number of evaluations so far, shape (n, 1)
     * @param own w_i as sent, shape (n, M)
     * @param common w, shape (n, M)
     */
    public record State(NDArray models, NDArray points, NDArray values, NDArray asked, NDArray own, NDArray common)
            implements Algorithm.State {}

    public Fzoos {
        Hyperparameters.positive("Fzoos", "learningRate", learningRate);
        Hyperparameters.positive("Fzoos", "length", length);
        if (memory < 2) throw new IllegalArgumentException("Fzoos(memory) needs memory >= 2, got " + memory);
    }

    /** Queries at random, and takes plain gradient steps. */
    public Fzoos(double learningRate, int memory, double length, boolean corrected) {
        this(learningRate, memory, length, corrected, null, false);
    }

    /** Uses 150 losses, length 10 and the correction. */
    public Fzoos(double learningRate) {
        this(learningRate, 150, 10, true);
    }

    /** Uses learningRate 0.1. */
    public Fzoos() {
        this(0.1);
    }

    /** A copy with these active queries; null: without. */
    public Fzoos queries(ActiveQueries queries) {
        return new Fzoos(learningRate, memory, length, corrected, queries, adam);
    }

    /** A copy that steps by Adam, or not. */
    public Fzoos adam(boolean adam) {
        return new Fzoos(learningRate, memory, length, corrected, queries, adam);
    }

    /** Each client evaluates other random points, so even clients that agree move apart. */
    @Override
    public Set<Promise> promises() {
        return Set.of(Promise.ENDS_WITH_EXCHANGE);
    }

    @Override
    public boolean stepsItself() {
        return true;
    }

    @Override
    public boolean draws() {
        return true;
    }

    @Override
    public State init(NDArray X0) {
        long n = X0.getShape().get(0), d = X0.getShape().get(1);
        NDArray none = X0.getManager().zeros(new Shape(n, Surrogate.FEATURES), X0.getDataType());
        return new State(
                X0,
                X0.getManager().zeros(new Shape(n, memory * d), X0.getDataType()),
                X0.getManager().zeros(new Shape(n, memory), X0.getDataType()),
                none.get(":, 0:1"),
                none,
                none);
    }

    @Override
    public State step(State state, Round round) {
        Steps steps = new Steps(this, state, round);
        QueryLog log = new QueryLog(state, round.local());
        return queries == null
                ? withRandomQueries(state.models(), steps, log, round)
                : withActiveQueries(state.models(), steps, log, round);
    }

    private static State withRandomQueries(NDArray X, Steps steps, QueryLog log, Round round) {
        Local local = round.local();
        NDArray Y = X;
        for (int k = 0; ; k++) {
            queryAround(Y, log.empty() ? X.getShape().get(1) : 1, NEARBY, log, local);
            double[][] fitted = log.weights(steps.surrogate); // (2)
            if (k == local.steps()) {
                NDArray w = Rows.array(fitted, X);
                NDList mixed = round.messages()
                        .relativeTo(LAST_EXCHANGE, ZERO)
                        .mix(new NDList(Y, w), new WeightedMean()); // (4)
                return log.state(mixed.get(0), w, mixed.get(1));
            }
            Y = steps.next(Y, k, (i, y) -> steps.surrogate.gradient(fitted[i], y));
        }
    }

    private State withActiveQueries(NDArray X, Steps steps, QueryLog log, Round round) {
        Local local = round.local();
        if (log.empty()) queryAround(X, FIRST_QUERIES, queries.radius(), log, local);
        NDArray Y = X;
        for (int k = 0; k < local.steps(); k++) {
            GaussianProcess[] fits = log.processes(length);
            Y = steps.next(Y, k, (i, y) -> fits[i].gradient(y));
            if (k == local.steps() - 1)
                Y = round.messages().relativeTo(LAST_EXCHANGE).mix(Y); // (4)
            log.query(Y);
            queryLeastCertain(Y, fits, log, local);
        }
        NDArray w = Rows.array(log.weights(steps.surrogate), X); // (2)
        return log.state(
                Y,
                w,
                round.messages()
                        .relativeTo(ZERO)
                        .mix(new NDList(w), new WeightedMean())
                        .head()); // (4)
    }

    /** Evaluates the losses at Y and at this many random points nearby. */
    private static void queryAround(NDArray Y, long nearby, double radius, QueryLog log, Local local) {
        log.query(Y);
        for (long q = 0; q < nearby; q++) log.query(Y.add(local.gaussian(Y).mul(radius)));
    }

    private void queryLeastCertain(NDArray Y, GaussianProcess[] fits, QueryLog log, Local local) {
        double[][][] candidates = new double[fits.length][queries.candidates()][];
        for (int c = 0; c < queries.candidates(); c++) {
            double[][] drawn = Rows.of(Y.add(local.gaussian(Y).mul(queries.radius())));
            for (int i = 0; i < fits.length; i++) candidates[i][c] = drawn[i];
        }
        double[][][] chosen = new double[fits.length][][];
        Arrays.setAll(chosen, i -> fits[i].leastCertain(candidates[i], queries.chosen()));
        for (int q = 0; q < queries.chosen(); q++) {
            double[][] at = new double[fits.length][];
            for (int i = 0; i < at.length; i++) at[i] = chosen[i][q];
            log.query(Rows.array(at, Y));
        }
    }

    /** The local steps (3) of one round. */
    private static final class Steps {
        final Surrogate surrogate;
        private final double[][] sent, common;
        private final boolean corrected, adam;
        private final double eta;
        private final RestartedAdam moments = new RestartedAdam();

        Steps(Fzoos settings, State state, Round round) {
            surrogate = new Surrogate((int) state.models().getShape().get(1), settings.length);
            sent = Rows.of(state.own());
            common = Rows.of(state.common());
            corrected = settings.corrected && round.local().t() > 0;
            adam = settings.adam;
            eta = round.scheduled(settings.learningRate);
        }

        /** Y after step k, given the gradient of client i's own fit at a point. */
        NDArray next(NDArray Y, int k, BiFunction<Integer, double[], double[]> gradient) {
            double[][] y = Rows.of(Y), slopes = new double[y.length][];
            for (int i = 0; i < y.length; i++) {
                slopes[i] = gradient.apply(i, y[i]);
                if (!corrected) continue;
                double[] all = surrogate.gradient(common[i], y[i]), own = surrogate.gradient(sent[i], y[i]);
                for (int c = 0; c < all.length; c++) slopes[i][c] += (all[c] - own[c]) / (k + 1);
            }
            NDArray G = Rows.array(slopes, Y);
            return Y.sub((adam ? moments.direction(G) : G).mul(eta));
        }
    }
}
