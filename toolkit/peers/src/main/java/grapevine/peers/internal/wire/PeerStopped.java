package grapevine.peers.internal.wire;

import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;

/** Ends a peer's rounds before the plan does. The round in progress changes nothing, so the peer can go on later. */
public final class PeerStopped extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** Why a peer stops. */
    public enum Reason {
        /** No neighbour that sends to it has answered. */
        ALONE,
        /** The plan requires a neighbour that has not answered. */
        REQUIRED_SITE,
        /** The plan requires a message that a neighbour no longer has, or that cannot be used. */
        REQUIRED_MESSAGE,
        /** The next private gradient would exceed the site's limit. */
        EPSILON_LIMIT,
        /** It needs neighbours that a limit of epsilon has stopped. */
        NEIGHBOUR_AT_LIMIT
    }

    private final Reason reason;
    private final int[] neighbours;

    /** For a reason that concerns these neighbours. */
    public PeerStopped(Reason reason, Collection<Integer> neighbours) {
        super(reason + " " + neighbours);
        this.reason = reason;
        this.neighbours =
                neighbours.stream().mapToInt(client -> client).sorted().toArray();
    }

    public Reason reason() {
        return reason;
    }

    /** Whether waiting would not help, so that the neighbours should be told. */
    public boolean byLimit() {
        return reason == Reason.EPSILON_LIMIT || reason == Reason.NEIGHBOUR_AT_LIMIT;
    }

    public List<Integer> neighbours() {
        return IntStream.of(neighbours).boxed().toList();
    }
}
