package grapevine.data.tables;

import grapevine.base.Records;
import grapevine.base.stored.Persistent;
import java.util.BitSet;
import java.util.List;

/**
 * What the user has decided where a table can be read in two ways.
 *
 * @param asWritten the columns whose cells mean what they say
 * @param dropRows the rows that are no examples
 * @param randomTestRows whether the test rows are drawn one by one, whatever the columns say
 * @param lenient whether all of these are taken for granted, as a stored run may need
 */
public record SettledDoubts(List<String> asWritten, List<RowMatch> dropRows, boolean randomTestRows, boolean lenient) {
    /** Nothing is decided. */
    public static final SettledDoubts NONE = new SettledDoubts(List.of(), List.of(), false, false);

    /** The rows that have this cell in a column. */
    @Persistent("saved runs, pictures, sweep keys and job files")
    public record RowMatch(String column, String cell) {
        public RowMatch {
            Records.require(column != null && cell != null, "dropRows(column, cell) needs texts, got null");
        }
    }

    /** Whether no doubt about the cells of a column is raised. */
    public boolean trusts(String column) {
        return lenient || Cells.find(asWritten, column) >= 0;
    }

    /** The columns by which rows are dropped. */
    public List<String> dropColumns() {
        return dropRows.stream().map(RowMatch::column).toList();
    }

    /** The rows of a table that the user leaves out. */
    public BitSet dropped(TextTable table) {
        BitSet rows = new BitSet();
        for (RowMatch match : dropRows) {
            if (table.find(match.column()) < 0) continue;
            String key = WordColumn.key(match.cell());
            rows.or(table.sample(match.column())
                    .rowsWith(cell -> WordColumn.key(cell).equals(key)));
        }
        return rows;
    }

    /** Takes the {@link #dropped} rows out of a table. */
    public void drop(TextTable table, Report report) {
        BitSet rows = dropped(table);
        if (!rows.isEmpty())
            report.note("left out " + table.listed(rows.stream().mapToObj(table::line)) + " of " + table.name());
        table.remove(rows);
    }
}
