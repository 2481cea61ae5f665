package grapevine.attacks;

import ai.djl.ndarray.NDArray;
import grapevine.core.Attack;
import grapevine.core.arrays.ColumnBlocks;
import java.util.random.RandomGenerator;

/**
 * A little is enough: all attackers send the honest mean, shifted by a few standard deviations, which is too little to
 * be noticed.
 *
 * <pre>
 *   a'_i = mean_j a_j - z std_j a_j,    coordinate by coordinate, over the honest j    (1)
 * </pre>
 *
 * <p>The attack hides in the spread of the honest clients, which comes from the noise of mini-batches and from
 * different data. The momentum of {@link grapevine.algorithms.Monna} removes the former.
 *
 * <p>Baruch, Baruch, Goldberg, <a href="https://arxiv.org/abs/1902.06156">A Little Is Enough: Circumventing Defenses
 * for Distributed Learning</a>, NeurIPS 2019 (ALIE).
 *
 * @param z number of standard deviations, > 0
 */
public record ALittleIsEnough(double z) implements Attack {

    public ALittleIsEnough {
        if (!(z > 0 && Double.isFinite(z)))
            throw new IllegalArgumentException("ALittleIsEnough(z) needs a finite z > 0, got " + z);
    }

    /** Uses z = 1. */
    public ALittleIsEnough() {
        this(1);
    }

    @Override
    public NDArray forge(NDArray own, NDArray honest, RandomGenerator random) {
        if (honest.isEmpty()) return own;
        return own.zerosLike().add(ColumnBlocks.map(honest, this::shiftedMean));
    }

    private NDArray shiftedMean(NDArray honest) {
        NDArray mean = honest.mean(new int[] {0}, true);
        NDArray deviation = honest.sub(mean).square().mean(new int[] {0}, true).sqrt();
        return mean.sub(deviation.mul(z)); // (1)
    }
}
