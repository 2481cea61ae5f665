package grapevine.channel.files;

import grapevine.base.Quoted;
import grapevine.base.tables.CellRow;
import grapevine.base.tables.CellRows;
import grapevine.base.tables.CellTable;
import grapevine.base.tables.CellText;
import grapevine.graph.files.GraphFile;
import grapevine.graph.files.NamedGraph;
import grapevine.graph.files.StrayClients;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The cells of a file about a network as names, times and values. */
final class NetworkTable {
    private static final Pattern DATE = Pattern.compile(
            "(\\d{4}[-/]\\d\\d?[-/]\\d\\d?|\\d\\d?[./]\\d\\d?[./]\\d{4})([ T].*)?|\\d\\d?(:\\d\\d){1,2}");
    private static final Pattern ZERO = Pattern.compile("(?i)0([.,]0*+)?(e\\+00)?|false|no");
    private static final Pattern ONE = Pattern.compile("(?i)1([.,]0*+)?(e\\+00)?|true|yes");

    /** A number whose thousands mark cannot be a decimal mark. */
    private static final Pattern GROUPED =
            Pattern.compile("[1-9]\\d{0,2}([ ']|,(?=.*\\.)|\\.(?=.*,))\\d{3}(\\1\\d{3})*+([.,]\\d++)?");

    private final CellTable table;
    private int skipped; // 1 if the first column is left out

    private NetworkTable(CellTable table) {
        this.table = table;
    }

    /** Reads a file with this layout. Errors say that it needs these contents. */
    static ClientRows read(Path file, String contents, Function<NetworkTable, ClientRows> layout) {
        return GraphFile.read(file, contents, "its values", opened -> {
            CellTable table = opened.ofNetwork(text -> text);
            if (table.filled().isEmpty()) throw table.error(contents, "an empty file");
            ClientRows rows = layout.apply(new NetworkTable(table));
            StrayClients.refuse(table, rows.names());
            return rows;
        });
    }

    /** All rows, also the empty ones. */
    List<CellRow> rows() {
        return withoutIndex(table.rows());
    }

    List<CellRow> filled() {
        return withoutIndex(table.filled());
    }

    private List<CellRow> withoutIndex(List<CellRow> rows) {
        if (skipped == 0) return rows;
        return CellRows.view(
                rows.size(),
                k -> new CellRow(
                        rows.get(k).line(),
                        rows.get(k).cells().subList(1, rows.get(k).cells().size())));
    }

    /** The unit below the name of a column; empty if there is none. */
    String unit(int column) {
        return table.units().cell(skipped + column);
    }

    /** A comment with a name for each column, as numpy.savetxt writes its header, above a line that is no header. */
    Optional<CellRow> commentAbove() {
        CellRow first = filled().get(0);
        return table.comment()
                .filter(names -> names.width() == first.cells().size()
                        && !ColumnNames.isCorner(first.cell(0))
                        && first.cells().stream().anyMatch(CellText::isNumber));
    }

    /** Leaves out the first column if it holds the numbers that pandas gives to rows. */
    void skipIndex() {
        CellRow first = filled().get(0);
        if (first.width() < 3
                || !ColumnNames.isIndex(first.cell(0))
                || !filled().stream().skip(1).allMatch(row -> CellText.isNumber(row.cell(0)) && row.width() > 1))
            return;
        skipped = 1;
        rule("the first column is read as an index, and is left out");
    }

    /** The number of a column in the file, from 1. */
    int position(int column) {
        return skipped + column + 1;
    }

    static boolean isDate(String cell) {
        return DATE.matcher(cell).matches();
    }

    static boolean isBit(String cell) {
        return ZERO.matcher(cell).matches() || ONE.matcher(cell).matches();
    }

    /** A finite number. */
    double number(CellRow row, int column) {
        String cell = row.cell(column);
        Matcher grouped = GROUPED.matcher(cell);
        if (grouped.matches()) cell = cell.replace(grouped.group(1), "");
        double number = CellText.value(cell);
        if (!Double.isFinite(number)) throw error(row, column, "a number");
        if (table.hasUnclearMark(cell))
            throw error(row, column, "numbers with one decimal mark and no thousands separator");
        return number + 0.0; // never -0
    }

    /** A finite number >= 0. */
    double time(CellRow row, int column) {
        if (isDate(row.cell(column)))
            throw error(
                    row,
                    column,
                    "a time as a number",
                    "; in Python, turn dates into seconds with"
                            + " pandas.to_datetime(dates).map(pandas.Timestamp.timestamp), and then call startAt(time)");
        double time = number(row, column);
        if (time < 0) throw error(row, column, "a time >= 0");
        return time;
    }

    boolean bit(CellRow row, int column) {
        String cell = row.cell(column);
        if (cell.equals("0") || cell.equals("1")) return cell.equals("1");
        if (!isBit(cell)) throw error(row, column, "0 or 1", "; write 1 for online and 0 for offline");
        return ONE.matcher(cell).matches();
    }

    /** A client's name, as a graph file would give it. */
    String name(CellRow row, int column) {
        if (row.cell(column).isEmpty()) throw error(row, column, "the name of a client");
        return NamedGraph.name(row.cell(column));
    }

    /** Notes a rule by which the file is read. */
    void rule(String rule) {
        table.notes().add(rule);
    }

    /** The rows that were read from it, with its notes. */
    ClientRows clients(List<String> names, List<List<Double>> rows) {
        return new ClientRows(names, rows, List.copyOf(table.notes()));
    }

    IllegalArgumentException error(String needs, String got) {
        return table.error(needs, got);
    }

    IllegalArgumentException error(CellRow row, String needs, String got) {
        return table.error(row, needs, got);
    }

    IllegalArgumentException error(CellRow row, int column, String needs) {
        return error(row, column, needs, "");
    }

    IllegalArgumentException error(CellRow row, int column, String needs, String remedy) {
        String cell = row.cell(column);
        return error(
                row, needs, (cell.isEmpty() ? "nothing" : Quoted.of(cell)) + " in column " + position(column) + remedy);
    }
}
