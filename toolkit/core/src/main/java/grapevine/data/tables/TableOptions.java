package grapevine.data.tables;

import java.util.List;
import java.util.stream.Stream;

/**
 * All that a reader of tables is told.
 *
 * @param label the column of labels, or null
 * @param seed of the split into training and test rows
 * @param numeric whether the label is a number to predict; null: inferred
 * @param earlier whether guesses overrule what the files declare, as a stored run may need
 * @param totalsByName whether the name alone makes the last row a total, as a stored run may need
 */
public record TableOptions(
        String label,
        long seed,
        Boolean numeric,
        ColumnChoices columns,
        CellFormat format,
        CellEdits edits,
        boolean dropUnlabelled,
        RowChoices rows,
        boolean earlier,
        boolean totalsByName,
        SettledDoubts settled) {

    /** The column that names the client of each row, or null. */
    public String clients() {
        return columns.clients();
    }

    public boolean scaleBySite() {
        return columns.scaleBySite();
    }

    /** See {@link SettledDoubts#lenient}. */
    public boolean lenient() {
        return settled.lenient();
    }

    /** The column of labels, if there is one. */
    public List<String> labels() {
        return Stream.ofNullable(label).toList();
    }

    /** The columns that say where, when and of whom a row is, and those that are corrected. */
    public List<String> otherColumns() {
        return Stream.of(Stream.ofNullable(clients()).toList(), rows.columns(), edits.columns())
                .flatMap(List::stream)
                .toList();
    }

    /** Whether the user declared a column of this table as words. */
    public boolean isWords(TextTable table, String column) {
        return columns.words().stream().anyMatch(word -> table.find(word) == table.find(column));
    }
}
