package grapevine.data.tables;

import grapevine.base.Quoted;
import grapevine.base.Records;
import java.util.List;
import java.util.stream.Stream;

/**
 * What to make of the columns of a table; see {@code Csv} for the components.
 *
 * @param numeric whether the label is a number to predict; null: inferred
 * @param clients the column that names the client of each row, or null
 *
 * @param earlier whether guesses overrule what the files declare, as a stored run may need
 */
public record TableOptions(
        String label,
        long seed,
        List<String> words,
        List<String> leaveOut,
        List<String> keep,
        boolean fillMissing,
        Boolean numeric,
        String clients,
        CellFormat format,
        CellEdits edits,
        boolean dropUnlabelled,
        RowChoices rows,
        boolean earlier,
        boolean totalsByName,
        List<String> select,
        boolean scaleBySite,
        SettledDoubts settled) {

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
        return Stream.of(Stream.ofNullable(clients).toList(), rows.columns(), edits.columns())
                .flatMap(List::stream)
                .toList();
    }

    /** Whether the user declared a column of this table as words. */
    public boolean isWords(TextTable table, String column) {
        return words.stream().anyMatch(word -> table.find(word) == table.find(column));
    }

    /** Rejects choices that contradict each other. */
    public static void check(
            String label, List<String> leaveOut, List<String> keep, List<String> select, String clients) {
        Records.require(
                label == null || !leaveOut.contains(label),
                "leaveOut(columns) needs other columns than the label, got " + Quoted.of(label));
        Records.require(
                label == null || !label.equals(clients),
                "clients(column) needs another column than the label, got " + Quoted.of(label)
                        + "; use new Csv(file) if there is none");
        for (String name : select)
            Records.require(
                    !leaveOut.contains(name),
                    "select(columns) needs columns that are not left out, got " + Quoted.of(name));
        for (String name : keep)
            Records.require(
                    !leaveOut.contains(name),
                    "keep(columns) needs columns that are not left out, got " + Quoted.of(name));
    }
}
