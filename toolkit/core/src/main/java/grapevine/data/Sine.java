package grapevine.data;

import grapevine.base.Records;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Predicts one number from another: a period of the sine, with noise. The smallest task that a linear model cannot
 * solve; synthetic, and the same on every machine.
 *
 * <pre>
 *   x uniform on [-pi, pi),    y = sin x + noise e,    e ~ N(0, 1)                          (1)
 * </pre>
 *
 * <p>Test examples follow (1) too, so no model can expect an rmse below {@code noise} on them. With the same seed, a
 * smaller set is the beginning of a larger one. For partitions, the classes are ten ranges of y.
 *
 * <p>This is the toy problem of the paper on nonlinear gossiping: 6,400 points, e of N(0, 0.1), where 0.1 is read as
 * the standard deviation; the paper does not give the distribution of x. With its network, {@code mlp(64, 64)}, gossip
 * SGD remained stable with a learning rate of 0.01, and diverged with 0.03.
 *
 * @param train the number of training examples, at least 1
 * @param test the number of test examples, at least 1
 * @param noise the standard deviation of the noise, >= 0
 * @param seed determines the points
 */
public record Sine(int train, int test, double noise, long seed) implements Drawn {

    private static final int MOST = 10_000_000; // examples that fit into memory

    /** 6,400 training and 1,600 test examples, noise 0.1, seed 0. */
    public Sine() {
        this(6_400, 1_600, 0.1, 0);
    }

    public Sine {
        Drawn.requireSizes("Sine", train, test, MOST);
        Records.require(noise >= 0 && noise < Double.POSITIVE_INFINITY, "Sine needs a finite noise >= 0, got " + noise);
    }

    @Override
    public Dataset draw() {
        SplittableRandom random = new SplittableRandom(seed), other = random.split();
        return Dataset.numeric("sine", List.of(1), points(train, random), points(test, other));
    }

    private Samples points(int size, SplittableRandom random) {
        float[] features = new float[size], targets = new float[size];
        for (int i = 0; i < size; i++) {
            double x = Math.PI * (2 * random.nextDouble() - 1);
            features[i] = (float) x;
            targets[i] = (float) (StrictMath.sin(x) + noise * random.nextGaussian()); // (1)
        }
        return Samples.numeric(features, targets, size);
    }
}
