package grapevine.tasks.internal.network;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Block;
import ai.djl.nn.SequentialBlock;
import ai.djl.nn.convolutional.Conv2d;
import ai.djl.nn.core.Linear;
import ai.djl.nn.norm.BatchNorm;
import ai.djl.nn.norm.Dropout;
import grapevine.tasks.blocks.ChannelDropout;
import java.util.Set;

/**
 * Images whose channels lie side by side in memory. PyTorch keeps this layout from layer to layer, and its convolutions
 * then need not reorder them. Batch normalisation is faster with it, but group normalisation is several times slower.
 */
public final class ChannelsLast {
    private static final Set<Class<?>> INDIFFERENT =
            Set.of(SequentialBlock.class, Conv2d.class, BatchNorm.class, Linear.class, ChannelDropout.class);

    private ChannelsLast() {}

    /** Whether an initialised block for images has convolutions, and only layers that compute the same in this layout. */
    public static boolean suits(Block block, Shape input) {
        return input.dimension() == 4 && convolves(block) && indifferent(block);
    }

    private static boolean convolves(Block block) {
        return block instanceof Conv2d || block.getChildren().values().stream().anyMatch(ChannelsLast::convolves);
    }

    /** Dropout draws its mask in the order of memory, and an unknown function may change an array through a view. */
    private static boolean indifferent(Block block) {
        if (block.getClass() == Dropout.class) return block.getInputShapes()[0].dimension() < 4;
        return (INDIFFERENT.contains(block.getClass()) || DirectLayers.hasKnownFunction(block))
                && block.getChildren().values().stream().allMatch(ChannelsLast::indifferent);
    }

    /** The same images, shape (b, channels, height, width), in this layout. */
    public static NDArray of(NDArray images) {
        NDArray pixels = images.transpose(0, 2, 3, 1);
        return pixels.reshape(-1).reshape(pixels.getShape()).transpose(0, 3, 1, 2); // flattening copies
    }
}
