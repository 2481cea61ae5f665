package grapevine.data.tables;

import grapevine.base.Quoted;
import grapevine.base.Records;
import grapevine.base.stored.Added;
import grapevine.base.stored.Persistent;
import java.util.List;
import java.util.Objects;

/**
 * What the user says about the columns of a table.
 *
 * @param words columns of words, even if they look like numbers or missing values
 * @param leaveOut columns that are not used
 * @param keep columns that are features, even if they look like row numbers
 * @param select the only columns that may be features; empty: all
 * @param clients the column that names the client of each row, or null
 * @param fillMissing whether features may be missing: empty fields, NA, N/A, NaN, null, ? and the like
 * @param scaleBySite whether each site's numbers are standardised by its own training rows
 */
@Persistent("saved runs, pictures, sweep keys and job files")
public record ColumnChoices(
        List<String> words,
        List<String> leaveOut,
        @Added("[]") List<String> keep,
        @Added("[]") List<String> select,
        @Added String clients,
        boolean fillMissing,
        @Added("false") boolean scaleBySite) {

    /** The user says nothing. */
    public static final ColumnChoices NONE =
            new ColumnChoices(List.of(), List.of(), List.of(), List.of(), null, false, false);

    public ColumnChoices {
        words = names("words", words);
        leaveOut = names("leaveOut", leaveOut);
        keep = names("keep", keep);
        select = names("select", select);
    }

    /** The names that a call was given, each once. */
    static List<String> names(String call, List<String> columns) {
        Records.require(
                columns != null && columns.stream().allMatch(Objects::nonNull),
                call + "(columns) needs names of columns, got " + columns);
        return columns.stream().distinct().toList();
    }

    /** Rejects choices that contradict each other. */
    public void check(String label) {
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
