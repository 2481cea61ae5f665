package grapevine.algorithms.internal;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import grapevine.core.RandomStreams;
import grapevine.core.arrays.RowBuffers;
import java.util.Arrays;
import java.util.random.RandomGenerator;

/**
 * Gaussian directions that anyone can draw again from a seed, so that nobody has to keep them.
 *
 * @param atOnce how many of their numbers a sum holds at a time, unless a single direction has more
 */
public record SharedDirections(long seed, int atOnce) {

    /** Holds up to 64 MB in single precision. Another limit would change the rounding of the sums that exceed it. */
    public SharedDirections(long seed) {
        this(seed, 1 << 24);
    }

    /** Gives the numbers of a client's directions in round t, one direction after the other. */
    public RandomGenerator of(int t, int client) {
        return new RandomStreams(seed).of("directions", t, client);
    }

    /** sum_s weights[s] z_s over a client's directions in round t, shape (1, d), with the type and manager of X. */
    public NDArray sum(int t, int client, double[] weights, NDArray X) {
        RandomGenerator random = of(t, client);
        long d = X.size(1);
        int group = (int) Math.max(1, atOnce / d);
        NDArray sum = null;
        for (int from = 0; from < weights.length; from += group)
            try (NDManager scratch = X.getManager().newSubManager()) {
                double[] some = Arrays.copyOfRange(weights, from, Math.min(weights.length, from + group));
                NDArray Z = RowBuffers.gaussian(scratch, new Shape(1, some.length * d), X.getDataType(), row -> random);
                NDArray part = RowBuffers.array(scratch, new double[][] {some}, X.getDataType())
                        .matMul(Z.reshape(some.length, d));
                sum = sum == null ? part : sum.addi(part);
                sum.attach(X.getManager());
            }
        return sum;
    }
}
