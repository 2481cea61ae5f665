package grapevine.tasks.internal.network;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.index.NDIndex;
import java.util.concurrent.CancellationException;
import java.util.function.ObjDoubleConsumer;

/**
 * The input for one gradient computation of k clients.
 *
 * @param scope owns all these arrays and everything computed from them
 * @param rows the clients' models, shape (k, d)
 * @param examples the first client's batch, then the next client's, all of the same size
 * @param targets in the same order
 * @param seed of random layers such as dropout, used if k is 1
 */
public record Lesson(NDManager scope, NDArray rows, NDArray examples, NDArray targets, long seed) {

    /** The number of clients. */
    int clients() {
        return (int) rows.getShape().get(0);
    }

    /**
     * Works through one client's examples, at most this many at a time, and frees the memory of each part after it.
     *
     * @param work gets a part, and its share of the examples
     */
    public void inParts(int most, ObjDoubleConsumer<Lesson> work) {
        long size = examples.size(0);
        if (size <= most) {
            work.accept(this, 1);
            return;
        }
        for (long from = 0; from < size; from += most)
            try (NDManager own = scope.newSubManager()) {
                if (Thread.currentThread().isInterrupted()) throw new CancellationException();
                NDIndex some = new NDIndex().addSliceDim(from, Math.min(size, from + most));
                Lesson part = new Lesson(own, rows, examples.get(own, some), targets.get(own, some), seed);
                work.accept(part, (double) part.examples.size(0) / (double) size);
            }
    }
}
