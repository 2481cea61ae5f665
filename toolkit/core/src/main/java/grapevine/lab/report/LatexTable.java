package grapevine.lab.report;

import grapevine.base.Quoted;
import grapevine.base.Records;
import grapevine.charts.figure.Quantity;
import grapevine.charts.latex.LatexText;
import grapevine.charts.latex.Tabular;
import grapevine.core.ConfidenceInterval;
import grapevine.core.measures.MetricTable;
import grapevine.core.measures.TargetCost;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A metric of a sweep as a table for a paper.
 *
 * @param goal a metric, and whether its highest or lowest value is best, if the sweep defines this; else null
 * @param heading of the column that names the settings
 * @param cells a row per setting, a column per algorithm
 * @param format the text of each number; null for three decimals
 * @param text turns a name into LaTeX
 */
public record LatexTable(
        String metric,
        Goal goal,
        String heading,
        Map<String, Map<String, Entry>> cells,
        DoubleFunction<String> format,
        UnaryOperator<String> text) {
    private static final double SMALL = 1e-3; // numbers below it are written with a power of ten
    private static final double ONE_COLUMN = 275; // shrinks to the usual 230 points with a font of 8 points at least
    private static final Pattern LABEL = Pattern.compile("[A-Za-z0-9:._-]*");

    /** The scores of one algorithm in one setting, over seeds. */
    public interface Entry {
        double mean(String metric);

        double deviation(String metric);

        /** A number for each seed, in the order of the sweep. */
        double[] values(String metric);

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
        Tabular tabular =
                new Tabular((named() ? "l" : "") + "r".repeat(rows.get(0).size() - (named() ? 1 : 0)), rows);
        String table = tabular.width() > ONE_COLUMN ? "table*" : "table";
        List<String> lines = new ArrayList<>(List.of(
                tabular.packages(),
                "\\begin{" + table + "}",
                "\\centering",
                "\\caption{" + caption(length, budgets, seeds)
                        + LatexText.escape(remarks)
                        + "}" + (label.isEmpty() ? "" : "\\label{" + label + "}") + "\\smallskip",
                tabular.text(),
                "\\end{" + table + "}"));
        lines.addAll(1, LatexText.requirements(String.join("", lines)));
        return String.join("\n", lines);
    }

    private boolean named() {
        return !cells.containsKey("");
    }

    /** The cells in LaTeX, beginning with the names of the algorithms. */
    private List<List<String>> rows() {
        List<List<String>> rows = new ArrayList<>();
        rows.add(row(heading, cells.values().iterator().next().keySet(), text));
        cells.forEach((setting, row) -> {
            List<Entry> bold = bold(row.values());
            rows.add(row(setting, row.values(), cell -> bound(cell) + number(cell, bold.contains(cell))));
        });
        return rows;
    }

    private <T> List<String> row(String setting, Collection<T> entries, Function<T, String> latex) {
        Stream<String> first = named() ? Stream.of(text.apply(setting)) : Stream.empty();
        return Stream.concat(first, entries.stream().map(latex)).toList();
    }

    private String caption(String length, boolean budgets, int seeds) {
        return "Mean " + LatexText.escape(Quantity.words(metric))
                + (TargetCost.of(metric).isPresent() ? " within " : " after ") + (budgets ? "at most " : "") + length
                + (seeds == 1 ? ", one seed" : " $\\pm$ standard deviation over " + seeds + " seeds")
                + (best().isEmpty() || seeds == 1
                        ? "."
                        : ". Bold: the " + best()
                                + " of a row and its ties by paired 95\\,\\% intervals, unless all are tied.");
    }

    /** The best cell of a row and those that cannot be told from it; none if that is true of all. */
    private List<Entry> bold(Collection<Entry> row) {
        List<Entry> ranked = row.stream()
                .filter(cell -> Double.isFinite(cell.mean(metric)))
                .sorted(Comparator.comparingDouble(cell -> cell.mean(metric)))
                .toList();
        if (ranked.isEmpty() || best().isEmpty()) return List.of();
        Entry top = best().equals("highest") ? ranked.getLast() : ranked.getFirst();
        List<Entry> tied = ranked.stream().filter(cell -> !differ(cell, top)).toList();
        return tied.size() < ranked.size() ? tied : List.of();
    }

    /** Whether two means differ both in print and by more than the seeds do. */
    private boolean differ(Entry one, Entry other) {
        ConfidenceInterval gap = ConfidenceInterval.paired(one.values(metric), other.values(metric));
        return (gap.low() > 0 || gap.high() < 0)
                && !number(one.mean(metric), Double.NaN).equals(number(other.mean(metric), Double.NaN));
    }

    private String bound(Entry cell) {
        return cell.interval(metric) > 1 && Double.isFinite(cell.mean(metric)) ? "$\\leq$ " : "";
    }

    private String number(Entry cell, boolean bold) {
        double mean = cell.mean(metric);
        if (!Double.isFinite(mean)) return LatexText.escape(cell.text(metric));
        String number = number(mean, cell.deviation(metric));
        if (format != null) return bold ? "\\textbf{" + number + "}" : number;
        return "$" + (bold ? "\\mathbf{" + number + "}" : number) + "$";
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
