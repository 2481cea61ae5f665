package grapevine.graph.files;

import grapevine.base.tables.CellRow;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Tells whether the first line of an edge list counts its clients and links, as {@code 5 6} or {@code 5 5 6}. */
final class CountsLine {
    private static final int FEW = 20; // clients, whose number a link may equal by chance

    private final CellRow first;
    private final List<CellRow> rest;
    private final long clients;
    private final long links;
    private final Set<String> names = new HashSet<>();

    private CountsLine(CellRow first, List<CellRow> rest) {
        this.first = first;
        this.rest = rest;
        clients = NamedGraph.count(first, 0);
        links = NamedGraph.count(first, first.width() - 1);
        for (CellRow line : rest) names.addAll(List.of(NamedGraph.name(line, 0), NamedGraph.name(line, 1)));
    }

    /** Whether the first line is such a line. If so, adds the clients that it announces; refuses what is doubtful. */
    static boolean read(List<CellRow> lines, NamedGraph graph) {
        CellRow first = lines.get(0);
        List<CellRow> rest = lines.subList(1, lines.size());
        boolean shaped =
                first.width() == 2 || (first.width() == 3 && NamedGraph.count(first, 0) == NamedGraph.count(first, 1));
        if (!shaped
                || NamedGraph.count(first, 0) < 3
                || NamedGraph.count(first, first.width() - 1) < 1
                || rest.isEmpty()) return false;
        if (rest.stream().anyMatch(line -> line.width() < 2 || line.width() > 3)) return false;
        return new CountsLine(first, rest).decide(graph);
    }

    private boolean decide(NamedGraph graph) {
        String line = "line " + first.line(), counts = clients + " clients and " + links + " links";
        int lowest = names.contains("0") || !numberedFrom(1) ? 0 : 1;
        boolean numbered = numberedFrom(lowest);
        boolean fits = (numbered || names.size() == clients) && (links == rest.size() || links == twoWayLinks());
        if (fits && !(mayBeLink() && links < clients)) {
            if (clients > NamedGraph.MOST_CLIENTS)
                throw graph.error("at most " + NamedGraph.MOST_CLIENTS + " clients", "more");
            for (int i = 0; numbered && i < clients; i++) graph.addClient(Integer.toString(lowest + i));
            graph.note(line + " is read as the counts of " + counts);
            return true;
        }
        boolean apart = !names.contains(Long.toString(links)) && links >= clients;
        boolean countsClients = clients > FEW && names.size() == clients && !names.contains(Long.toString(clients));
        if (fits
                || countsClients
                || (apart && (numbered || names.size() == clients) && 2L * names.size() > clients && !nextNumber()))
            throw graph.unclear(
                    "a " + line + " that may be a link or the counts of " + counts,
                    "if it counts them, put # before it, and otherwise the header source,target above it");
        return false;
    }

    private boolean numberedFrom(int lowest) {
        return names.stream().mapToLong(NamedGraph::count).allMatch(k -> k >= lowest && k < lowest + clients);
    }

    /** The number of links if each stands in two lines, one for each direction; otherwise -1. */
    private long twoWayLinks() {
        if (rest.size() != 2 * links) return -1;
        Set<List<String>> pairs = new HashSet<>();
        for (CellRow line : rest) pairs.add(List.of(NamedGraph.name(line, 0), NamedGraph.name(line, 1)));
        return pairs.stream().allMatch(pair -> pairs.contains(List.of(pair.get(1), pair.get(0)))) ? links : -1;
    }

    /** Whether the line looks like the others, and as a link would leave no gap in the numbers of the clients. */
    private boolean mayBeLink() {
        if (first.width() != 2 || rest.get(0).width() != 2 || clients == links) return false;
        return names.contains(Long.toString(links)) || nextNumber();
    }

    private boolean nextNumber() {
        return links == clients + 1 && names.contains(Long.toString(clients));
    }
}
