package grapevine.core;

import ai.djl.ndarray.NDArray;

/**
 * A message that a {@link Client} or the {@link Server} has just sent, and what it can declare about it until the phase ends.
 *
 * <pre>{@code me.sendToNeighbors("tracker", y).as(MessageKind.SHARES);}</pre>
 */
public interface SentMessage {

    /**
     * Says what its arrays are: one kind for all, or one for each. The result of {@link Learner#weights} is a model
     * anyway, and that of {@link Learner#gradient} a gradient. Any other array arrives as it was sent, and an option that has
     * to know what it is refuses the run.
     *
     * <p>Send counts and labels as {@code COUNTER}, which is neither compressed, forged nor defended. If the experiment
     * has a defence, only such messages can be read one by one.
     */
    SentMessage as(MessageKind... kinds);

    /**
     * Says from what its first arrays differ, so that compressed uploads, attacks on updates and a server's defence act on
     * that difference. The result of {@link Learner#weights} is relative to the weights that were last received or began the round.
     * If a server does not have these, also where they are given here, it is relative to the client's last upload.
     *
     * @param references arrays that the receiver knows already, in the order of the parts
     */
    SentMessage relativeTo(NDArray... references);

    /**
     * Says which tensors its first arrays hold, for a {@link Compression} that works tensor by tensor. This is needed only
     * for a vector that you have computed for a part of the model, or for another network.
     *
     * <pre>{@code me.sendToServer("change", part.weights().sub(start)).layout(part.layout());}</pre>
     */
    default SentMessage layout(Layout... layouts) {
        throw new UnsupportedOperationException("layout(layouts) needs a message of a client or a server, got " + this);
    }
}
