package grapevine.privacy.internal.aggregation;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.types.Shape;
import grapevine.base.SeededRandom;
import grapevine.core.Consensus;
import grapevine.core.arrays.RowBuffers;
import grapevine.privacy.accounting.DrawsNoise;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The mean, with equal weights, of the updates that arrived, each clipped, and with Gaussian noise added to their sum. It
 * clips on arrival, so that compression cannot make an update longer.
 */
public final class NoisyClippedMean implements Consensus, DrawsNoise {
    private static final int[] SENDERS = {1}, COLUMNS = {2};
    private final double clip, noiseMultiplier;
    private final Supplier<RandomGenerator> noise;

    /**
     * The exchange replaces the seed of the noise by one of its own.
     *
     * @param noiseMultiplier the standard deviation of the noise, in units of {@code clip}
     */
    public NoisyClippedMean(double clip, double noiseMultiplier, long seed) {
        this(clip, noiseMultiplier, () -> new SeededRandom(seed));
    }

    private NoisyClippedMean(double clip, double noiseMultiplier, Supplier<RandomGenerator> noise) {
        this.clip = clip;
        this.noiseMultiplier = noiseMultiplier;
        this.noise = noise;
    }

    @Override
    public Consensus drawingFrom(Supplier<RandomGenerator> stream) {
        return new NoisyClippedMean(clip, noiseMultiplier, stream);
    }

    @Override
    public Consensus seeded(long exchange) {
        return new NoisyClippedMean(clip, noiseMultiplier, exchange);
    }

    @Override
    public boolean usesWeights() {
        return false;
    }

    @Override
    public NDList merge(NDList parts, NDArray weights) {
        NDArray updates = parts.singletonOrThrow(), arrived = weights.sign();
        NDArray norms = updates.square().sum(COLUMNS, true).sqrt();
        NDArray sum = updates.mul(arrived.mul(clip).div(norms.maximum(clip))).sum(SENDERS);
        NDArray z =
                RowBuffers.gaussian(sum.getManager(), new Shape(1, sum.size(1)), sum.getDataType(), row -> noise.get());
        return new NDList(sum.add(z.mul(noiseMultiplier * clip)).div(arrived.sum(SENDERS)));
    }
}
