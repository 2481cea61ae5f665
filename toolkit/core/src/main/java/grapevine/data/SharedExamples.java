package grapevine.data;

import grapevine.base.Records;
import grapevine.data.sampling.Pools;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Every client draws the given number of examples from the whole data set, with replacement, so clients may share
 * examples, and there can be any number of clients.
 *
 * <pre>
 *   p_i ~ Dir(alpha, ..., alpha)     the classes of client i     (1)
 *   c ~ p_i                          the class of each example   (2)
 * </pre>
 *
 * <p>For clients that share nothing use {@link Iid} or {@link Dirichlet}.
 *
 * @param each the number of examples per client, >= 1; with an {@link Imbalance} their mean
 * @param alpha the concentration, > 0: 0.1 skews strongly, 100 hardly; infinity: all examples are equally likely
 */
public record SharedExamples(int each, double alpha) implements Partition {

    public SharedExamples {
        Records.require(each >= 1, "SharedExamples(each) needs each >= 1, got " + each);
        Records.require(alpha > 0, "SharedExamples(each, alpha) needs alpha > 0, got " + alpha);
    }

    /** Clients that differ only by chance. */
    public SharedExamples(int each) {
        this(each, Double.POSITIVE_INFINITY);
    }

    @Override
    public int dealt(int clients, int examples) {
        long all = (long) clients * each;
        Records.require(
                all <= Integer.MAX_VALUE,
                "SharedExamples(each) needs at most " + Integer.MAX_VALUE / clients + " examples for each of " + clients
                        + " clients, got " + each);
        return (int) all;
    }

    @Override
    public List<int[]> split(int[] labels, int[] sizes, RandomGenerator random) {
        int[][] classes = IntStream.range(0, Pools.classes(labels))
                .mapToObj(c -> IntStream.range(0, labels.length)
                        .filter(k -> labels[k] == c)
                        .toArray())
                .filter(examples -> examples.length > 0)
                .toArray(int[][]::new);
        return Arrays.stream(sizes)
                .mapToObj(size -> Double.isInfinite(alpha)
                        ? random.ints(size, 0, labels.length).toArray()
                        : skewed(classes, size, random))
                .toList();
    }

    private int[] skewed(int[][] classes, int size, RandomGenerator random) {
        double[] logs = Dirichlet.logs(alpha, classes.length, random); // (1)
        double most = Arrays.stream(logs).max().orElseThrow();
        double[] p = Arrays.stream(logs).map(log -> Math.exp(log - most)).toArray();
        double sum = Arrays.stream(p).sum();
        return Stream.generate(() -> classes[drawn(p, random.nextDouble(sum))]) // (2)
                .limit(size)
                .mapToInt(examples -> examples[random.nextInt(examples.length)])
                .toArray();
    }

    private static int drawn(double[] p, double rest) {
        int c = 0;
        while (c < p.length - 1 && rest >= p[c]) rest -= p[c++];
        return c;
    }
}
