package grapevine.data;

import grapevine.data.sampling.Pools;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Every client's examples are a random sample of all, so clients differ only by chance.
 *
 * <p>Theory and most first experiments start from this case. Clients with few examples still differ visibly; for
 * systematic differences use {@link Dirichlet}.
 */
public record Iid() implements Partition {

    @Override
    public List<int[]> split(int[] labels, int[] sizes, RandomGenerator random) {
        Pools.check("Iid()", labels, sizes);
        int[] order = Pools.order(labels.length, random);
        List<int[]> clients = new ArrayList<>();
        int from = 0;
        for (int size : sizes) clients.add(Arrays.copyOfRange(order, from, from += size));
        return clients;
    }
}
