package grapevine.data.tables.loading;

import grapevine.base.Records;
import grapevine.data.privacy.RowHashes;
import grapevine.data.tables.CategoryMismatch;
import grapevine.data.tables.Cells;
import grapevine.data.tables.ColumnEncoding;
import grapevine.data.tables.ColumnTypes;
import grapevine.data.tables.Report;
import grapevine.data.tables.Sites;
import grapevine.data.tables.SourceInputs;
import grapevine.data.tables.TableOptions;
import grapevine.data.tables.TextColumn;
import grapevine.data.tables.TextTable;
import grapevine.data.tables.TypedColumn;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The columns of tables of which one column is read as texts: these, their classes and their clients. */
final class TextSchema {
    final List<String> texts;

    /** Without a column of labels, all texts have one class. */
    final TypedColumn label;

    /** Null if neither a column nor the files name the clients. */
    final TypedColumn clients;

    private final String column;
    private final TableOptions options;

    /** Converts the tables; throws with all problems that the three columns have. */
    TextSchema(
            String name,
            List<TextTable> tables,
            String column,
            TableOptions options,
            Optional<SourceInputs> saved,
            Report report) {
        this.column = column;
        this.options = options;
        TextTable first = tables.get(0);
        Records.require(
                options.label() == null || first.find(column) != first.find(options.label()),
                "texts(column) needs another column than the label, got " + Cells.shown(column));
        ColumnTypes types = new ColumnTypes(name, options, report);
        label = options.label() == null
                ? new TypedColumn(
                        ColumnEncoding.ofWords("", List.of("text"), true),
                        new double[tables.stream().mapToInt(TextTable::rows).sum()])
                : saved.map(inputs -> TypedColumn.read(inputs.label(), tables, options.format(), report))
                        .orElseGet(() -> types.label(
                                TextTable.parts(tables, options.label()), options.isWords(first, options.label())));
        clients = types.clients(tables);
        texts = texts(tables, report);
        Records.require(
                label.isWords(),
                name + " needs classes in " + options.label() + " for its texts, got numbers that look like"
                        + " measurements; call target(Target.CLASSES) if they are classes");
        report.requireNoProblems();
        Records.require(
                options.label() == null || label.encoding.width() >= 2,
                name + " needs at least 2 different labels in " + options.label() + ", got " + label.encoding.words());
        CategoryMismatch.doubt(label, new Sites(tables, clients), List.of(), report);
        report.requireNoProblems();
    }

    /** The texts in some tables. Only an empty cell is missing, since NA or null may be what somebody wrote. */
    List<String> texts(List<TextTable> tables, Report report) {
        List<String> all = new ArrayList<>();
        for (TextColumn part : TextTable.parts(tables, column)) {
            List<String> cells = part.cells();
            all.addAll(cells);
            int empty = cells.indexOf("");
            if (empty >= 0 && !options.columns().fillMissing())
                report.problem(part.problem(empty, "a text", "remove the row, or call fillMissing(true) to keep it"));
        }
        return all;
    }

    /** A number for each text, the same for its copies, which depends on no other text. */
    TypedColumn numbered() {
        return new TypedColumn(
                ColumnEncoding.ofFloats(column),
                texts.stream()
                        .mapToDouble(text -> (double) (RowHashes.of(text) >> 11))
                        .toArray());
    }

    /** Joins three columns; that of the clients is empty if they are unknown. */
    static List<TextRows.Row> rows(List<String> texts, double[] labels, double[] clients) {
        return IntStream.range(0, texts.size())
                .mapToObj(k ->
                        new TextRows.Row(texts.get(k), (int) labels[k], clients.length == 0 ? -1 : (int) clients[k]))
                .toList();
    }
}
