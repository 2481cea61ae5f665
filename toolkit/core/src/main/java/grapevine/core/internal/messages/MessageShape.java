package grapevine.core.internal.messages;

import ai.djl.ndarray.types.DataType;
import grapevine.core.Layout;
import grapevine.core.MessageKind;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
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

    /** The messages of one exchange of an algorithm, in their order. */
    public static List<MessageShape> statedBy(FixedMessages algorithm, Layout layout, int clients) {
        if (algorithm instanceof SendsNothing) return List.of();
        for (Method method : algorithm.getClass().getDeclaredMethods())
            if (method.isAnnotationPresent(StatesMessages.class)) return call(method, algorithm, layout, clients);
        return List.of(of(MessageKind.MODEL, layout.size()));
    }

    private static List<MessageShape> call(Method method, FixedMessages algorithm, Layout layout, int clients) {
        try {
            method.setAccessible(true);
            List<?> shapes = (List<?>) method.invoke(algorithm, layout, clients);
            return shapes.stream().map(MessageShape.class::cast).toList();
        } catch (IllegalAccessException | InvocationTargetException e) {
            if (e.getCause() instanceof RuntimeException refusal) throw refusal;
            throw new IllegalStateException("Bug: " + method + " cannot state its messages", e);
        }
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
