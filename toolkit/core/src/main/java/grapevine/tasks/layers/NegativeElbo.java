package grapevine.tasks.layers;

import grapevine.core.RandomStreams;
import grapevine.data.Samples;
import java.util.random.RandomGenerator;

/**
 * The loss of a {@link VaeLayer}: the Bernoulli reconstruction error of the pixels, plus the divergence of N(m, exp(v))
 * from N(0, I). Its scores are their sum and each of them.
 */
public record NegativeElbo(int latent) implements Objective {
    private static final int FACTORS = 512; // between 1 and 2, whose product is still a double

    @Override
    public int scores() {
        return 4;
    }

    @Override
    public void score(float[] outputs, Samples samples, int position, double[] sums) {
        int pixels = samples.width();
        double reconstruction = 0, divergence = 0;
        for (int from = 0; from < pixels; from += FACTORS) {
            double product = 1; // one logarithm serves many pixels
            for (int k = from; k < Math.min(pixels, from + FACTORS); k++) {
                double s = outputs[k];
                reconstruction += Math.max(s, 0) - s * samples.features()[position * pixels + k];
                product *= 1 + Math.exp(-Math.abs(s));
            }
            reconstruction += Math.log(product);
        }
        for (int k = pixels; k < pixels + latent; k++) {
            double m = outputs[k], v = outputs[k + latent];
            divergence += (m * m + Math.exp(v) - v - 1) / 2;
        }
        sums[0] += reconstruction + divergence;
        sums[1] += reconstruction;
        sums[2] += divergence;
        sums[3] += reconstruction + divergence;
    }

    @Override
    public void derivatives(float[] outputs, Samples samples, int position, float factor) {
        int pixels = samples.width();
        for (int k = 0; k < pixels; k++)
            outputs[k] = (1 / (1 + (float) Math.exp(-outputs[k])) - samples.features()[position * pixels + k]) * factor;
        for (int k = pixels; k < pixels + latent; k++) {
            outputs[k] *= factor;
            outputs[k + latent] = (float) Math.expm1(outputs[k + latent]) / 2 * factor;
        }
    }

    @Override
    public float[] noise(Examples examples) {
        RandomGenerator random = new RandomStreams(examples.seed()).of("noise");
        float[] noise = new float[examples.positions().length * latent];
        for (int k = 0; k < noise.length; k++) noise[k] = (float) random.nextGaussian();
        return noise;
    }
}
