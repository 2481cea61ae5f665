package grapevine.core;

import ai.djl.ndarray.NDArray;
import grapevine.graph.Topology;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * An attack that sees the graph, and sends each receiver something else. These attackers tell each neighbour what it has
 * sent itself:
 *
 * <pre>{@code
 * record Echo() implements LinkAttack {
 *     public NDArray forge(Link link) { return link.messageOf(link.receiver()).orElse(link.own()); }
 * }
 * }</pre>
 */
public interface LinkAttack extends Attack {
    /** What the attacker sends over one link in place of one array, in the shape (1, p) of {@link Link#own}. */
    NDArray forge(Link link);

    /** Runs never call this. */
    @Override
    default NDArray forge(NDArray own, NDArray honest, RandomGenerator random) {
        throw new UnsupportedOperationException("a LinkAttack needs a receiver, got rows for all; call forge(link)");
    }

    /**
     * What the attackers know when one of them sends one array to one receiver. They do not know which messages will be
     * dropped. If the attack acts on updates, all arrays are updates.
     *
     * @param round in which it is sent, from 0
     * @param receiver a client, or {@link Messages.Message#SERVER}
     * @param graph that of the round, with the links of absent clients
     * @param weights the receiver's mixing weight for each client that sends to it now
     * @param attackers all of them, also those that are absent
     * @param messages what each client that sends such an array would send if it were honest, shape (1, p)
     * @param random the random numbers of this message
     */
    record Link(
            int round,
            int sender,
            int receiver,
            Topology graph,
            Map<Integer, Double> weights,
            Set<Integer> attackers,
            Map<Integer, NDArray> messages,
            RandomGenerator random) {
        /** What the sender would send if it were honest. */
        public NDArray own() {
            return messageOf(sender).orElseThrow();
        }

        /** What a client sends, or would send if it were honest; empty if it sends nothing, and for a server. */
        public Optional<NDArray> messageOf(int client) {
            return Optional.ofNullable(messages.get(client));
        }

        @Override
        public String toString() {
            return "Link from client " + sender + " to " + (receiver < 0 ? "the server" : "client " + receiver)
                    + " in round " + round;
        }
    }
}
