package grapevine.tasks.layers;

import grapevine.machine.vector.Arena;
import grapevine.machine.vector.Matrix;

/**
 * What the layers share in one pass through a network.
 *
 * @param parameters the model, shape (1, d)
 * @param results to which the backward pass adds, shape (1, d); it may be the model. Null in tests
 * @param masks of dropout; null in tests
 * @param arena holds all matrices of the pass
 * @param norms of the examples' gradients; null if nobody needs them
 */
public record Pass(Matrix parameters, Matrix results, Masks masks, Arena arena, GradientNorms norms) {

    /** A pass that needs no norms. */
    public Pass(Matrix parameters, Matrix results, Masks masks, Arena arena) {
        this(parameters, results, masks, arena, null);
    }

    /** Whether this backward pass adds to the norms instead of the results. */
    boolean measures() {
        return norms != null && norms.measures();
    }
}
