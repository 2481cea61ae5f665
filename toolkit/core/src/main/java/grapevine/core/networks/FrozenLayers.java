package grapevine.core.networks;

import ai.djl.ndarray.NDArray;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The frozen matrices of a pretrained model with adapters. A run may put others in their place. */
public interface FrozenLayers {

    /** The layers that have adapters, in the order in which they run. */
    List<String> adaptedLayers();

    /** The factor of the adapters' product. */
    double scale();

    /** Whether its matrices have the shape (inputs, outputs), and not (outputs, inputs). */
    boolean transposed();

    /** The matrix with which a layer computes now. It must not be changed, and all threads share its manager. */
    NDArray matrix(String layer);

    /** From now on, each pass asks this function for the matrices that a run has changed. */
    void follow(Function<String, Optional<NDArray>> changed);
}
