package grapevine.core;

import grapevine.base.SeededRandom;
import java.util.Map;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * Independent streams of random numbers, one for each purpose: changing the batches, say, leaves the data, the initial
 * models and the graph as they were, so two runs differ in nothing else.
 *
 * @param seed the experiment's seed
 * @param secret the streams that do not follow from the seed, by their purpose; each is a function of the path
 */
public record RandomStreams(long seed, Map<String, Function<long[], RandomGenerator>> secret) {

    /** Streams that all follow from the seed. */
    public RandomStreams(long seed) {
        this(seed, Map.of());
    }

    /** The stream for a purpose, from its beginning. */
    public RandomGenerator of(String purpose, long... path) {
        if (secret.containsKey(purpose)) return secret.get(purpose).apply(path);
        long mixed = scramble(seed ^ scramble(purpose.hashCode()));
        for (long part : path) mixed = scramble(mixed + 0x9E3779B97F4A7C15L * (part + 1));
        return new SeededRandom(mixed);
    }

    @Override
    public String toString() {
        return "RandomStreams[seed=" + seed + "]";
    }

    /** The finaliser of SplitMix64 (Steele, Lea, Flood, OOPSLA 2014), a bijection that mixes all bits. */
    private static long scramble(long z) {
        z = (z ^ (z >>> 30)) * 0xBF58476D1CE4E5B9L;
        z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
        return z ^ (z >>> 31);
    }
}
