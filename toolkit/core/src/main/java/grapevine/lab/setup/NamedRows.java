package grapevine.lab.setup;

import grapevine.channel.AvailabilityTrace;
import grapevine.channel.LinkMatrix;
import grapevine.channel.files.ClientOrder;
import grapevine.graph.Topology;
import grapevine.graph.files.NamedGraph;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The clients as one part of an experiment lists them: its data, its graph, a matrix or a trace.
 *
 * @param names empty if the rows have none
 * @param server the row at which a server stands, which need not be a client
 */
record NamedRows(String label, List<String> names, int size, Optional<String> server) {
    static NamedRows of(String label, List<String> names) {
        return new NamedRows(label, names, names.size(), Optional.empty());
    }

    static NamedRows of(Topology graph) {
        return new NamedRows(
                "the graph " + graph.name(),
                ClientOrder.orNumbers(graph.names(), graph.clients()),
                graph.clients(),
                Optional.empty());
    }

    static NamedRows of(LinkMatrix matrix) {
        return new NamedRows(
                matrix.label(), matrix.names(), matrix.values().size(), Optional.ofNullable(matrix.server()));
    }

    static NamedRows of(AvailabilityTrace trace) {
        return new NamedRows(trace.label(), trace.names(), trace.changes().size(), Optional.empty());
    }

    /** The matrices and the trace of an experiment. */
    static List<NamedRows> files(Setup setup) {
        return Stream.concat(
                        Stream.ofNullable(setup.availability().trace()).map(NamedRows::of),
                        GraphMatching.matrices(setup).map(NamedRows::of))
                .toList();
    }

    /** The names or numbers of the rows that can be n clients. A server's row is left out if it is one too many. */
    List<String> clients(int n) {
        List<String> all = ClientOrder.orNumbers(names, size);
        return size == n + 1 && server.isPresent()
                ? all.stream().filter(name -> !name.equals(server.get())).toList()
                : all;
    }

    /** The row of each of these clients, if all have one. Rows without names answer only to 0, 1, 2, ... in this order. */
    Optional<List<Integer>> find(List<String> clients) {
        if (names.isEmpty() && !clients.equals(ClientOrder.numbers(clients.size()))) return Optional.empty();
        List<String> own = ClientOrder.orNumbers(names, size);
        return places(own, clients).or(() -> places(plain(own), plain(clients)));
    }

    /** Files of networks read 001 as 1, while tables keep it. */
    static List<String> plain(List<String> names) {
        return names.stream().map(NamedGraph::name).toList();
    }

    private static Optional<List<Integer>> places(List<String> rows, List<String> clients) {
        Map<String, Integer> places = ClientOrder.places(rows);
        Set<String> wanted = new HashSet<>(clients);
        return places.size() == rows.size()
                        && wanted.size() == clients.size()
                        && places.keySet().containsAll(wanted)
                ? Optional.of(clients.stream().map(places::get).toList())
                : Optional.empty();
    }
}
