package grapevine.simulation.internal.local;

import ai.djl.ndarray.NDArray;
import grapevine.core.Batch;
import grapevine.core.Task;
import grapevine.core.TrainingPass;
import grapevine.core.internal.gradients.PassTask;
import grapevine.simulation.internal.plan.RunPlan;
import java.util.Arrays;
import java.util.function.Function;

/** Asks the task for functions of its forward passes, with the loss that the training options choose. */
public final class Passes {
    private final PassTask task;
    private final PassTask.Request request;

    Passes(RunPlan plan, int[] clients, Function<TrainingPass, NDArray> function) {
        String user = plan.algorithm().getClass().getSimpleName();
        if (function == null) throw new IllegalArgumentException(user + " needs a function of a pass, got null");
        task = task(plan.task(), user);
        request = new PassTask.Request(
                Arrays.stream(clients).boxed().toList(), plan.training().loss(), function);
    }

    /** Refuses a task without forward passes. */
    public static PassTask task(Task task, String user) {
        if (task instanceof PassTask passes) return passes;
        throw new IllegalArgumentException(user + " needs a task with examples and a model, got "
                + task.getClass().getSimpleName());
    }

    NDArray gradients(NDArray X, Batch batch) {
        return task.passGradients(X, batch, request);
    }

    NDArray means(NDArray X, Batch batch) {
        return task.passValues(X, batch, request, true).reshape(-1, 1);
    }

    NDArray sums(NDArray X, Batch batch) {
        return task.passValues(X, batch, request, false);
    }
}
