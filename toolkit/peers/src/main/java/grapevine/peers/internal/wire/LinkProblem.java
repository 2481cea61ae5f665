package grapevine.peers.internal.wire;

/** Why there is no link to a neighbour. */
enum LinkProblem {
    NOT_YET("it has not answered yet"),
    NOT_DIALLED("it accepts no connections, and has not connected to this site"),
    NOBODY_LISTENS("neither it nor this site accepts connections"),
    UNRESOLVED("its name does not resolve"),
    NO_ANSWER("nothing answers at its address"),
    NO_PEER("what answers at its address is no peer with its key, such as a tunnel to a site that is down"),
    UNFINISHED("what answers at its address does not finish the handshake, and may still be starting"),
    REFUSED("it does not accept this site's key, so it may run another plan"),
    SILENT("its connection has fallen silent"),
    CLOSED("its connection was closed");

    final String clause;

    LinkProblem(String clause) {
        this.clause = clause;
    }
}
