package grapevine.graph.internal;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Reads one link per line, as networkx, decentralizepy, NumPy and spreadsheets write them. */
final class EdgeListReader {
    private static final Pattern SOURCE = Pattern.compile("(?i)source|src|from|(node|client|id)[ _]?1");
    private static final Pattern TARGET = Pattern.compile("(?i)target|dst|destination|to|(node|client|id)[ _]?2");
    private static final Set<List<String>> PANDAS = Set.of(List.of("0", "1"), List.of("0", "1", "2"));
    private static final Pattern SEPARATOR = Pattern.compile("[,;\t|]");

    private EdgeListReader() {}

    static void read(List<Line> rows, boolean directed, NamedGraph graph) {
        Line first = rows.get(0);
        List<Line> rest = rows.subList(1, rows.size());
        if (first.fields().size() == 1 && first.linksNumbers()) counted(first, withoutCount(rest), directed, graph);
        else if (isPandasHeader(first, rest, graph)) links(rest, directed, graph);
        else links(withoutHeader(rows, graph), directed, graph);
    }

    /** Pandas numbers columns without names. Above numbered clients that may be a link too, and a note says so. */
    private static boolean isPandasHeader(Line first, List<Line> rest, NamedGraph graph) {
        if (rest.isEmpty() || !PANDAS.contains(first.fields())) return false;
        if (rest.stream().flatMap(row -> row.fields().stream().limit(2)).noneMatch(NamedGraph::isNumber)) {
            graph.note("line " + first.number() + " is read as a header");
            return true;
        }
        if (SEPARATOR.matcher(first.text()).find()
                && rest.stream()
                        .noneMatch(row -> row.width() > 1
                                && row.name(0).equals("0")
                                && row.name(1).equals("1")))
            graph.note("line " + first.number() + " is read as a link from 0 to 1; if it is the header of pandas,"
                    + " name the columns source and target, and otherwise put that header above it");
        return false;
    }

    /** The number of links may follow that of the clients, in a line of its own. */
    private static List<Line> withoutCount(List<Line> rows) {
        boolean counts =
                rows.size() > 1 && rows.get(0).width() == 1 && rows.get(0).count(0) == rows.size() - 1;
        return counts ? rows.subList(1, rows.size()) : rows;
    }

    /** Whether a line has the usual names of the columns of an edge list. */
    static boolean namesEnds(Line header) {
        return column(header.fields(), SOURCE) >= 0 && column(header.fields(), TARGET) >= 0;
    }

    /** The first row is a header if it has the usual names, or words above nothing but numbers. */
    private static List<Line> withoutHeader(List<Line> rows, NamedGraph graph) {
        List<String> header = rows.get(0).fields();
        List<Line> rest = rows.subList(1, rows.size());
        int source = column(header, SOURCE), target = column(header, TARGET);
        boolean recurs = rest.stream()
                .anyMatch(row -> row.fields().stream().anyMatch(field -> !field.isEmpty() && header.contains(field)));
        if (source < 0 || target < 0 || recurs) {
            boolean words = header.size() >= 2 && header.stream().noneMatch(NamedGraph::isNumber);
            if (!words || rest.isEmpty()) return rows;
            if (!rest.stream().allMatch(Line::linksNumbers)) {
                if (recurs || areSeparatePairs(rest)) return rows;
                throw graph.error(
                        rows.get(0).number(),
                        "the header source,target in its place or above it, since no other line has its names",
                        rows.get(0).text());
            }
            if (header.size() > 2)
                throw graph.error(
                        rows.get(0).number(),
                        "columns named source and target",
                        rows.get(0).text());
            source = 0;
            target = 1;
        }
        graph.note("line " + rows.get(0).number() + " is read as a header");
        if (header.stream().filter(name -> !name.isEmpty()).count() > 2) graph.noteEdgeData();
        List<Line> pairs = new ArrayList<>();
        for (Line row : rest) {
            if (row.fields().size() <= Math.max(source, target) || row.fields().size() > header.size())
                throw graph.error(row.number(), "the " + header.size() + " columns of the header", row.text());
            pairs.add(new Line(
                    row.number(),
                    row.text(),
                    List.of(row.fields().get(source), row.fields().get(target))));
        }
        return pairs;
    }

    private static boolean areSeparatePairs(List<Line> rows) {
        return rows.stream()
                        .flatMap(row -> row.fields().stream().limit(2))
                        .distinct()
                        .count()
                == 2L * rows.size();
    }

