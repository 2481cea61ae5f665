package grapevine.data.tables.loading;

import grapevine.base.ArrayMath;
import grapevine.base.tables.CellText;
import grapevine.data.tables.CellFormat;
import grapevine.data.tables.Cells;
import grapevine.data.tables.DateParser;
import grapevine.data.tables.KeyColumns;
import grapevine.data.tables.NumberParser;
import grapevine.data.tables.Report;
import grapevine.data.tables.TableOptions;
import grapevine.data.tables.TextColumn;
import grapevine.data.tables.TextTable;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jgrapht.alg.util.UnionFind;

/** Finds the column that says whose a row is, such as a patient's id, so that one person's rows stay on one side of the split. */
final class GroupColumn {
    private static final int FEW_GROUPS = 3, MANY_GROUPS = 10, ROWS_PER_GROUP = 3, HEAD = 50;
    private static final double REPEATS = 1.25;
    private static final Predicate<String> MEASUREMENT =
            Pattern.compile("-\\d+|-?\\d*[.,]\\d*[1-9].*").asMatchPredicate();

    private final List<TextTable> tables;
    private final String name;
    private final Set<String> ids = new HashSet<>();

    /** The rows with an id, the different ids counted at each site, and the runs of rows with the same id. */
    private int rows, atSites, runs;

    private final int sites;

    /** Reads the ids in up to so many rows of each table. */
    private GroupColumn(List<TextTable> tables, String name, String clients, int most) {
        this.tables = tables;
        this.name = name;
        Map<String, Set<String>> bySite = new HashMap<>();
        for (TextTable table : tables) {
            List<String> site = table.sites(clients);
            String last = "";
            int row = 0;
            for (TextColumn.Cursor cell = table.sample(name).cursor(); row < most && cell.advance(); row++) {
                String id = cell.text();
                if (id.isEmpty()) continue;
                rows++;
                ids.add(id);
                if (bySite.computeIfAbsent(site.get(row), first -> new HashSet<>())
                        .add(id)) atSites++;
                if (!id.equals(last)) runs++;
                last = id;
            }
        }
        sites = bySite.size();
    }

    /**
     * The column among these whose values are held out whole, or null: that of people before that of things, and the one
     * with the fewest groups first. A column that may as well be a feature is refused.
     */
    static String find(List<TextTable> tables, List<String> columns, TableOptions options, Report report) {
        Optional<GroupColumn> named = columns.stream()
                .filter(KeyColumns::isId)
                .map(name -> new GroupColumn(tables, name, options.clients(), Integer.MAX_VALUE))
                .filter(column -> column.hasGroups() && (column.namesPeople() || column.namesThings()))
                .min(Comparator.comparing((GroupColumn column) -> !column.namesPeople())
                        .thenComparingInt(column -> column.ids.size()));
        if (named.isPresent()) return named.get().name;
        for (String name : columns) {
            if (KeyColumns.TIME.test(name)
                    || !mayShowGroups(tables.get(0).sample(name).head(HEAD).cells())) continue;
            if (new GroupColumn(
                            tables.subList(0, Math.min(tables.size(), MANY_GROUPS)), name, null, TextTable.SAMPLED_ROWS)
                    .showsGroups(tables, options, report)) return name;
        }
        return null;
    }

    /** By the first cells of a column without a telling name. Numbers have to come in runs. */
    private static boolean mayShowGroups(List<String> cells) {
        if (cells.isEmpty() || !mayHoldIds(cells.subList(0, Math.min(cells.size(), MANY_GROUPS)))) return false;
        long runs = IntStream.range(0, cells.size())
                .filter(k -> k == 0 || !cells.get(k).equals(cells.get(k - 1)))
                .count();
        boolean scattered = runs == cells.size() || runs > Set.copyOf(cells).size();
        return !(scattered && cells.stream().allMatch(CellText::isNumber));
    }

