package grapevine.channel;

import java.util.random.RandomGenerator;

/**
 * How long something takes, in units of virtual time: one gradient of a client, or one exchange over a link.
 * Implementations are records, so they can be saved with a run.
 */
public interface Times {

    /**
     * One duration, > 0.
     *
     * @param who the client that computes, or a message's sender and receiver; for its link to a server, a client twice
     */
    double draw(RandomGenerator random, int... who);

    /** Rejects a number of clients that does not fit; by default none. */
    default void check(int clients) {}
}
