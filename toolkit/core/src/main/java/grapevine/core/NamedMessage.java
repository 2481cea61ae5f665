package grapevine.core;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import grapevine.core.Messages.Message;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.IntFunction;

/**
 * A message with a name, and the ways to send it. What the network remembers between rounds belongs to that name, so
 * an algorithm may send it in some rounds only. Each name is used once in a step; with a server, once in each direction.
 *
 * <pre>{@code
 * var inboxes = round.messages().named("model").send((i, j) -> tokens[i] > 0 ? new NDList(X.get(i)) : null);
 * }</pre>
 *
 * <p>Clients are addressed by their rows; {@link Messages#active} says whose these are. A message for one receiver is a
 * list of arrays of any shapes and types, which are copied and counted at their true size. Null or an empty list sends
 * nothing. Inboxes are in the order of the senders. They are empty in local steps, and may be so after any fault. A late
 * message is delivered by a later call with its name, even if that call sends nothing.
 *
 * <p>Keep the names the same from round to round. A boolean takes one byte, and a sparse model is best sent as its
 * values and their positions. In an asynchronous run, the two rows are 0 and 1.
 */
public interface NamedMessage {
    /**
     * Says what this message is relative to, as in {@code relativeTo(MessageReference.ZERO).mix(G)}.
     * Compressed uploads, attacks on updates and a server's defence act on the difference.
     *
     * @param references one for each part, or one for all; counters, positive parts and integers have none
     */
    default NamedMessage relativeTo(MessageReference... references) {
        return this;
    }

    /** Says that this message is relative to an array, which has a row for each client or one for all. */
    default NamedMessage relativeTo(NDArray reference) {
        return relativeTo(MessageReference.of(reference));
    }

    /** {@link Round#mix} under this name. */
    NDArray mix(NDArray A);

    /** {@link Messages#mixOrDefend} under this name. */
    NDList mixOrDefend(NDList parts, Consensus usual);

    /** {@link Messages#mix(NDList, Consensus)} under this name. */
    NDList mix(NDList parts, Consensus how);

    /** {@link Messages#received} under this name: every client sends its row of each part to all its neighbours. */
    List<List<Message>> received(NDList parts);

    /**
     * Asks for a message for each link of the round, and returns the inbox of each row.
     *
     * <p>Each call has faults of its own. Dropped ones are counted and take their time,
     * a duplicate is delivered once, and an overtaken one arrives after its successor if the link is still there. To
     * read a late message that you sent only once, go on calling this with null.
     *
     * <p>If several late models arrive over one link together, the last one replaces the others, and those for an absent
     * client are lost. Declare amounts that add up as shares, since all of these wait for their receiver. You then
     * subtract what you give away yourself. An inbox can have several shares from one sender, and a dropped share is gone with its counter, whereas {@code mix} sends it again.
     *
     * <p>Compression and attacks work part by part, and leave integers, booleans and counters uncompressed. A model arrives with CHOCO's step if its receiver sends one back in the same call. {@code TopK} and {@code Choco} keep a copy for each link, which
     * starts anew if the size changes. They suit only arrays whose positions keep their meaning, so use {@code
     * Quantized} for the values of a sparse model.
     *
     * <p>An attack sees one array of the same size from each honest client, so declare
     * positions and masks as {@code COUNTER} if they must not be forged. An algorithm that merges an inbox itself
     * refuses {@code consensus(operator)} and local layers.
     *
     * @param message what a sender, the first argument, sends to a receiver
     * @throws IllegalArgumentException with a server
     */
    List<List<Message>> send(BiFunction<Integer, Integer, NDList> message);

    /**
     * The same for chosen links. Nothing is sent to a neighbour that is absent or cut off.
     *
     * @param receivers those of a sender; it is asked only if the sender has {@link Messages#outNeighbors}
     * @throws IllegalArgumentException if a receiver is no neighbour, or is chosen twice
     */
    List<List<Message>> send(IntFunction<List<Integer>> receivers, BiFunction<Integer, Integer, NDList> message);

    /**
     * Each client asks chosen neighbours for their message. A request is a message of one byte, which is answered if and when it
     * arrives.
     *
     * @param senders whom a client asks; it is called only if the client has {@link Messages#inNeighbors}
     * @param message what a sender, the first argument, answers the client that asked
     * @throws IllegalArgumentException if a sender has no link in each direction, or is chosen twice
     */
    List<List<Message>> pull(IntFunction<List<Integer>> senders, BiFunction<Integer, Integer, NDList> message);

    /**
     * Asks each participant for an upload, and returns the server's inbox. The weights of what arrives sum to 1.
     *
     * @throws IllegalArgumentException without a server
     */
    List<Message> toServer(IntFunction<NDList> upload);

    /**
     * Asks the server for a message to each participant, before or after the uploads, and returns the inbox of each row.
     * It is never dropped. Under {@code compressAnswers}, it is compressed as its difference from its {@linkplain #relativeTo reference}, which by default is the client's copy of the last one.
     *
     * @throws IllegalArgumentException without a server
     */
    List<List<Message>> fromServer(IntFunction<NDList> answer);
}
