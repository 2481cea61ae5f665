package grapevine.channel.files;

import grapevine.base.files.NaturalOrder;
import grapevine.base.tables.CellRow;
import grapevine.base.tables.CellText;
import grapevine.core.text.NumberText;
import grapevine.graph.files.NamedGraph;
import it.unimi.dsi.fastutil.doubles.DoubleArrayList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads a list with a line for each link: its sender, its receiver and its values. */
record LinkListReader(Columns table, int from, int to) {
    private static final Set<String> SENDERS = Set.of("from", "source", "src", "sender", "sending", "origin");
    private static final Set<String> RECEIVERS =
            Set.of("to", "target", "dst", "dest", "destination", "receiver", "receiving");

    /** Empty if the file is no such list. */
    static Optional<LinkListReader> of(NetworkTable csv) {
        Columns named = Columns.named(csv, LinkListReader::isHeader), nameless = Columns.nameless(csv);
        CellRow first = named.header();
        int[] ends = ends(first);
        if (ends.length > 0 && !namesARow(named, first.cell(ends[1])))
            return Optional.of(new LinkListReader(named, ends[0], ends[1]));
        if (nameless.width() < 3) return Optional.empty();
        boolean counts = NamedGraph.counts(first.cells().stream()
                .limit(first.width())
                .map(NamedGraph::name)
                .toList());
        if (named.mostly(1, CellText::isWord) && sharesClients(nameless)) {
            boolean header = counts || first.cells().stream().skip(2).anyMatch(CellText::isWord);
            return Optional.of(new LinkListReader(header ? named : nameless, 0, 1));
        }
        if (!linksNumbers(nameless)) return Optional.empty();
        List<CellRow> rows = nameless.body();
        if (rows.size() > (counts ? 4 : 3)) return Optional.of(new LinkListReader(nameless, 0, 1));
        if (rows.stream()
                .noneMatch(row -> row.cell(0).equals(row.cell(1))
                        || NamedGraph.name(row.cell(2)).equals("0")))
            throw csv.error(
                    first,
                    "a header",
                    "lines that may be a matrix or links; for links, add the header from,to,value,"
                            + " and for a matrix, name its rows and columns");
        return Optional.empty();
    }

    /** A comment such as "from row to column" is none. */
    private static boolean isHeader(CellRow comment) {
        int[] ends = ends(comment);
        return comment.width() > 2 && ends.length > 0 && Math.abs(ends[0] - ends[1]) == 1;
    }

    /** The first columns that differ only in the end that they name, such as src_region and dst_region; or none. */
    private static int[] ends(CellRow header) {
        Map<List<String>, Integer> receivers = columns(header, RECEIVERS);
        for (Map.Entry<List<String>, Integer> sender : columns(header, SENDERS).entrySet())
            if (receivers.containsKey(sender.getKey()))
                return new int[] {sender.getValue(), receivers.get(sender.getKey())};
        return new int[0];
    }

    /** The columns with one of these words, by their other words. */
    private static Map<List<String>, Integer> columns(CellRow header, Set<String> ends) {
        Map<List<String>, Integer> columns = new LinkedHashMap<>();
        // In a table of clients, from_server and to_server are values.
        boolean ofClients =
                ColumnNames.isClient(header.cell(0)) && !header.cell(0).equalsIgnoreCase("id");
        for (int k = 0; k < header.cells().size(); k++) {
            List<String> words = new ArrayList<>(ColumnNames.words(ColumnNames.withoutUnit(header.cell(k))));
            if (words.removeAll(ends) && (words.isEmpty() || !ofClients)) columns.putIfAbsent(words, k);
        }
        return columns;
    }

    /** The clients of a matrix may be called source and target. */
    private static boolean namesARow(Columns table, String name) {
        return table.cells(0).anyMatch(name::equals);
    }

    /** A table of clients may also begin with two columns of words. */
    private static boolean sharesClients(Columns table) {
        return table.cells(1).anyMatch(table.cells(0).collect(Collectors.toSet())::contains);
    }

    /** Whether the first two of three columns hold the clients 0, 1, 2, ... or 1, 2, 3, ... */
    private static boolean linksNumbers(Columns table) {
        return table.width() == 3
                && !CellText.isWord(table.body().get(0).cell(2))
                && NamedGraph.counts(Stream.concat(table.cells(0), table.cells(1))
                        .map(NamedGraph::name)
                        .distinct()
                        .sorted(NaturalOrder.comparator())
                        .toList());
    }

    /** The values in a column; null stands for the only one. */
    ClientRows read(String column) {
        NetworkTable csv = table.csv();
        LinkCells cells = new LinkCells(csv);
        table.requireFullLines();
        int chosen = cells.column(table, column, Set.of(from, to));
        csv.rule("a line is a link, with its sender in " + table.shown(from) + ", its receiver in " + table.shown(to)
                + " and its value in " + table.shown(chosen));
        List<String> names = table.body().stream()
                .flatMap(row -> Stream.of(csv.name(row, from), csv.name(row, to)))
                .distinct()
                .sorted(NaturalOrder.comparator())
                .toList();
        int n = names.size();
        double[][] values = cells.square(n);
        Map<String, Integer> places = ClientOrder.places(names);
        BitSet listed = new BitSet(); // the link from i to j is i * n + j
        Map<Integer, DoubleArrayList> repeated = new HashMap<>();
        for (CellRow row : table.body()) {
            int i = places.get(csv.name(row, from)), j = places.get(csv.name(row, to));
            double value = cells.value(row, chosen);
            listed.set(i * n + j);
            if (values[i][j] == 0) values[i][j] = value;
            else if (value > 0)
                repeated.computeIfAbsent(i * n + j, link -> DoubleArrayList.of(values[i][j]))
                        .add(value);
        }
        repeated.forEach((link, own) -> values[link / n][link % n] = median(own.toDoubleArray()));
        if (!repeated.isEmpty())
            csv.rule("a link with several values has their median (" + NumberText.count(repeated.size(), "link") + ")");
        completeDirections(values, listed);
        return cells.rows(names, values);
    }

    private static double median(double[] values) {
        Arrays.sort(values);
        return values[(values.length - 1) / 2] / 2 + values[values.length / 2] / 2;
    }

    private void completeDirections(double[][] values, BitSet listed) {
        int n = values.length;
        int[] oneWay = listed.stream()
                .filter(link -> !listed.get(link % n * n + link / n))
                .toArray();
        if (oneWay.length == 0) return;
        if (oneWay.length < listed.stream().filter(link -> link / n != link % n).count()) {
            table.csv()
                    .rule("a link that is listed in one direction has a gap in the other ("
                            + NumberText.count(oneWay.length, "link") + ")");
            return;
        }
        for (int link : oneWay) values[link % n][link / n] = values[link / n][link % n];
        table.csv().rule("no link is listed in both directions, so each value holds for both");
    }
}
