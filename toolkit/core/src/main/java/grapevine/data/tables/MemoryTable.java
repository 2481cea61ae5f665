package grapevine.data.tables;

import grapevine.base.Quoted;
import grapevine.base.stored.Persistent;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import tech.tablesaw.api.NumberColumn;
import tech.tablesaw.api.Table;
import tech.tablesaw.columns.Column;

/** A copy of a tablesaw table. It prints as its name, so that no rows reach charts or saved files. */
@Persistent("saved runs, pictures, sweep keys and job files")
public final class MemoryTable {
    private static final String BEFORE_UNIT = " ";

    private final Table table;

    /** Copies the table, so that later changes do not reach an experiment. */
    public MemoryTable(Table table) {
        this.table = table.copy();
    }

    public TextTable read(Selection selection) {
        return read(table, selection);
    }

    public static TextTable read(Table table, Selection selection) {
        TextTable text =
                read(name(table), table.columnNames(), table.rowCount(), selection, row -> table.columns().stream()
                        .map(column -> column.isMissing(row) ? null : column.get(row))
                        .toArray());
        text.setUnits(table.columns().stream().map(MemoryTable::unit).toList());
        return text;
    }

    /** Lets a column print its numbers with a unit, which may be empty. So the unit stays with the column and its copies. */
    public static Column<?> inUnit(NumberColumn<?, ?> column, String unit) {
        if (unit.isEmpty()) return column;
        DecimalFormat format = new DecimalFormat("0.###############", DecimalFormatSymbols.getInstance(Locale.ROOT));
        format.setPositiveSuffix(BEFORE_UNIT + unit);
        format.setNegativeSuffix(BEFORE_UNIT + unit);
        column.setPrintFormatter(format, "");
        return column;
    }

    private static String unit(Column<?> column) {
        if (!(column instanceof NumberColumn)) return "";
        String shown = IntStream.range(0, column.size())
                .filter(row -> !column.isMissing(row))
                .mapToObj(column::getString)
                .findFirst()
                .orElse("");
        return shown.contains(BEFORE_UNIT) ? shown.substring(shown.indexOf(BEFORE_UNIT) + 1) : "";
    }

    public static TextTable read(List<? extends Map<String, ?>> rows, Selection selection) {
        List<String> names = rows.stream()
                .flatMap(row -> row.keySet().stream())
                .distinct()
                .sorted()
                .toList();
        return read("the input", names, rows.size(), selection, row -> names.stream()
                .map(rows.get(row)::get)
                .toArray());
    }

    private static TextTable read(
            String name, List<String> names, int rows, Selection selection, IntFunction<Object[]> values) {
        TextTable text = new TextTable(name, names.stream().map(Cells::strip).toList(), "row", selection.advice());
        selection.apply(text, name, "");
        for (int row = 0; row < rows; row++) {
            Object[] cells = values.apply(row);
            for (int c = 0; c < cells.length; c++)
                if (cells[c] instanceof Number) {
                    text.column(c).typed = true;
                    text.column(c).tableDecimal = '.';
                }
            text.add(row, Arrays.stream(cells).map(MemoryTable::text).toArray(String[]::new));
            if (row % 1024 == 1023) MemoryBudget.ofHeap(selection.advice()).requireText(text, (row + 1.0) / rows);
        }
        text.finish("");
        return text;
    }

    private static String text(Object value) {
        String text = value == null ? "" : Cells.strip(value.toString());
        return value instanceof Number && text.endsWith(".0") ? text.substring(0, text.length() - 2) : text;
    }

    private static String name(Table table) {
        return table.name() == null || table.name().isBlank() ? "table" : Quoted.of(table.name());
    }

    @Override
    public String toString() {
        return name(table);
    }
}
