package grapevine.data;

import grapevine.base.Records;
import java.util.Arrays;
import java.util.Comparator;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** How many examples each client gets, if some get more than others. Their classes depend on the {@link Partition}. */
public interface Imbalance {

    /** The share of all examples that each client gets; the shares sum to 1. */
    double[] shares(int clients, RandomGenerator random);

    /** Sizes that sum to the number of examples, at least 1 each. */
    default int[] sizes(int clients, int examples, RandomGenerator random) {
        check(clients, examples);
        double[] ideal = Arrays.stream(shares(clients, random))
                .map(share -> share * (examples - clients))
                .toArray();
        int[] sizes = Arrays.stream(ideal).mapToInt(size -> 1 + (int) size).toArray();
        IntStream.range(0, clients)
                .boxed()
                .sorted(Comparator.comparing(i -> Math.floor(ideal[i]) - ideal[i]))
                .limit(examples - Arrays.stream(sizes).sum())
                .forEach(i -> sizes[i]++);
        return sizes;
    }

    /** Equal sizes; if the division leaves a remainder, the first clients get one example more. */
    static int[] equal(int clients, int examples) {
        check(clients, examples);
        return IntStream.range(0, clients)
                .map(i -> examples / clients + (i < examples % clients ? 1 : 0))
                .toArray();
    }

    private static void check(int clients, int examples) {
        Records.require(clients >= 1, "sizes need at least 1 client, got " + clients);
        Records.require(
                clients <= examples,
                "every client needs at least 1 example, got " + clients + " clients for " + examples
                        + " examples; use at most " + examples + " clients");
    }
}
