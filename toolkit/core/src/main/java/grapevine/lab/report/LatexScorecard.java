package grapevine.lab.report;

import grapevine.charts.latex.LatexText;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import tech.tablesaw.api.Table;

/** A scorecard in LaTeX: a table over several pages, with a heading for each item and a row for each claim. */
final class LatexScorecard {
    private static final double[] WIDTHS = {0.34, 0.14, 0.25, 0.17}; // of the line
    private static final int WITH_ITEMS = 7; // columns

    private LatexScorecard() {}

    /** @param card as {@code Scorecard.save()} returns it: the section first, and the claim's four columns last */
    static String text(Table card) {
        int first = card.columnCount() - WIDTHS.length;
        StringBuilder columns = new StringBuilder();
        for (double width : WIDTHS) columns.append(paragraph(width));
        List<String> lines = new ArrayList<>(List.of(
                "{\\small\\begin{longtable}{" + columns + "}",
                "\\caption*{Scorecard} \\\\",
                "\\toprule",
                row(card.columnNames().subList(first, card.columnCount())),
                "\\endhead"));
        for (int i = 0; i < card.rowCount(); i++) {
            int at = i;
            List<String> cells =
                    card.columns().stream().map(column -> column.getString(at)).toList();
            if (i == 0 || !cells.get(0).equals(card.getString(i - 1, 0)))
                lines.addAll(List.of("\\midrule", heading(cells)));
            if (!cells.get(first).isEmpty()) lines.add(row(cells.subList(first, cells.size())));
        }
        lines.addAll(List.of("\\bottomrule", "\\end{longtable}}"));
        String body = String.join("\n", lines);
        List<String> all =
                new ArrayList<>(List.of("% needs \\usepackage{array,booktabs,caption,longtable}, and one column"));
        all.addAll(LatexText.requirements(body));
        all.add(body);
        return String.join("\n", all) + "\n";
    }

    private static String heading(List<String> cells) {
        String section =
                cells.get(0).startsWith("#") ? cells.get(0).substring(1).replace('-', ' ') : cells.get(0);
        boolean described = cells.size() == WITH_ITEMS && !(cells.get(1) + cells.get(2)).isEmpty();
        String item = described ? " (there: " + cells.get(1) + "; here: " + cells.get(2) + ")" : "";
        return "\\multicolumn{4}{" + paragraph(0.95) + "}{\\textbf{" + LatexText.escape(section) + "}"
                + LatexText.escape(item) + "} \\\\*";
    }

    private static String paragraph(double width) {
        return ">{\\raggedright\\arraybackslash}p{" + width + "\\linewidth}";
    }

    /** The braces keep a bracket or star at the start from being read as an option of the line break before it. */
    private static String row(List<String> cells) {
        return cells.stream().map(LatexText::escape).collect(Collectors.joining(" & ", "{}", " \\\\"));
    }
}
