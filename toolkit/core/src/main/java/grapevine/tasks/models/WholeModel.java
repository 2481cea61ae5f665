package grapevine.tasks.models;

import java.util.List;
import java.util.Map;

/**
 * The values of all parameters of a block, trained or not, in the block's order.
 *
 * @param shapes of each parameter
 * @param values of each parameter, in row-major order
 * @param changed the frozen matrices of an {@link AdaptedModel} that differ from its files, by the names of their layers
 */
public record WholeModel(List<List<Long>> shapes, List<float[]> values, Map<String, float[]> changed) {

    /** A model with the frozen weights of its files. */
    public WholeModel(List<List<Long>> shapes, List<float[]> values) {
        this(shapes, values, Map.of());
    }
}
