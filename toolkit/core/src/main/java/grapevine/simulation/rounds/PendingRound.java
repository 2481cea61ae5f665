package grapevine.simulation.rounds;

/**
 * A round whose participants are known, and which has not taken effect. Its methods are called in the order in which they
 * stand here. Closing it frees its arrays, and takes it back unless it was committed.
 */
public interface PendingRound extends AutoCloseable {

    /** Runs the algorithm's steps, which compute gradients and send messages. The state of the run stays as it is. */
    void runSteps();

    /** Throws if the new state is not finite, or if an option does not fit what the algorithm has done. */
    void check();

    /** The bytes that all clients together have sent in the steps. */
    long bytes();

    /** Leaves the round for a later call, instead of committing it. */
    default void postpone() {}

    /** Makes the new state, the messages in transit, the spent privacy and the virtual time those of the run. */
    void commit();

    /** Adds the round's messages, bytes and working time to the totals of the run. */
    void count();

    @Override
    void close();
}
