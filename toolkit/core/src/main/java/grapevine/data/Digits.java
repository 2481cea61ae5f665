package grapevine.data;

import grapevine.core.Engines;
import grapevine.data.internal.synthetic.Canvas;
import grapevine.data.internal.synthetic.Handwriting;
import grapevine.data.io.Memory;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;

/**
 * Synthetic handwritten digits: nothing to download, the same pixels on every machine.
 *
 * <p>Each digit is written in one of a few ways (a 7 with or without a bar, an open or a closed 4), with random tremor,
 * pen width, slant, rotation and size, and sometimes a stray stroke. The image is then blurred and noise is added. The
 * images have the format of {@link Mnist}, (1, 28, 28) in [0, 1], and are about as hard. The classes are balanced:
 * example i shows the digit i mod 10. With the same seed, a smaller set is the beginning of a larger one.
 *
 * @param train the number of training examples, at least 1
 * @param test the number of test examples, at least 1
 * @param seed determines the handwriting
 */
public record Digits(int train, int test, long seed) implements Drawn {

    static final List<String> CLASSES = List.of("0", "1", "2", "3", "4", "5", "6", "7", "8", "9");
    private static final int MOST = 2_000_000; // examples that fit into memory

    /** 8,000 training and 2,000 test examples, seed 0. */
    public Digits() {
        this(8_000, 2_000, 0);
    }

    public Digits {
        Drawn.requireSizes("Digits", train, test, MOST);
    }

    /** The default digits are drawn once and then read from {@link Engines#cache()}, where they take 8 MB. */
    @Override
    public Dataset load() {
        if (!equals(new Digits())) return Drawn.super.load();
        return Memory.recall(List.of(this), new DigitsCache(Engines.cache().resolve("digits"))::load);
    }

    @Override
    public Dataset draw() {
        SplittableRandom writer = new SplittableRandom(seed), examiner = writer.split();
        return dataset(page(train, writer), page(test, examiner));
    }

    static Dataset dataset(float[] train, float[] test) {
        return new Dataset("digits", Idx.SHAPE, CLASSES, labelled(train), labelled(test));
    }

    private static Samples labelled(float[] pixels) {
        int size = pixels.length / (Canvas.SIDE * Canvas.SIDE);
        return new Samples(pixels, IntStream.range(0, size).map(i -> i % 10).toArray());
    }

    private static float[] page(int size, SplittableRandom random) {
        float[] pixels = new float[size * Canvas.SIDE * Canvas.SIDE];
        for (int i = 0; i < size; i++) {
            if (Thread.currentThread().isInterrupted()) throw new CancellationException("interrupted");
            Canvas canvas = new Canvas();
            new Handwriting(random.split()).write(i % 10, canvas);
            canvas.copyTo(pixels, i);
        }
        return pixels;
    }
}
