package grapevine.data.sampling;

import grapevine.base.ArrayMath;
import java.util.Arrays;
import java.util.Comparator;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** A fixed sample in which each class has its share of the examples, so that its scores estimate those of all. */
public final class StratifiedSample {
    private static final double GOLDEN_RATIO = (1 + Math.sqrt(5)) / 2; // its multiples, modulo 1, are evenly spread

    private StratifiedSample() {}

    /**
     * The positions in ascending order. With up to sqrt(size) classes, each share is rounded to the nearest number
     * (Webster's method), which moves a score by less than its largest sampling error. With more, classes of similar size are
     * rounded up and down in turn, since many rare classes would otherwise all be rounded the same way.
     */
    public static int[] positions(int[] labels, int size) {
        int[] counts = new int[Arrays.stream(labels).max().orElseThrow() + 1], rank = new int[labels.length];
        int[] order = Pools.order(labels.length, new SplittableRandom(0));
        for (int k : order) rank[k] = counts[labels[k]]++;
        boolean nearest = Arrays.stream(counts).filter(count -> count > 0).count() <= Math.sqrt(size);
        double[] offsets = new double[counts.length];
        int[] bySize = ArrayMath.sortedBy(IntStream.range(0, counts.length), c -> counts[c]);
        for (int k = 0; k < bySize.length; k++) offsets[bySize[k]] = nearest ? 0.5 : (0.5 + k * GOLDEN_RATIO) % 1;
        return Arrays.stream(order)
                .boxed()
                .sorted(Comparator.comparingDouble(k -> (rank[k] + offsets[labels[k]]) / counts[labels[k]]))
                .limit(size)
                .mapToInt(k -> k)
                .sorted()
                .toArray();
    }
}
