package grapevine.data.internal.tables.loading;

import grapevine.core.Records;
import grapevine.data.internal.tables.Cells;
import grapevine.data.internal.tables.Report;
import grapevine.data.internal.tables.TableOptions;
import grapevine.data.internal.tables.TextColumn;
import grapevine.data.internal.tables.TextTable;
import grapevine.data.internal.tables.TypedColumn;
import grapevine.data.internal.tables.loading.SiteFile.Part;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** A column that says which rows are for training, validation and testing, in the words that names of files use. */
final class SplitColumn {
    private static final Pattern WORD = Pattern.compile(SiteFile.WORDS + "|" + SiteFile.MORE_WORDS);

    final int[] train, test;

    /** Reads the column. Validation rows are for testing if no others are, and are otherwise left out. */
    SplitColumn(String name, List<TextTable> tables, String column, Report report) {
        List<Part> parts = new ArrayList<>();
        Map<String, Part> known = new HashMap<>();
        String validation = null;
        for (TextColumn text : TextTable.parts(tables, column)) {
            int row = 0;
            for (TextColumn.Cursor cell = text.cursor(); cell.advance(); row++) {
                Part part = known.computeIfAbsent(cell.text(), SplitColumn::part);
                if (part == null)
                    throw new IllegalArgumentException(text.problem(
                            row,
                            "train, validation or test",
                            "say which it is, as in " + Cells.call("replace", column, cell.text(), "train")));
                if (part == Part.VALIDATION) validation = cell.text();
                parts.add(part);
            }
        }
        Records.require(!parts.isEmpty(), name + " needs at least 1 row, got none");
        train = rows(parts, Part.TRAIN);
        test = rows(parts, parts.contains(Part.TEST) ? Part.TEST : Part.VALIDATION);
        Records.require(
                train.length > 0 && test.length > 0,
                Cells.call("splitBy", column) + " needs training and test rows in " + name + ", got " + train.length
                        + " and " + test.length + "; call " + Cells.call("leaveOut", column)
                        + " instead for a random split");
        int unused = parts.size() - train.length - test.length;
        if (unused > 0)
            report.findings()
                    .note("left out " + Cells.count(unused, "validation row") + "; "
                            + Cells.call("replace", column, validation, "train") + " trains on them");
    }

    /** Null for any other word. */
    private static Part part(String cell) {
        String word = Cells.key(cell);
        return WORD.matcher(word).matches() ? SiteFile.part(word) : null;
    }

    private static int[] rows(List<Part> parts, Part wanted) {
        return IntStream.range(0, parts.size())
                .filter(row -> parts.get(row) == wanted)
                .toArray();
    }

    /** The sites that have training rows. The rows of the others get the client -1. */
    TypedColumn clients(TypedColumn sites, Report report) {
        List<String> all = sites.encoding.words();
        double[] trained = Arrays.stream(sites.at(train)).distinct().sorted().toArray();
        if (trained.length == all.size()) return sites;
        List<String> names =
                Arrays.stream(trained).mapToObj(site -> all.get((int) site)).toList();
        TypedColumn clients = new TypedColumn(
                Records.with(sites.encoding, "words", names),
                Arrays.stream(sites.values)
                        .map(site -> Math.max(-1, Arrays.binarySearch(trained, site)))
                        .toArray());
        boolean placed = Arrays.stream(clients.at(test)).allMatch(client -> client >= 0);
        report.findings()
                .note("sites without training rows are no clients: "
                        + Cells.listed(all.stream()
                                .filter(site -> !names.contains(site))
                                .toList())
                        + (placed ? "" : "; so the test rows belong to no client"));
        return clients;
    }

    /** Warns of features that look like such a column, unless the user keeps them. */
    static void warn(List<TypedColumn> features, TableOptions options, boolean testsGiven, Report report) {
        for (TypedColumn feature : features) {
            String name = feature.encoding.name();
            if (!feature.isWords()
                    || !marksParts(feature)
                    || Cells.find(options.keep(), name) >= 0
                    || Cells.find(List.of(options.label()), name) >= 0) continue;
            report.findings()
                    .note("warning: " + Cells.shown(name) + " marks training and test rows, but is a feature; call "
                            + (testsGiven || options.rows().holdsOut()
                                    ? ""
                                    : Cells.call("splitBy", name) + " to split by it, or ")
                            + Cells.call("leaveOut", name));
        }
    }

    /** Whether several parts occur, and most cells name one: a few stray cells do not hide the column. */
    private static boolean marksParts(TypedColumn column) {
        Part[] parts = column.encoding.words().stream().map(SplitColumn::part).toArray(Part[]::new);
        if (Arrays.stream(parts).filter(Objects::nonNull).distinct().count() < 2) return false;
        long marked = Arrays.stream(column.values)
                .filter(word -> word >= 0 && parts[(int) word] != null)
                .count();
        return 2 * marked > column.values.length - column.missing();
    }
}
