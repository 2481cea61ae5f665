package grapevine.core.gradients;

import ai.djl.ndarray.NDArray;
import grapevine.core.Batch;
import java.util.Optional;

/** A task that may be able to clip each example's gradient without computing them one by one. */
public interface ClippedGradients {

    /**
     * For each row of X, the sum of its examples' gradients, each scaled to a norm of at most {@code clip}; empty if the
     * model has no such shortcut. A gradient whose norm is not finite counts as zero.
     *
     * @param batch may have no example for a row, whose sum is then zero
     */
    Optional<NDArray> clippedSums(NDArray X, Batch batch, double clip);

    /** The number of examples that a client draws from. At a real site, the task's {@code samples} is the plan's number. */
    int realSamples(int client);

    /** How far a row of the data reaches. */
    Exposure exposure();
}
