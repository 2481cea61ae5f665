package grapevine.tasks.models;

import ai.djl.ndarray.NDList;
import ai.djl.nn.Block;
import ai.djl.nn.SequentialBlock;
import ai.djl.nn.convolutional.Convolution;
import ai.djl.nn.core.Linear;
import ai.djl.training.ParameterStore;
import java.util.List;

/** A block that can give the input of its last layer with parameters. */
public interface FeatureBlock {
    /** The outputs of one pass. Adds the features to {@code found}, if it has any. */
    NDList forwardWithFeatures(ParameterStore store, NDList inputs, boolean training, NDList found);

    /** The same for any block. */
    static NDList forward(Block block, ParameterStore store, NDList inputs, boolean training, NDList found) {
        if (block instanceof FeatureBlock own) return own.forwardWithFeatures(store, inputs, training, found);
        if (block instanceof Linear || block instanceof Convolution || block instanceof OutputLayer)
            found.add(inputs.head());
        if (block.getClass() != SequentialBlock.class) return withoutFeatures(block, store, inputs, training);
        List<Block> layers = block.getChildren().values();
        int last = layers.size() - 1;
        while (last >= 0 && layers.get(last).getParameters().isEmpty()) last--;
        NDList values = inputs;
        for (int k = 0; k < layers.size(); k++)
            values = k == last
                    ? forward(layers.get(k), store, values, training, found)
                    : withoutFeatures(layers.get(k), store, values, training);
        return values;
    }

    private static NDList withoutFeatures(Block block, ParameterStore store, NDList inputs, boolean training) {
        return GivenMasks.of(store)
                .map(masks -> masks.forward(block, store, inputs))
                .orElseGet(() -> block.forward(store, inputs, training));
    }
}
