package grapevine.data.tables.loading;

import grapevine.data.tables.Advice;
import grapevine.data.tables.CellFormat;
import grapevine.data.tables.Cells;
import grapevine.data.tables.Dialect;
import grapevine.data.tables.MemoryBudget;
import grapevine.data.tables.MemoryTable;
import grapevine.data.tables.ParsedColumn;
import grapevine.data.tables.Report;
import grapevine.data.tables.Selection;
import grapevine.data.tables.TextColumn;
import grapevine.data.tables.TextTable;
import grapevine.data.tables.formats.TableFiles;
import grapevine.data.tables.formats.TableInput;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tech.tablesaw.api.Table;

/**
 * Some columns of a delimited file or a table, by name, for readers that have no options for the format. The format is
 * inferred as for {@code Csv}.
 */
public final class NamedColumns {

    private static final String REMEDY = "correct or remove the row";

    private final TextTable table;

    private NamedColumns(TextTable table) {
        this.table = table;
        if (table.rows() == 0) throw new IllegalArgumentException(table.name() + " needs at least 1 row, got none");
    }

    /** Reads these columns of a file; the first identifies the header. */
    public static NamedColumns of(Path file, List<String> names) {
        String name = String.valueOf(file.getFileName());
        MemoryBudget budget = MemoryBudget.ofHeap(Advice.NONE);
        return new NamedColumns(
                TableFiles.read(new TableInput(file, name, Dialect.AUTO, selection(names), budget, note -> {})));
    }

    /** Copies these columns of a table. */
    public static NamedColumns of(Table table, List<String> names) {
        return new NamedColumns(MemoryTable.read(table, selection(names)));
    }

    private static Selection selection(List<String> names) {
        return new Selection(names.get(0), names, List.of(), Selection.Totals.NONE, false); // "All" may be a name
    }

    /** The cells of a column, none of which may be empty. Those that differ in case or spacing get the first spelling. */
    public List<String> texts(String name) {
        Map<String, String> spellings = new HashMap<>();
        return identifiers(name).stream()
                .map(cell -> spellings.computeIfAbsent(Cells.key(cell), first -> cell))
                .toList();
    }

    /** The cells of a column as they are spelled, none of which may be empty. */
    public List<String> identifiers(String name) {
        List<String> cells = cells(name);
        int empty = cells.indexOf("");
        if (empty >= 0) throw new IllegalArgumentException(table.column(name).problem(empty, "a text", REMEDY));
        return cells;
    }

    /** The cells of a column as they are spelled, empty ones included. */
    public List<String> cells(String name) {
        return table.column(name).cells().stream().map(Cells::composed).toList();
    }

    /** The numbers of a column, which must be > 0 and have this unit or none. */
    public double[] positive(String name, String unit) {
        TextColumn column = table.column(name);
        ParsedColumn parsed = ParsedColumn.numbers(column, CellFormat.AUTO, null);
        Report report = new Report();
        parsed.report(report, "a number > 0", parsed.unit == null || parsed.unit.isEmpty() ? "" : unit, REMEDY);

        report.requireNoProblems();
        for (int row = 0; row < parsed.values.length; row++)
            if (!(parsed.values[row] > 0))
                throw new IllegalArgumentException(column.problem(row, "a number > 0", REMEDY));

        return parsed.values;
    }
}
