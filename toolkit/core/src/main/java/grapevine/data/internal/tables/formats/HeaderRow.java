package grapevine.data.internal.tables.formats;

import grapevine.core.Records;
import grapevine.data.internal.tables.Cells;
import grapevine.data.internal.tables.Dialect;
import grapevine.data.internal.tables.NumberParser;
import grapevine.data.internal.tables.Selection;
import grapevine.data.internal.tables.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Names the columns of a sheet or of JSON arrays, by their first row or by the user's options. */
record HeaderRow(Dialect dialect, Selection selection) {
    private static final String NO_HEADER = "if it has no header, call columns(names) or header(false)";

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

    /** Whether the first row of the table is no example. */
    boolean isHeader(List<String> first) {
        return dialect.hasHeader() || matches(first) > 0;
    }

    /** The names for a table with this first row, which messages call {@code place}. */
    List<String> names(List<String> first, String place) {
        if (matches(first) > 0 || (dialect.hasHeader() && dialect.columns().isEmpty())) return first;
        if (dialect.columns().isEmpty())
            return IntStream.range(0, first.size())
                    .mapToObj(TextTable::defaultName)
                    .toList();
        List<String> names = new ArrayList<>(dialect.columns());
        if (dialect.hint() && first.size() == names.size() - 1) names.remove(selection.label());
        Records.require(
                names.size() == first.size(), place + " needs " + names.size() + " columns, got " + first.size());
        return names;
    }

    /** The advice if the label is not among the names. */
    String remedy(List<String> names) {
        return !dialect.hint() && names.stream().anyMatch(NumberParser::isNumber)
                ? "; " + selection.advice().orRewrite(NO_HEADER)
                : "";
    }
}
