package grapevine.inference.models;

import static grapevine.base.Records.require;

import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Block;
import grapevine.inference.safetensors.Tensor;
import grapevine.tasks.models.AdaptedModel;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/** The frozen matrices that a run has changed, which stand among the weights of its model after the adapters. */
final class ChangedFrozen {
    private ChangedFrozen() {}

    /** The matrices of a run's block as weights. */
    static Map<String, Tensor> asWeights(Block block, Map<String, float[]> changed) {
        Map<String, Tensor> weights = new LinkedHashMap<>();
        changed.forEach((layer, values) -> {
            long[] shape = ((AdaptedModel) block).frozenShapes().get(layer).getShape();
            weights.put(
                    layer + AdaptedModel.CHANGED,
                    new Tensor(Arrays.stream(shape).boxed().toList(), values));
        });
        return weights;
    }

    /** Gives a new block those of some weights that are its frozen matrices, and returns the others. */
    static Map<String, Tensor> giveTo(Block block, Map<String, Tensor> weights) {
        if (!(block instanceof AdaptedModel adapted)) return weights;
        Map<String, Tensor> others = new LinkedHashMap<>(weights);
        adapted.frozenShapes().forEach((layer, needed) -> {
            Tensor matrix = others.remove(layer + AdaptedModel.CHANGED);
            if (matrix == null) return;
            Shape given = new Shape(matrix.shape());
            require(
                    given.equals(needed),
                    layer + AdaptedModel.CHANGED + " has the shape " + given + " instead of " + needed);
            adapted.startWith(layer, matrix.values());
        });
        return others;
    }
}
