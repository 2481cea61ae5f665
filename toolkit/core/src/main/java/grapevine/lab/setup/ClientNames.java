package grapevine.lab.setup;

import grapevine.channel.files.ClientOrder;
import grapevine.data.ByClient;
import grapevine.graph.GraphSequence;
import grapevine.graph.MixingMatrix;
import grapevine.graph.Topology;
import grapevine.graph.files.GraphFile;
import grapevine.graph.files.NamedGraph;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Joins the data, the graph, the matrices and the trace of an experiment by the names of their clients.
 *
 * <p>The clients are the data's sites, or else the graph's nodes, or else those of a file with a row for each. They select
 * their rows from all other parts. A part that only numbers its rows is joined by position, with a warning.
 */
public final class ClientNames {
    private final Setup setup;
    private final int n;
    private final List<NamedRows> known = new ArrayList<>(); // each in the order of the clients; later ones by position
    private final Map<NamedRows, List<Integer>> rows = new HashMap<>();
    private final List<String> warnings = new ArrayList<>();

    /** Rejects names that contradict each other. */
    public ClientNames(Setup setup) {
        this.setup = setup;
        n = setup.topology().clients();
        if (setup.centralized() || !matter(setup)) return;
        List<NamedRows> files = NamedRows.files(setup);
        List<String> sites = sites(setup);
        if (!sites.isEmpty()) known.add(NamedRows.of("the data", sites));
        if (!sites.isEmpty() && sites.size() != n) {
            if (!setup.topology().names().isEmpty()) throw contradiction(NamedRows.of(setup.topology()), known.get(0));
            setup.learning().samples(n, setup.streams()); // the split says what is wrong
        }
        if (!setup.topology().names().isEmpty()) join(NamedRows.of(setup.topology()));
        furtherGraphs(setup)
                .filter(graph -> !graph.names().isEmpty())
                .map(NamedRows::of)
                .forEach(this::join);
        files.stream()
                .sorted(Comparator.comparing(
                        file -> file.names().isEmpty() || file.clients(n).size() != n))
                .forEach(this::join);
        if (numberedInFile(setup.topology())) join(NamedRows.of(setup.topology()));
        if (furtherGraphs(setup).findAny().isPresent())
            Stream.concat(Stream.of(setup.topology()), furtherGraphs(setup))
                    .map(NamedRows::of)
                    .forEach(this::requireInOrder);
    }

    /** Whether an experiment has anything to join. This loads no data. */
    public static boolean matter(Setup setup) {
        return !NamedRows.files(setup).isEmpty()
                || furtherGraphs(setup).anyMatch(graph -> !graph.names().isEmpty())
                || (bySite(setup) && (!setup.topology().names().isEmpty() || numberedInFile(setup.topology())));
    }

    /** Unlike those of a ring, the nodes 0, 1, ... of a file stand for somebody. */
    private static boolean numberedInFile(Topology graph) {
        return graph.names().isEmpty() && GraphFile.wasRead(graph.name());
    }

    private static Stream<Topology> furtherGraphs(Setup setup) {
        return Stream.concat(
                        setup.graphs() instanceof GraphSequence sequence ? sequence.graphs().stream() : Stream.empty(),
                        setup.mixing() instanceof MixingMatrix W ? Stream.of(W.topology()) : Stream.empty())
                .filter(graph -> graph.clients() == setup.topology().clients());
    }

    private static boolean bySite(Setup setup) {
        return setup.learning() instanceof FromData from && from.partition() instanceof ByClient;
    }

    private static List<String> sites(Setup setup) {
        return bySite(setup)
                ? ((FromData) setup.learning())
                        .source()
                        .forSeed(setup.seed())
                        .load()
                        .clients()
                : List.of();
    }

    private void join(NamedRows part) {
        if (rows.containsKey(part)) return;
        rows.put(
                part,
                known.stream()
                        .flatMap(list -> part.find(list.names()).stream())
                        .findFirst()
                        .orElseGet(() -> known.isEmpty() ? first(part) : byPosition(part)));
    }

    /** The first part says who the clients are. */
    private List<Integer> first(NamedRows part) {
        List<String> own = part.clients(n), numbers = ClientOrder.numbers(n);
        boolean numbered = !isGraph(part) && Set.copyOf(own).containsAll(numbers);
        if (!numbered && own.size() != n) throw wrongSize(part);
        known.add(NamedRows.of(part.label(), numbered ? numbers : own));
        return part.find(numbered ? numbers : own).orElseThrow();
    }

