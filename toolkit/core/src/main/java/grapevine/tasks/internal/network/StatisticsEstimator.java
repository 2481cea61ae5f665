package grapevine.tasks.internal.network;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.index.NDIndex;
import ai.djl.ndarray.types.Shape;
import grapevine.core.Statistics;
import grapevine.machine.Parallel;
import grapevine.tasks.models.EngineLock;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CancellationException;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Estimates the statistics of batch normalisation for a given model, as the mean over a few batches of training examples.
 * A running average would lag behind the model, and would be state that every algorithm has to merge.
 *
 * <p>It needs to know no layer. In training mode a layer with the momentum m does (1), so one pass from r = 0 and one
 * from r = 1 give m, and then each pass from r = 0 gives the statistic b of a batch.
 * A layer that changes nothing is frozen: it keeps its values, and normalises with them in these passes too.
 *
 * <pre>
 *   r = (1 - m) r + m b                                                          (1)
 * </pre>
 *
 * <p>Wu, Johnson, <a href="https://arxiv.org/abs/2105.07576">Rethinking "Batch" in BatchNorm</a>, 2021, section 3.
 */
public final class StatisticsEstimator implements Statistics {
    private static final int BATCH = 32;
    private static final int BATCHES = 8;

    private final Network network;
    private final List<int[]> shares;
    private final BiFunction<NDManager, int[], NDArray> examples;
    private final float[] initial;
    private final BitSet estimated = new BitSet();
    private final double[] momentum;
    private boolean shared;

    /**
     * Finds each layer's momentum.
     *
     * @param shares the positions of each client's training examples
     * @param examples the block's input for the training examples at some positions
     */
    public StatisticsEstimator(Network network, List<int[]> shares, BiFunction<NDManager, int[], NDArray> examples) {
        this.network = network;
        this.shares = shares;
        this.examples = examples;
        initial = network.initialStatistics();
        momentum = initial.length == 0 ? new double[0] : momentum();
    }

    private double[] momentum() {
        float[] shifted = initial.clone(); // since a statistic may be right by chance
        for (int k = 0; k < shifted.length; k++) shifted[k]++;
        float[] after = afterZeros(shifted);
        for (int k = 0; k < after.length; k++) estimated.set(k, after[k] != shifted[k]);
        float[] fromZero = afterZeros(start(0)), fromOne = afterZeros(start(1));
        return IntStream.range(0, initial.length)
                .mapToDouble(k -> 1 - ((double) fromOne[k] - fromZero[k])) // (1)
                .toArray();
    }

    /** This value for all statistics but the frozen ones. */
    private float[] start(float value) {
        float[] start = initial.clone();
        estimated.stream().forEach(k -> start[k] = value);
        return start;
    }

    /** The statistics after a pass over two examples of zeros. */
    private float[] afterZeros(float... before) {
        int[] two = {shares.get(0)[0], shares.get(0)[0]};
        return passes(1, job -> {
            try (NDManager scope = network.manager().newSubManager()) {
                return network.statisticsAfter(
                        network.row(scope), examples.apply(scope, two).zerosLike(), before);
            }
        })[0];
    }

    /** Training mode may draw random numbers, for which all threads share one generator. Then the jobs take turns. */
    private float[][] passes(int jobs, IntFunction<float[]> job) {
        float[][] results = new float[jobs][];
        String engine = network.manager().getEngine().getEngineName();
        return EngineLock.holding(() -> {
            if (Boolean.FALSE.equals(network.draws())) Parallel.each(engine, jobs, k -> results[k] = job.apply(k));
            else Parallel.inOrder(engine, jobs, k -> results[k] = job.apply(k));
            return results;
        });
    }

    /** Whole batches of the examples in a fixed random order; a few examples are repeated to fill a batch. */
    private static int[] sample(int... positions) {
        int[] shuffled = positions.clone();
        SplittableRandom random = new SplittableRandom(0);
        int size = BATCH * Math.min(BATCHES, (positions.length + BATCH - 1) / BATCH);
        for (int k = 0; k < Math.min(size, shuffled.length); k++) {
            int other = random.nextInt(k, shuffled.length), kept = shuffled[k];
            shuffled[k] = shuffled[other];
            shuffled[other] = kept;
        }
        return IntStream.range(0, size).map(k -> shuffled[k % shuffled.length]).toArray();
    }

    /** Whether all clients have the statistics that a server has pooled. */
    public void share(boolean pooled) {
        shared = pooled;
    }

    @Override
    public int sent() {
        return shared ? estimated.cardinality() : 0;
    }

    @Override
    public boolean local() {
        return !shared && !estimated.isEmpty();
    }

    @Override
    public NDArray append(NDArray X, int... clients) {
        return shared ? X : complete(X, r -> shares.get(clients[r]));
    }

    /**
     * The models with the statistics of these training examples of each row, unless they have statistics already. A row
     * without examples gets those that the block came with.
     */
    public NDArray complete(NDArray X, IntFunction<int[]> positions) {
        if (estimated.isEmpty() || X.size(1) > network.layout().size()) return X;
        int[][] samples = IntStream.range(0, (int) X.size(0))
                .mapToObj(r -> sample(positions.apply(r)))
                .toArray(int[][]::new);
        float[][] rows = passes(samples.length, r -> samples[r].length == 0 ? initial : estimate(X, r, samples[r]));
        float[] flat = new float[rows.length * initial.length];
        for (int r = 0; r < rows.length; r++) System.arraycopy(rows[r], 0, flat, r * initial.length, initial.length);
        try (NDArray statistics = X.getManager().create(flat, new Shape(rows.length, initial.length))) {
            return X.concat(statistics, 1);
        }
    }

    private float[] estimate(NDArray X, int r, int... positions) {
        int batches = positions.length / BATCH;
        double[] sums = new double[initial.length];
        for (int b = 0; b < batches; b++)
            try (NDManager scope = network.manager().newSubManager()) {
                if (Thread.currentThread().isInterrupted()) throw new CancellationException();
                NDArray row = X.get(new NDIndex().addSliceDim(r, r + 1L));
                row.attach(scope);
                NDArray batch = examples.apply(scope, Arrays.copyOfRange(positions, b * BATCH, (b + 1) * BATCH));
                network.seed(b);
                float[] after = network.statisticsAfter(row, batch, start(0));
                for (int k = 0; k < sums.length; k++) sums[k] += after[k];
            }
        float[] estimates = initial.clone();
        estimated.stream().forEach(k -> estimates[k] = (float) (sums[k] / momentum[k] / batches)); // (1)
        return estimates;
    }
}
