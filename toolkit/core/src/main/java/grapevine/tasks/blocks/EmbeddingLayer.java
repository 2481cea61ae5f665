package grapevine.tasks.blocks;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.types.Shape;
import ai.djl.ndarray.types.SparseFormat;
import ai.djl.nn.AbstractBlock;
import ai.djl.nn.Parameter;
import ai.djl.nn.core.Embedding;
import ai.djl.training.ParameterStore;
import ai.djl.training.initializer.NormalInitializer;
import ai.djl.util.PairList;
import grapevine.tasks.layers.DirectBlock;
import grapevine.tasks.layers.Layer;
import grapevine.tasks.layers.LayerBuilder;
import grapevine.tasks.models.BlockAdapter;
import grapevine.tasks.models.EmbeddingBlock;

/** A learned vector for each whole number. Unlike DJL's embeddings, it rejects numbers that its table does not have. */
public final class EmbeddingLayer extends AbstractBlock implements DirectBlock, EmbeddingBlock {
    private static final String CALL = "Models.embedding(size, dimensions)";
    private final int size;
    private final int dimensions;
    private final Parameter weight;

    public EmbeddingLayer(int size, int dimensions) {
        this.size = size;
        this.dimensions = dimensions;
        weight = addParameter(Parameter.builder()
                .setName("weight")
                .setType(Parameter.Type.WEIGHT)
                .optShape(new Shape(size, dimensions))
                .optInitializer(new NormalInitializer(1)) // as in PyTorch
                .build());
    }

    @Override
    protected NDList forwardInternal(
            ParameterStore store, NDList inputs, boolean training, PairList<String, Object> parameters) {
        NDArray numbers = inputs.singletonOrThrow();
        return Embedding.embedding(
                BlockAdapter.indices(numbers, size, CALL),
                store.getValue(weight, numbers.getDevice(), training),
                SparseFormat.DENSE);
    }

    @Override
    public Layer layers(LayerBuilder builder) {
        return builder.embedding(weight, -1, number -> BlockAdapter.noIndex(CALL, size, number));
    }

    @Override
    public Shape[] getOutputShapes(Shape[] inputs) {
        return new Shape[] {inputs[0].add(dimensions)};
    }
}
