package grapevine.tasks.models;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.AbstractBlock;
import ai.djl.nn.Block;
import ai.djl.nn.Parameter;
import ai.djl.nn.core.Linear;
import ai.djl.training.ParameterStore;
import ai.djl.training.initializer.Initializer;
import ai.djl.util.PairList;

/**
 * A linear layer with as many outputs as the task needs, for models that are made without knowing the data. It starts at
 * 0, so that its first errors do not disturb the pretrained layers below it.
 */
public final class OutputLayer extends AbstractBlock {
    private final Parameter weight = addParameter(zeros("weight", Parameter.Type.WEIGHT));
    private final Parameter bias = addParameter(zeros("bias", Parameter.Type.BIAS));
    private long outputs = 1;

    private static Parameter zeros(String name, Parameter.Type type) {
        return Parameter.builder()
                .setName(name)
                .setType(type)
                .optInitializer(Initializer.ZEROS)
                .build();
    }

    /** Gives all such layers of a block this many outputs, before it is initialised. */
    public static void fit(Block block, long outputs) {
        if (block instanceof OutputLayer layer) layer.outputs = outputs;
        for (Block child : block.getChildren().values()) fit(child, outputs);
    }

    @Override
    protected NDList forwardInternal(
            ParameterStore store, NDList inputs, boolean training, PairList<String, Object> parameters) {
        NDArray x = inputs.singletonOrThrow();
        return Linear.linear(
                x, store.getValue(weight, x.getDevice(), training), store.getValue(bias, x.getDevice(), training));
    }

    @Override
    public Shape[] getOutputShapes(Shape[] inputs) {
        return new Shape[] {new Shape(inputs[0].get(0), outputs)};
    }

    @Override
    protected void prepare(Shape[] inputs) {
        weight.setShape(new Shape(outputs, inputs[0].get(1)));
        bias.setShape(new Shape(outputs));
    }
}
