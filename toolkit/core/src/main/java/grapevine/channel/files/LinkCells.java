package grapevine.channel.files;

import grapevine.base.Quoted;
import grapevine.base.tables.CellRow;
import grapevine.base.tables.CellText;
import grapevine.core.text.NumberText;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The latencies or bandwidths among the cells of a file, in any layout. */
final class LinkCells {
    private static final int MOST_CLIENTS = 5000; // of a square
    private static final Pattern LIKE_NUMBER = Pattern.compile("^[-+]?[.,]?\\d");

    private final NetworkTable csv;
    private int negative;

    LinkCells(NetworkTable csv) {
        this.csv = csv;
    }

    /** 0 for a gap. */
    double value(CellRow row, int column) {
        double value = CellText.isMissing(row.cell(column)) ? 0 : csv.number(row, column);
        if (value < 0) negative++;
        return Math.max(0, value);
    }

    /** The column with this name or, for null, the only one with numbers. The table's lines must be full. */
    int column(Columns table, String name, Set<Integer> ofClients) {
        CellRow header = table.header();
        if (!table.hasHeader() && (name != null || table.width() != ofClients.size() + 1))
            throw csv.error(
                    "a header to choose a column by", "none; add a first line such as from,to,latency,bandwidth");
        int[] numeric = table.where(k -> !ofClients.contains(k)
                && !(k == 0 && ColumnNames.isIndex(header.cell(k)))
                && !ColumnNames.isClient(header.cell(k))
                && table.cells(k).anyMatch(LIKE_NUMBER.asPredicate()));
        if (numeric.length == 0) throw csv.error("a column of numbers beside its clients", "none");
        int[] found = name == null ? numeric : table.where(k -> header.cell(k).equals(name));
        if (found.length == 0) found = table.where(k -> isSpelling(header.cell(k), name));
        if (found.length == 1 && !ofClients.contains(found[0])) {
            return found[0];
        }
        if (name != null && found.length > 1)
            throw csv.error("one column " + Quoted.of(name), found.length + "; give them different names");
        String choices =
                ClientOrder.listed(IntStream.of(numeric).mapToObj(header::cell).toList());
        if (name != null)
            throw csv.error("the name of a column of values", Quoted.of(name) + "; choose among " + choices);
        throw csv.error(
                "one column of values",
                (ofClients.size() == 2 ? "a list of links" : "a table of clients") + " with " + choices
                        + "; choose one with LinkMatrix.read(file, column)");
    }

    static boolean isSpelling(String cell, String name) {
        return cell.equalsIgnoreCase(name) || ColumnNames.withoutUnit(cell).equalsIgnoreCase(name);
    }

    /** A matrix of gaps. */
    double[][] square(int clients) {
        if (clients > MOST_CLIENTS)
            throw csv.error(
                    "a matrix of at most " + MOST_CLIENTS + " clients",
                    clients + "; keep fewer, or give one value per client");
        return new double[clients][clients];
    }

    ClientRows rows(List<String> names, double[][] values) {
        if (negative > 0) csv.rule("a negative number is a gap (" + NumberText.count(negative, "cell") + ")");
        return csv.clients(
                names, Arrays.stream(values).<List<Double>>map(NumberList::new).toList());
    }
}
