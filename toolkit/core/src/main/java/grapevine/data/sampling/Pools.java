package grapevine.data.sampling;

import grapevine.base.ArrayMath;
import grapevine.base.Records;
import java.util.Arrays;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** The examples of each class that no client has yet, in random order. */
public final class Pools {

    private final int[][] examples;
    private final int[] left;

    /** All examples, by class. */
    public Pools(int[] labels, RandomGenerator random) {
        left = ArrayMath.counts(labels);
        examples = Arrays.stream(left).mapToObj(int[]::new).toArray(int[][]::new);
        int[] next = new int[left.length];
        for (int i = 0; i < labels.length; i++) examples[labels[i]][next[labels[i]]++] = i;
        for (int[] pool : examples) ArrayMath.shuffle(pool, random);
    }

    /** How many examples of a class are left. */
    public int left(int label) {
        return left[label];
    }

    /** Takes an example of a class. */
    public int take(int label) {
        return examples[label][--left[label]];
    }

    /** The number of classes, if the labels count from 0. */
    public static int classes(int[] labels) {
        return Arrays.stream(labels).max().orElse(-1) + 1;
    }

    /** The numbers 0 .. n-1 in random order. */
    public static int[] order(int n, RandomGenerator random) {
        int[] order = IntStream.range(0, n).toArray();
        ArrayMath.shuffle(order, random);
        return order;
    }

    /** Rejects sizes that no partition can give. */
    public static void check(String partition, int[] labels, int[] sizes) {
        Records.require(sizes.length != 0, partition + " needs the sizes of at least 1 client, got none");
        for (int i = 0; i < sizes.length; i++)
            if (sizes[i] < 1)
                throw new IllegalArgumentException(partition + " needs a size >= 1 for every client, got " + sizes[i]
                        + " for client " + i + "; use at most " + labels.length + " clients");
        long sum = Arrays.stream(sizes).asLongStream().sum();
        Records.require(
                sum <= labels.length,
                partition + " needs sizes that sum to at most the " + labels.length + " examples, got " + sum
                        + "; each example goes to one client only");
        for (int label : labels)
            if (label < 0) throw new IllegalArgumentException(partition + " needs labels from 0, got " + label);
    }
}
