package grapevine.simulation.network;

import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import grapevine.base.Quoted;
import grapevine.graph.Topology;
import grapevine.simulation.links.Delivery;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.IntFunction;

/**
 * The links that clients choose for a named message, and what they send over each.
 *
 * @param push false for a pull, in which a client asks those that it chooses
 * @param choice the rows that the client of a row chooses
 * @param message what a sender, the first argument, sends to a receiver
 */
public record ChosenLinks(
        boolean push, IntFunction<List<Integer>> choice, BiFunction<Integer, Integer, NDList> message) {
    /** The method that the algorithm has called. */
    public String call() {
        return push ? "send" : "pull";
    }

    /** Nothing is sent to a neighbour that is absent or cut off, and other clients are refused. */
    List<Envelope> envelopes(Exchange exchange, MessageId id, NDManager scope) {
        Delivery links = exchange.now.links().delivery();
        List<Envelope> all = new ArrayList<>();
        Optional<Topology> whole = Optional.empty(); // the graph with the absent clients
        for (int row = 0; row < exchange.clients.length; row++) {
            if ((push ? links.outDegrees()[row] : links.senders[row].length - 1) == 0) continue;
            for (int other : chosen(exchange, row)) {
                if (links.links(other, row) && (push || links.links(row, other))) {
                    Envelope.of(id, row, other, message.apply(row, other), scope)
                            .ifPresent(all::add);
                    continue;
                }
                int from = exchange.clients[row], to = exchange.clients[other], round = exchange.now.round();
                if (from != to && whole.isEmpty())
                    whole = Optional.of(exchange.plan.mixing().graph(exchange.plan.streams(), round, (int)
                            exchange.now.path()[1]));
                if (from == to
                        || !whole.orElseThrow().neighbors(to).contains(from)
                        || !(push || whole.get().neighbors(from).contains(to)))
                    throw new IllegalArgumentException(call() + " needs neighbours"
                            + (push ? "" : " with a link in each direction") + ", got a message from client " + from
                            + " to client " + to + " in round " + (round + 1) + "; choose among messages()."
                            + (push ? "out" : "in") + "Neighbors(" + row + ")");
            }
        }
        return all;
    }

    private List<Integer> chosen(Exchange exchange, int row) {
        List<Integer> others = choice.apply(row);
        if (others == null) return List.of();
        int rows = exchange.clients.length;
        Set<Integer> seen = new HashSet<>();
        for (Integer other : others)
            if (other == null || other < 0 || other >= rows || !seen.add(other))
                throw new IllegalArgumentException(call() + " needs different rows from 0 to " + (rows - 1)
                        + ", got " + Quoted.of(others.toString()) + " for row " + row
                        + "; messages().outNeighbors(row) and inNeighbors(row) list them"
                        + (rows < exchange.plan.clients() ? ", since this step has only the clients in active()" : ""));
        return others;
    }
}
