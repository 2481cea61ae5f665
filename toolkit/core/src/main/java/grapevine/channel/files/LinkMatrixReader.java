package grapevine.channel.files;

import static grapevine.base.tables.CellText.isWord;
import static grapevine.graph.files.NamedGraph.counts;

import grapevine.base.Quoted;
import grapevine.base.files.NaturalOrder;
import grapevine.base.tables.CellRow;
import grapevine.base.tables.CellText;
import grapevine.graph.files.NamedGraph;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads a matrix of latencies or bandwidths, and tells the names in its first row and column from its values. */
public final class LinkMatrixReader {
    private static final String CONTENTS = "a square matrix or one value per client";

    private final NetworkTable csv;
    private final LinkCells cells;
    private final List<CellRow> all, rest;
    private final CellRow first;
    private final int width;

    private LinkMatrixReader(NetworkTable csv) {
        this.csv = csv;
        cells = new LinkCells(csv);
        all = csv.filled();
        first = all.get(0);
        rest = all.subList(1, all.size());
        width = all.stream().mapToInt(CellRow::width).max().orElseThrow();
    }

    /** Reads any layout. The column of values is null if none is chosen. */
    public static ClientRows read(Path file, String column) {
        String contents = "CSV with a square matrix, a list of links or one value per client";
        return NetworkTable.read(file, contents, csv -> anyLayout(csv, column));
    }

    /** Numbers below client or name are names too, unless they complete a square. */
    private static boolean hasNamesInSecondColumn(NetworkTable csv) {
        Columns table = Columns.named(csv, comment -> false);
        return table.mostly(1, CellText::isWord)
                || (ColumnNames.isClient(table.header().cell(1)) && table.body().size() != table.width() - 1);
    }

    private static ClientRows anyLayout(NetworkTable csv, String column) {
        if (hasNamesInSecondColumn(csv)) csv.skipIndex();
        return LinkListReader.of(csv)
                .map(list -> list.read(column))
                .orElseGet(
                        () -> column == null ? new LinkMatrixReader(csv).read() : ClientTableReader.read(csv, column));
    }

    private ClientRows read() {
        if (rest.isEmpty()) throw csv.error(CONTENTS + ", with a line for each client", "1 line");

        if (width == 1) return column();
        boolean wordsAbove = first.cells().stream().skip(1).anyMatch(CellText::isWord);
        boolean wordsLeft = rest.stream().anyMatch(row -> isWord(row.cell(0)));
        if (width == 2 && isNamedColumn(wordsAbove, wordsLeft)) {
            return namedColumn(wordsAbove || first.cell(0).isEmpty() ? rest : all);
        }
        List<CellRow> lines = csv.rows().stream()
                .filter(row -> row.cells().size() > 1 || row.width() > 0)
                .toList();
        // Empty lines are clients without any value, if they complete the square.
        List<CellRow> nameless = lines.size() == first.cells().size() ? lines : all;
        boolean numbersAsNames = (first.cell(0).isEmpty() || ColumnNames.isClient(first.cell(0)))
                && !wordsLeft
                && !wordsAbove
                && hasNumbersAsHeader(false);
        if (hasFraction(first.cells()) && hasFraction(firstCells(all)) && !numbersAsNames)
            return square(nameless, 0, List.of(), List.of());
        List<CellRow> below = rest.size() == width ? rest : lines.subList(lines.indexOf(first) + 1, lines.size());
        boolean onlyHeader = below.size() == width
                && first.width() == width
                && !first.cell(0).isEmpty();
        if (onlyHeader && !wordsLeft && (wordsAbove || counts(header(0))))
            return square(below, 0, header(0), header(0));
        if (wordsAbove || hasNumbersAsHeader(wordsLeft)) return withBothNames();
        if (wordsLeft || (width == all.size() + 1 && counts(firstCells(all))))
            return square(all, 1, names(all), names(all));
        return square(nameless, 0, List.of(), List.of());
    }

    /** A fraction is no name, so a word beside it is a damaged value. */
    private static boolean hasFraction(List<String> cells) {
        return cells.stream().anyMatch(cell -> NamedGraph.name(cell).matches("\\d*[.,]\\d+"));
    }

    /** Two columns may also be the matrix of two clients. */
    private boolean isNamedColumn(boolean wordsAbove, boolean wordsLeft) {
        if (wordsLeft || rest.size() > 2) return true;
        if (rest.size() < 2) return false;
        return counts(firstCells(wordsAbove || first.cell(0).isEmpty() ? rest : all))
                && new LinkCells(csv).value(rest.get(1), 1) > 0;
    }

    /** A symmetric matrix with an empty diagonal also has an empty corner, and a first row like its first column. */
    private boolean hasNumbersAsHeader(boolean wordsLeft) {
        if (isWord(first.cell(0))) return !wordsLeft || (rest.size() == width - 1 && counts(cellsAfterCorner()));
        if (!first.cell(0).isEmpty() || first.width() < 2) return false;
        if (wordsLeft) return true;
        List<String> above = cellsAfterCorner();
        if (above.contains("") || !new HashSet<>(above).equals(new HashSet<>(firstCells(rest)))) return false;
        if (IntStream.range(0, all.size()).anyMatch(i -> !all.get(i).cell(i).isEmpty())) return true;
        if (counts(above) && above.get(0).equals("1"))
            throw csv.error(first, "a word in its first cell if it holds names, or 0 if it holds values", "nothing");
        return counts(above);
    }

