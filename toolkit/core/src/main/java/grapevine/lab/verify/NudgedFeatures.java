package grapevine.lab.verify;

import grapevine.data.Dataset;
import grapevine.data.Samples;
import java.util.SplittableRandom;

/**
 * The training features of a pretrained model, as another processor might have rounded them. They are sums of many
 * terms, so a small value is off by as much as a large one. Zeros stay, and copies of an example remain copies.
 */
public final class NudgedFeatures {
    /** Of a column's root mean square. ResNet-18's features of CIFAR-100 differ by about this between AVX2 and AVX-512. */
    private static final double NOISE = 3e-6;

    private NudgedFeatures() {}

    /** The data with the noise of this seed. */
    public static Dataset of(Dataset all, int seed) {
        Samples train = all.train();
        float[] features = train.features().clone();
        int width = train.width();
        double[] meanSquares = new double[width];
        for (int k = 0; k < features.length; k++)
            meanSquares[k % width] += (double) features[k] * features[k] / train.size();
        for (int k = 0; k < features.length; k++)
            if (features[k] != 0)
                features[k] += (float) (NOISE * Math.sqrt(meanSquares[k % width]) * gaussian(features[k], seed));
        return all.with(
                new Samples(features, train.labels(), train.masks(), train.targets(), train.subjects()), all.test());
    }

    private static double gaussian(float feature, int seed) {
        return new SplittableRandom(((long) seed << 32) + Float.floatToIntBits(feature)).nextGaussian();
    }
}
