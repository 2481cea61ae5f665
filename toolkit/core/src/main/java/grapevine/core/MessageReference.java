package grapevine.core;

import ai.djl.ndarray.NDArray;
import grapevine.base.Records;
import java.util.Optional;

/**
 * What an array in a message is relative to: x in the update y - x. Compressed uploads and attacks on updates act on
 * that difference, and a defence at a server centres on x.
 *
 * <pre>{@code round.messages().relativeTo(MessageReference.ZERO).mix(G)}</pre>
 *
 * <p>An array that serves as a reference is neither sent nor counted, so the receivers must know it already. A defence
 * centres on its first row. Shares are relative to 0 unless they have a counter.
 *
 * <p>Without a reference, a model is relative to what both ends have. That is the model which all clients of a server hold, or
 * else the result of the last message of its name; if there is none, it is sent in full. On a graph, where only attacks ask
 * for it, it is the model with which the round began.
 */
public final class MessageReference {
    /**
     * For a model or a piece of one; this is the default for {@link MessageKind#MODEL}.
     */
    public static final MessageReference LAST_EXCHANGE = new MessageReference("LAST_EXCHANGE", Optional.empty());

    /** For gradients, updates, momenta and all else that is compressed and forged as it is. */
    public static final MessageReference ZERO = new MessageReference("ZERO", Optional.empty());

    private final String name;
    private final Optional<NDArray> array;

    private MessageReference(String name, Optional<NDArray> array) {
        this.name = name;
        this.array = array;
    }

    /**
     * An array that the receivers know already, and that stays as it is until the message is sent.
     *
     * @param array a row for each client, or one for all
     */
    public static MessageReference of(NDArray array) {
        Records.require(
                array != null, "relativeTo(array) needs an array, got null; MessageReference.ZERO stands for none");
        return new MessageReference("of(array)", Optional.of(array));
    }

    /** The array that was given to {@link #of}; empty for the two constants. */
    public Optional<NDArray> array() {
        return array;
    }

    @Override
    public String toString() {
        return "MessageReference." + name;
    }
}
