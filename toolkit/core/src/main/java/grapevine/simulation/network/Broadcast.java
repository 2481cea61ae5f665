package grapevine.simulation.network;

import ai.djl.ndarray.NDList;
import grapevine.simulation.links.Post;
import java.util.List;
import java.util.Optional;

/** What the network remembers of the messages to all neighbours that have one name, or none, as one exchange sees it. */
final class Broadcast {
    final String name;
    final Post now;
    final Optional<Post> arriving;
    public final Optional<Post> before;
    final List<List<NDList>> known;
    final Optional<SharesInTransit> shares;
    private int calls;

    /**
     * @param now records what is sent in this exchange
     * @param arriving the exchange whose messages arrive now
     * @param before the one before that, whose messages may have been overtaken
     * @param known the neighbours' copies of what clients sent, call by call: one list for all clients, or one for each
     * @param shares empty in pairs and cohorts
     */
    Broadcast(
            String name,
            Post now,
            Optional<Post> arriving,
            Optional<Post> before,
            List<List<NDList>> known,
            Optional<SharesInTransit> shares) {
        this.name = name;
        this.now = now;
        this.arriving = arriving;
        this.before = before;
        this.known = known;
        this.shares = shares;
    }

    /** The identity of the next message. */
    MessageId next() {
        return new MessageId(name, calls++);
    }

    /** The same with the faults of a phase, for one message. */
    Broadcast at(int phase) {
        return new Broadcast(
                name,
                now.at(phase),
                arriving.map(post -> post.at(phase)),
                before.map(post -> post.at(phase)),
                known,
                shares);
    }

    /** The copies of one call in the k-th list; none before its first message. */
    NDList known(int k, int call) {
        return call < known.get(k).size() ? known.get(k).get(call) : new NDList();
    }

    @SuppressWarnings("ReferenceEquality") // equals would compare the arrays
    boolean isCurrent(Post post) {
        return post.sent() == now.sent();
    }
}
