package grapevine.attacks;

import ai.djl.ndarray.NDArray;
import grapevine.core.Attack;
import java.util.random.RandomGenerator;

/**
 * Attackers send the mean of the honest models, but shift its outputs by one class, so that it looks well trained and
 * predicts the wrong classes. Use it with algorithms that exchange only the last layer, such as {@code Bristle}: a
 * row of weights per class, then the biases.
 *
 * @param classes number of classes, >= 2
 */
public record RenamedClasses(int classes) implements Attack {

    public RenamedClasses {
        if (classes < 2)
            throw new IllegalArgumentException("RenamedClasses(classes) needs classes >= 2, got " + classes);
    }

    /** Uses ten classes. */
    public RenamedClasses() {
        this(10);
    }

    @Override
    public NDArray forge(NDArray own, NDArray honest, RandomGenerator random) {
        if (honest.isEmpty() || own.getShape().get(1) % classes != 0) return own;
        NDArray mean = honest.mean(new int[] {0}, true);
        long p = mean.getShape().get(1), weights = p - classes, row = weights / classes;
        NDArray renamed =
                rolled(mean.get(":, 0:" + weights), row).concat(rolled(mean.get(":, " + weights + ":"), 1), 1);
        return own.zerosLike().add(renamed);
    }

    /** The row with its first {@code by} numbers moved to the end. */
    private static NDArray rolled(NDArray row, long by) {
        return row.get(":, " + by + ":").concat(row.get(":, 0:" + by), 1);
    }
}
