package grapevine.algorithms.internal;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.types.DataType;
import grapevine.base.ArrayMath;
import grapevine.core.Local;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A number for every training example of every client, from the outputs of classifiers with a row for each client. */
public final class ExampleScores {
    private static final int AT_ONCE = 512; // examples of one client in a forward pass

    private final Local local;
    private final int[] sizes;

    /** The score of client i's example e. */
    private interface Score {
        double of(int i, int e);
    }

    /** For the clients of this round. */
    public ExampleScores(Local local) {
        this.local = local;
        sizes = Arrays.stream(doubles(local.samples()))
                .mapToInt(size -> (int) size)
                .toArray();
    }

    /** Whether the model has layers, and so outputs to score by. */
    public boolean classified() {
        return local.layout().slices().size() > 1;
    }

    /** The number of examples of the client of a row. */
    public int size(int row) {
        return sizes[row];
    }

    /** Random numbers for each client, which depend only on the seed, the client and its steps so far. */
    public SplittableRandom[] generators() {
        return Arrays.stream(doubles(local.gaussian(local.samples())))
                .mapToObj(z -> new SplittableRandom(Float.floatToIntBits((float) z)))
                .toArray(SplittableRandom[]::new);
    }

    /** These examples by rising score; equal ones in random order. */
    public static int[] ascending(IntStream examples, IntToDoubleFunction score, SplittableRandom random) {
        List<Integer> all = examples.boxed().collect(Collectors.toCollection(ArrayList::new));
        Collections.shuffle(all, new Random(random.nextLong()));
        all.sort(Comparator.comparingDouble(score::applyAsDouble));
        return all.stream().mapToInt(e -> e).toArray();
    }

    /** Zero for all. */
    public double[][] equal() {
        return each((i, e) -> 0);
    }

    /** The sum of the cross-entropies under these models. */
    public double[][] losses(NDArray... models) {
        int[][] labels = labels();
        List<double[][][]> all = Arrays.stream(models).map(this::outputs).toList();
        return each((i, e) -> all.stream()
                .mapToDouble(z -> -logSoftmax(z[i][e])[labels[i][e]])
                .sum());
    }

    /** 1 if the prediction is wrong, else 0. */
    public double[][] errors(NDArray X) {
        int[][] labels = labels();
        double[][][] z = outputs(X);
        return each((i, e) -> ArrayMath.argMax(z[i][e]) == labels[i][e] ? 0 : 1);
    }

    /** 1 if the predictions differ, else 0. */
    public double[][] disagreements(NDArray X, NDArray Y) {
        double[][][] x = outputs(X), y = outputs(Y);
        return each((i, e) -> ArrayMath.argMax(x[i][e]) == ArrayMath.argMax(y[i][e]) ? 0 : 1);
    }

    /** The entropy of the predicted distribution. */
    public double[][] entropies(NDArray X) {
        double[][][] z = outputs(X);
        return each((i, e) -> Arrays.stream(logSoftmax(z[i][e]))
                .map(log -> -Math.exp(log) * log)
                .sum());
    }

    /** (KL(p | q) + KL(q | p)) / 2 for the two models' distributions, each weighted by the client's class counts. */
    public double[][] divergences(NDArray X, NDArray Y, double[][] counts) {
        double[][][] x = outputs(X), y = outputs(Y);
        return each((i, e) -> {
            double[] p = weighted(x[i][e], counts[i]), q = weighted(y[i][e], counts[i]);
            return IntStream.range(0, p.length)
                    .mapToDouble(c -> (Math.exp(p[c]) - Math.exp(q[c])) * (p[c] - q[c]) / 2)
                    .sum();
        });
    }

    /** log softmax(z + log n) of the classes with n > 0. */
    private static double[] weighted(double[] z, double[] counts) {
        return logSoftmax(IntStream.range(0, z.length)
                .filter(c -> counts[c] > 0)
                .mapToDouble(c -> z[c] + Math.log(counts[c]))
                .toArray());
    }

    private double[][] each(Score score) {
        return IntStream.range(0, sizes.length)
                .mapToObj(i -> IntStream.range(0, sizes[i])
                        .mapToDouble(e -> score.of(i, e))
                        .toArray())
                .toArray(double[][]::new);
    }

    private int[][] labels() {
        return local.labels(Arrays.stream(sizes)
                .mapToObj(n -> IntStream.range(0, n).toArray())
                .toArray(int[][]::new));
    }

    /** The outputs by client, example and class. A client with fewer examples than others repeats its own. */
    private double[][][] outputs(NDArray X) {
        int most = Arrays.stream(sizes).max().orElseThrow();
        double[][][] z = new double[sizes.length][most][];
        for (int from = 0; from < most; from += AT_ONCE) {
            int first = from, count = Math.min(AT_ONCE, most - from);
            int[][] some = Arrays.stream(sizes)
                    .mapToObj(n -> IntStream.range(first, first + count)
                            .map(e -> e % n)
                            .toArray())
                    .toArray(int[][]::new);
            double[] flat = doubles(local.answers(X, some));
            int classes = flat.length / sizes.length / count;
            for (int k = 0; k < sizes.length * count; k++)
                z[k / count][first + k % count] = Arrays.copyOfRange(flat, k * classes, (k + 1) * classes);
        }
        return z;
    }

    private static double[] logSoftmax(double[] z) {
        double top = z[ArrayMath.argMax(z)], sum = 0;
        for (double output : z) sum += Math.exp(output - top);
        double[] logs = new double[z.length];
        double logSum = Math.log(sum);
        for (int c = 0; c < z.length; c++) logs[c] = z[c] - top - logSum;
        return logs;
    }

    static double[] doubles(NDArray numbers) {
        return numbers.toType(DataType.FLOAT64, false).toDoubleArray();
    }
}
