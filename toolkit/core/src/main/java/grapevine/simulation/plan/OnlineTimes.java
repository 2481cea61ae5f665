package grapevine.simulation.plan;

import grapevine.channel.Availability;
import grapevine.channel.files.Intervals;
import grapevine.graph.Topology;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** When the trace and the crashes let clients be online. Churn may still keep them away. */
public final class OnlineTimes {
    private final Topology graph;
    private final List<Intervals> clients;
    private Optional<Intervals> anyClient = Optional.empty(), anyLink = Optional.empty(); // until needed

    /** For an availability whose trace, if it has one, is matched to the graph. */
    public OnlineTimes(Availability availability, Topology graph) {
        this(availability, graph, Timeline.NONE, 0);
    }

    /** As it is known in a round of a run. Beside a trace by virtual time, later crashes have no time yet. */
    public OnlineTimes(Availability availability, Topology graph, Timeline timeline, int round) {
        this.graph = graph;
        double[] crashes = new double[graph.clients()];
        Arrays.fill(crashes, Intervals.NEVER);
        for (Availability.Crash crash : availability.crash()) {
            double time = !Timeline.timed(availability)
                    ? crash.round()
                    : crash.round() > round
                            ? Intervals.NEVER
                            : timeline.rounds().containsKey(crash.round()) ? timeline.start(crash.round()) : 0;
            for (int i : crash.clients()) crashes[i] = Math.min(crashes[i], time);
        }
        clients = IntStream.range(0, crashes.length)
                .mapToObj(i -> traced(availability, i).before(crashes[i]))
                .toList();
    }

    /** When the trace alone lets a client be online; always, if there is none. */
    public static Intervals traced(Availability availability, int client) {
        return availability.trace() == null
                ? Intervals.of(0, Intervals.NEVER)
                : new Intervals(availability.trace().changes().get(client));
    }

    public Intervals client(int client) {
        return clients.get(client);
    }

    /** When both are online. */
    public Intervals link(int one, int other) {
        return client(one).intersection(client(other));
    }

    public Intervals anyClient() {
        if (anyClient.isEmpty()) anyClient = Optional.of(Intervals.union(clients.stream()));
        return anyClient.get();
    }

    /** When two neighbours are online, or a client of a server. */
    public Intervals anyLink() {
        if (graph.participants() > 0) return anyClient();
        if (anyLink.isEmpty())
            anyLink = Optional.of(
                    Intervals.union(IntStream.range(0, graph.clients()).mapToObj(this::withNeighbour)));
        return anyLink.get();
    }

    private Intervals withNeighbour(int client) {
        Intervals found = Intervals.of(0, 0);
        for (int other : graph.neighbors(client)) {
            if (found.equals(client(client))) break;
            found = Intervals.union(Stream.of(found, link(client, other)));
        }
        return found;
    }

    /** Whether a client joins late or comes back. */
    public boolean anyArrives() {
        return clients.stream().anyMatch(own -> own.bounds().size() > 2 || own.paused(0));
    }

    /** The rounds in which clients come or go, in ascending order. */
    public IntStream changes() {
        return clients.stream()
                .flatMap(own -> own.bounds().stream())
                .mapToInt(time -> (int) Math.ceil(time))
                .sorted()
                .distinct();
    }
}
