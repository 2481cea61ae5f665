package grapevine.data;

import grapevine.base.Records;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Synthetic data for linear regression. The model {@code linear} has a convex loss here, so theorems on convex
 * functions can be tested with stochastic gradients.
 *
 * <pre>
 *   b = A x + noise e,    all entries of A, x and e ~ N(0, 1) and independent                (1)
 * </pre>
 *
 * <p>An example is a row of A, with its entry of b as target. Training and test examples share the same x, and there is
 * one test example for every five training examples. No model has an expected rmse below {@code noise}; the zero model has
 * about sqrt(features). For partitions, the classes are ten ranges of the target. With the same seed, a smaller set is
 * the beginning of a larger one.
 *
 * @param examples the number of training examples, at least 1
 * @param features the length of x, at least 1
 * @param noise the standard deviation of the noise, >= 0
 * @param seed determines x and the examples
 */
public record LeastSquares(int examples, int features, double noise, long seed) implements Drawn {

    private static final int TRAINING_PER_TEST = 5;

    /** 1,000 training and 200 test examples of 10 features, noise 0.1, seed 0. */
    public LeastSquares() {
        this(1_000, 10, 0.1, 0);
    }

    public LeastSquares {
        Records.require(examples >= 1, "LeastSquares needs examples >= 1, got " + examples);
        Records.require(features >= 1, "LeastSquares needs features >= 1, got " + features);
        if ((long) examples * features >= 1 << 28)
            throw new IllegalArgumentException(
                    "LeastSquares needs examples x features below 2^28, got " + examples + " x " + features);
        Records.require(
                noise >= 0 && noise < Double.POSITIVE_INFINITY, "LeastSquares needs a finite noise >= 0, got " + noise);
    }

    @Override
    public Dataset draw() {
        SplittableRandom random = new SplittableRandom(seed), other = random.split();
        double[] x = gaussians(random.split());
        int tests = Math.max(1, examples / TRAINING_PER_TEST);
        return Dataset.numeric("least squares", List.of(features), rows(examples, x, random), rows(tests, x, other));
    }

    private double[] gaussians(SplittableRandom random) {
        double[] row = new double[features];
        for (int c = 0; c < features; c++) row[c] = random.nextGaussian();
        return row;
    }

    private Samples rows(int size, double[] x, SplittableRandom random) {
        float[] rows = new float[size * features], targets = new float[size];
        for (int i = 0; i < size; i++) {
            double[] a = gaussians(random);
            double sum = noise * random.nextGaussian();
            for (int c = 0; c < features; c++) {
                sum += a[c] * x[c];
                rows[i * features + c] = (float) a[c];
            }
            targets[i] = (float) sum; // (1)
        }
        return Samples.numeric(rows, targets, size);
    }
}