    private static int column(List<String> header, Pattern name) {
        return IntStream.range(0, header.size())
                .filter(k -> name.matcher(header.get(k)).matches())
                .findFirst()
                .orElse(-1);
    }

    /** The form of decentralizepy: the number of clients, then pairs. */
    private static void counted(Line first, List<Line> rows, boolean directed, NamedGraph graph) {
        double clients = Double.parseDouble(first.fields().get(0));
        if (clients < 2 || clients > NamedGraph.MOST_CLIENTS || clients != Math.rint(clients))
            throw graph.error(
                    first.number(), "a link, or a number of clients in 2 .. " + NamedGraph.MOST_CLIENTS, first.text());
        if (rows.size() == clients && listsNeighbors(rows))
            throw graph.error("an edge list", "what looks like the neighbours of each client; write a link per line");
        int lowest = rows.stream()
                        .flatMap(row -> row.fields().stream())
                        .map(NamedGraph::name)
                        .anyMatch(Integer.toString((int) clients)::equals)
                ? 1
                : 0;
        for (int i = 0; i < clients; i++) graph.addClient(Integer.toString(lowest + i));
        for (Line row : rows) {
            List<String> ends = row.fields().stream().map(NamedGraph::name).toList();
            if (ends.size() != 2 || graph.addClient(ends.get(0)) || graph.addClient(ends.get(1)))
                throw graph.error(
                        row.number(),
                        "two of the " + (int) clients + " clients that line " + first.number() + " announces, " + lowest
                                + " .. " + (lowest + (int) clients - 1),
                        row.text());
            graph.addLink(ends.get(0), ends.get(1), directed);
        }
    }

    /** Whether row i names j exactly if row j names i. A triangle is the same graph either way. */
    private static boolean listsNeighbors(List<Line> rows) {
        Set<List<String>> pairs = new HashSet<>();
        for (int i = 0; i < rows.size(); i++)
            for (String other : rows.get(i).fields()) pairs.add(List.of(Integer.toString(i), other));
        return rows.size() > 3 && areMutual(pairs);
    }

    private static boolean areMutual(Set<List<String>> pairs) {
        return pairs.stream()
                .allMatch(
                        pair -> !pair.get(0).equals(pair.get(1)) && pairs.contains(List.of(pair.get(1), pair.get(0))));
    }

    /** Whether each row begins with another client, and several neighbours follow who have rows of their own. */
    static boolean isAdjacencyList(List<Line> rows) {
        if (rows.stream().allMatch(row -> row.width() <= 2)) return false;
        if (rows.stream().allMatch(row -> row.fields().get(0).endsWith(":"))) return true;
        Set<String> clients = new HashSet<>();
        if (!rows.stream().allMatch(row -> clients.add(row.name(0)))) return false;
        Set<List<String>> pairs = new HashSet<>();
        for (Line row : rows) for (int k = 1; k < row.width(); k++) pairs.add(List.of(row.name(0), row.name(k)));
        if (rows.stream().allMatch(row -> row.width() == 3)) return rows.size() > 3 && areMutual(pairs);
        return pairs.stream().allMatch(pair -> clients.contains(pair.get(1)));
    }

    /** All rows must be equally long, or an adjacency list would pass for links with weights. */
    static void links(List<Line> rows, boolean directed, NamedGraph graph) {
        if (rows.isEmpty()) return;
        if (isAdjacencyList(rows)) throw OtherFormats.adjacencyList(graph);
        int width = rows.get(0).fields().size();
        for (Line row : rows) {
            List<String> fields = row.fields();
            boolean weighted =
                    fields.size() == 3 && NamedGraph.isNumber(fields.get(2)) && Double.parseDouble(fields.get(2)) != 0;
            if ((fields.size() != 2 && !weighted) || fields.contains(""))
                throw graph.error(
                        row.number(),
                        "two clients and perhaps a weight other than 0 (names with blanks"
                                + " need quotes, or commas between them), or a row of a square matrix",
                        row.text());
            if (fields.size() != width)
                throw graph.error(
                        row.number(),
                        width + " fields like line " + rows.get(0).number() + " (an edge list, not an adjacency list)",
                        row.text());
            if (weighted) graph.noteEdgeData();
            graph.addLink(row.name(0), row.name(1), directed);
        }
    }
}
