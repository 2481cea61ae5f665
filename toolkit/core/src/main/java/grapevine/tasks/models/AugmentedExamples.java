package grapevine.tasks.models;

import grapevine.core.Augmentation;
import grapevine.core.Batch;
import grapevine.core.RandomStreams;
import grapevine.data.Dataset;
import grapevine.data.Samples;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Applies a batch's augmentations to copies of its images and masks. */
public final class AugmentedExamples {
    private AugmentedExamples() {}

    /**
     * The examples of some rows of a batch. What happens to one depends only on its client, that client's seed and its
     * place in the mini-batch.
     *
     * @param copies of the examples of the rows {@code from} (inclusive) to {@code to} (exclusive); they are changed
     */
    public static Samples of(Dataset data, Samples copies, Batch batch, int from, int to) {
        int example = 0;
        for (int r = from; r < to; r++) {
            RandomStreams streams = new RandomStreams(batch.seeds()[r]);
            for (int k = 0; k < batch.samples()[r].length; k++, example++)
                for (int a = 0; a < batch.augmentations().size(); a++) {
                    long[] path = {batch.clients()[r], k, a};
                    augment(
                            batch.augmentations().get(a),
                            copies,
                            example,
                            data.shape(),
                            () -> streams.of("augmentation", path));
                }
        }
        return copies;
    }

    private static void augment(
            Augmentation how, Samples copies, int example, List<Integer> shape, Supplier<RandomGenerator> random) {
        int width = copies.width(), pixels = copies.maskWidth();
        float[] image = Arrays.copyOfRange(copies.features(), example * width, (example + 1) * width);
        image = checked(how, how.apply(image, shape, random.get()), width);
        System.arraycopy(image, 0, copies.features(), example * width, width);
        if (pixels == 0) return;
        float[] mask = new float[pixels];
        for (int p = 0; p < pixels; p++) mask[p] = copies.masks()[example * pixels + p];
        mask = checked(how, how.applyToMask(mask, List.of(1, shape.get(1), shape.get(2)), random.get()), pixels);
        for (int p = 0; p < pixels; p++) copies.masks()[example * pixels + p] = (byte) (mask[p] > 0.5 ? 1 : 0);
    }

    private static float[] checked(Augmentation how, float[] made, int length) {
        if (made == null || made.length != length)
            throw new IllegalArgumentException(how.getClass().getSimpleName() + ".apply needs to return " + length
                    + " numbers, as many as it is given, got " + (made == null ? "null" : made.length));
        return made;
    }
}
