package grapevine.channel.files;

import grapevine.base.Quoted;
import grapevine.base.files.NaturalOrder;
import grapevine.base.tables.CellRow;
import grapevine.base.tables.CellText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads one column of a table with a line for each client, such as device, compute, upload, download. */
final class ClientTableReader {
    private ClientTableReader() {}

    /** The values in a column; null stands for the only one. */
    static ClientRows read(NetworkTable csv, String column) {
        Columns table = Columns.named(
                csv, comment -> comment.cells().stream().anyMatch(cell -> LinkCells.isSpelling(cell, column)));
        table.requireFullLines();
        LinkCells cells = new LinkCells(csv);
        int client = clients(table), chosen = cells.column(table, column, Set.of(client));
        Map<String, double[]> values = new HashMap<>();
        for (CellRow row : table.body())
            if (values.put(csv.name(row, client), new double[] {cells.value(row, chosen)}) != null)
                throw csv.error(
                        row,
                        "one line for each client",
                        Quoted.of(row.cell(client))
                                + " again; remove it, or name the columns of a list of links from and to");
        csv.rule("a line is a client, with its name in " + table.shown(client) + " and its value in "
                + table.shown(chosen));
        List<String> names =
                values.keySet().stream().sorted(NaturalOrder.comparator()).toList();
        return cells.rows(names, names.stream().map(values::get).toArray(double[][]::new));
    }

    /** Of region and device, it is the column that tells all lines apart. */
    private static int clients(Columns table) {
        CellRow header = table.header();
        int[] named =
                table.where(k -> ColumnNames.isClient(header.cell(k)) || (k == 0 && table.mostly(0, CellText::isWord)));
        for (int k : named)
            if (table.cells(k).distinct().count() == table.body().size()) return k;
        if (named.length > 0) return named[0];
        if (ColumnNames.isIndex(header.cell(0))) return 0;
        throw table.csv()
                .error(
                        header,
                        "a column of clients",
                        ClientOrder.listed(header.cells())
                                + "; name this column client, or those of a list of links from and to");
    }
}
