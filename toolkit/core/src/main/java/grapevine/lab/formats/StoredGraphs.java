package grapevine.lab.formats;

import grapevine.base.Records;
import grapevine.checkpoint.parts.ServedName;
import grapevine.checkpoint.parts.StoredNeighbors;
import grapevine.graph.Topology;
import java.util.List;
import java.util.Map;

/** In files and hashes, a number or a word stands for the {@linkplain StoredNeighbors neighbours} of a server's clients. */
public final class StoredGraphs {

    private StoredGraphs() {}

    /** Whether a number or a word stands for a graph's neighbours. */
    public static boolean isCounted(Topology graph) {
        return isFederated(graph) || isServed(graph);
    }

    private static boolean isServed(Topology graph) {
        return ServedName.of(graph.name())
                .filter(named -> named.clients() == graph.clients()
                        && named.clients() >= 2
                        && named.senders().stream()
                                        .filter(sender -> sender < named.clients())
                                        .distinct()
                                        .count()
                                == named.senders().size())
                .map(StoredGraphs::neighbors)
                .filter(graph.neighbors()::equals)
                .isPresent();
    }

    /** The neighbours of the graph with this name. */
    public static List<List<Integer>> neighbors(ServedName named) {
        return Topology.served(
                        named.clients(),
                        named.senders().stream().mapToInt(sender -> sender).toArray())
                .neighbors();
    }

    private static boolean isFederated(Topology graph) {
        return graph.participants() > 0
                && graph.neighbors().stream().allMatch(others -> others.size() == graph.clients() - 1);
    }

    /** The components of any record, with that number or word if it is such a graph. */
    public static Map<String, Object> components(Record made) {
        Map<String, Object> parts = Records.components(made);
        if (made instanceof Topology graph && isCounted(graph))
            parts.put(StoredNeighbors.NAME, isFederated(graph) ? graph.clients() : StoredNeighbors.SERVED);
        return parts;
    }
}
