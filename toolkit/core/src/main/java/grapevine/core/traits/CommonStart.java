package grapevine.core.traits;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;

/** A task whose clients all start at one model of floats, which a run then need not repeat. */
public interface CommonStart {
    /** The row of which {@code Task.start} consists, shape (1, d). */
    NDArray commonStart(NDManager manager);
}
