package grapevine.core;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.types.DataType;
import grapevine.base.Records;
import java.util.List;
import java.util.function.Supplier;

/** Ways to send and receive in a round beyond {@link Round#mix}. Every message is counted. */
public interface Messages {

    /**
     * A message with a name, which clients can send in some rounds only, to chosen neighbours, or to a server.
     *
     * <p>Unnamed messages are known by their order within the round, so a network that remembers messages refuses a round
     * with other ones. Under {@code staleness(k)}, a named {@code mix} gets the
     * newest message of its name that is at least k rounds old, even if it got that before. Under {@code delay(k)}, it
     * gets only one of exactly that age.
     *
     * @param kinds one for each part; by default all are models
     * @throws UnsupportedOperationException by default; the rounds of an experiment support it
     */
    default NamedMessage named(String name, MessageKind... kinds) {
        throw new UnsupportedOperationException("named(name) needs the round of an experiment, got " + this);
    }

    /**
     * Says what the messages that the result sends are relative to, as in {@code relativeTo(MessageReference.ZERO).mix(G)}.
     * Compressed uploads, attacks on updates and a server's defence act on the difference.
     *
     * @param references one for each part, or one for all; counters, positive parts and integers have none
     */
    default Messages relativeTo(MessageReference... references) {
        return this;
    }

    /** Says that the messages that the result sends are relative to an array, which has a row for each client or one for all. */
    default Messages relativeTo(NDArray reference) {
        return relativeTo(MessageReference.of(reference));
    }

    /** W A, as {@link Round#mix} computes it. */
    default NDArray mix(NDArray A) {
        return mix(A, MessageKind.MODEL);
    }

    /**
     * The rows to which a row's client can send in this step, in ascending order. There are none in local steps, with a
     * server, or if the client or all its neighbours are absent.
     *
     * @throws UnsupportedOperationException by default; the rounds of an experiment support it
     */
    default List<Integer> outNeighbors(int row) {
        throw new UnsupportedOperationException("outNeighbors(row) needs the round of an experiment, got " + this);
    }

    /** The same for the rows from which it can receive; they differ only if links go one way. */
    default List<Integer> inNeighbors(int row) {
        return outNeighbors(row);
    }

    /**
     * Whether the clock of a row's client started this pairwise exchange. An edge's clock picks one of its ends at
     * random. In synchronous rounds it is true for all.
     */
    default boolean initiates(int row) {
        return true;
    }

    /**
     * {@link #mix(NDList, Consensus, MessageKind...)}, but the experiment's defence, if it has one, takes the place of the
     * usual operator. At a server, it merges each part by itself, and counters are averaged.
     */
    default NDList mixOrDefend(NDList parts, Consensus usual, MessageKind... kinds) {
        return mix(parts, usual, kinds);
    }

    /**
     * Every client sends its row of each part, all in one message, and merges what it receives by a consensus operator.
     *
     * @param parts arrays of n rows
     * @return the merged arrays, n rows each
     */
    NDList mix(NDList parts, Consensus how);

    /** {@link #mix(NDList, Consensus)} with a single part. */
    default NDArray mix(NDArray A, Consensus how) {
        return mix(new NDList(A), how).singletonOrThrow();
    }

    /** {@link Round#mix} for an array of this kind, such as {@code mix(tracker, MessageKind.SHARES)}. */
    default NDArray mix(NDArray A, MessageKind kind) {
        return mixInPlace(A.duplicate());
    }

    /**
     * {@link #mix(NDList, Consensus)} with a kind for each part. The sum of shares is kept only by an operator that
     * {@linkplain Consensus#averages averages}.
     */
    default NDList mix(NDList parts, Consensus how, MessageKind... kinds) {
        return mix(parts, how);
    }

    /**
     * The result of the last {@link Round#mix} in a form that has the sum of its argument A, for methods that add up the
     * differences between clients, such as EXTRA. That is {@code mixed} itself, except with {@code staleness(k)}, where
     * it is A(t) + (W - I) A(t - k) / (4 k). It costs no further message.
     */
    default NDArray balanced(NDArray mixed) {
        return mixed;
    }

    /**
     * Computes something while the messages that were sent since the last gradient travel, so that its gradients and these messages
     * share their virtual time. The work must not use what those calls have returned, since that has not arrived yet.
     *
     * <pre>{@code
     * NDArray mean = round.mix(X), G = round.messages().whileSending(() -> round.gradients(X));
     * }</pre>
     */
    default <T> T whileSending(Supplier<T> work) {
        return work.get();
    }

    /** The k of the channel's {@code staleness(k)}: what arrives was sent this many rounds ago. */
    default int staleness() {
        return 0;
    }

