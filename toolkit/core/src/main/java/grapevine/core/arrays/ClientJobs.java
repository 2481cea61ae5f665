package grapevine.core.arrays;

import ai.djl.ndarray.NDArray;
import grapevine.machine.Parallel;
import grapevine.machine.RawMemory;
import java.util.function.IntConsumer;

/** Lets algorithms that treat each client separately use all processors. */
public final class ClientJobs {
    private static final int LARGE = 1 << 15; // numbers; with fewer, threads take longer to start than to work

    private ClientJobs() {}

    /**
     * Runs the jobs 0, ..., clients - 1, in any order and some at once. Each must write to its own place only.
     *
     * @param X what they work on; its engine and size decide whether threads are used
     */
    public static void each(NDArray X, int clients, IntConsumer job) {
        if (X.getShape().size() >= LARGE && RawMemory.usable(X))
            Parallel.each(X.getManager().getEngine().getEngineName(), clients, job);
        else for (int i = 0; i < clients; i++) job.accept(i);
    }
}