    private static boolean mayHoldIds(List<String> cells) {
        return cells.stream().noneMatch(MEASUREMENT.or(DateParser::isDate));
    }

    private boolean hasGroups() {
        return ids.size() >= FEW_GROUPS
                && atSites > sites
                && ids.size() < rows
                && mayHoldIds(ids.stream().limit(MANY_GROUPS).toList());
    }

    /** A bare id may count from 1 at each site, and a subject may be maths. */
    private boolean namesPeople() {
        return KeyColumns.PERSON_ID.test(name)
                || (KeyColumns.PERSON.test(name)
                        && atSites < rows
                        && (ids.size() >= MANY_GROUPS
                                || 2
                                                * ids.stream()
                                                        .filter(id -> id.matches(".*\\d.*"))
                                                        .count()
                                        > ids.size()));
    }

    /** Few values that are spread over the file, such as those of region_id, are categories. */
    private boolean namesThings() {
        return ids.size() >= MANY_GROUPS
                && rows >= REPEATS * atSites
                && (runs == atSites || (long) atSites * atSites >= rows);
    }

    /** Whether the cells show groups without a telling name: runs of rows with a code such as P17, or with one label. */
    private boolean showsGroups(List<TextTable> all, TableOptions options, Report report) {
        if (ids.size() < MANY_GROUPS || rows < REPEATS * atSites) return false;
        boolean numbers = ids.stream().allMatch(id -> NumberParser.isNumber(id) || CellFormat.AUTO.isMissingNumber(id)),
                together = runs == atSites;
        boolean codes = ids.stream().allMatch(KeyColumns.CODE), complete = TextTable.haveAllCells(all, name);
        if (together && codes && complete) return true;
        if (!(together || (!numbers && (codes || all.get(0).stores(name)))) || !fixesLabel(options.label()))
            return false;
        if (complete && (codes || (together && (!numbers || ids.contains("1"))))) return true;
        if (Cells.find(options.columns().keep(), name) < 0)
            report.doubt(all.get(0).name() + " needs to say whether " + Cells.shown(name)
                    + " names people or things, since all rows with one of its values have one label; call "
                    + Cells.call("holdOutGroups", name) + " to test on new ones, or else holdOutRandom(true)");
        return false;
    }

    /** Whether each id has several rows with one label, and each label has many ids. */
    private boolean fixesLabel(String label) {
        if (label == null || rows < ROWS_PER_GROUP * atSites) return false;
        Set<String> classes = new HashSet<>();
        for (TextTable table : tables) {
            Map<String, String> labels = new HashMap<>();
            TextColumn.Cursor
                    id = table.sample(name).head(TextTable.SAMPLED_ROWS).cursor(),
                    cell = table.sample(label).cursor();
            while (id.advance() && cell.advance())
                if (!labels.computeIfAbsent(id.text(), first -> cell.text()).equals(cell.text())) return false;
            classes.addAll(labels.values());
        }
        return classes.size() > 1 && atSites >= MANY_GROUPS * classes.size();
    }

    /**
     * Joins the groups that have a copy of one record, unless that makes one of them a fifth of the table.
     *
     * @param records for each row, the first one of its record
     */
    static int[] joined(int[] groups, int[] records) {
        UnionFind<Integer> sets = new UnionFind<>(new LinkedHashSet<>());
        IntStream.of(groups).distinct().forEach(sets::addElement);
        int separate = sets.numberOfSets();
        for (int row = 0; row < groups.length; row++)
            if (groups[row] != groups[records[row]]) sets.union(groups[row], groups[records[row]]);
        if (sets.numberOfSets() == separate) return groups;
        Map<Integer, Integer> numbers = new HashMap<>();
        int[] joined = IntStream.of(groups)
                .map(group -> numbers.computeIfAbsent(sets.find(group), first -> numbers.size()))
                .toArray();
        return 5L * IntStream.of(ArrayMath.counts(joined)).max().orElseThrow() > groups.length ? groups : joined;
    }
}
