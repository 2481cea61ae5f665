package grapevine.internal.stored;

import grapevine.checkpoint.internal.StoredNeighbors;
import grapevine.core.Records;
import grapevine.graph.Topology;
import java.util.Map;

/** In files and hashes, the number n stands for the {@linkplain StoredNeighbors neighbours} of {@code federated(n, m)}. */
public final class StoredGraphs {

    private StoredGraphs() {}

    /** Whether the number of its clients stands for a graph's neighbours. */
    public static boolean isCounted(Topology graph) {
        return graph.participants() > 0
                && graph.neighbors().stream().allMatch(others -> others.size() == graph.clients() - 1);
    }

    /** The components of any record, with that number if it is such a graph. */
    public static Map<String, Object> components(Record made) {
        Map<String, Object> parts = Records.components(made);
        if (made instanceof Topology graph && isCounted(graph)) parts.put(StoredNeighbors.NAME, graph.clients());
        return parts;
    }
}
