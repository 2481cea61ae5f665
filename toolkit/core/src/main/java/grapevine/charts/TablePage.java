package grapevine.charts;

import grapevine.charts.card.DecimalColumn;
import grapevine.charts.figure.Html;
import grapevine.charts.figure.Quantity;
import grapevine.charts.figure.Theme;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import tech.tablesaw.api.NumericColumn;
import tech.tablesaw.api.Table;
import tech.tablesaw.columns.Column;

/** A table as HTML: its name above it, numbers aligned at their decimal points, and at most 50 rows. */
final class TablePage {

    private static final int MOST = 50;
    private static final String CELL = "padding:2px 10px;border-bottom:1px solid " + Theme.GRID + ";text-align:";

    private TablePage() {}

    static String of(Table table) {
        StringBuilder page = new StringBuilder(
                "<div style=\"overflow-x:auto\"><table style=\"border-collapse:collapse;font-size:13px;font-variant-numeric:tabular-nums\">\n");
        if (table.name() != null && !table.name().isBlank())
            page.append("<caption style=\"caption-side:top;text-align:left;padding:2px 10px\">")
                    .append(Html.escaped(table.name()))
                    .append("</caption>\n");
        int rows = Math.min(MOST, table.rowCount());
        List<DecimalColumn> points = table.columns().stream()
                .map(column -> new DecimalColumn(IntStream.range(0, rows).mapToObj(i -> cell(column, i))))
                .toList();
        row(page, table.columns(), points, "th", -1);
        for (int i = 0; i < rows; i++) row(page, table.columns(), points, "td", i);
        page.append("</table>\n");
        if (rows < table.rowCount())
            page.append(String.format(Locale.ROOT, "<p>the first %d of %,d rows</p>\n", rows, table.rowCount()));
        return page.append("</div>\n").toString();
    }

    /** One row; -1 is that of the names. */
    private static void row(
            StringBuilder page, List<Column<?>> columns, List<DecimalColumn> points, String tag, int row) {
        page.append("<tr>");
        for (int k = 0; k < columns.size(); k++) {
            Column<?> column = columns.get(k);
            boolean number = row >= 0 && column instanceof NumericColumn;
            String side = column instanceof NumericColumn ? "right" : "left";
            String text = row < 0 ? column.name() : cell(column, row);
            boolean link = column.name().equals(Scorecard.SECTION) && text.startsWith("#");
            page.append(String.format(
                    Locale.ROOT,
                    "<%s style=\"%s%s\">%s</%1$s>",
                    tag,
                    number ? "white-space:nowrap;" + CELL : CELL,
                    side,
                    link ? link(text) : number ? points.get(k).html(text) : Html.escaped(text)));
        }
        page.append("</tr>\n");
    }

    /** A link to a heading of the notebook; links have dashes instead of blanks. */
    private static String link(String heading) {
        String words = heading.substring(1).replace('-', ' ');
        return "<a href=\"" + Html.escaped(heading) + "\">" + Html.escaped(words) + "</a>";
    }

    /** Numbers are rounded to fit on the page; the table itself keeps all digits. */
    private static String cell(Column<?> column, int row) {
        if (column.isMissing(row)) return "";
        return column.get(row) instanceof Number number ? Quantity.number(number.doubleValue()) : column.getString(row);
    }
}
