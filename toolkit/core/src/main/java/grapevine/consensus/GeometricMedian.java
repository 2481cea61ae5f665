package grapevine.consensus;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import grapevine.core.Consensus;
import grapevine.core.Promise;
import grapevine.core.traits.IgnoresRowOrder;
import java.util.Set;

/**
 * The geometric median: the point with the smallest sum of distances to all rows, which no minority can move far.
 *
 * <pre>
 *   a_bar = argmin_z sum_j ||a_j - z||                                           (1)
 *   z &lt;- sum_j a_j / ||a_j - z||  /  sum_j 1 / ||a_j - z||                       (2)
 * </pre>
 *
 * <p>(2) is Weiszfeld's iteration, which stalls on or near a row. So it starts one smoothed step away from the {@link
 * CoordinateMedian}, a step in which the nearer half of the rows have equal weight. Unlike that median, the result does
 * not depend on the choice of axes. It ignores the mixing weights. The distance is taken over all parts of a message
 * together.
 *
 * <p>Pillutla, Kakade, Harchaoui, <a href="https://arxiv.org/abs/1912.13445">Robust Aggregation for Federated
 * Learning</a>, IEEE Transactions on Signal Processing 70, 2022 (RFA). Differs: the paper starts (2) at the mean.
 *
 * @param iterations number of iterations of (2), >= 1
 */
public record GeometricMedian(int iterations) implements Consensus, IgnoresRowOrder {
    private static final double NEAREST = 1e-12; // smallest squared distance in (2), avoids division by zero

    public GeometricMedian {
        if (iterations < 1)
            throw new IllegalArgumentException("GeometricMedian(iterations) needs iterations >= 1, got " + iterations);
    }

    /** Uses 8 iterations. */
    public GeometricMedian() {
        this(8);
    }

    /** Rejects two rows, since neither can outvote the other. */
    @Override
    public void check(int rows) {
        Near.check("GeometricMedian(" + iterations + ")", rows, 2);
    }

    @Override
    public Set<Promise> promises() {
        return Set.of(Promise.MERGES_MODELS, Promise.CONSENSUS_STAYS, Promise.WITHIN_RANGE, Promise.OWN_LIKE_OTHERS);
    }

    @Override
    public int toleratedAttackers(int rows) {
        return (rows - 1) / 2;
    }

    @Override
    public boolean usesWeights() {
        return false;
    }

    @Override
    public NDList merge(NDList parts, NDArray weights) {
        NDList z = new CoordinateMedian().merge(parts, weights);
        long middle = (weights.getShape().get(1) - 1) / 2;
        for (int k = 0; k <= iterations; k++) {
            NDArray squares = weights.zerosLike();
            for (int part = 0; part < parts.size(); part++)
                squares = squares.add(
                        Near.squaredDistances(parts.get(part), z.get(part).expandDims(1)));
            NDArray known = squares.lt(Float.MAX_VALUE),
                    distances = Near.finite(squares).maximum(NEAREST).sqrt();
            if (k == 0) distances = distances.maximum(distances.sort(1).get(":, " + middle + ":" + (middle + 1)));
            NDArray inverse = NDArrays.where(known, distances.pow(-1), distances.zerosLike());
            NDArray shares = inverse.div(inverse.sum(new int[] {1}, true));
            z = new NDList(parts.stream()
                    .map(part -> Near.weightedSum(part, known, shares)) // (2)
                    .toList());
        }
        return z;
    }
}
