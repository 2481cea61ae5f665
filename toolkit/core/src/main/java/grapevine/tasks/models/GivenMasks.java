package grapevine.tasks.models;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.nn.Block;
import ai.djl.nn.ParallelBlock;
import ai.djl.nn.SequentialBlock;
import ai.djl.nn.norm.Dropout;
import ai.djl.training.ParameterStore;
import java.util.List;
import java.util.Optional;

/** The parameter store of a pass whose dropout layers use given masks, instead of drawing their own. */
public interface GivenMasks {
    /** Whether this pass has any. */
    boolean hasMasks();

    /** The factors of the next dropout layer, shape (examples, units, 1). A unit is a number, or a channel of an image. */
    NDArray nextMask();

    /** The masks of a store; empty if it has none. */
    static Optional<GivenMasks> of(ParameterStore store) {
        return store instanceof GivenMasks given && given.hasMasks() ? Optional.of(given) : Optional.empty();
    }

    /** What the next dropout layer makes of its input. */
    default NDList drop(NDList inputs) {
        NDArray x = inputs.singletonOrThrow(), mask = nextMask();
        return new NDList(x.reshape(mask.size(0), mask.size(1), -1).mul(mask).reshape(x.getShape()));
    }

    /** A training pass through a block that could be computed directly. DJL's own dropout takes no mask. */
    default NDList forward(Block block, ParameterStore store, NDList inputs) {
        if (block.getClass() == Dropout.class) return drop(inputs);
        List<Block> children = block.getChildren().values();
        if (block.getClass() == ParallelBlock.class)
            return BlockFields.join((ParallelBlock) block)
                    .orElseThrow()
                    .apply(children.stream()
                            .map(child -> forward(child, store, inputs))
                            .toList());
        if (block.getClass() != SequentialBlock.class) return block.forward(store, inputs, true);
        NDList values = inputs;
        for (Block child : children) values = forward(child, store, values);
        return values;
    }
}
