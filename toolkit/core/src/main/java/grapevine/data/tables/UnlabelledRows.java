package grapevine.data.tables;

import java.util.BitSet;
import java.util.List;

/** Finds the rows whose label is missing, so that they can be counted or left out before anything else is read. */
public final class UnlabelledRows {

    private UnlabelledRows() {}

    /** Among numbers, marks such as a dash count too. */
    public static BitSet of(TextColumn labels, CellFormat format, boolean literal) {
        ParsedColumn numbers = literal ? null : ParsedColumn.numbers(labels, format, null);
        if (numbers == null || numbers.valid == 0 || numbers.invalid > 0)
            return labels.rowsWith(cell -> format.isMissingWord(cell, literal));
        BitSet missing = new BitSet();
        for (int row = 0; row < labels.size(); row++) missing.set(row, Double.isNaN(numbers.values[row]));
        return missing;
    }

    /** Takes these rows out of the tables, with a note of their number. Among {@code declared} classes, NA is one. */
    public static void drop(List<TextTable> tables, TableOptions options, boolean declared, Report report) {
        int count = 0;
        for (TextTable table : tables) {
            BitSet missing = of(
                    table.column(options.label()),
                    options.format(),
                    declared || options.isWords(table, options.label()));
            if (missing.cardinality() == table.rows())
                report.problem(table.name() + " needs a label in at least 1 row, got none"
                        + (tables.size() > 1 ? "; choose the other files with files(patterns)" : ""));
            table.remove(missing);
            count += missing.cardinality();
        }
        report.requireNoProblems();
        note(count, report);
    }

    public static void note(long count, Report report) {
        if (count > 0) report.note("left out " + Cells.count(count, "row") + " without a label");
    }

    /** The remedy for so many rows without a label. */
    public static String remedy(long count) {
        return "call dropUnlabelled(true) to leave out " + (count == 1 ? "this row" : "the " + count + " such rows");
    }
}
