package grapevine.data;

import grapevine.base.ArrayMath;
import java.util.random.RandomGenerator;

/**
 * Client sizes drawn from a symmetric Dirichlet distribution, as in studies of quantity skew.
 *
 * <p>The split "q ~ Dir(beta)" of Li, Diao, Chen, He: Federated Learning on Non-IID Data Silos: An Experimental Study,
 * ICDE 2022, <a href="https://arxiv.org/abs/2102.02079">arXiv:2102.02079</a>. For a given ratio of sizes see
 * {@link SizeRatio}.
 *
 * @param beta the concentration, &gt; 0: 0.5 gives a few large and many small clients, 100 hardly any difference
 */
public record DirichletSizes(double beta) implements Imbalance {

    public DirichletSizes {
        if (!(beta > 0) || beta == Double.POSITIVE_INFINITY)
            throw new IllegalArgumentException("DirichletSizes(beta) needs a finite beta > 0, got " + beta
                    + "; the smaller beta, the more the sizes differ (0.5: strongly, 100: hardly)");
    }

    @Override
    public double[] shares(int clients, RandomGenerator random) {
        return ArrayMath.softmax(Dirichlet.logs(beta, clients, random));
    }
}
