package grapevine.data.internal.sampling;

import java.util.Arrays;
import java.util.Comparator;
import java.util.SplittableRandom;

/** A fixed sample in which each class has its share of the examples, so that its scores estimate those of all. */
public final class StratifiedSample {
    private StratifiedSample() {}

    /**
     * The positions in ascending order. With up to sqrt(size) classes, each share is rounded to the nearest number
     * (Webster's method), which moves a score by less than its largest sampling error. With more, shares are rounded at
     * random, since many rare classes would otherwise all be rounded the same way.
     */
    public static int[] positions(int[] labels, int size) {
        return positions(labels, size, false);
    }

    /** The positions in ascending order; {@code everyClass} gives each class one at least, as up to release 0.7.0. */
    public static int[] positions(int[] labels, int size, boolean everyClass) {
        int[] counts = new int[Arrays.stream(labels).max().orElseThrow() + 1], rank = new int[labels.length];
        SplittableRandom random = new SplittableRandom(0);
        int[] order = Pools.order(labels.length, random);
        for (int k : order) rank[k] = counts[labels[k]]++;
        boolean nearest =
                everyClass || Arrays.stream(counts).filter(count -> count > 0).count() <= Math.sqrt(size);
        double[] offsets = new double[counts.length];
        Arrays.setAll(offsets, c -> nearest ? 0.5 : random.nextDouble());
        return Arrays.stream(order)
                .boxed()
                .sorted(Comparator.comparingDouble(
                        k -> everyClass && rank[k] == 0 ? 0 : (rank[k] + offsets[labels[k]]) / counts[labels[k]]))
                .limit(size)
                .mapToInt(k -> k)
                .sorted()
                .toArray();
    }
}
