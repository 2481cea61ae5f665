package grapevine.data.tables;

import grapevine.base.Records;
import grapevine.base.stored.Added;
import grapevine.base.stored.Persistent;
import grapevine.data.tables.CellEdits.GapMark;
import grapevine.data.tables.CellEdits.Replacement;
import grapevine.data.tables.CellEdits.Rescaling;
import grapevine.data.tables.SettledDoubts.RowMatch;
import java.util.List;
import java.util.Objects;

/**
 * What the user corrects in a table, or confirms as it is.
 *
 * @param replace cells that are replaced
 * @param missingIn marks for a missing value in single columns
 * @param rescale numbers that are converted to another unit
 * @param dropRows rows that are left out
 * @param dropUnlabelled whether rows without a label are left out
 * @param asWritten columns whose cells mean what they say, however odd they look
 */
@Persistent("saved runs, pictures, sweep keys and job files")
public record TableCorrections(
        @Added("[]") List<Replacement> replace,
        @Added("[]") List<GapMark> missingIn,
        @Added("[]") List<Rescaling> rescale,
        @Added("[]") List<RowMatch> dropRows,
        @Added("false") boolean dropUnlabelled,
        @Added("[]") List<String> asWritten) {

    /** The user corrects nothing. */
    public static final TableCorrections NONE =
            new TableCorrections(List.of(), List.of(), List.of(), List.of(), false, List.of());

    public TableCorrections {
        CellEdits edits = new CellEdits(replace, missingIn, rescale);
        replace = edits.replacements();
        missingIn = edits.gaps();
        rescale = edits.rescalings();
        Records.require(
                dropRows != null && dropRows.stream().allMatch(Objects::nonNull),
                "dropRows(column, cell) needs texts, got null");
        dropRows = List.copyOf(dropRows);
        asWritten = ColumnChoices.names("asWritten", asWritten);
    }

    /** Those of single cells. */
    public CellEdits edits() {
        return new CellEdits(replace, missingIn, rescale);
    }
}
