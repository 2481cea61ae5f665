package grapevine.graph.files;

import grapevine.base.tables.CellRow;
import grapevine.base.tables.CellRows;
import grapevine.base.tables.CellText;
import grapevine.base.tables.ForeignFormats;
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

    private EdgeListReader() {}

    static void read(List<CellRow> rows, boolean directed, NamedGraph graph) {
        CellRow first = rows.get(0);
        List<CellRow> rest = rows.subList(1, rows.size());
        if (first.width() == 1 && linksNumbers(first)) counted(first, withoutCount(rest), directed, graph);
        else if (isPandasHeader(first, rest, graph)) links(rest, directed, graph);
        else links(withoutHeader(rows, graph), directed, graph);
    }

    /** Pandas numbers columns without names. Above numbered clients, such a line is a link like the others. */
    private static boolean isPandasHeader(CellRow first, List<CellRow> rest, NamedGraph graph) {
        boolean header = !rest.isEmpty()
                && PANDAS.contains(first.used())
                && rest.stream().flatMap(row -> row.used().stream().limit(2)).noneMatch(NamedGraph::isNumber);
        if (header) graph.note("line " + first.line() + " is read as a header");
        return header;
    }

    /** Whether the first two cells are numbers. */
    private static boolean linksNumbers(CellRow row) {
        return row.used().stream().limit(2).allMatch(NamedGraph::isNumber);
    }

    static IllegalArgumentException adjacencyList(NamedGraph graph) {
        return graph.unclear(
                "what looks like an adjacency list",
                "write a link per line"
                        + ForeignFormats.networkx("read_adjlist(file)").replace(";", ", or"));
    }

    /** The number of links may follow that of the clients, in a line of its own. */
    private static List<CellRow> withoutCount(List<CellRow> rows) {
        boolean counts =
                rows.size() > 1 && rows.get(0).width() == 1 && NamedGraph.count(rows.get(0), 0) == rows.size() - 1;
        return counts ? rows.subList(1, rows.size()) : rows;
    }

    /** Whether a line has the usual names of the columns of an edge list. */
    static boolean namesEnds(CellRow header) {
        return column(header.used(), SOURCE) >= 0 && column(header.used(), TARGET) >= 0;
    }

    /** The first row is a header if it has the usual names, or words above nothing but numbers. */
    private static List<CellRow> withoutHeader(List<CellRow> rows, NamedGraph graph) {
        List<String> header = List.copyOf(rows.get(0).used());
        List<CellRow> rest = rows.subList(1, rows.size());
        int source = column(header, SOURCE), target = column(header, TARGET);
        boolean recurs = rest.stream()
                .anyMatch(row -> row.cells().stream().anyMatch(field -> !field.isEmpty() && header.contains(field)));
        if (source < 0 || target < 0 || recurs) {
            boolean words = header.size() >= 2 && header.stream().noneMatch(NamedGraph::isNumber);
            if (!words || rest.isEmpty()) return rows;
            if (!rest.stream().allMatch(EdgeListReader::linksNumbers)) {
                if (recurs || areSeparatePairs(rest)) return rows;
                throw graph.error(
                        rows.get(0).line(),
                        "a link or the header source,target, since no other line has its names",
                        rows.get(0).text()
                                + "; rename its columns if it is a header, or put that header above it if it is a link");
            }
            if (header.size() > 2)
                throw graph.error(
                        rows.get(0).line(),
                        "columns named source and target",
                        rows.get(0).text());
            source = 0;
            target = 1;
        }
        graph.note("line " + rows.get(0).line() + " is read as a header");
        if (header.stream().filter(name -> !name.isEmpty()).count() > 2) graph.noteEdgeData();
        for (CellRow row : rest)
            if (row.width() <= Math.max(source, target) || row.width() > header.size())
                throw graph.error(row.line(), "the " + header.size() + " columns of the header", row.text());
        int from = source, to = target;
        return CellRows.view(
                rest.size(),
                k -> new CellRow(
                        rest.get(k).line(),
                        List.of(rest.get(k).cell(from), rest.get(k).cell(to))));
    }

    private static boolean areSeparatePairs(List<CellRow> rows) {
        return rows.stream()
                        .flatMap(row -> row.used().stream().limit(2))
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
    private static void counted(CellRow first, List<CellRow> rows, boolean directed, NamedGraph graph) {
        double clients = Double.parseDouble(first.cell(0));
        if (clients < 2 || clients > NamedGraph.MOST_CLIENTS || clients != Math.rint(clients))
            throw graph.error(
                    first.line(), "a link, or a number of clients in 2 .. " + NamedGraph.MOST_CLIENTS, first.text());
        if (rows.size() == clients && listsNeighbors(rows))
            throw graph.error("an edge list", "what looks like the neighbours of each client; write a link per line");
        int lowest = rows.stream()
                        .flatMap(row -> row.used().stream())
                        .map(NamedGraph::name)
                        .anyMatch(Integer.toString((int) clients)::equals)
                ? 1
                : 0;
        for (int i = 0; i < clients; i++) graph.addClient(Integer.toString(lowest + i));
        for (CellRow row : rows) {
            List<String> ends = row.used().stream().map(NamedGraph::name).toList();
            if (ends.size() != 2 || graph.addClient(ends.get(0)) || graph.addClient(ends.get(1)))
                throw graph.error(
                        row.line(),
                        "two of the " + (int) clients + " clients that line " + first.line() + " announces, " + lowest
                                + " .. " + (lowest + (int) clients - 1),
                        row.text());
            graph.addLink(ends.get(0), ends.get(1), directed);
        }
    }

    /** Whether row i names j exactly if row j names i. A triangle is the same graph either way. */
    private static boolean listsNeighbors(List<CellRow> rows) {
        Set<List<String>> pairs = new HashSet<>();
        for (int i = 0; i < rows.size(); i++)
            for (String other : rows.get(i).used()) pairs.add(List.of(Integer.toString(i), other));
        return rows.size() > 3 && areMutual(pairs);
    }

    private static boolean areMutual(Set<List<String>> pairs) {
        return pairs.stream()
                .allMatch(
                        pair -> !pair.get(0).equals(pair.get(1)) && pairs.contains(List.of(pair.get(1), pair.get(0))));
    }

    /** Whether each row begins with another client, and several neighbours follow who have rows of their own. */
    static boolean isAdjacencyList(List<CellRow> rows) {
        if (rows.stream().allMatch(row -> row.width() <= 2)) return false;
        if (rows.stream().allMatch(row -> row.cell(0).endsWith(":"))) return true;
        Set<String> clients = new HashSet<>();
        if (!rows.stream().allMatch(row -> clients.add(NamedGraph.name(row, 0)))) return false;
        Set<List<String>> pairs = new HashSet<>();
        for (CellRow row : rows)
            for (int k = 1; k < row.width(); k++) pairs.add(List.of(NamedGraph.name(row, 0), NamedGraph.name(row, k)));
        if (rows.stream().allMatch(row -> row.width() == 3)) return rows.size() > 3 && areMutual(pairs);
        return pairs.stream().allMatch(pair -> clients.contains(pair.get(1)));
    }

    /** All rows must be equally long, or an adjacency list would pass for links with weights. */
    static void links(List<CellRow> rows, boolean directed, NamedGraph graph) {
        if (rows.isEmpty()) return;
        if (isAdjacencyList(rows)) throw adjacencyList(graph);
        int width = rows.get(0).width();
        for (CellRow row : rows) {
            List<String> fields = List.copyOf(row.used());
            boolean weighted = fields.size() == 3 && Math.abs(CellText.value(fields.get(2))) > 0;
            if ((fields.size() != 2 && !weighted) || fields.contains(""))
                throw graph.error(
                        row.line(),
                        "two clients and perhaps a weight other than 0 (names with blanks"
                                + " need quotes, or commas between them), or a row of a square matrix",
                        row.text());
            if (fields.size() != width)
                throw graph.error(
                        row.line(),
                        width + " fields like line " + rows.get(0).line() + " (an edge list, not an adjacency list)",
                        row.text());
            if (weighted) graph.noteEdgeData();
            graph.addLink(NamedGraph.name(fields.get(0)), NamedGraph.name(fields.get(1)), directed);
        }
    }
}
