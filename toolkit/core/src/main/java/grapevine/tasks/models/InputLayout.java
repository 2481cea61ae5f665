package grapevine.tasks.models;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Block;
import ai.djl.nn.convolutional.Conv1d;
import ai.djl.nn.recurrent.RecurrentBlock;
import grapevine.data.formats.ImageLayout;
import java.util.Arrays;

/**
 * The axes with which a block gets its examples. Readers bring arrays to (channels, height, width), on which pictures,
 * masks and augmentations rely. This undoes that for a block that takes the axes of the file.
 */
public enum InputLayout {
    /** As the data set has them. */
    UNCHANGED,
    /** The numbers of the only channel in one row. */
    FLAT,
    /** The only channel as a matrix: a signal or a sequence. */
    MATRIX,
    /** (height, width, channels). */
    CHANNELS_LAST;

    /** The layout that a block declares, by its shape or by the type of its first layer, for a batch of the data. */
    public static InputLayout of(Block block, Shape batch) {
        if (batch.dimension() != 4) return UNCHANGED;
        boolean oneChannel = batch.get(1) == 1;
        Block first = BlockAdapter.firstLayer(block);
        if (oneChannel && (first instanceof Conv1d || first instanceof RecurrentBlock)) return MATRIX;
        if (!(first instanceof FixedInputBlock fixed)) return UNCHANGED;
        Shape needed = fixed.exampleShape();
        if (oneChannel && needed.dimension() == 1) return FLAT;
        if (oneChannel && needed.dimension() == 2) return MATRIX;
        boolean last = ImageLayout.channelsLast(
                Arrays.stream(needed.getShape()).mapToObj(Math::toIntExact).toList());
        return last && !needed.equals(batch.slice(1)) ? CHANNELS_LAST : UNCHANGED;
    }

    /** The shape in which a block gets a batch of the data. */
    public static Shape shape(Block block, Shape batch) {
        return of(block, batch).arranged(batch);
    }

    /** A batch of the data as a block gets it. */
    public static NDArray arrange(Block block, NDArray batch) {
        InputLayout layout = of(block, batch.getShape());
        if (layout == UNCHANGED) return batch;
        // Flattening copies the numbers into their new order, which a model's views need.
        NDArray ordered = layout == CHANNELS_LAST ? batch.transpose(0, 2, 3, 1).reshape(-1) : batch;
        return ordered.reshape(layout.arranged(batch.getShape()));
    }

    private Shape arranged(Shape batch) {
        return switch (this) {
            case UNCHANGED -> batch;
            case FLAT -> new Shape(batch.get(0), batch.slice(1).size());
            case MATRIX -> new Shape(batch.get(0), batch.get(2), batch.get(3));
            case CHANNELS_LAST -> new Shape(batch.get(0), batch.get(2), batch.get(3), batch.get(1));
        };
    }
}