    /**
     * W A, possibly written over A. For large models on a sparse graph without faults and delays, this takes some 0.6
     * of the time of {@link Round#mix} and no new memory. A must have been created in this step and be used nowhere
     * else; components of the state are rejected.
     */
    NDArray mixInPlace(NDArray A);

    /**
     * Every client sends its row of each part, and gets its neighbours' messages as they arrive, in the order of the
     * senders; none in local steps. With a server, each client gets the others' uploads at the price of one answer;
     * {@link NamedMessage#toServer} gives the server's own inbox, with true counts.
     *
     * <p>A message's parts have the shape (1, d). They may share their memory with the sender and with other receivers, so
     * do not change them in place.
     *
     * @return the messages of each client, in the order of the rows
     */
    List<List<Message>> received(NDList parts);

    /**
     * The same with a kind for each part. With {@link Compression}, a model arrives as the receiver's own plus gamma
     * times the difference of their compressed copies, so that any merge takes CHOCO's step.
     *
     * @throws IllegalArgumentException for shares, which only {@code mix} can divide
     */
    default List<List<Message>> received(NDList parts, MessageKind... kinds) {
        return received(parts);
    }

    /**
     * False if there is a server and none of the last uploads has reached it, since all were dropped or nobody takes part.
     * {@link Round#mix} then returns each client's own row.
     */
    default boolean reachServer() {
        return true;
    }

    /**
     * The array {@code merged}, but with the {@linkplain LocalParameters local layers} of {@code own}; {@code merged} itself
     * if there are none. Mixing leaves local layers as they are, so only a step that goes on from the result needs this,
     * such as one that gives all clients the server's model. Both arrays have the shape of the models.
     *
     * <p>An algorithm that reads an inbox cannot have local layers. With a server, an algorithm is refused unless its
     * models come from a {@code mix} or from this call.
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
     * @param sender the row of the client that sent it, or {@link #SERVER}
     * @param parts its arrays; from {@link Messages#received}, a row of each, shape (1, p)
     * @param weight w_ij, the mixing weight of the sender for the receiver
     */
    record Message(int sender, NDList parts, double weight) {
        /** The sender of a server's answer. */
        public static final int SERVER = -1;

        /** A message with the weight 1. */
        public Message(int sender, NDList parts) {
            this(sender, parts, 1);
        }

        /** One of its arrays, counted from 0. */
        public NDArray part(int index) {
            return parts.get(index);
        }

        /** One of its arrays, counted from 0, which must hold a single number. */
        public double number(int index) {
            NDArray one = part(index);
            Records.require(
                    one.size() == 1, "number(index) needs a part of one number, got the shape " + one.getShape());
            return one.toType(DataType.FLOAT64, false).toDoubleArray()[0];
        }
    }

    /** The client of each row: all clients in order, or the two of a pairwise exchange. */
    int[] active();

    /** n, the total number of clients, even in pairwise exchanges. */
    int clients();

    /** 1 for each client that takes part in this round and 0 for the others, shape (n, 1). It says nothing of dropped messages. */
    NDArray participating();

    /**
     * 1 for each client whose last upload has reached the server and 0 for the others, shape (n, 1). State that has to stay in
     * step with the server's, such as a control variate, should change only there. If uploads can be dropped, asking adds one
     * byte to each answer. Without a server, this is {@link #participating}.
     *
     * <pre>{@code NDArray mean = round.messages().mix(change, MessageKind.SHARES), C = state.own().add(change.mul(round.messages().arrived()));}</pre>
     *
     * @throws IllegalArgumentException before the step's first upload
     */
    default NDArray arrived() {
        return participating();
    }

    /**
     * The weight that a server gives this round's participants together if all clients take part, in [0, 1]: by default
     * their share of the data. After an upload, only those count whose message has arrived. Multiplied by their
     * mean, it gives their part of the mean over all clients.
     *
     * @throws UnsupportedOperationException by default; the rounds of an experiment support it
     */
    default NDArray participantsShare() {
        throw new UnsupportedOperationException("participantsShare() needs the round of an experiment, got " + this);
    }

    /**
     * The server's models from which the participants started, which under {@code timing(t -> t.buffer(uploads))} may be
     * older than X. Without a buffer, it returns X itself.
     *
     * <pre>{@code NDArray S = round.messages().staleModels(X), update = round.local().descend(S, eta, steps).sub(S);}</pre>
     */
    default NDArray staleModels(NDArray X) {
        return X;
    }

    /** How many steps the server has taken since it sent each row of {@link #staleModels}, as a column. */
    default NDArray modelAges() {
        return participating().zerosLike();
    }
}
