package grapevine.data.internal.sampling;

import java.nio.FloatBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/** Draws the examples that are held out of training. Copies of an example stay together. */
public final class HoldOut {
    private static final int ONE_IN = 5, COPIES_TOGETHER = 3;

    private HoldOut() {}

    /**
     * The positions of at most {@code held} examples, and those of the others.
     *
     * @param features example by example, {@code width} numbers each
     */
    public static List<int[]> positions(float[] features, int width, int size, int held, long seed) {
        return Copies.together(
                Pools.order(size, new SplittableRandom(seed)), held, i -> FloatBuffer.wrap(features, i * width, width)
                        .slice());
    }

    /**
     * The positions of about a fifth of the examples, and those of the others; either may be empty. Adding or removing an
     * example adds or removes just that example on one side, since each is drawn from its own features and the seed.
     *
     * <p>Only the first few copies of an example stay together. Each further one is drawn by its number, so that a table
     * with few distinct rows trains on all of them. Copies are interchangeable, so it does not matter which is removed.
     *
     * @param label the class or the target at a position
     */
    public static List<int[]> byContent(float[] features, int width, IntToDoubleFunction label, long seed) {
        record Example(long hash, double label) {}
        Map<Example, Integer> copies = new HashMap<>();
        IntStream.Builder held = IntStream.builder(), others = IntStream.builder();
        for (int i = 0; i < features.length / width; i++) {
            long hash = hash(features, width, i, seed);
            int copy = copies.merge(new Example(hash, label.applyAsDouble(i)), 1, Integer::sum);
            long drawn = mix(hash + Math.max(copy, COPIES_TOGETHER));
            (Math.floorMod(drawn, ONE_IN) == 0 ? held : others).add(i);
        }
        return List.of(held.build().toArray(), others.build().toArray());
    }

    /** A hash of one example's features, long enough to tell it from all others. */
    public static long hash(float[] features, int width, int example, long seed) {
        long hash = mix(seed);
        for (int k = 0; k < width; k++) hash = mix(hash + Float.floatToIntBits(features[example * width + k]));
        return hash;
    }

    private static long mix(long value) {
        return new SplittableRandom(value).nextLong();
    }
}
