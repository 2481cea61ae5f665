package grapevine.data.tables.formats;

import grapevine.base.tables.CellText;
import grapevine.data.tables.CellFormat;
import grapevine.data.tables.Cells;
import grapevine.data.tables.Dialect;
import grapevine.data.tables.NumberParser;
import grapevine.data.tables.RowDependence;
import grapevine.data.tables.Selection;
import grapevine.data.tables.TextTable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Names the columns of a table, by its first row or by the user's options, and accounts for the titles above it. */
record HeaderRow(TableInput input, Dialect dialect, Selection selection) {
    private static final String NO_HEADER = "if the file has no header, call columns(names) or header(false)";

    HeaderRow(TableInput input) {
        this(input, input.dialect(), input.selection());
    }

    /** How many of the needed columns these cells name; 0 if the options rule them out as the header. */
    long matches(List<String> cells) {
        boolean renamed = !dialect.columns().isEmpty();
        if (!dialect.hint() && dialect.header() != null && (!dialect.header() || renamed)) return 0;
        TextTable row = new TextTable("", cells, "", selection.advice());
        List<String> expected = renamed && !dialect.hint() ? dialect.columns() : selection.needed();
        if (renamed && expected.stream().anyMatch(name -> Cells.find(cells, name) < 0)) return 0;
        return expected.stream()
                .filter(name -> !name.matches("(column \\d+)?") && row.find(name) >= 0)
                .count();
    }

    /**
     * The names for a table with this first row, which messages call {@code place}.
     *
     * @param body some of the rows below it
     * @param named whether it has the name of a needed column
     */
    List<String> names(List<String> first, List<String[]> body, boolean named, String place) {
        boolean open = dialect.header() == null && !dialect.hint();
        if (!named && !dialect.columns().isEmpty()) {
            if (open && areNames(first, body))
                input.doubt(place + " needs values, got the names [" + Cells.listed(first)
                        + "]; call header(true) to rename them, or header(false) if they are values");
            List<String> names = new ArrayList<>(dialect.columns());
            if (dialect.hint() && first.size() == names.size() - 1) names.remove(selection.label());
            return Collections.unmodifiableList(names);
        }
        if (!named && !dialect.hasHeader())
            return IntStream.range(0, first.size())
                    .mapToObj(TextTable::defaultName)
                    .toList();
        if (open && (named || selection.needed().isEmpty()) && areValues(first, body))
            input.doubt(place + " needs names of columns, got the values [" + Cells.listed(first) + "]; "
                    + input.advice().orRewrite(NO_HEADER + ", else header(true)"));
        return Collections.unmodifiableList(first);
    }

    /** Whether the first row looks like the others: at the label and most of the rest, or without a label everywhere. */
    private boolean areValues(List<String> first, List<String[]> body) {
        List<String> numbers = first.stream().filter(NumberParser::isNumber).toList();
        if (numbers.size() > 1 && isCount(numbers)) return false;
        int[] alike = IntStream.range(0, first.size())
                .filter(c -> NumberParser.isNumber(first.get(c))
                        || body.stream()
                                .anyMatch(row -> c < row.length && row[c].equals(first.get(c)) && !row[c].isEmpty()))
                .toArray();
        if (selection.label() == null) return alike.length == first.size() && !numbers.isEmpty();
        return 2 * alike.length > first.size() && Arrays.binarySearch(alike, Cells.find(first, selection.label())) >= 0;
    }

    /** Pandas numbers columns that have no names. */
    private static boolean isCount(List<String> numbers) {
        int base = numbers.get(0).equals("0") ? 0 : 1;
        return IntStream.range(0, numbers.size()).allMatch(k -> numbers.get(k).equals(Integer.toString(base + k)));
    }

    /** Whether the first row has no number, and a word above a column of numbers. */
    private static boolean areNames(List<String> first, List<String[]> body) {
        return !body.isEmpty()
                && first.stream().noneMatch(NumberParser::isNumber)
                && IntStream.range(0, first.size())
                        .filter(c -> !CellFormat.AUTO.isMissingNumber(first.get(c)))
                        .anyMatch(c -> body.stream().allMatch(row -> c < row.length && NumberParser.isNumber(row[c])));
    }

    /** The advice if the label is not among the names. */
    String remedy(List<String> names) {
        return !dialect.hint() && dialect.columns().isEmpty() && names.stream().anyMatch(NumberParser::isNumber)
                ? "; " + input.advice().orRewrite(NO_HEADER)
                : "";
    }

    /**
     * Notes the rows above a table, and refuses those that may belong to it or form another one.
     *
     * @param shown the first of them
     * @param start the number of lines or rows above the table, empty ones included
     */
    void skipTitles(
            TextTable table, List<String[]> titles, String shown, int start, List<String[]> body, boolean named) {
        if (!named || !dialect.hasHeader()) table.dependences.add(RowDependence.TITLES);
        List<String> shapes = body.stream()
                .map(HeaderRow::shape)
                .filter(shape -> shape.contains("1"))
                .toList();
        List<String[]> filled =
                titles.stream().filter(row -> !row[0].startsWith("#")).toList();
        List<String[]> wide = filled.stream()
                .filter(row -> shape(row).replace(" ", "").length() > 2)
                .toList();
        Optional<String[]> stray = filled.stream()
                .filter(row -> shapes.contains(shape(row)) && shape(row).strip().length() > 1)
                .filter(row -> !row[0].endsWith(":") && !isCaption(row, filled.size()))
                .findFirst()
                .or(() -> wide.stream()
                        .filter(row -> selection.needed().isEmpty()
                                && wide.size() > 1
                                && shape(row).contains("1"))
                        .findFirst());
        stray.ifPresent(row -> input.doubt(table.name() + " needs only titles above " + table.unit + " " + (start + 1)
                + ", where its table begins, got the row [" + Cells.listed(List.of(row))
                + "]; move it below the header if it is data, or else remove it"
                + input.advice().orCall("skipLines(" + start + ")")));
        input.guess(
                "skipped " + Cells.count(titles.size(), table.unit) + " above the table, from \"" + Cells.shown(shown)
                        + "\"",
                "skipLines(lines)");
    }

    /** A word and a number, such as a name and a year, are no row of a table if few titles stand with them. */
    private static boolean isCaption(String[] row, int titles) {
        return shape(row).equals("a1") && titles < 4;
    }

    /** For each cell, 1 if it is a number, a space if it is empty, and otherwise a. */
    private static String shape(String[] row) {
        return Arrays.stream(row)
                .map(Cells::strip)
                .map(cell -> cell.isEmpty() ? " " : CellText.isNumber(cell) ? "1" : "a")
                .collect(Collectors.joining())
                .stripTrailing();
    }
}
