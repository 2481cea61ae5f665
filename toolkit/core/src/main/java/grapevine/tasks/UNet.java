package grapevine.tasks;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import ai.djl.nn.Activation;
import ai.djl.nn.Block;
import ai.djl.nn.Blocks;
import ai.djl.nn.ParallelBlock;
import ai.djl.nn.Parameter;
import ai.djl.nn.SequentialBlock;
import ai.djl.training.initializer.ConstantInitializer;
import grapevine.tasks.blocks.MaxPool;
import java.util.Arrays;
import java.util.List;

/**
 * U-Net: the image is reduced step by step to few pixels with many channels, which recognise the object, and enlarged
 * again to outline it. At each level, the features from the way down are added as channels on the way up.
 *
 * <pre>
 *   level(k)  = twice(w_k), then [itself | pool, level(k+1), up(w_k)], then twice(w_k)      (1)
 *   level(last) = twice(w_last)                                                             (2)
 *   twice(w)  = 2 x (3x3 convolution to w channels, group normalisation, ReLU)              (3)
 *   answer    = 1x1 convolution of level(0) to one logit per pixel                          (4)
 * </pre>
 *
 * <p>pool is the maximum of 2x2 pixels, up(w) a transposed 2x2 convolution to w channels, and [a | b] concatenates
 * channels. With c image channels and w_-1 = c the number of parameters is
 *
 * <pre>
 *   d = sum_k 9 w_(k-1) w_k + 9 w_k^2 + 4 w_k                  down and below
 *     + sum_(k &lt; last) 4 w_(k+1) w_k + 27 w_k^2 + 4 w_k  up
 *     + w_0 + 1                                                the answer
 * </pre>
 *
 * <p>The weights of (4) do not start at random. Most pixels are background, so early steps lower all logits; in a group
 * of channels with weights of both signs, that turns the positive ones off for good, and no pixel is ever marked. So
 * half of the groups start with positive weights alone, and normalisation keeps one channel of each group active.
 *
 * <p>Ronneberger, Fischer, Brox, <a href="https://arxiv.org/abs/1505.04597">U-Net: Convolutional Networks for
 * Biomedical Image Segmentation</a>, MICCAI 2015, figure 1. Differs: convolutions are padded, so the output has the
 * size of the image, and normalised by at most 4 groups, which suits small batches and clients that differ.
 */
final class UNet {
    private static final int MOST_GROUPS = 4;
    private static final double MEAN_OF_RELU = 1 / Math.sqrt(2 * Math.PI); // of a standard normal number

    private UNet() {}

    /**
     * @param shape of one image, (channels, height, width)
     * @param widths the channels of each level, beginning with the full image
     */
    static Block of(List<Integer> shape, int... widths) {
        if (widths.length == 0 || Arrays.stream(widths).anyMatch(w -> w < 1))
            throw new IllegalArgumentException(
                    "uNet(widths) needs at least one width, all >= 1, got " + Arrays.toString(widths));
        long step = 1L << Math.min(40, widths.length - 1);
        if (shape.size() != 3 || shape.get(1) % step != 0 || shape.get(2) % step != 0)
            throw new IllegalArgumentException("uNet(widths) with " + widths.length
                    + " widths needs images (channels, height, width) whose height and width are multiples of " + step
                    + ", got " + shape + "; use fewer widths or another side");
        return new SequentialBlock().add(level(0, widths)).add(head(widths[0])); // (4)
    }

    /** (4), whose weights begin with one sign for each group of channels, and whose logits begin near 0. */
    private static Block head(int width) {
        int groups = groups(width), positive = (groups + 1) / 2 * (width / groups);
        float size = (float) Math.sqrt(2.0 / width);
        float[] weights = new float[width];
        for (int c = 0; c < width; c++) weights[c] = c < positive ? size : -size;
        float bias = (float) ((width - 2 * positive) * size * MEAN_OF_RELU);
        Block head = Models.conv(1, 1, 1, 0, true);
        head.setInitializer((manager, shape, type) -> manager.create(weights, shape), Parameter.Type.WEIGHT);
        head.setInitializer(new ConstantInitializer(bias), Parameter.Type.BIAS);
        return head;
    }

    private static SequentialBlock level(int k, int[] widths) {
        SequentialBlock level = twice(new SequentialBlock(), widths[k]); // (2)
        if (k == widths.length - 1) return level;
        Block below = new SequentialBlock()
                .add(new MaxPool(2))
                .add(level(k + 1, widths))
                .add(up(widths[k]));
        return twice(level.add(new ParallelBlock(UNet::beside, List.of(Blocks.identityBlock(), below))), widths[k]);
    }

    private static NDList beside(List<NDList> parts) {
        return new NDList(NDArrays.concat(
                new NDList(parts.get(0).singletonOrThrow(), parts.get(1).singletonOrThrow()), 1));
    }

    private static SequentialBlock twice(SequentialBlock block, int width) {
        for (int i = 0; i < 2; i++) // (3)
        block.add(Models.conv(width, 3, 1, 1, false))
                    .add(Models.groupNorm(groups(width)))
                    .add(Activation::relu);
        return block;
    }

    /** The largest number of groups up to 4 that divides the width. */
    static int groups(int width) {
        int groups = Math.min(MOST_GROUPS, width);
        while (width % groups != 0) groups--;
        return groups;
    }

    /**
     * Equivalent to a transposed convolution, which DJL cannot run on PyTorch: 4w channels become w channels of 2x2
     * pixels.
     */
    private static Block up(int channels) {
        return new SequentialBlock()
                .add(Models.conv(4 * channels, 1, 1, 0, false))
                .add(UNet::spread);
    }

    static NDList spread(NDList pixels) {
        NDArray x = pixels.singletonOrThrow();
        long images = x.getShape().get(0), channels = x.getShape().get(1) / 4;
        long height = x.getShape().get(2), width = x.getShape().get(3);
        return new NDList(x.reshape(images, channels, 2, 2, height, width)
                .transpose(0, 1, 4, 2, 5, 3)
                .reshape(images, channels, 2 * height, 2 * width));
    }
}
