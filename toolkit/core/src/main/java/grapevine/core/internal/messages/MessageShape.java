package grapevine.core.internal.messages;

import ai.djl.ndarray.types.DataType;
import grapevine.core.MessageKind;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The parts of a message without their numbers, from which its bytes follow.
 *
 * @param relayed whether it is sent by {@code relay}
 */
public record MessageShape(List<Part> parts, boolean relayed) {
    /**
     * One client's row of an array.
     *
     * @param type empty for that of the models
     */
    public record Part(MessageKind kind, long width, Optional<DataType> type) {}

    /** A message of one part, which has the type of the models. */
    public static MessageShape of(MessageKind kind, long width) {
        return new MessageShape(List.of(), false).and(kind, width);
    }

    /** This message with a further part, which has the type of the models. */
    public MessageShape and(MessageKind kind, long width) {
        return new MessageShape(
                Stream.concat(parts.stream(), Stream.of(new Part(kind, width, Optional.empty())))
                        .toList(),
                relayed);
    }

    /** This message as {@code relay} sends it. */
    public MessageShape byRelay() {
        return new MessageShape(parts, true);
    }
}
