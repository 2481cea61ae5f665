package grapevine.data.tables.formats;

import grapevine.base.tables.RowParser;
import grapevine.data.tables.Category;
import grapevine.data.tables.NumberParser;
import grapevine.data.tables.Selection;
import grapevine.data.tables.TextTable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Passes the rows of a file on to its table, except for comments, repeated headers, units, totals and footnotes.
 *
 * <p>With {@link Selection#labels}, the place of a row matters only if it is no example in any place.
 */
final class RowFilter {
    private static final Pattern TOTAL = Pattern.compile("(?i)((grand )?totals?|sum|mean|average|(?-i:All)):?"),
            BRACKETED = Pattern.compile("-?|\\[[^,]*]|\\([^,]*\\)"),
            RULE = Pattern.compile("([-:+]*--[-:+]*)?");

    private final TableInput input;
    private final TextTable table;
    private final String[] header;
    private final int width, least;

    /** The position of the column that every row must fill, or -1. */
    private final int label;

    private final Map<String, List<Long>> skipped = new LinkedHashMap<>();
    private final Matcher total = TOTAL.matcher("");

    /** Rows that are skipped only if no data follow, by line. */
    private final Map<Long, String[]> footer = new LinkedHashMap<>();

    /** Null if the table is not searched for more summaries than a last row. */
    private final SummaryRows summaries;

    private final Predicate<String> labels;

    /** Whether all columns of a table without labels are read. */
    private final boolean whole;

    private boolean totalIsAValue;

    /** The lines of the last empty rows, among rows to predict. A blank line in a table of several columns is none. */
    private final List<Long> empty = new ArrayList<>();

    /** The header may be null. */
    RowFilter(TextTable table, String[] header, TableInput input) {
        this.input = input;
        this.table = table;
        this.header = header;
        Selection selection = input.selection();
        boolean needsLabels = selection.label() != null && selection.needed().contains(selection.label());

        whole = selection.label() == null && selection.leaveOut() != null;
        label = needsLabels ? table.find(selection.label()) : -1;
        totalIsAValue = selection.totals() == Selection.Totals.NONE;

        labels = selection.labels();
        summaries = SummaryRows.of(table, input);
        width = table.names().size();
        least = header == null ? width : width - (header.length - RowParser.used(header));
    }

    /** Takes the next row. If the user has said where the table begins, all rows are data. */
    void accept(long line, String[] row) {
        if (RowParser.used(row) == 0) {
            if (input.selection().predicted() && row.length >= width) empty.add(line);
            return;
        }
        for (long gap : empty)
            if (table.rows() > 0 && footer.isEmpty())
                add(gap, Collections.nCopies(width, "").toArray(String[]::new));
        empty.clear();
        if (input.dialect().skipLines() == null) judge(line, row);
        else add(line, row);
    }

    private void judge(long line, String[] row) {
        boolean top = table.rows() == 0, anywhere = labels != null, example = mayBeExample(row);
        if (Arrays.equals(row, header)) skip("the header again", line);
        else if (row.length < least && row[0].startsWith("#")) skip("a comment", line);
        else if ((top || anywhere) && isRule(row)) skip("a rule", line);
        else if ((anywhere && isBracketed(row)) || (top && !example && isUnits(row))) {
            if (top) table.setUnits(List.of(row));
            skip("units", line);
        } else if (!example && (isFootnote(row) || (footer.isEmpty() && isTotal(row)))) footer.put(line, row);
        else {
            if (!footer.isEmpty()) {
                totalIsAValue = true;
                footer.forEach(this::add);
                footer.clear();
            }
            add(line, row);
        }
    }

    private boolean mayBeExample(String[] row) {
        return labels != null && label >= 0 && row.length >= Math.max(least, label + 1) && labels.test(row[label]);
    }

    /** Whether any full line that begins like a number is data now. */
    boolean passesPlainLines() {
        return labels == null
                && table.rows() > 0
                && footer.isEmpty()
                && empty.isEmpty()
                && (header == null || !RowParser.beginsLikeNumber(header[0]));
    }

    /** Adds a row as data, whatever it looks like. */
    private void add(long line, String[] row) {
        if (row.length < least || RowParser.used(row) > width)
            throw new IllegalArgumentException(
                    table.name() + " line " + line + " needs " + width + " columns, got " + row.length);
        if (summaries != null) summaries.watch(row);
        table.add(line, row);
    }

    /** The dashes below the header in Markdown and in the output of databases. */
    private boolean isRule(String[] row) {
        return header != null
                && Arrays.stream(row).allMatch(cell -> RULE.matcher(cell).matches())
                && String.join(" ", row).contains("---");
    }

    /** No number, and nothing that could be a label. */
    private boolean isUnits(String[] row) {
        return isBracketed(row) || (!whole && mayBeUnits(row) && row[label].isEmpty());
    }

    private boolean isBracketed(String[] row) {
        return Arrays.stream(row).allMatch(cell -> BRACKETED.matcher(cell).matches()) && mayBeUnits(row);
    }

    private boolean mayBeUnits(String[] row) {
        return header != null
                && (whole || (label >= 0 && label < row.length))
                && Arrays.stream(row).noneMatch(NumberParser::isNumber);
    }

    /** Words in the first cell alone, such as "Source: ...". */
    private boolean isFootnote(String[] row) {
        return RowParser.used(row) == 1
                && (row.length < least || (width > 2 && (label > 0 || whole)))
                && (row[0].contains(" ") || row[0].equals("```"))
                && !Character.isDigit(row[0].charAt(0));
    }

    /**
     * Whether a last row is skipped without a look at its numbers; {@link SummaryRows} judges those that could be examples.
     * New rows without labels are never taken for totals: each gets its prediction.
     */
    private boolean isTotal(String[] row) {
        return label >= 0
                && !totalIsAValue
                && !row[0].isEmpty()
                && Character.isLetter(row[0].charAt(0))
                && total.reset(row[0]).matches()
                && (input.selection().totalsByName() || isIncomplete(row))
                && !(isMean(row) && input.selection().categories().contains(first(row)));
    }

    private boolean isIncomplete(String[] row) {
        if (labels != null) return !mayBeExample(row);
        return row.length < Math.max(least, label + 1) || row[label].isEmpty();
    }

    private static boolean isMean(String[] row) {
        return Statistic.named(row[0]) == Statistic.MEAN;
    }

    private Category first(String[] row) {
        return new Category(table.names().get(0), row[0]);
    }

    private void skip(String what, long line) {
        skipped.computeIfAbsent(what, first -> new ArrayList<>()).add(line);
    }

    /** Ends the table, and tells what was skipped. */
    void finish() {
        String last = input.selection().totalsByName() ? "totals" : "a last row that lacks a label or cells";
        footer.forEach((line, row) -> skip(isTotal(row) ? last : "a footnote", line));
        for (String[] row : footer.values()) if (isTotal(row) && isMean(row)) table.skippedMeans.add(first(row));
        if (summaries != null) {
            BitSet sure = summaries.sift(skipped.containsKey(last), firstSkippable());
            sure.stream().forEach(row -> skip("totals", table.line(row)));
            table.remove(sure);
        }

        skipped.forEach((what, lines) ->
                input.guess("skipped " + what + " in " + table.listed(lines.stream()), "skipLines(lines)"));
    }

    /** The row from which on summaries may be skipped. */
    private int firstSkippable() {
        if (input.selection().totals() == Selection.Totals.ALL) return 0;
        return labels != null || input.selection().totalsByName() ? table.rows() : Math.max(0, table.rows() - 1);
    }
}
