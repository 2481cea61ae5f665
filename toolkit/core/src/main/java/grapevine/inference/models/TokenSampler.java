package grapevine.inference.models;

import java.util.SplittableRandom;
import java.util.function.ToIntFunction;

/** Draws a token with probability softmax(logits / temperature); at temperature 0, the likeliest. */
public final class TokenSampler implements ToIntFunction<float[]> {
    private final double temperature;
    private final SplittableRandom random;

    /** Equal seeds draw equal tokens from equal logits. */
    public TokenSampler(double temperature, long seed) {
        this.temperature = temperature;
        random = new SplittableRandom(seed);
    }

    /** The largest logit after adding Gumbel noise has exactly this distribution. */
    @Override
    public int applyAsInt(float[] logits) {
        int best = 0;
        double largest = Double.NEGATIVE_INFINITY;
        for (int token = 0; token < logits.length; token++) {
            double value = logits[token] - (temperature == 0 ? 0 : temperature * Math.log(random.nextExponential()));
            if (value > largest) {
                largest = value;
                best = token;
            }
        }
        return best;
    }
}