    private List<String> cellsAfterCorner() {
        return first.cells().stream()
                .limit(first.width())
                .skip(1)
                .map(NamedGraph::name)
                .toList();
    }

    private static List<String> firstCells(List<CellRow> rows) {
        return rows.stream().map(row -> NamedGraph.name(row.cell(0))).toList();
    }

    private List<String> header(int from) {
        return IntStream.range(from, first.width())
                .mapToObj(k -> csv.name(first, k))
                .toList();
    }

    private List<String> names(List<CellRow> rows) {
        return rows.stream().map(row -> csv.name(row, 0)).toList();
    }

    /** R writes no cell for the corner, and pandas numbers the side that has no names. */
    private ClientRows withBothNames() {
        List<String> senders = names(rest);
        boolean cornerless = first.cells().size() < rest.get(0).cells().size()
                && first.width() == rest.size()
                && !first.cell(0).isEmpty();
        List<String> receivers = header(cornerless ? 0 : 1);
        Set<String> known = new HashSet<>(senders);
        if (Collections.disjoint(known, receivers)) {
            List<String> bare = receivers.stream().map(ColumnNames::withoutUnit).toList();
            if (!counts(senders) && known.containsAll(bare)) receivers = bare;
        }
        if (!Collections.disjoint(known, receivers)) {
            if (senders.stream().noneMatch(CellText::isWord))
                for (int k = 1; k < width; k++) if (isWord(first.cell(k))) throw csv.error(first, k, "a number");
            return square(rest, 1, senders, receivers);
        }
        if (senders.size() != receivers.size() || !(counts(senders) || counts(receivers)))
            return ClientTableReader.read(csv, null);
        List<String> names = counts(senders) ? receivers : senders;
        return square(rest, 1, names, names);
    }

    /** An empty line between the values is a gap. */
    private ClientRows column() {
        long from = first.line() + (isWord(first.cell(0)) ? 1 : 0),
                to = all.get(all.size() - 1).line();
        return cells.rows(
                List.of(),
                csv.rows().stream()
                        .filter(row -> row.line() >= from && row.line() <= to)
                        .map(row -> new double[] {cells.value(row, 0)})
                        .toArray(double[][]::new));
    }

    private ClientRows namedColumn(List<CellRow> rows) {
        List<String> own = names(rows), names = sorted(own, own);
        Map<String, Integer> places = ClientOrder.places(names);
        double[][] values = new double[names.size()][1];
        for (int i = 0; i < rows.size(); i++) values[places.get(own.get(i))][0] = cells.value(rows.get(i), 1);
        return cells.rows(names, values);
    }

    /** A client that has only a row or only a column gets gaps for the other. */
    private ClientRows square(List<CellRow> rows, int skipped, List<String> senders, List<String> receivers) {
        List<String> names = sorted(senders, receivers);
        Map<String, Integer> places = ClientOrder.places(names);
        boolean named = !names.isEmpty();
        int n = named ? names.size() : rows.size(), columns = named ? receivers.size() : n;
        for (CellRow row : rows)
            if (row.cells().size() < skipped + columns || row.width() > skipped + columns)
                throw csv.error(
                        row,
                        columns + " values, one for each receiver",
                        (row.cells().size() - skipped)
                                + (width == 3 && n > 3
                                        ? "; if the lines are links, add the header from,to,value"
                                        : ""));
        if (named
                && ColumnNames.isClient(first.cell(0))
                && isWord(first.cell(1))
                && !isWord(rest.get(0).cell(0)))
            throw csv.error(
                    first,
                    "the names of receivers or of values",
                    ClientOrder.listed(first.cells())
                            + "; for a table of clients, call LinkMatrix.read(file, column), and for a matrix, leave the first cell empty");
        if (names.size() > Math.min(senders.size(), receivers.size()))
            csv.rule("a client with only a row or only a column has gaps in the other");
        double[][] values = cells.square(n);
        for (int i = 0; i < rows.size(); i++) {
            double[] sent = values[named ? places.get(senders.get(i)) : i];
            for (int j = 0; j < columns; j++)
                sent[named ? places.get(receivers.get(j)) : j] = cells.value(rows.get(i), skipped + j);
        }
        return cells.rows(names, values);
    }

    private List<String> sorted(List<String> senders, List<String> receivers) {
        for (List<String> names : List.of(senders, receivers)) {
            Set<String> seen = new HashSet<>();
            for (String name : names)
                if (!seen.add(name)) throw csv.error(CONTENTS, "the name " + Quoted.of(name) + " twice");
        }
        return Stream.concat(senders.stream(), receivers.stream())
                .distinct()
                .sorted(NaturalOrder.comparator())
                .toList();
    }
}
