package grapevine.core.gradients;

import ai.djl.ndarray.NDArray;
import grapevine.core.Batch;
import grapevine.core.LossFunction;
import grapevine.core.TrainingPass;
import java.util.List;
import java.util.function.Function;

/** A task that shows its forward passes to a user's function. */
public interface PassTask {
    /**
     * What to compute from each pass.
     *
     * @param clients the client of each of the algorithm's rows
     * @param loss replaces the task's; null: nothing does
     * @param function gives the result
     */
    record Request(List<Integer> clients, LossFunction loss, Function<TrainingPass, NDArray> function) {}

    /** The gradients of the function, in X's manager. */
    NDArray passGradients(NDArray X, Batch batch, Request request);

    /** Whether some of these gradients so far were those of a function that does not use the task's loss. */
    boolean hasReplacedLoss();

    /** For each row, the function's sum over the parts of its batch, or its mean weighted by their sizes. */
    NDArray passValues(NDArray X, Batch batch, Request request, boolean mean);
}
