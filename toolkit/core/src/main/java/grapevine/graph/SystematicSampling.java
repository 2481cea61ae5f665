package grapevine.graph;

import grapevine.base.ArrayMath;
import java.util.Arrays;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** Draws k different clients, each with a probability in proportion to a number, as far as that stays below 1. */
final class SystematicSampling {
    private SystematicSampling() {}

    /**
     * The clients in ascending order. Those whose probability reaches 1 are taken. The others lie on a line in a random
     * order, each as long as its number, and are hit by points at equal distances from a random start.
     *
     * @param p numbers >= 0, at least k of them > 0
     */
    static int[] draw(double[] p, int k, RandomGenerator random) {
        int[] order = ArrayMath.sortedBy(IntStream.range(0, p.length).filter(i -> p[i] > 0), i -> -p[i]);
        double[] rest = new double[order.length + 1]; // the sum of the numbers from each place on
        for (int at = order.length - 1; at >= 0; at--) rest[at] = rest[at + 1] + p[order[at]];
        int certain = 0;
        while (certain < k && p[order[certain]] * (k - certain) >= rest[certain]) certain++;
        int[] drawn = Arrays.copyOf(order, k);
        double start = random.nextDouble(), length = 0;
        for (int at = certain, taken = certain; taken < k; at++) {
            int other = random.nextInt(at, order.length), client = order[other];
            order[other] = order[at];
            length += p[client] / rest[certain] * (k - certain);
            boolean needed = order.length - at == k - taken; // rounding may leave the last point beyond the line
            if (length > start + (taken - certain) || needed) drawn[taken++] = client;
        }
        Arrays.sort(drawn);
        return drawn;
    }
}
