package grapevine.data.tables;

import grapevine.base.stored.Inlined;
import grapevine.base.stored.Persistent;

/** The choices that are the same for a table in a file and one in memory. */
@Persistent("saved runs, pictures, sweep keys and job files")
public record TableChoices(
        @Inlined ColumnChoices columns,
        @Inlined CellFormat format,
        @Inlined TableCorrections corrections,
        @Inlined SplitChoices split) {

    /** The user says nothing. */
    public static final TableChoices NONE =
            new TableChoices(ColumnChoices.NONE, CellFormat.AUTO, TableCorrections.NONE, SplitChoices.NONE);
}
