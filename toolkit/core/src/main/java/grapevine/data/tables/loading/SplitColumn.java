package grapevine.data.tables.loading;

import grapevine.base.Change;
import grapevine.base.Records;
import grapevine.data.tables.Cells;
import grapevine.data.tables.ColumnEncoding;
import grapevine.data.tables.Declared;
import grapevine.data.tables.KeyColumns;
import grapevine.data.tables.Report;
import grapevine.data.tables.TextColumn;
import grapevine.data.tables.TextTable;
import grapevine.data.tables.TypedColumn;
import grapevine.data.tables.WordColumn;
import grapevine.data.tables.loading.SiteFile.Part;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** A column that says which rows are for training, validation and testing, in the words that names of files use, or by true and false. */
final class SplitColumn {
    private static final Pattern WORD = Pattern.compile(SiteFile.WORDS + "|" + SiteFile.MORE_WORDS);

    /** Such as PublicTest, test_ood and testB. */
    private static final Pattern WITHIN = Pattern.compile(
            "(?:(?i:public|private|final|internal|external|id|ood)[ _-]?)?((?i:train|test|val|valid|dev))(?:[_-]\\w{1,8}|\\d+|[A-Z])?");

    private static final Predicate<String>
            TRUTH = Pattern.compile("true|yes|t|y|1|false|no|f|n|0").asMatchPredicate(),
            FLAG_WORD =
                    Pattern.compile("(?i)train|test|is[ _.-]?val(id(ation)?)?").asMatchPredicate();
    private static final int MOST_WORDS = 20;

    final int[] train, test;

    /** Reads the column. Validation rows are for testing if no others are, and are otherwise left out. */
    SplitColumn(String name, List<TextTable> tables, String column, Report report) {
        List<Part> parts = new ArrayList<>();
        Map<String, Part> known = new HashMap<>();
        String validation = null;
        for (TextColumn text : TextTable.samples(tables, column)) {
            int row = 0;
            for (TextColumn.Cursor cell = text.cursor(); cell.advance(); row++) {
                Part part = known.computeIfAbsent(cell.text(), word -> part(column, word));
                if (part == null)
                    throw new IllegalArgumentException(text.problem(
                            row,
                            "train, validation or test",
                            "say which it is, as in "
                                    + Cells.call(
                                            "replace",
                                            column,
                                            cell.text(),
                                            Cells.key(cell.text()).matches(".*(test|val|hold).*") ? "test" : "train")));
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
                        + " instead to have test rows drawn");
        int unused = parts.size() - train.length - test.length;
        if (unused > 0)
            report.note("left out " + Cells.count(unused, "validation row") + "; "
                    + Cells.call("replace", column, validation, "train") + " trains on them");
    }

    /** Null for any other word. */
    private static Part part(String column, String cell) {
        String word = WordColumn.key(cell);
        if (WORD.matcher(word).matches()) return SiteFile.part(word);
        if (TRUTH.test(word)
                && (KeyColumns.SPLIT_FLAG.test(column)
                        || (FLAG_WORD.test(column)
                                && (word.matches("t(rue)?|f(alse)?") || KeyColumns.POSSIBLE_FLAG.test(column)))))
            return word.matches("true|yes|t|y|1") == Cells.key(column).contains("train") ? Part.TRAIN : Part.TEST;
        Matcher within = WITHIN.matcher(cell);
        return within.matches() ? SiteFile.part(Cells.key(within.group(1))) : null;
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
                Change.of(sites.encoding, ColumnEncoding::words).to(names),
                Arrays.stream(sites.values)
                        .map(site -> Math.max(-1, Arrays.binarySearch(trained, site)))
                        .toArray());
        boolean placed = Arrays.stream(clients.at(test)).allMatch(client -> client >= 0);
        report.note("sites without training rows are no clients: "
                + Cells.listed(
                        all.stream().filter(site -> !names.contains(site)).toList())
                + (placed ? "" : "; so the test rows belong to no client"));
        return clients;
    }

    /** The first of these columns in which most cells name a part, training and another among them; null if there is none. */
    static String find(List<TextTable> tables, List<String> columns, Report report) {
        return columns.stream()
                .filter(column -> TextTable.haveAllCells(tables, column)
                        && !isDoubtful(tables, column, report)
                        && marksParts(tables, column))
                .findFirst()
                .orElse(null);
    }

    /** Refuses a column such as is_valid, or split with the values 0 and 1. */
    private static boolean isDoubtful(List<TextTable> tables, String column, Report report) {
        Set<String> cells =
                KeyColumns.POSSIBLE_FLAG.test(column) ? Declared.words(TextTable.samples(tables, column)) : Set.of();
        if (cells.size() != 2 || !cells.stream().map(WordColumn::key).allMatch(TRUTH)) return false;
        report.doubt(tables.get(0).name() + " needs to say whether " + Cells.shown(column)
                + " marks the test rows; call " + Cells.call("splitBy", column)
                + (FLAG_WORD.test(column)
                        ? ""
                        : " with replace(column, cell, \"train\") and replace(column, cell, \"test\")")
                + " if it does, or else " + Cells.call("keep", column) + " or " + Cells.call("leaveOut", column));
        return true;
    }

    private static boolean mayHaveLetter(String cell) {
        for (int at = 0; at < cell.length(); at++) if (cell.charAt(at) >= 'A') return true;
        return false;
    }

    /** A few stray cells do not hide the column. */
    private static boolean marksParts(List<TextTable> tables, String column) {
        boolean flag = KeyColumns.SPLIT_FLAG.test(column) || FLAG_WORD.test(column); // whose cells may be 0 and 1
        if (tables.stream().allMatch(table -> table.sample(column)
                .head(MOST_WORDS)
                .rowsWith(cell -> cell.isEmpty() || ((flag || mayHaveLetter(cell)) && part(column, cell) != null))
                .isEmpty())) return false;
        Map<String, Integer> counts = new HashMap<>();
        for (TextColumn text : TextTable.samples(tables, column))
            for (TextColumn.Cursor cell = text.cursor(); cell.advance(); ) {
                counts.merge(cell.text(), 1, Integer::sum);
                if (counts.size() > MOST_WORDS) return false;
            }
        counts.remove("");
        int all = counts.values().stream().mapToInt(Integer::intValue).sum();
        counts.keySet().removeIf(cell -> part(column, cell) == null);
        List<Part> parts = counts.keySet().stream()
                .map(cell -> part(column, cell))
                .distinct()
                .toList();
        return parts.size() > 1
                && parts.contains(Part.TRAIN)
                && 2L * counts.values().stream().mapToInt(Integer::intValue).sum() > all;
    }
}
