package grapevine.graph;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Uses one graph after the other, and then starts again. No single graph needs to be connected, as long as the links of
 * all of them together connect the clients. With a server, the graphs list its participants:
 *
 * <pre>{@code Experiment.federated(4, 2).graphs(new GraphSequence(Topology.served(4, 0, 1), Topology.served(4, 2, 3)))}</pre>
 *
 * @param graphs of the same clients, at least one
 */
public record GraphSequence(List<Topology> graphs) implements GraphSchedule {

    public GraphSequence {
        if (graphs == null || graphs.stream().anyMatch(Objects::isNull))
            throw new IllegalArgumentException("GraphSequence(graphs) needs graphs, got null");
        graphs = List.copyOf(graphs);
        if (graphs.isEmpty())
            throw new IllegalArgumentException("GraphSequence(graphs) needs at least one graph, got none");
        for (Topology graph : graphs)
            if (graph.clients() != graphs.get(0).clients())
                throw new IllegalArgumentException("GraphSequence(graphs) needs graphs of the same clients, got "
                        + graphs.get(0) + " and " + graph);
        if (!served(graphs)) requireConnected(graphs);
    }

    private static void requireConnected(List<Topology> graphs) {
        if (!union(graphs).connected())
            throw new IllegalArgumentException(
                    "GraphSequence(graphs) needs graphs that connect the clients together, got " + graphs
                            + "; news needs to get from every client to every other within some rounds");
    }

    /** The same with the graphs listed one by one. */
    public GraphSequence(Topology... graphs) {
        this(graphs == null ? null : Arrays.asList(graphs));
    }

    private static Topology union(List<Topology> graphs) {
        return new Topology(
                "union",
                IntStream.range(0, graphs.get(0).clients())
                        .mapToObj(i -> graphs.stream()
                                .flatMap(graph -> graph.neighbors(i).stream())
                                .toList())
                        .toList());
    }

    /** Whether its graphs are rounds of a server, some of which may be without participants. */
    @Override
    public boolean served() {
        return served(graphs);
    }

    private static boolean served(List<Topology> graphs) {
        return graphs.stream().anyMatch(graph -> graph.participants() > 0)
                && graphs.stream().allMatch(graph -> graph.participants() > 0 || graph.links() == 0);
    }

    @Override
    public void check(Topology whole) {
        if (whole.clients() != graphs.get(0).clients())
            throw new IllegalArgumentException("GraphSequence(graphs) needs graphs of this experiment's "
                    + whole.clients() + " clients, got " + graphs.get(0));
        if (whole.participants() == 0 && served()) requireConnected(graphs);
        if (whole.participants() > 0 && !served() && graphs.stream().anyMatch(graph -> graph.participants() > 0))
            throw new IllegalArgumentException("GraphSequence(graphs) needs participants instead of links in every"
                    + " round of a server, got " + graphs + "; list them with Topology.served(clients, participants)");
    }

    @Override
    public Topology at(int t, Topology whole, RandomGenerator random) {
        return graphs.get(t % graphs.size());
    }
}
