package grapevine.data;

import grapevine.data.sampling.Pools;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.apache.commons.rng.UniformRandomProvider;
import org.apache.commons.rng.sampling.distribution.AhrensDieterMarsagliaTsangGammaSampler;

/**
 * Label skew whose strength is set by one number: each class is divided among the clients in random proportions, but
 * all clients get equally many examples unless you add an imbalance.
 *
 * <pre>
 *   p_c ~ Dir(alpha, ..., alpha)        how much of class c each client gets        (1)
 *   i ~ p_ci r_i                        the client of each of its examples,         (2)
 *                                       r_i: how many examples client i still needs
 * </pre>
 *
 * <p>With many clients, the class proportions of each client are also close to Dir(alpha): at alpha = 0.01, a client
 * has one or two classes. With few clients of equal size, that is impossible: 8 clients must share 10 classes, 1.25
 * each. Client sizes are given, so label skew and {@link Imbalance} are two separate choices.
 *
 * <p>Yurochkin et al., <a href="https://arxiv.org/abs/1905.12022">Bayesian Nonparametric Federated Learning of Neural
 * Networks</a>, ICML 2019, whose code also fills no client above the average. Differs: there, a client may end up above
 * or below it.
 *
 * @param alpha the concentration, &gt; 0: 0.1 skews strongly, 1 visibly, 100 hardly
 */
public record Dirichlet(double alpha) implements Partition {

    private static final double LEAST = 1e-300; // below, logarithms of shares overflow

    public Dirichlet {
        if (!(alpha > 0) || alpha == Double.POSITIVE_INFINITY)
            throw new IllegalArgumentException("dirichlet(alpha) needs alpha > 0, got " + alpha
                    + (alpha > 0
                            ? "; for clients that do not differ use partition(new Iid())"
                            : "; the smaller alpha, the more the clients differ (0.1: strongly, 100: hardly)"));
    }

    @Override
    public List<int[]> split(int[] labels, int[] sizes, RandomGenerator random) {
        Pools.check("dirichlet(alpha)", labels, sizes);
        int[] dealt = Arrays.copyOf(
                Pools.order(labels.length, random), Arrays.stream(sizes).sum());
        List<int[]> clients = new ArrayList<>();
        for (int size : sizes) clients.add(new int[size]);
        int[] room = sizes.clone();
        for (int c : Pools.order(Pools.classes(labels), random)) {
            ClientLottery lottery = new ClientLottery(logs(alpha, sizes.length, random), room); // (1)
            for (int example : dealt) {
                if (labels[example] != c) continue;
                int i = lottery.draw(random.nextDouble()); // (2)
                clients.get(i)[room[i]] = example;
            }
        }
        return clients;
    }

    /** Logarithms of Gamma(alpha, 1) draws, whose proportions are Dir(alpha); the shares may underflow a double. */
    static double[] logs(double alpha, int categories, RandomGenerator random) {
        UniformRandomProvider uniform = random::nextLong;
        double shape = Math.max(LEAST, alpha);
        var gamma = AhrensDieterMarsagliaTsangGammaSampler.of(uniform, shape + 1, 1);
        return IntStream.range(0, categories) // Gamma(alpha) = Gamma(alpha + 1) u^(1 / alpha)
                .mapToDouble(i -> Math.log(gamma.sample()) + Math.log(1 - random.nextDouble()) / shape)
                .toArray();
    }
}
