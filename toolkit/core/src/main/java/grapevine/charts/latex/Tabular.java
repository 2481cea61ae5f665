package grapevine.charts.latex;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tech.tablesaw.api.NumericColumn;
import tech.tablesaw.api.Table;
import tech.tablesaw.columns.Column;

/**
 * Rows and columns in LaTeX, with the rules of the package booktabs.
 *
 * @param alignment a letter for each column, l or r
 * @param rows the cells in LaTeX, beginning with the names of the columns
 */
public record Tabular(String alignment, List<List<String>> rows) {
    /** Shrinks its argument if that is wider than the line. */
    public static final String SHRINK = "\\resizebox{\\ifdim\\width>\\linewidth\\linewidth\\else\\width\\fi}{!}";

    private static final double CHARACTER = 5, BETWEEN_COLUMNS = 12; // points
    private static final double ALWAYS_FITS = 160; // into any column, also in capitals or a font of 12 points
    private static final int ROWS_OF_PAGE = 40, DECIMALS = 4;
    private static final double SMALL = 1e-3, LARGE = 1e15; // beyond them, numbers have a power of ten

    /** A table whose names and texts become LaTeX by this function. */
    public static Tabular of(Table table, UnaryOperator<String> text) {
        List<IntFunction<String>> columns =
                table.columns().stream().map(column -> cells(column, text)).toList();
        List<List<String>> rows = new ArrayList<>();
        rows.add(table.columnNames().stream().map(text).toList());
        IntStream.range(0, table.rowCount())
                .forEach(row ->
                        rows.add(columns.stream().map(cell -> cell.apply(row)).toList()));
        return new Tabular(
                table.columns().stream()
                        .map(column -> column instanceof NumericColumn ? "r" : "l")
                        .collect(Collectors.joining()),
                rows);
    }

    private static IntFunction<String> cells(Column<?> column, UnaryOperator<String> text) {
        if (!(column instanceof NumericColumn<?> numbers)) return row -> text.apply(column.getString(row));
        int decimals = Arrays.stream(numbers.asDoubleArray())
                .filter(number -> Math.abs(number) >= SMALL && Math.abs(number) < LARGE)
                .mapToInt(number ->
                        BigDecimal.valueOf(number).stripTrailingZeros().scale())
                .reduce(0, Math::max);
        return row -> column.isMissing(row) ? "" : "$" + number(numbers.get(row), Math.min(DECIMALS, decimals)) + "$";
    }

    private static String number(Number number, int decimals) {
        if (!(number instanceof Double || number instanceof Float)) return number.toString();
        double value = number.doubleValue(), size = Math.abs(value);
        if (Double.isInfinite(value)) return value > 0 ? "\\infty" : "-\\infty";
        return size == 0 || (size >= SMALL && size < LARGE)
                ? String.format(Locale.ROOT, "%." + decimals + "f", value + 0.0)
                : String.format(Locale.ROOT, "%.2e", value).replaceFirst("e\\+?(-?)0*(\\d+)", " \\\\cdot 10^{$1$2}");
    }

    /** An estimate in points, for a font of 10 points. A command counts as one character. */
    public double width() {
        double width = 0;
        for (int column = 0; column < alignment.length(); column++) {
            int longest = 0;
            for (List<String> row : rows) {
                String printed =
                        row.get(column).replaceAll("\\\\(math|text)bf", "").replaceAll("\\\\[a-zA-Z]+", "x");
                longest = Math.max(longest, printed.replaceAll("[${}^]", "").length());
            }
            width += CHARACTER * longest + BETWEEN_COLUMNS;
        }
        return width;
    }

    /** The comment that names its packages. */
    public String packages() {
        return "% needs \\usepackage{booktabs" + (width() > ALWAYS_FITS ? ",graphicx}" : "}");
    }

    /** The environment {@code tabular}, which shrinks if it is wider than the line. */
    public String text() {
        return width() > ALWAYS_FITS ? SHRINK + "{" + environment("tabular", "") + "}" : environment("tabular", "");
    }

    /** A file for {@code \input}. A table that is longer than a page continues on the next ones. */
    public String file() {
        boolean pages = rows.size() - 1 > ROWS_OF_PAGE;
        String body = pages ? environment("longtable", "\\endhead") : text();
        List<String> lines = new ArrayList<>(LatexText.requirements(body));
        lines.addFirst(pages ? "% needs \\usepackage{booktabs,longtable}, and one column" : packages());
        lines.add(body);
        return String.join("\n", lines) + "\n";
    }

    private String environment(String name, String afterHead) {
        List<String> lines = new ArrayList<>(List.of("\\begin{" + name + "}{" + alignment + "}", "\\toprule"));
        for (int i = 0; i < rows.size(); i++) {
            lines.add(String.join(" & ", rows.get(i)) + " \\\\");
            if (i == 0) lines.add("\\midrule" + afterHead);
        }
        lines.addAll(List.of("\\bottomrule", "\\end{" + name + "}"));
        return String.join("\n", lines);
    }
}
