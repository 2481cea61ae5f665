package grapevine.data;

import grapevine.base.Records;
import grapevine.data.sampling.Pools;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * The examples are sorted by class and cut into shards, and every client gets a few of them at random.
 *
 * <p>With two shards per client, most clients have two of ten classes: the "pathological" split of federated averaging.
 * A shard may contain the end of one class and the beginning of the next; for exactly k classes use
 * {@link ClassesPerClient}, for label skew of any strength {@link Dirichlet}.
 *
 * <p>If client sizes differ ({@link Imbalance}), so do the lengths of their shards; a client with fewer examples than
 * shards has as many shards of one example.
 *
 * <p>McMahan, Moore, Ramage, Hampson, Agüera y Arcas: Communication-Efficient Learning of Deep Networks from
 * Decentralized Data, AISTATS 2017, section 3, <a href="https://arxiv.org/abs/1602.05629">arXiv:1602.05629</a>.
 *
 * @param perClient the number of shards of each client, &gt;= 1 (2 in the paper)
 */
public record Shards(int perClient) implements Partition {

    public Shards {
        Records.require(
                perClient >= 1,
                "shards(perClient) needs perClient >= 1, got " + perClient
                        + "; the fewer shards, the more the clients differ");
    }

    @Override
    public List<int[]> split(int[] labels, int[] sizes, RandomGenerator random) {
        Pools.check("shards(perClient)", labels, sizes);
        checkLongEnough(sizes);
        int[] sorted = Arrays.stream(Pools.order(labels.length, random))
                .limit(Arrays.stream(sizes).sum())
                .boxed()
                .sorted(Comparator.comparing(i -> labels[i]))
                .mapToInt(i -> i)
                .toArray();
        List<int[]> clients =
                new ArrayList<>(Arrays.stream(sizes).mapToObj(int[]::new).toList());
        int next = 0;
        for (int shard : Pools.order(sizes.length * perClient, random)) {
            int i = shard / perClient, s = shard % perClient; // shard s of client i
            int from = (int) ((long) sizes[i] * s / perClient), to = (int) ((long) sizes[i] * (s + 1) / perClient);
            System.arraycopy(sorted, next, clients.get(i), from, to - from);
            next += to - from;
        }
        return clients;
    }

    private void checkLongEnough(int[] sizes) {
        int most = Arrays.stream(sizes).max().orElseThrow();
        Records.require(
                most >= perClient,
                "shards(perClient) needs an example for each of a client's shards, got " + perClient + " shards for "
                        + most + " examples; use shards(" + most + ") or fewer clients");
    }
}
