package grapevine.peers.internal.run;

import grapevine.graph.Topology;
import grapevine.simulation.Plan;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Who sends to whom in any round of a plan. */
public final class PeerGraph {
    private static final int LEAST_WINDOW = 8; // rounds

    private final List<Set<Integer>> sources = new ArrayList<>();
    private final boolean fixed;

    /** The union of the graphs of so many rounds. */
    public PeerGraph(Plan plan, int rounds) {
        int n = plan.task().clients();
        fixed = plan.mixing().graphs() == null;
        for (int i = 0; i < n; i++) sources.add(new TreeSet<>());
        for (int t = 0; t < (fixed ? 1 : rounds) && sources.stream().anyMatch(some -> some.size() < n - 1); t++) {
            Topology graph = plan.mixing().at(plan.streams(), t, 0).topology();
            for (int i = 0; i < n; i++) {
                sources.get(i).addAll(graph.neighbors(i));
                sources.get(i).remove(i);
            }
        }
    }

    /** The clients that send to this one. */
    Set<Integer> sources(int client) {
        return Set.copyOf(sources.get(client));
    }

    /** The clients that receive from this one. */
    public Set<Integer> receivers(int client) {
        Set<Integer> receivers = new TreeSet<>();
        for (int i = 0; i < sources.size(); i++) if (sources.get(i).contains(client)) receivers.add(i);
        return receivers;
    }

    /** The clients that this one sends to or receives from. */
    public Set<Integer> neighbours(int client) {
        Set<Integer> both = receivers(client);
        both.addAll(sources.get(client));
        return both;
    }

    /** This client, its neighbours, theirs, and so on. */
    public Set<Integer> connected(int client) {
        Set<Integer> found = new TreeSet<>(Set.of(client));
        Deque<Integer> open = new ArrayDeque<>(found);
        while (!open.isEmpty()) for (int next : neighbours(open.pop())) if (found.add(next)) open.add(next);
        return found;
    }

    /** By how many rounds a client may be ahead of its receivers: by one, if it waits for them in every round. */
    int window(int client) {
        return fixed && sources.get(client).containsAll(receivers(client)) ? 1 : Math.max(LEAST_WINDOW, sources.size());
    }
}
