package grapevine.data;

import grapevine.base.Records;
import grapevine.data.sampling.Pools;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Clients form groups that share no class; within a group, their data are iid. It is the usual test of clustered federated
 * learning.
 *
 * <p>Client i of n is in group floor(i groups / n), and class c of C in group floor(c groups / C): three groups have the
 * digits 0 to 3, 4 to 6 and 7 to 9. If a group has too few examples, all its clients get fewer than their sizes, in
 * proportion.
 *
 * <pre>{@code Experiment.complete(15).partition(new ClassGroups(3))}</pre>
 *
 * @param groups the number of groups, from 1 to the number of clients and of classes
 */
public record ClassGroups(int groups) implements Partition {
    private static final String CALL = "ClassGroups(groups)";

    public ClassGroups {
        Records.require(groups >= 1, CALL + " needs groups >= 1, got " + groups);
    }

    @Override
    public List<int[]> split(int[] labels, int[] sizes, RandomGenerator random) {
        Pools.check(CALL, labels, sizes);
        int classes = Pools.classes(labels);
        Records.require(
                groups <= Math.min(classes, sizes.length),
                CALL + " needs no more groups than the " + sizes.length + " clients and the " + classes
                        + " classes, got " + groups);
        int[] shuffled = Pools.order(labels.length, random);
        List<int[]> shares = new ArrayList<>();
        for (int g = 0; g < groups; g++) {
            int group = g;
            int[] pool = Arrays.stream(shuffled)
                    .filter(e -> group(labels[e], classes) == group)
                    .toArray();
            int[] wanted = IntStream.range(0, sizes.length)
                    .filter(i -> group(i, sizes.length) == group)
                    .map(i -> sizes[i])
                    .toArray();
            shares.addAll(deal(pool, wanted));
        }
        return shares;
    }

    private int group(int member, int members) {
        return (int) ((long) member * groups / members);
    }

    /** One example for each client, and the rest in proportion to what each still wants. */
    private static List<int[]> deal(int[] pool, int[] sizes) {
        Records.require(
                pool.length >= sizes.length,
                CALL + " needs an example for each of a group's " + sizes.length + " clients, got " + pool.length);
        long wanted = Arrays.stream(sizes).sum() - (long) sizes.length, left = pool.length - (long) sizes.length;
        List<int[]> shares = new ArrayList<>();
        int from = 0;
        for (int size : sizes) {
            int count = wanted <= left ? size : 1 + (int) ((size - 1) * left / wanted);
            shares.add(Arrays.copyOfRange(pool, from, from + count));
            from += count;
        }
        return shares;
    }
}
