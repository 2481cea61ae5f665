package grapevine.data.tables.loading;

import grapevine.data.tables.CellFormat;
import grapevine.data.tables.Cells;
import grapevine.data.tables.ColumnEncoding;
import grapevine.data.tables.Report;
import grapevine.data.tables.Scaling;
import grapevine.data.tables.TextColumn;
import grapevine.data.tables.TextTable;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Reads the labels of new rows as the classes or the numbers of a model that exists already. */
final class LabelColumn {

    private LabelColumn() {}

    /** The position of each row's class, or its number if there are no classes. */
    static double[] read(TextTable table, String label, List<String> classes, CellFormat format, Report report) {
        TextColumn text = table.column(label);
        boolean numbers = areNumbers(classes);
        double[] labels =
                (numbers ? ofNumbers(label) : ColumnEncoding.ofWords(label, classes, true)).read(text, format, report);
        report.requireNoProblems();
        if (numbers && !classes.isEmpty()) {
            List<Double> known = classes.stream().map(Double::valueOf).toList();
            Arrays.setAll(labels, row -> known.indexOf(labels[row] + 0.0));
        }
        int[] wrong = IntStream.range(0, labels.length)
                .filter(row -> Double.isNaN(labels[row]) || (!classes.isEmpty() && labels[row] < 0))
                .toArray();
        if (wrong.length == 0) return labels;
        String cell = text.cell(wrong[0]);
        throw new IllegalArgumentException(
                table.name() + " needs " + (classes.isEmpty() ? "a number" : "one of " + Cells.listed(classes))
                        + " as each row's " + Cells.shown(label) + ", got "
                        + (cell.isEmpty() ? "an empty cell" : '"' + Cells.shown(cell) + '"')
                        + " in row " + (wrong[0] + 1) + "; correct or remove " + Cells.count(wrong.length, "such row"));
    }

    static boolean areNumbers(List<String> classes) {
        return classes.stream().allMatch(name -> name.matches("-?\\d+(\\.\\d+)?"));
    }

    static ColumnEncoding ofNumbers(String name) {
        return new ColumnEncoding(
                name, ColumnEncoding.Type.NUMBER, List.of(), false, "", null, null, false, 0, Scaling.NONE, false);
    }
}
