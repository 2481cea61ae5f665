package grapevine.core.relay;

import ai.djl.ndarray.NDList;
import grapevine.core.MessageKind;
import grapevine.core.Messages;
import grapevine.core.Messages.Message;
import grapevine.core.NamedMessage;
import java.util.List;
import java.util.function.BiFunction;

/**
 * Lets a shipped algorithm pass on what it has received, in a message for each neighbour. It differs from
 * {@link NamedMessage#send(BiFunction)} in that compressed models arrive as they were sent, without CHOCO's step, and saved
 * runs know it by its position in the round.
 */
public interface Relaying {

    /** See {@link #relay(Messages, BiFunction, MessageKind...)}. */
    List<List<Message>> relay(BiFunction<Integer, Integer, NDList> message, MessageKind... kinds);

    /**
     * Sends a message over each link, and returns the inbox of each row.
     *
     * @param message the parts that the client of one row sends to the client of another; null sends nothing
     * @throws UnsupportedOperationException unless the messages are those of an experiment's round
     */
    static List<List<Message>> relay(
            Messages messages, BiFunction<Integer, Integer, NDList> message, MessageKind... kinds) {
        if (messages instanceof Relaying own) return own.relay(message, kinds);
        throw new UnsupportedOperationException("relay(message) needs the round of an experiment, got " + messages);
    }
}
