package grapevine.core;

import ai.djl.ndarray.NDArray;

/**
 * Turns the gradient of a local step into a direction, with a buffer per client that starts at zero and
 * is never sent. The algorithm gets this direction in place of the gradient, so it must compute one gradient per local
 * step. An experiment has at most one such option.
 *
 * <p>All arrays have a row for each client that computes, and must not be changed.
 */
public non-sealed interface LocalOptimizer extends TrainingOption {

    /** The buffers after a step with the gradients G, given the buffers M before it. */
    NDArray buffers(NDArray M, NDArray G);

    /** The directions of that step, given the buffers M after it. */
    NDArray directions(NDArray M, NDArray G);

    /** Whether the buffers start at zero in each round; otherwise they are kept, and saved with the run. */
    boolean reset();

    /** How many numbers a client's buffer has for a model of d weights; by default d. */
    default int bufferSize(int d) {
        return d;
    }
}
