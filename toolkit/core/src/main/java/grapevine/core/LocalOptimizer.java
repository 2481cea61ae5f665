package grapevine.core;

import ai.djl.ndarray.NDArray;
import grapevine.core.traits.Overrides;

/**
 * Turns the gradient of a local step into a direction, with a buffer per client that starts at zero and
 * is never sent. The algorithm gets this direction in place of the gradient, so it must compute one gradient per local
 * step. An experiment has at most one such option.
 *
 * <p>All arrays have a row for each client that computes, and must not be changed. Implement one of the two methods
 * {@code buffers}, and one of the two methods {@code directions}.
 */
public non-sealed interface LocalOptimizer extends TrainingOption {

    /** The buffers after a step with the gradients G, given the buffers M before it. */
    default NDArray buffers(NDArray M, NDArray G) {
        throw lacking("buffers");
    }

    /**
     * The buffers after a step, for an optimizer that needs the weights or their tensors; by default {@code buffers(M, G)}.
     *
     * @param X the weights at which G was computed
     * @param layout the tensors in a row of G and X: those of the model, or of the part that is trained
     */
    default NDArray buffers(NDArray M, NDArray G, NDArray X, Layout layout) {
        return buffers(M, G);
    }

    /** The directions of that step, given the buffers M after it. */
    default NDArray directions(NDArray M, NDArray G) {
        throw lacking("directions");
    }

    /**
     * The directions of a step, for an optimizer that needs the weights or their tensors; by default {@code directions(M, G)}.
     *
     * @param X the weights at which G was computed
     * @param layout the tensors in a row of G and X: those of the model, or of the part that is trained
     */
    default NDArray directions(NDArray M, NDArray G, NDArray X, Layout layout) {
        return directions(M, G);
    }

    /** Whether the buffers start at zero in each round; otherwise they are kept, and saved with the run. */
    boolean reset();

    /** How many numbers a client's buffer has for a model of d weights; by default d. */
    default int bufferSize(int d) {
        return d;
    }

    /** How many numbers a client's buffer has for these tensors; by default as many as for their number of weights. */
    default int bufferSize(Layout layout) {
        return bufferSize(layout.size());
    }

    /**
     * Rejects a network that it cannot train; by default none.
     *
     * @param model all tensors of the network, also if only a part is trained
     */
    default void check(Layout model) {}

    private IllegalArgumentException lacking(String method) {
        return new IllegalArgumentException(
                Overrides.has(
                                this,
                                LocalOptimizer.class,
                                method,
                                NDArray.class,
                                NDArray.class,
                                NDArray.class,
                                Layout.class)
                        ? getClass().getSimpleName() + " needs the weights and their tensors, got only M and G; call "
                                + method + "(M, G, X, layout)"
                        : "an optimizer needs a method public NDArray " + method + "(NDArray M, NDArray G), got "
                                + getClass().getSimpleName() + " without one");
    }
}
