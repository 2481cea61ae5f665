package grapevine.simulation.local;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import grapevine.core.Batch;
import grapevine.core.Task;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Steps of gradient descent in a row, in the fastest way that the task offers, and in the memory of one step.
 *
 * @param batches the mini-batches of the k-th step; it is called once for each
 * @param plain whether the steps follow the task's own gradients, so that it may take them itself
 */
public record Descent(Task task, IntFunction<Batch> batches, double learningRate, boolean plain) {
    private static final int SAMPLES = 1 << 16; // drawn ahead; an interrupt waits for no more
    private static final int STEPS = 64; // likewise

    /**
     * The models after these steps, >= 1, in X's manager.
     *
     * @param otherwise takes a step if the task does not descend by itself
     */
    public NDArray from(NDArray X, int steps, BiFunction<NDArray, Batch, NDArray> otherwise) {
        Batch first = batches.apply(0);
        if (steps == 1) return step(X, first, otherwise);
        long each =
                Arrays.stream(first.samples()).mapToLong(drawn -> drawn.length).sum();
        int ahead = (int) Math.max(1, Math.min(STEPS, SAMPLES / Math.max(1, each)));
        NDArray Y = X;
        for (int done = 0; done < steps; done += ahead) {
            List<Batch> some = IntStream.range(done, Math.min(steps, done + ahead))
                    .mapToObj(k -> k == 0 ? first : batches.apply(k))
                    .toList();
            Optional<NDArray> atOnce = plain ? task.descend(Y, some, learningRate) : Optional.empty();
            if (atOnce.isPresent()) Y = replace(Y, atOnce.get(), X);
            else for (Batch batch : some) Y = replace(Y, step(Y, batch, otherwise), X);
        }
        NDManager last = Y.getManager();
        Y.attach(X.getManager());
        last.close();
        return Y;
    }

    /** Rejects what a call of a task has returned, unless it has this shape. */
    public static NDArray checked(Task task, String call, NDArray rows, Shape needed) {
        if (!rows.getShape().equals(needed))
            throw new IllegalArgumentException(task.getClass().getSimpleName() + "." + call
                    + " needs to return a row for each of batch.clients(), shape " + needed + ", got "
                    + rows.getShape());
        return rows;
    }

    /** Gives the new models a manager of their own, and frees the old ones with all that was computed from them. */
    @SuppressWarnings("ReferenceEquality")
    private static NDArray replace(NDArray before, NDArray after, NDArray start) {
        after.attach(start.getManager().newSubManager());
        if (before != start) before.getManager().close();
        if (Thread.currentThread().isInterrupted()) throw new CancellationException();
        return after;
    }

    private NDArray step(NDArray Y, Batch batch, BiFunction<NDArray, Batch, NDArray> otherwise) {
        Optional<NDArray> direct = plain ? task.descend(Y, batch, learningRate) : Optional.empty();
        return direct.orElseGet(() -> otherwise.apply(Y, batch));
    }
}
