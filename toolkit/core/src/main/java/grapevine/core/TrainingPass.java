package grapevine.core;

import ai.djl.ndarray.NDArray;

/**
 * One forward pass of one client's model on b examples. Its arrays are freed afterwards; do not
 * change them in place.
 *
 * <p>The last batch of an epoch may be short, and a large model may get a batch in several parts.
 * Dropout drops the same units whichever loss you choose. Calls without gradients, such as
 * {@code outputsOf}, use no dropout, except that a model with batch normalisation stays in training
 * mode.
 */
public interface TrainingPass {
    /** The client's row in X. */
    int row();

    /** The client's number. */
    int client();

    /** The task's mean loss, with any class weights. Inside an algorithm, a {@link LossFunction} takes its place. */
    NDArray loss();

    /** The classes, counted from 0, shape (b); for other tasks the targets, shape (b, ...). */
    NDArray labels();

    /** The examples as the model gets them, shape (b, ...). */
    default NDArray inputs() {
        throw new UnsupportedOperationException("inputs() needs the pass of an experiment, got " + this);
    }

    /** The outputs before any softmax, shape (b, ...). */
    NDArray outputs();

    /** The input of the last layer with parameters, which must be linear or a convolution; shape (b, ...). */
    NDArray features();

    /** The model's parameters, shape (d). */
    NDArray parameters();

    /** This client's part of an array of shape (n, ...), without the first axis, as a constant. */
    NDArray own(NDArray perClient);

    /** The outputs of this client's row of other models, shape (n, d), on the same examples, as constants. */
    NDArray outputsOf(NDArray models);

    /** The same for the {@link #features}. */
    NDArray featuresOf(NDArray models);
}
