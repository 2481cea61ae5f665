package grapevine.data;

import grapevine.base.Records;
import grapevine.data.internal.synthetic.Endoscope;
import grapevine.data.sampling.Bins;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CancellationException;

/**
 * Synthetic colonoscopy images with masks of the polyps: nothing to download, the same pixels on every machine. They
 * can replace {@link KvasirSeg} in experiments, but say nothing about patients.
 *
 * <p>The images show pink tissue with folds, inflamed spots, reflections and dark corners, and one polyp, sometimes
 * two. Polyps are smooth, lit from one side and almost of the color of the tissue, so they are recognised by shape and
 * shading, not by the color of a pixel. Example i has a polyp of size class i mod 3, and larger ones tend to be redder,
 * so clients with different classes see different polyps. The label is the size class of the mask: small if it covers less
 * than 6 % of the image, large from 13 %. Images are (3, side, side) in [0, 1]. The scenes are the same for every side. With the
 * same seed, a smaller set is the beginning of a larger one.
 *
 * @param train the number of training examples, at least 1
 * @param test the number of test examples, at least 1
 * @param side the height and width of the images, from 16 to 512
 * @param seed determines the scenes
 */
public record Polyps(int train, int test, int side, long seed) implements Drawn {

    private static final Bins SIZES = new Bins(0.06, 0.13);

    /** 800 training and 100 test examples of 32 x 32 pixels, seed 0. */
    public Polyps() {
        this(800, 100, 32, 0);
    }

    public Polyps {
        Records.require(side >= 16 && side <= 512, "Polyps needs a side from 16 to 512, got " + side);
        Drawn.requireSizes("Polyps", train, test, Integer.MAX_VALUE / (3 * side * side));
    }

    @Override
    public Dataset draw() {
        SplittableRandom patients = new SplittableRandom(seed), others = patients.split();
        Samples training = album(train, patients), testing = album(test, others);
        return new Dataset("polyps", List.of(3, side, side), Bins.SIZES, training, testing);
    }

    private Samples album(int size, SplittableRandom random) {
        float[] pixels = new float[Math.multiplyExact(3 * side * side, size)];
        byte[] masks = new byte[side * side * size];
        for (int i = 0; i < size; i++) {
            if (Thread.currentThread().isInterrupted()) throw new CancellationException("interrupted");
            new Endoscope(i % 3, random.split()).copyTo(pixels, masks, side, i);
        }
        Samples album = new Samples(pixels, new int[size], masks);
        return album.labelled(SIZES.labels(album.coverage()));
    }
}
