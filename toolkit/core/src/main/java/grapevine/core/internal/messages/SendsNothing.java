package grapevine.core.internal.messages;

import grapevine.core.Layout;
import java.util.List;

/** An algorithm that never sends. Its rounds take one unit of time if only messages have durations. */
public interface SendsNothing extends FixedMessages {
    @Override
    default List<MessageShape> messageShapes(Layout layout, int clients) {
        return List.of();
    }
}