    private List<Integer> byPosition(NamedRows part) {
        List<String> own = part.clients(n);
        for (NamedRows list : known)
            if (own.size() != n || !(part.names().isEmpty() || onlyNumbers(own, list.names())))
                throw contradiction(part, list);
        NamedRows first = known.get(0);
        warnings.add(part.label() + " does not have the names of " + first.label()
                + ", so they are joined by position: "
                + ClientOrder.listed(IntStream.range(0, n)
                        .mapToObj(i -> own.get(i) + " is " + first.names().get(i))
                        .toList())
                + ". Use the same names in both" + (isGraph(part) ? "." : ", or call rename(clients)."));
        if (!part.names().isEmpty()) known.add(NamedRows.of(part.label(), own));
        return part.find(own).orElseThrow();
    }

    private boolean isGraph(NamedRows part) {
        return !NamedRows.files(setup).contains(part);
    }

    /** Whether one list has numbers where the other has words, or one counts from 0 and the other from 1. */
    private static boolean onlyNumbers(List<String> one, List<String> other) {
        return (NamedGraph.counts(one) && NamedGraph.counts(other))
                || (numeric(one) != numeric(other) && Collections.disjoint(Set.copyOf(one), other));
    }

    private static boolean numeric(List<String> names) {
        return names.stream().allMatch(name -> name.matches("-?\\d+"));
    }

    private void requireInOrder(NamedRows graph) {
        if (rows.containsKey(graph) && !inOrder(rows.get(graph)))
            throw new IllegalArgumentException(
                    "a matrix of weights or a sequence of graphs needs all clients in one order, got "
                            + ClientOrder.listed(graph.clients(n)) + " in " + graph.label() + " and "
                            + ClientOrder.listed(names()) + " in "
                            + known.get(0).label() + "; sort them by name in both");
    }

    private static boolean inOrder(List<Integer> places) {
        return IntStream.range(0, places.size()).allMatch(i -> places.get(i) == i);
    }

    private IllegalArgumentException wrongSize(NamedRows file) {
        List<String> missing = missing(file, ClientOrder.numbers(n));
        return new IllegalArgumentException(file.label() + " needs the " + n + " clients of "
                + setup.topology().name() + ", got " + described(file)
                + (file.size() > n
                        ? "; sample(" + n + ", 0) chooses as many with the seed 0"
                        : missing.size() < n
                                ? "; it lacks " + ClientOrder.listed(missing)
                                : "; give it a row for each client"));
    }

    private IllegalArgumentException contradiction(NamedRows part, NamedRows list) {
        return new IllegalArgumentException(part.label() + " needs the clients of " + list.label() + ", "
                + described(list) + ", got " + described(part) + "; " + remedy(part, list));
    }

    private String remedy(NamedRows part, NamedRows list) {
        List<String> missing = missing(part, list.names());
        if (missing.isEmpty()) return "leave out the others";
        if (missing.size() < list.size()) return "it lacks " + ClientOrder.listed(missing);
        if (part.size() < n) return "give it a row for each client";
        if (isGraph(part)) return "use the same names in both";
        return "use the same names in both, or call " + (part.size() > n ? "sample(" + n + ", 0)." : "")
                + "rename(clients)";
    }

    private static List<String> missing(NamedRows part, List<String> clients) {
        Set<String> own = Set.copyOf(NamedRows.plain(part.names()));
        return clients.stream()
                .filter(name -> !own.contains(NamedGraph.name(name)))
                .toList();
    }

    private static String described(NamedRows part) {
        return part.size() + (part.names().isEmpty() ? " without names" : " named " + ClientOrder.listed(part.names()));
    }

    /** The row of each client in one of the experiment's files. */
    List<Integer> rows(NamedRows file) {
        return rows.get(file);
    }

    /** The clients' names; empty if nothing was joined, or if they are only the numbers from 0. */
    public List<String> names() {
        return known.stream()
                .map(NamedRows::names)
                .filter(names -> !names.equals(ClientOrder.numbers(n)))
                .findFirst()
                .orElse(List.of());
    }

    /** A sentence for each part that is joined by position. */
    public List<String> warnings() {
        return warnings;
    }

    /** The experiment's graph with its nodes in the order of the data's sites; as it is, unless it has just these. */
    static Topology placedGraph(Setup setup) {
        Topology graph = setup.topology();
        if (graph.names().isEmpty() && !numberedInFile(graph)) return graph;
        List<String> sites = sites(setup), nodes = ClientOrder.orNumbers(graph.names(), graph.clients());
        List<Integer> order = NamedRows.of(graph).find(sites).orElse(List.of());
        if (order.size() != graph.clients() || inOrder(order)) return graph;
        Map<String, Integer> clients =
                ClientOrder.places(order.stream().map(nodes::get).toList());
        return new Topology(
                graph.name(),
                order.stream()
                        .map(node -> graph.neighbors(node).stream()
                                .map(nodes::get)
                                .map(clients::get)
                                .toList())
                        .toList(),
                graph.participants(),
                sites);
    }
}
