package grapevine.simulation.local;

import ai.djl.ndarray.NDArray;
import grapevine.core.Batch;
import java.util.function.Supplier;

/** Is shown the local steps of a round, for the view inside it and for pictures of paths. By default it ignores them. */
public interface StepWatcher {
    StepWatcher NONE = new StepWatcher() {};

    /** Clients take gradients on these mini-batches. */
    default void learned(Batch batch) {}

    /** Local steps have brought these clients to these models. */
    default void visited(int[] clients, Supplier<double[]> models) {}

    /** These clients take gradients at these models. */
    default void differentiated(int[] clients, NDArray models) {}
}
