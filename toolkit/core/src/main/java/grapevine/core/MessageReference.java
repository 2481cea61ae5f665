package grapevine.core;

import ai.djl.ndarray.NDArray;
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
 * <p>If an option reads the reference, a run warns of {@code LAST_EXCHANGE} for a piece of a model, and for a model
 * that is sent in some rounds only, sent several times, or trained after it was mixed.
 *
 * <p>Without a reference, the run judges by the numbers. It recognises the result of a gradient step or of a local
 * loop, and its update. It takes any other array for a model if that lies nearer to the sender's model than to 0,
 * unless the array only follows the step, as the signs of an update do. Where this matters, the run prints what it
 * assumed.
 */
public final class MessageReference {
    /**
     * For a model that is sent once in every round, after all its training: the model with which the round began, which
     * the last exchange gave. For any other use of a model or a piece of one, give an array.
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
