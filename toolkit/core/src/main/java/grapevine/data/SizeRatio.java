package grapevine.data;

import grapevine.base.Records;
import grapevine.data.sampling.Pools;
import java.util.Arrays;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Client sizes that fall geometrically from the largest to the smallest, in random order.
 *
 * <pre>
 *   N_i ~ beta^(i / (n - 1)),   i = 0 .. n-1                                     (1)
 * </pre>
 *
 * <p>The "imbalance factor" of long-tailed data, for clients instead of classes: Cui, Jia, Lin, Song, Belongie, <a
 * href="https://arxiv.org/abs/1901.05555">Class-Balanced Loss Based on Effective Number of Samples</a>, CVPR 2019. For
 * sizes drawn at random see {@link DirichletSizes}.
 *
 * @param beta the size of the smallest client over that of the largest, in (0, 1]; 1: all are equal
 */
public record SizeRatio(double beta) implements Imbalance {

    public SizeRatio {
        Records.require(
                beta > 0 && beta <= 1,
                "imbalance(beta) needs 0 < beta <= 1, the smallest client's size over the" + " largest's, got " + beta
                        + "; imbalance(new DirichletSizes(beta)) takes any beta > 0");
    }

    @Override
    public double[] shares(int clients, RandomGenerator random) {
        double[] sizes = IntStream.of(Pools.order(clients, random))
                .mapToDouble(i -> Math.pow(beta, i / Math.max(1.0, clients - 1))) // (1)
                .toArray();
        double sum = Arrays.stream(sizes).sum();
        return Arrays.stream(sizes).map(size -> size / sum).toArray();
    }
}
