package grapevine.data;

import grapevine.base.Records;
import grapevine.data.sampling.Deal;
import grapevine.data.sampling.Pools;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Every client has examples of k classes only, about equally many of each.
 *
 * <p>Classes with more examples go to more clients. The clients then take examples in turn, and switch among their
 * classes if one is used up. If its k classes have too few examples, a client gets fewer than its size; 4 clients with
 * 2 of 10 classes each leave 2 classes unused. For label skew of any strength use {@link Dirichlet}.
 *
 * <p>The split "#C = k" of Li, Diao, Chen, He: Federated Learning on Non-IID Data Silos: An Experimental Study, ICDE
 * 2022, <a href="https://arxiv.org/abs/2102.02079">arXiv:2102.02079</a>; here, client sizes are given.
 *
 * @param k the number of classes of each client, from 1 to the number of classes
 */
public record ClassesPerClient(int k) implements Partition {

    private static final int ATTEMPTS = 20;

    public ClassesPerClient {
        Records.require(
                k >= 1, "ClassesPerClient(k) needs k >= 1, got " + k + "; the smaller k, the more the clients differ");
    }

    @Override
    public List<int[]> split(int[] labels, int[] sizes, RandomGenerator random) {
        Pools.check("ClassesPerClient(k)", labels, sizes);
        int classes = (int) Arrays.stream(labels).distinct().count();
        Records.require(
                k <= classes,
                "ClassesPerClient(k) needs k <= the " + classes + " classes, got " + k
                        + "; for clients with all classes use partition(new Iid())");
        Pools pools = new Pools(labels, random);
        Deal best = null;
        for (int attempt = 0; attempt < ATTEMPTS && (best == null || best.missing() > 0); attempt++) {
            Deal deal = new Deal(pools, Pools.classes(labels), sizes, k, random);
            if (best == null || deal.missing() < best.missing()) best = deal;
        }
        return best.take(pools);
    }
}
