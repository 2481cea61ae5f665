package grapevine.base;

import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * The numbers of a {@link SplittableRandom}, with normal ones that do not depend on the version of Java. Newer versions
 * cut a draw from the far tail short, about once in five million draws, and so shift all the numbers after it.
 */
public final class SeededRandom implements RandomGenerator {
    private static final long STEP = 0x9E3779B97F4A7C15L; // what each number adds to the seed of a SplittableRandom
    private static final double TAIL = 3.6360066255009458; // where the ziggurat of Java's normal numbers ends

    private SplittableRandom source;
    private long seed; // from which the rest of the numbers follow

    /** The numbers of {@code new SplittableRandom(seed)}. */
    public SeededRandom(long seed) {
        restart(seed);
    }

    private void restart(long from) {
        seed = from;
        source = new SplittableRandom(from);
    }

    @Override
    public long nextLong() {
        seed += STEP;
        return source.nextLong();
    }

    @Override
    public int nextInt() {
        seed += STEP;
        return source.nextInt();
    }

    /** A draw from the tail is repeated by Marsaglia's method, after the two numbers that have chosen the tail. */
    @Override
    public double nextGaussian() {
        long start = seed;
        double drawn = RandomGenerator.super.nextGaussian();
        if (Math.abs(drawn) <= TAIL) return drawn;
        restart(start);
        nextLong();
        nextLong();
        double beyond;
        do beyond = (1 / TAIL) * nextExponential();
        while (nextExponential() < 0.5 * beyond * beyond);
        return Math.copySign(beyond + TAIL, drawn);
    }

    @Override
    public double nextGaussian(double mean, double deviation) {
        Records.require(deviation >= 0, "nextGaussian(mean, deviation) needs a deviation >= 0, got " + deviation);
        return mean + deviation * nextGaussian();
    }
}
