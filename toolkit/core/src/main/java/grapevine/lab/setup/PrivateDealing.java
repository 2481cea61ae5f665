package grapevine.lab.setup;

import static grapevine.base.Records.require;

import grapevine.data.Dataset;
import grapevine.data.Iid;
import grapevine.data.Partition;
import grapevine.data.Samples;
import grapevine.data.SharedExamples;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.commons.math3.special.Erf;

/**
 * Deals each example of a private run by itself. The partition deals stand-ins, equally many of each class, which depend on
 * no example. Each example then goes where a stand-in of its class goes, which its hash chooses.
 */
final class PrivateDealing {
    private static final int STAND_INS = 1 << 14, PER_CLIENT = 16, RANGES = 10;

    private PrivateDealing() {}

    /** Whether a partition looks at the classes. */
    static boolean readsClasses(Partition partition) {
        return !(partition instanceof Iid
                || (partition instanceof SharedExamples shared && Double.isInfinite(shared.alpha())));
    }

    /** Whether the examples have one target, which a noisy estimate has scaled. */
    static boolean hasScaledTarget(Dataset data) {
        return data.numeric()
                && data.train().targetWidth() == 1
                && !data.metadata().exposure().estimates().isEmpty();
    }

    /**
     * The positions of each client's examples.
     *
     * @param deal applies the partition to examples that have these classes
     */
    static List<int[]> shares(
            Dataset data, List<Long> hashes, Partition partition, int clients, Function<int[], List<int[]>> deal) {
        Samples train = data.train();
        int classes = !readsClasses(partition)
                ? 1
                : hasScaledTarget(data) ? RANGES : data.classes().size();
        // Clients that draw a fixed number of stand-ins need about as many as there are examples.
        double wanted = partition instanceof SharedExamples
                ? Math.pow(2, Math.rint(2 * Math.log(train.size()) / Math.log(2)) / 2)
                : Math.max(STAND_INS, PER_CLIENT * (double) Math.max(clients, classes));
        int each = (int) Math.ceil(wanted / classes);

        Map<Integer, List<Integer>> followers = IntStream.range(0, train.size())
                .boxed()
                .collect(Collectors.groupingBy(
                        k -> (classes == 1 ? 0 : classOf(data, k)) * each + Math.floorMod(hashes.get(k), each)));
        List<int[]> shares = deal
                .apply(IntStream.range(0, classes * each).map(k -> k / each).toArray())
                .stream()
                .map(share -> IntStream.of(share)
                        .flatMap(k ->
                                followers.getOrDefault(k, List.of()).stream().mapToInt(example -> example))
                        .sorted()
                        .toArray())
                .toList();
        long idle = shares.stream().filter(share -> share.length == 0).count();
        require(
                idle == 0,
                "a private run needs an example for each client, got none for " + idle + " of " + clients
                        + ", since it deals each of the " + train.size()
                        + " by itself; use fewer clients, another seed, or data that name their clients");
        return shares;
    }

    /** The usual ranges of a target follow all examples, so these are the deciles of the normal distribution. */
    private static int classOf(Dataset data, int example) {
        Samples train = data.train();
        if (!hasScaledTarget(data)) return train.labels()[example];
        return (int) Math.min(RANGES - 1, RANGES * Erf.erfc(-train.targets()[example] / Math.sqrt(2)) / 2);
    }
}
