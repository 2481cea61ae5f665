package grapevine.core;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import java.util.List;
import java.util.function.BiFunction;

/** Ways to send and receive in a round beyond {@link Round#mix}. Every message is counted. */
public interface Messages extends DeprecatedMix {

    /**
     * Every client sends its row of each part, all in one message, and merges what it receives by a consensus operator.
     *
     * @param parts arrays of n rows
     * @return the merged arrays, n rows each
     */
    NDList mix(NDList parts, Consensus how);

    /** {@link #mix(NDList, Consensus)} with a single part. */
    @Override
    @SuppressWarnings("deprecation") // only on Round
    default NDArray mix(NDArray A, Consensus how) {
        return mix(new NDList(A), how).singletonOrThrow();
    }

    /**
     * W A, possibly written over A. For large models on a sparse graph without faults and delays, this takes some 0.6
     * of the time of {@link Round#mix} and no new memory. A must have been created in this step and be used nowhere
     * else; components of the state are rejected.
     */
    NDArray mixInPlace(NDArray A);

    /**
     * Every client sends its row of each part, and gets its neighbours' messages as they arrive, in the order of the
     * senders; none in local steps.
     *
     * @return the messages of each client, in the order of the rows
     */
    List<List<Message>> received(NDList parts);

    /**
     * Like {@link #received}, but every client sends each neighbour a message of its own. One message per link is
     * counted; time and memory grow with n times the largest number of neighbours.
     *
     * @param message the parts, shape (1, p) each, that the client of one row sends to the client of another
     * @throws UnsupportedOperationException by default; the rounds of an experiment support it
     */
    default List<List<Message>> relay(BiFunction<Integer, Integer, NDList> message) {
        throw new UnsupportedOperationException("relay(message) needs the round of an experiment, got " + this);
    }

    /**
     * False if there is a server and no message of this step reaches it, since all are dropped or nobody takes part.
     * {@link Round#mix} then returns each client's own row.
     */
    default boolean reachServer() {
        return true;
    }

    /**
     * The array {@code merged}, but with the {@linkplain LocalParameters local layers} of {@code own}; {@code merged} itself
     * if there are none. Mixing leaves local layers as they are, so only a step that goes on from the result needs this,
     * such as one that gives all clients the server's model. Both arrays have the shape of the models.
     */
    default NDArray keepLocalLayers(NDArray merged, NDArray own) {
        return merged;
    }

    /** A with zeros in place of the local layers, for what a server may know; A itself if there are none. */
    default NDArray zeroLocalLayers(NDArray A) {
        return A;
    }

    /**
     * A message as it arrived.
     *
     * @param sender the row of the client that sent it
     * @param parts the row of each part, shape (1, p)
     */
    record Message(int sender, NDList parts) {}

    /** The client of each row: all clients in order, or the two of a pairwise exchange. */
    int[] active();

    /** n, the total number of clients, even in pairwise exchanges. */
    int clients();

    /** 1 for each client that takes part in this round and 0 for the others, shape (n, 1). */
    NDArray participating();

    /**
     * The weight that a server gives this round's participants together if all clients take part, in [0, 1]: by default
     * their share of the data. Multiplied by their mean, it gives their part of the mean over all clients.
     *
     * @throws UnsupportedOperationException by default; the rounds of an experiment support it
     */
    default NDArray participantsShare() {
        throw new UnsupportedOperationException("participantsShare() needs the round of an experiment, got " + this);
    }
}
