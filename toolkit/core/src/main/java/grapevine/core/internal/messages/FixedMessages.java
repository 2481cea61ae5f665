package grapevine.core.internal.messages;

import grapevine.core.Layout;
import grapevine.core.MessageKind;
import java.util.List;

/**
 * An algorithm that sends the same messages in every exchange, and computes the gradients that it declares. The duration
 * of a pairwise exchange then follows without its step, so the step can wait for the end of the exchange, and count the
 * exchanges in the order in which they end. The shipped algorithms need that to give their released results.
 */
public interface FixedMessages {
    /** The messages of one exchange, in their order; by default one model. */
    default List<MessageShape> messageShapes(Layout layout, int clients) {
        return List.of(MessageShape.of(MessageKind.MODEL, layout.size()));
    }
}
