package grapevine.simulation.local;

import ai.djl.ndarray.NDArray;
import grapevine.core.Batch;
import grapevine.core.TrainingPass;
import grapevine.core.gradients.PassTask;
import grapevine.simulation.plan.RunPlan;
import grapevine.simulation.plan.TrainingSettings;
import java.util.Arrays;
import java.util.function.Function;

/** Asks the task for functions of its forward passes, with the loss that the training options choose. */
final class Passes {
    private final PassTask task;
    private final PassTask.Request request;

    Passes(StepContext run, int[] clients, Function<TrainingPass, NDArray> function) {
        RunPlan plan = run.plan();
        String user = plan.algorithm().getClass().getSimpleName();
        if (function == null) throw new IllegalArgumentException(user + " needs a function of a pass, got null");
        task = TrainingSettings.withPasses(plan.task(), user);
        request = new PassTask.Request(
                Arrays.stream(clients).boxed().toList(), plan.training().loss(), function);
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
