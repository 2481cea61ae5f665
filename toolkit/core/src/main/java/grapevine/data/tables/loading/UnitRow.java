package grapevine.data.tables.loading;

import grapevine.data.tables.CellFormat;
import grapevine.data.tables.Cells;
import grapevine.data.tables.DateParser;
import grapevine.data.tables.NumberParser;
import grapevine.data.tables.Report;
import grapevine.data.tables.TextTable;
import java.util.BitSet;
import java.util.List;
import java.util.Set;

/** Recognises a first row of units without brackets, in a table that has no label by which to tell it from an example. */
final class UnitRow {
    private UnitRow() {}

    /** Gives the units to their columns and takes the row out, if there is one; {@code numeric} columns hold numbers or dates. */
    static void take(TextTable table, List<String> numeric, CellFormat format, Report report) {
        List<String> units = find(table, numeric, format);
        if (units.isEmpty()) return;
        table.setUnits(table.names().stream()
                .map(name -> table.stores(name) ? table.column(name).cell(0) : "")
                .toList());
        table.remove(BitSet.valueOf(new long[] {1}));
        report.note("skipped the units in the first row: " + Cells.listed(units));
    }

    /** A row of units has no digit where numbers belong, and there two texts, one in brackets, or all of its cells. */
    static List<String> find(TextTable table, List<String> numeric, CellFormat format) {
        if (table.rows() < 2) return List.of();
        List<String> cells = numeric.stream()
                .map(name -> table.column(name).cell(0))
                .filter(cell -> !format.isMissingNumber(cell))
                .toList();
        if (cells.stream()
                .anyMatch(cell -> cell.matches("[^\\p{L}(\\[]*\\d.*|(?i)[-+]?inf(inity)?")
                        || NumberParser.isNumber(cell)
                        || DateParser.isDate(cell))) return List.of();
        List<String> words = table.names().stream()
                .filter(name -> table.stores(name) && !numeric.contains(name))
                .map(name -> table.column(name).cell(0))
                .toList();
        boolean alone = !words.isEmpty() && words.stream().allMatch(String::isEmpty);
        return Set.copyOf(cells).size() > 1
                        || alone
                        || cells.stream().anyMatch(cell -> cell.matches("\\[.*]|\\(\\D.*\\)"))
                ? cells
                : List.of();
    }
}
