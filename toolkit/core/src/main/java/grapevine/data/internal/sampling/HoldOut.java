package grapevine.data.internal.sampling;

import java.nio.FloatBuffer;
import java.util.List;
import java.util.SplittableRandom;

/** Draws the examples that are held out of training. Copies of an example stay together. */
public final class HoldOut {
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
}
