package grapevine.tasks;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Block;
import grapevine.data.Dataset;
import grapevine.data.Samples;
import grapevine.tasks.blocks.EncodedImages;
import grapevine.tasks.blocks.MaskLoss;
import grapevine.tasks.blocks.RowParameters;
import grapevine.tasks.internal.network.NeededOutputs;
import grapevine.tasks.models.BlockAdapter.Outputs;
import grapevine.tasks.models.FrozenEncoder;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Trains a DJL block to find the pixels of an object. Each client has its own training images; the test images are
 * shared.
 *
 * <p>F_i is the mean {@link MaskLoss} over client i's images. All clients start at the same random model. A pixel
 * counts as found if its logit is positive, so its probability is above 1/2. With A the pixels found and B the mask,
 * the scores are means over the test images of
 *
 * <pre>
 *   dice          = 2 |A and B| / (|A| + |B|)       1 where both are empty                  (1)
 *   iou           = |A and B| / |A or B|            1 where both are empty                  (2)
 *   pixelAccuracy = share of the pixels on which A and B agree                              (3)
 * </pre>
 *
 * <p>and {@code loss}.
 */
public final class Segmentation extends ScoredTask {
    private static final int DECODED_AT_ONCE = 8; // images, whose logits then stay in the processor's cache

    private final EncodedImages encoded; // null unless the block has a frozen encoder

    /**
     * @param data with masks
     * @param shares for each client, the positions of its examples in {@code data.train()}
     * @param block the model, not yet initialised, with one logit per pixel, (batch, 1, height, width)
     * @param engine the name of the DJL engine
     * @param seed of the random initial model
     */
    public Segmentation(Dataset data, List<int[]> shares, Block block, String engine, long seed) {
        this(
                masked(data),
                shares,
                block,
                engine,
                seed,
                block instanceof FrozenEncoder frozen ? new EncodedImages(frozen, data) : null);
    }

    /** Of a block with a frozen encoder, only the decoder runs. */
    private Segmentation(
            Dataset data, List<int[]> shares, Block block, String engine, long seed, EncodedImages encoded) {
        super(
                data,
                shares,
                block instanceof FrozenEncoder frozen ? frozen.decoder(data.shape()) : block,
                block instanceof FrozenEncoder frozen
                        ? new Shape(1, frozen.width())
                        : new Shape(
                                1,
                                data.shape().get(0),
                                data.shape().get(1),
                                data.shape().get(2)),
                new NeededOutputs(
                        Outputs.MASK,
                        new Shape(1, data.shape().get(1), data.shape().get(2)),
                        "one logit per pixel, (batch, 1, " + data.shape().get(1) + ", "
                                + data.shape().get(2) + ")"),
                new MaskLoss(),
                engine,
                seed);
        this.encoded = encoded;
    }

    private static Dataset masked(Dataset data) {
        if (!given("Segmentation", data).masked())
            throw new IllegalArgumentException(
                    "Segmentation(data, ...) needs data with masks, got " + data.name() + "; use new Polyps().load()");
        return data;
    }

    /** Refuses a model that ends in a sigmoid. A new run asks for that, but a stored one opens. */
    public void requireLogits() {
        NeededOutputs.requireLogits(block, "pixel would count as found");
    }

    @Override
    NDArray examples(NDManager manager, Samples samples, int[] positions, long seed) {
        return encoded == null
                ? super.examples(manager, samples, positions, seed)
                : encoded.of(manager, samples, positions, this::manager);
    }

    @Override
    int atOnce() {
        return encoded == null ? super.atOnce() : DECODED_AT_ONCE;
    }

    @Override
    NDArray targets(NDManager manager, Samples samples, int[] positions) {
        int width = samples.maskWidth();
        float[] values = new float[positions.length * width];
        for (int k = 0; k < positions.length; k++)
            for (int p = 0; p < width; p++) values[k * width + p] = samples.masks()[positions[k] * width + p];
        return manager.create(
                values,
                new Shape(positions.length, 1, data.shape().get(1), data.shape().get(2)));
    }

    /**
     * The pixels that a model finds in the first test images.
     *
     * @param model d numbers
     * @return for each image, 1 for pixels that were found and 0 for others, row by row
     */
    public List<float[]> found(double[] model, int images) {
        float[] logits;
        try (NDManager scope = manager()) {
            logits = testAnswers(RowParameters.row(scope, model), answer -> answer);
        }
        int pixels = data.test().maskWidth();
        return IntStream.range(0, Math.min(images, testedData().test().size()))
                .mapToObj(i -> Arrays.copyOfRange(logits, i * pixels, (i + 1) * pixels))
                .map(Segmentation::positive)
                .toList();
    }

    private static float[] positive(float... logits) {
        for (int p = 0; p < logits.length; p++) logits[p] = logits[p] > 0 ? 1 : 0;
        return logits;
    }

    /** The data, with masks. */
    public Dataset data() {
        return testedData();
    }

    @Override
    List<String> scores() {
        return List.of("dice", "iou", "pixelAccuracy");
    }

    @Override
    double[] sums(NDArray answers, NDArray masks) {
        float[] logits = answers.toFloatArray(), mask = masks.toFloatArray();
        int images = (int) masks.getShape().get(0), pixels = mask.length / images;
        double[] sums = new double[3];
        for (int i = 0; i < images; i++) {
            int both = 0, found = 0, there = 0;
            for (int p = i * pixels; p < (i + 1) * pixels; p++) {
                boolean a = logits[p] > 0, b = mask[p] > 0;
                if (a && b) both++;
                if (a) found++;
                if (b) there++;
            }
            int either = found + there - both;
            sums[0] += either == 0 ? 1 : 2.0 * both / (found + there); // (1)
            sums[1] += either == 0 ? 1 : (double) both / either; // (2)
            sums[2] += 1 - (double) (either - both) / pixels; // (3)
        }
        return sums;
    }
}
