package grapevine.data.internal.tables.formats;

import grapevine.data.internal.tables.Cells;
import grapevine.data.internal.tables.NumberParser;
import grapevine.data.internal.tables.Selection;
import grapevine.data.internal.tables.TextTable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Passes the rows of a file on to its table, except for comments, repeated headers, units, totals and footnotes. */
final class RowFilter {
    private static final Pattern TOTAL = Pattern.compile("(?i)((grand )?totals?|sum|mean|average|(?-i:All)):?");

    /** So many rows that begin like a total are all kept, even if one of them is removed. */
    private static final int SURE_VALUES = 3;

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

    private final boolean needsLabels;
    private boolean totalIsAValue;

    /** The labels of the first rows that begin like a total, and the number of rows above the last of them. */
    private final List<String> totalLabels = new ArrayList<>();

    private int aboveLastTotal;

    /** The header may be null. */
    RowFilter(TextTable table, String[] header, TableInput input) {
        this.input = input;
        this.table = table;
        this.header = header;
        Selection selection = input.selection();
        needsLabels = selection.needed().contains(selection.label());
        label = needsLabels ? table.find(selection.label()) : -1;
        totalIsAValue = selection.totals() == Selection.Totals.NONE;

        boolean labelled = label >= 0 || Cells.find(selection.elsewhere(), selection.label()) >= 0;
        summaries = labelled
                        && !totalIsAValue
                        && !selection.earlier()
                        && input.dialect().skipLines() == null
                ? new SummaryRows(table)
                : null;
        width = table.names().size();
        least = header == null ? width : width - (header.length - RowParser.used(header));
    }

    /** Takes the next row. If the user has said where the table begins, all rows are data. */
    void accept(long line, String[] row) {
        if (input.dialect().skipLines() == null) judge(line, row);
        else add(line, row);
    }

    private void judge(long line, String[] row) {
        if (label >= 0 && label < row.length) watch(row);
        if (Arrays.equals(row, header)) skip("the header again", line);
        else if (row.length < least && row[0].startsWith("#")) skip("a comment", line);
        else if (table.rows() == 0 && isRule(row)) skip("a rule", line);
        else if (table.rows() == 0 && isUnits(row)) skip("units", line);
        else if (isFootnote(row) || (footer.isEmpty() && isTotal(row))) footer.put(line, row);
        else {
            if (!footer.isEmpty()) {
                totalIsAValue = true;
                footer.forEach(this::add);
                footer.clear();
            }
            add(line, row);
        }
    }

    /** Notes a row that would be skipped at the top or at the end, but not elsewhere. */
    private void watch(String[] row) {
        if (table.rows() <= 1 && (isRule(row) || isUnits(row))) table.doubtfulLabels.add(row[label]);
        if (totalLabels.size() == SURE_VALUES || !beginsLikeTotal(row)) return;
        totalLabels.add(row[label]);
        aboveLastTotal = table.rows();
    }

    /** Whether any full line that begins like a number is data now. */
    boolean passesPlainLines() {
        return table.rows() > 0 && footer.isEmpty() && (header == null || !RowParser.beginsLikeNumber(header[0]));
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
                && Arrays.stream(row).allMatch(cell -> cell.matches("([-:+]*--[-:+]*)?"))
                && String.join(" ", row).contains("---");
    }

    /** No number, and nothing that could be a label. */
    private boolean isUnits(String[] row) {
        return header != null
                && label >= 0
                && label < row.length
                && Arrays.stream(row).noneMatch(NumberParser::isNumber)
                && (row[label].isEmpty()
                        || Arrays.stream(row).allMatch(cell -> cell.matches("-?|\\[[^,]*]|\\([^,]*\\)")));
    }

    /** Words in the first cell alone, such as "Source: ...". */
    private boolean isFootnote(String[] row) {
        return RowParser.used(row) == 1
                && (row.length < least || (width > 2 && label > 0))
                && (row[0].contains(" ") || row[0].equals("```"))
                && !Character.isDigit(row[0].charAt(0));
    }

    /** New rows without labels are never taken for totals: each gets its prediction. */
    private boolean isTotal(String[] row) {
        return label >= 0 && !totalIsAValue && beginsLikeTotal(row);
    }

    private boolean beginsLikeTotal(String[] row) {
        return !row[0].isEmpty()
                && Character.isLetter(row[0].charAt(0))
                && total.reset(row[0]).matches();
    }

    private void skip(String what, long line) {
        skipped.computeIfAbsent(what, first -> new ArrayList<>()).add(line);
    }

    /** Ends the table, and tells what was skipped. */
    void finish() {
        if (totalLabels.size() < SURE_VALUES && aboveLastTotal >= table.rows() - 2)
            table.doubtfulLabels.addAll(totalLabels);
        footer.forEach((line, row) -> skip(isTotal(row) ? "totals" : "a footnote", line));
        if (summaries != null) skipSummaries();
        skipped.forEach(
                (what, lines) -> input.guess("skipped " + what + " in " + listed(lines.stream()), "skipLines(lines)"));
    }

    /** Tells of the first empty row among rows to predict, unless its line is 0. */
    void warnOfGap(long line) {
        if (!needsLabels && line > 0)
            input.note("warning: empty rows get no prediction, the first in " + table.unit + " " + line);
    }

    private void skipSummaries() {
        boolean skipsAll = input.selection().totals() == Selection.Totals.ALL;
        SummaryRows.Found found = summaries.find(skipped.containsKey("totals"));
        BitSet doubtful = found.doubtful();
        if (skipsAll) found.sure().stream().forEach(row -> skip("totals", table.line(row)));
        else doubtful.or(found.sure());
        if (!doubtful.isEmpty())
            input.note("warning: what looks like a summary in "
                    + listed(doubtful.stream().mapToObj(table::line))
                    + " is read as an example, such as " + Cells.shown(summaries.name(doubtful.nextSetBit(0)))
                    + "; remove it if it is none");
        if (skipsAll) table.remove(found.sure());
    }

    private String listed(Stream<Long> lines) {
        return table.unit + " "
                + Cells.listed(lines.sorted().map(String::valueOf).toList());
    }
}
