package grapevine.base;

import java.util.Arrays;
import java.util.Comparator;
import java.util.function.IntToDoubleFunction;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** Arithmetic on Java's arrays. Stored results depend on the order of each sum and of each draw. */
public final class ArrayMath {
    private ArrayMath() {}

    /** The inner product. */
    public static double dot(double[] a, double[] b) {
        double sum = 0;
        for (int k = 0; k < a.length; k++) sum += a[k] * b[k];
        return sum;
    }

    /** The square of the Euclidean distance. */
    public static double squaredDistance(double[] a, double[] b) {
        double sum = 0;
        for (int k = 0; k < a.length; k++) sum += (a[k] - b[k]) * (a[k] - b[k]);
        return sum;
    }

    /** Adds a multiple of a row to {@code sum}. */
    public static void add(double[] sum, double factor, double[] row) {
        for (int k = 0; k < sum.length; k++) sum[k] += factor * row[k];
    }

    /** The position of the largest number; of equal ones the first. */
    public static int argMax(double[] numbers) {
        int best = 0;
        for (int k = 1; k < numbers.length; k++) if (numbers[k] > numbers[best]) best = k;
        return best;
    }

    /** The softmax, in a new array. */
    public static double[] softmax(double[] logits) {
        double largest = Arrays.stream(logits).max().orElseThrow();
        double[] odds =
                Arrays.stream(logits).map(logit -> Math.exp(logit - largest)).toArray();
        double sum = Arrays.stream(odds).sum();
        return Arrays.stream(odds).map(odd -> odd / sum).toArray();
    }

    /** How often each number from 0 to the largest occurs. */
    public static int[] counts(int[] values) {
        return counts(values, Arrays.stream(values).max().orElse(-1) + 1);
    }

    /** How often each of the numbers 0 .. kinds - 1 occurs. */
    public static int[] counts(int[] values, int kinds) {
        int[] counts = new int[kinds];
        for (int value : values) counts[value]++;
        return counts;
    }

    /** Sorts indices by ascending keys. Those with equal keys keep their order. */
    public static int[] sortedBy(IntStream indices, IntToDoubleFunction key) {
        return indices.boxed()
                .sorted(Comparator.comparingDouble(key::applyAsDouble))
                .mapToInt(k -> k)
                .toArray();
    }

    /** Shuffles in place, by the method of Fisher and Yates. */
    public static void shuffle(int[] values, RandomGenerator random) {
        for (int i = values.length - 1; i > 0; i--) {
            int j = random.nextInt(i + 1), value = values[i];
            values[i] = values[j];
            values[j] = value;
        }
    }

    /** Moves the block order[u] to position u, among the blocks of this width that begin at {@code from}. */
    public static void permuteBlocks(double[] values, int from, int width, int[] order) {
        double[] before = Arrays.copyOfRange(values, from, from + order.length * width);
        for (int u = 0; u < order.length; u++)
            System.arraycopy(before, order[u] * width, values, from + u * width, width);
    }

    /** A copy that shares no row. */
    public static double[][] copy(double[][] rows) {
        return Arrays.stream(rows).map(double[]::clone).toArray(double[][]::new);
    }

    /** A copy in single precision. */
    public static float[] floats(double[] numbers) {
        float[] floats = new float[numbers.length];
        for (int k = 0; k < floats.length; k++) floats[k] = (float) numbers[k];
        return floats;
    }

    /** A copy in double precision. */
    public static double[] doubles(float[] numbers) {
        double[] doubles = new double[numbers.length];
        for (int k = 0; k < doubles.length; k++) doubles[k] = numbers[k];
        return doubles;
    }
}
