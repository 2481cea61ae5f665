package grapevine.studies.internal.experts;

import grapevine.base.SeededRandom;
import grapevine.studies.internal.DoubleVectors;
import grapevine.tasks.models.Routing;
import java.util.Arrays;
import java.util.stream.DoubleStream;

/** Made-up affinities of tokens to experts, of which some are popular with most tokens. */
public final class RandomAffinities {
    private static final double ROOM = 1.25; // capacity of an expert, relative to the mean load

    private final SeededRandom random;
    private final double[] popularity;

    /** Draws how popular each expert is. */
    public RandomAffinities(int experts, long seed) {
        random = new SeededRandom(seed);
        popularity = DoubleStream.generate(random::nextGaussian).limit(experts).toArray();
    }

    /** The affinities of new tokens, from a softmax, one token after the other. */
    public float[] tokens(int count) {
        float[] gamma = new float[count * popularity.length];
        for (int i = 0; i < count; i++) {
            double[] likes = DoubleVectors.softmax(Arrays.stream(popularity)
                    .map(p -> p + random.nextGaussian())
                    .toArray());
            for (int k = 0; k < likes.length; k++) gamma[i * likes.length + k] = (float) likes[k];
        }
        return gamma;
    }

    /** The affinity that experts serve if they take the first tokens that arrive, relative to that of all favourites. */
    public static double served(float[] tokens, float[] biases, int chosen) {
        int experts = biases.length;
        int[] routes = Routing.choose(tokens, biases, chosen);
        int[] unbiased = Routing.choose(tokens, new float[experts], chosen);
        double[] room = new double[experts];
        Arrays.fill(room, ROOM * routes.length / experts);
        double served = 0, favourites = 0;
        for (int slot = 0; slot < routes.length; slot++) {
            if (--room[routes[slot]] >= 0) served += tokens[slot / chosen * experts + routes[slot]];
            favourites += tokens[slot / chosen * experts + unbiased[slot]];
        }
        return served / favourites;
    }
}
