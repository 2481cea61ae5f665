package grapevine.tasks.models;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Block;
import ai.djl.nn.Parameter;
import ai.djl.nn.convolutional.Convolution;
import ai.djl.nn.convolutional.Deconvolution;
import ai.djl.nn.core.Linear;
import ai.djl.training.initializer.Initializer;

/** PyTorch's default for dense and convolutional layers: weights and biases are uniform in +-1 / sqrt(fan-in). */
public final class PyTorchInitializer implements Initializer {
    private final Parameter weight;

    private PyTorchInitializer(Parameter weight) {
        this.weight = weight;
    }

    /** Replaces DJL's default in all such layers of a new block, and tells whether there are any. */
    public static boolean replaceDefaults(Block block) {
        boolean any = false;
        if (block instanceof Linear || block instanceof Convolution || block instanceof Deconvolution)
            for (Parameter parameter : block.getDirectParameters().values())
                if (hasDefault(parameter)) {
                    parameter.setInitializer(
                            new PyTorchInitializer(block.getDirectParameters().get("weight")));
                    any = true;
                }
        for (Block child : block.getChildren().values()) any |= replaceDefaults(child);
        return any;
    }

    private static boolean hasDefault(Parameter parameter) {
        return parameter.getType().getInitializer().equals(parameter.getInitializer());
    }

    @Override
    public NDArray initialize(NDManager manager, Shape shape, DataType type) {
        float bound = (float) (1 / Math.sqrt((double) weight.getShape().slice(1).size()));
        return manager.randomUniform(-bound, bound, shape, type);
    }
}
