package grapevine.lab.report;

import grapevine.base.Quoted;
import grapevine.base.Records;
import grapevine.charts.figure.Quantity;
import grapevine.core.measures.MetricTable;
import grapevine.core.measures.TargetCost;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A metric of a sweep as a table for a paper.
 *
 * @param goal a metric, and whether its highest or lowest value is best, if the sweep defines this; else null
 * @param cells a row per setting, a column per algorithm
 * @param format the text of each number; null for three decimals
 */
public record LatexTable(
        String metric, Goal goal, Map<String, Map<String, Entry>> cells, DoubleFunction<String> format) {
    private static final double SMALL = 1e-3; // numbers below it are written with a power of ten
    private static final double CHARACTER = 5, BETWEEN_COLUMNS = 12; // points
    private static final double ALWAYS_FITS = 160; // into any column, also in capitals or a font of 12 points
    private static final double ONE_COLUMN = 275; // shrinks to the usual 230 points with a font of 8 points at least
    static final String SHRINK = "\\resizebox{\\ifdim\\width>\\linewidth\\linewidth\\else\\width\\fi}{!}";
    private static final Pattern LABEL = Pattern.compile("[A-Za-z0-9:._-]*");

    /** The scores of one algorithm in one setting, over seeds. */
    public interface Entry {
        double mean(String metric);

        double deviation(String metric);

        /** More than 1 if the cost of a target is only an upper bound, since so many rounds lay between measurements. */
        default int interval(String metric) {
            return 1;
        }

        /** What to show if the mean is not finite. */
        String text(String metric);
    }

    private String best() {
        if (goal != null && goal.metric().equals(metric)) return goal.highest() ? "highest" : "lowest";
        return MetricTable.of(metric)
                .highestIsBest()
                .map(high -> high ? "highest" : "lowest")
                .orElse("");
    }

    /**
     * The table. A wide one needs graphicx, with which LaTeX shrinks it if it is wider than the line.
     *
     * @param label for references; empty for none
     * @param remarks the end of the caption
     */
    public String text(String length, boolean budgets, int seeds, String label, String remarks) {
        Records.require(
                LABEL.matcher(label).matches(),
                "latex(metric, label) needs a label of letters, digits and : . _ -, got " + Quoted.of(label)
                        + "; latex(metric, \"tab:results\")");
        List<List<String>> rows = rows();
        double width = width(rows);
        boolean shrinks = width > ALWAYS_FITS;
        String table = width > ONE_COLUMN ? "table*" : "table";
        String columns = (named() ? "l" : "") + "r".repeat(rows.get(0).size() - (named() ? 1 : 0));
        List<String> lines = new ArrayList<>(List.of(
                "% needs \\usepackage{booktabs" + (shrinks ? ",graphicx}" : "}"),
                "\\begin{" + table + "}",
                "\\centering",
                "\\caption{" + caption(length, budgets, seeds)
                        + LatexText.escape(remarks)
                        + "}" + (label.isEmpty() ? "" : "\\label{" + label + "}") + "\\smallskip",
                (shrinks ? SHRINK + "{" : "") + "\\begin{tabular}{" + columns + "}",
                "\\toprule"));
        for (int i = 0; i < rows.size(); i++) {
            lines.add(String.join(" & ", rows.get(i)) + " \\\\");
            if (i == 0) lines.add("\\midrule");
        }
        lines.addAll(List.of("\\bottomrule", "\\end{tabular}" + (shrinks ? "}" : ""), "\\end{" + table + "}"));
        lines.addAll(1, LatexText.requirements(String.join("", lines)));
        return String.join("\n", lines);
    }

    private boolean named() {
        return !cells.containsKey("");
    }

    /** The cells in LaTeX, beginning with the names of the algorithms. */
    private List<List<String>> rows() {
        List<List<String>> rows = new ArrayList<>();
        rows.add(row("", cells.values().iterator().next().keySet(), LatexText::escape));
        cells.forEach((setting, row) -> {
            String top = top(row.values());
            rows.add(row(setting, row.values(), cell -> bound(cell) + number(cell, top)));
        });
        return rows;
    }

    private <T> List<String> row(String setting, Collection<T> entries, Function<T, String> text) {
        Stream<String> first = named() ? Stream.of(LatexText.escape(setting)) : Stream.empty();
        return Stream.concat(first, entries.stream().map(text)).toList();
    }

    /** An estimate in points, for a font of 10 points. A command counts as one character. */
    private static double width(List<List<String>> rows) {
        double width = 0;
        for (int column = 0; column < rows.get(0).size(); column++) {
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

    private String caption(String length, boolean budgets, int seeds) {
        return "Mean " + LatexText.escape(Quantity.words(metric))
                + (TargetCost.of(metric).isPresent() ? " within " : " after ") + (budgets ? "at most " : "") + length
                + (seeds == 1 ? ", one seed" : " $\\pm$ standard deviation over " + seeds + " seeds")
                + (best().isEmpty() ? "." : "; the " + best() + " of each row in bold.");
    }

    /**
     * The best mean of a row as printed, so that all means that look equal to it are bold; empty if nothing is
     * compared.
     */
    private String top(Collection<Entry> row) {
        double[] means = row.stream()
                .mapToDouble(cell -> cell.mean(metric))
                .filter(Double::isFinite)
                .sorted()
                .toArray();
        if (means.length < 2 || best().isEmpty()) return "";
        return number(means[best().equals("highest") ? means.length - 1 : 0], Double.NaN);
    }

    private String bound(Entry cell) {
        return cell.interval(metric) > 1 && Double.isFinite(cell.mean(metric)) ? "$\\leq$ " : "";
    }

    private String number(Entry cell, String top) {
        double mean = cell.mean(metric);
        if (!Double.isFinite(mean)) return LatexText.escape(cell.text(metric));
        String number = number(mean, cell.deviation(metric));
        if (format != null) return number(mean, Double.NaN).equals(top) ? "\\textbf{" + number + "}" : number;
        return "$" + (number(mean, Double.NaN).equals(top) ? "\\mathbf{" + number + "}" : number) + "$";
    }

    /** A number in the user's format, as text with a real minus sign. */
    private String formatted(double number) {
        String text = String.valueOf(format.apply(number));
        return text.startsWith("-") ? "$-$" + LatexText.escape(text.substring(1)) : LatexText.escape(text);
    }

    /** Such as {@code 0.912 \pm 0.004} or {@code (1.234 \pm 0.567) \cdot 10^{-8}}. */
    private String number(double mean, double deviation) {
        if (format != null) return formatted(mean) + (Double.isNaN(deviation) ? "" : " $\\pm$ " + formatted(deviation));
        double size = Math.abs(mean);
        int power = size > 0 && size < SMALL ? (int) Math.floor(Math.log10(size)) : 0;
        double unit = Math.pow(10, power);
        String text = String.format(Locale.ROOT, "%.3f", mean / unit)
                + (Double.isNaN(deviation) ? "" : String.format(Locale.ROOT, " \\pm %.3f", deviation / unit));
        return power == 0 ? text : "(" + text + ") \\cdot 10^{" + power + "}";
    }
}
