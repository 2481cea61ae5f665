package grapevine.core;

import ai.djl.ndarray.NDManager;

/**
 * How learning changes over the rounds: the learning rate, and which examples clients learn from. Schedules are
 * records, so they can be saved with a run.
 *
 * <p>The learning rate of round t is the algorithm's {@code learningRate} times {@link #factor}.
 */
public interface Schedule {

    /** The factor at round t = 0, 1, 2, ... */
    double factor(int t);

    /** The share of a client's examples from which it draws mini-batches in round t, in (0, 1]; by default all. */
    default double share(int t) {
        return 1;
    }

    /**
     * The order in which clients start to use their examples if the share is below 1; called once, before the first
     * round.
     *
     * @param manager owns the arrays that this needs
     * @return the positions of each client's examples in this order
     */
    default int[][] order(Task task, NDManager manager, RandomStreams streams) {
        throw new IllegalStateException("Bug: " + this + " has a share below 1 and no order");
    }
}
