package grapevine.peers.internal.wire;

import java.time.Duration;
import java.util.Set;

/**
 * What the protocol of one peer needs to know of its plan.
 *
 * @param plan tells its messages from those of other plans
 * @param limit the bytes of the largest message
 * @param allRequired whether no round may go on without a message
 * @param sources the neighbours that send to this peer in any round; on a directed graph, the others only receive
 * @param window for how many rounds a message is kept for a neighbour that has not acknowledged it
 */
public record ProtocolSettings(
        long plan, int rounds, Duration timeout, long limit, boolean allRequired, Set<Integer> sources, int window) {
    private static final long LEAST_ROOM = 64L << 20, MESSAGES_IN_ROOM = 8;

    /** The bytes that may wait in the outbox, and in the mailbox for each neighbour. */
    long room() {
        return Math.max(LEAST_ROOM, MESSAGES_IN_ROOM * limit);
    }

    /**
     * The wait for a neighbour without a link. It is shorter than the timeout, so that the peer's next message is still in
     * time for those that wait for it meanwhile.
     */
    Duration timeoutWithoutLink() {
        return timeout.multipliedBy(4).dividedBy(5);
    }
}
