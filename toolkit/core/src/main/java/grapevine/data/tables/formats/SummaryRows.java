package grapevine.data.tables.formats;

import grapevine.data.tables.Advice;
import grapevine.data.tables.Category;
import grapevine.data.tables.CellFormat;
import grapevine.data.tables.Cells;
import grapevine.data.tables.NumberParser;
import grapevine.data.tables.ParsedColumn;
import grapevine.data.tables.Selection;
import grapevine.data.tables.TextColumn;
import grapevine.data.tables.TextTable;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.descriptive.DescriptiveStatistics;

/**
 * Finds totals, subtotals and other summaries anywhere in a table. A name such as "Average" or "Max" may be a value
 * too, so a row is a sure summary only if its numbers bear the name out, in all rows of that name.
 *
 * <p>The name stands in the first three columns, or the first three columns of words. The numbers must be that
 * statistic of all examples, or of the group above or below, up to the rounding of their cells. A statistic other than
 * a sum or mean must also stand beside another summary, at the top or end of the table, or with several groups. A table's only summary is refused if it has a label and more than about one example in 1,000 would fit by
 * chance. A last row that begins with Total, Sum, Mean, Average or All is skipped like a footnote if its label is empty
 * or its line is too short.
 *
 * <p>In Parquet, JSON and ARFF, summaries are refused, and so are all but a last one in the file of a peer. For texts, and at a
 * peer with {@code DpSgd}, no row with a possible label is skipped, since privacy forbids that one row decides whether
 * another is read.
 */
final class SummaryRows {
    private static final int NAMING_COLUMNS = 3,
            CHECKED_COLUMNS = 5,
            MAX_REMEMBERED = 10_000,
            MIN_ROWS = 10,
            HEAD = 20,
            SAMPLE = 2000;

    /** Numbers show a lone summary only if an example would fit them less often than this. */
    private static final double RARE = 1e-3;

    /** These names are rarely values, so their rows are doubted even if their numbers do not fit. */
    private static final Pattern
            TELLING = Pattern.compile("(\\S+ )?(sub)?totals?|sum|mean|average|(gesamt|zwischen)(summe|ergebnis)"),
            LONG_TOTAL = Pattern.compile(".* (Subt|T)otals?:?|.* (SUB)?TOTALS?:?");

    /** Each such name of a total holds one of these, which is quicker to find. */
    private static final Pattern PART_OF_TOTAL = Pattern.compile("(?i)total|sum|ergebnis");

    /** The rows that are summaries, and those that may be. */
    private record Found(BitSet sure, BitSet doubtful) {}

    /** Examples from one row up to another, which is not included. */
    private record Block(int from, int to, int column, Statistic statistic) {}

    /** A statistic of some cells, how far their rounding may have moved it, and their range. */
    private record Expected(double exact, double slack, double min, double max) {}

    private final TextTable table;
    private final TableInput input;
    private final Map<String, Optional<Statistic>> statistics = new HashMap<>();
    private final Map<String, List<Integer>> rowsByName = new LinkedHashMap<>();
    private final Map<String, Category> means = new HashMap<>();
    private final BitSet named = new BitSet();

    /** The rows that are doubted if they are kept, such as those named like totals in any column, with their names. */
    private final Map<Integer, String> suspects = new HashMap<>();

    /** The names beyond the first columns, where they are more likely values. */
    private final Set<String> far = new HashSet<>();

    private final List<double[]> numbers = new ArrayList<>();
    private double[] largest; // of each column of numbers; null until it is needed
    private final Map<Integer, Double> steps = new HashMap<>();
    private final Map<Block, List<Expected>> ofAllRows = new HashMap<>();

    private SummaryRows(TextTable table, TableInput input) {
        this.table = table;
        this.input = input;
    }

    /** Null unless the table may have summaries. Rows to predict have none. */
    static SummaryRows of(TextTable table, TableInput input) {
        Selection selection = input.selection();
        boolean labelled = (selection.label() == null && selection.leaveOut() != null)
                || (selection.label() != null
                        && selection.needed().contains(selection.label())
                        && table.find(selection.label()) >= 0)
                || Cells.find(selection.elsewhere(), selection.label()) >= 0;
        boolean searched = selection.totals() != Selection.Totals.NONE
                && !selection.earlier()
                && input.dialect().skipLines() == null;
        return labelled && searched ? new SummaryRows(table, input) : null;
    }

    /** Sees the next row of the table, for the names in columns that are not stored. */
    void watch(String[] row) {
        for (int c = 0; c < Math.min(namingColumns(), row.length); c++)
            if (!table.stores(c) && !row[c].endsWith("%")) look(row[c], table.rows(), c);
    }

    private int namingColumns() {
        return Math.min(NAMING_COLUMNS, table.names().size());
    }

    private void look(String cell, int row, int column) {
        if (statistic(cell) == null) return;
        if (namesTotal(cell)) suspects.putIfAbsent(row, cell);
        rowsByName.computeIfAbsent(cell, first -> new ArrayList<>()).add(row);
        if (statistic(cell) == Statistic.MEAN)
            means.computeIfAbsent(cell, first -> new Category(table.names().get(column), cell));
    }

    private Statistic statistic(String cell) {
        if (statistics.size() >= MAX_REMEMBERED && !statistics.containsKey(cell)) return Statistic.named(cell);
        return statistics
                .computeIfAbsent(cell, text -> Optional.ofNullable(Statistic.named(text)))
                .orElse(null);
    }

    /**
     * Searches the complete table, below which a total may have been skipped already. Returns the sure summaries from
     * the row {@code first} on, which the caller skips, and refuses all others.
     */
    BitSet sift(boolean totalBelow, int first) {
        findNames();
        Map<Integer, String> lastMeans = new HashMap<>();
        for (String name : means.keySet()) lastMeans.put(Collections.max(rowsByName.get(name)), name);
        Found found = find(totalBelow);
        if (!input.selection().totalsByName()) noteLastMean(lastMeans, found.sure());
        BitSet skipped = found.sure(), doubtful = found.doubtful();
        doubtful.or(skipped);
        skipped.clear(0, first);
        Map<String, List<Integer>> alike =
                suspects.keySet().stream().sorted().collect(Collectors.groupingBy(suspects::get));
        for (List<Integer> rows : alike.values())
            if (input.selection().labels() == null) // a text may well read "Total"
            rows.stream()
                        .filter(row -> isCategory(rows)
                                ? row.equals(rows.get(0)) && exceedRowsAbove(rows)
                                : statistic(suspects.get(row)) != Statistic.TOTAL || mayBeTotal(row))
                        .forEach(doubtful::set);
        doubtful.andNot(skipped);
        unnamedSums().stream().limit(HEAD).filter(this::lacksName).forEach(doubtful::set);
        doubtful.andNot(input.selection().settled().dropped(table));
        doubtful.stream().limit(HEAD).forEach(this::doubt);
        return skipped;
    }

    /** Whether a row that is named like a total stands at the end or the top, or has a number beyond all others. */
    private boolean mayBeTotal(int row) {
        if (row == 0 || row >= table.rows() - ParsedColumn.SUMMARY_ROWS) return true;
        if (numbers.isEmpty()) readNumbers(table.rows());
        if (largest == null)
            largest = numbers.stream()
                    .mapToDouble(column -> IntStream.range(0, column.length)
                            .filter(other -> !suspects.containsKey(other))
                            .mapToDouble(other -> column[other])
                            .filter(Double::isFinite)
                            .max()
                            .orElse(0))
                    .toArray();
        return IntStream.range(0, largest.length).anyMatch(c -> numbers.get(c)[row] > 1.5 * Math.abs(largest[c]));
    }

    /** Whether each of many rows has a larger number than the row above it, as totals of small groups have. */
    private boolean exceedRowsAbove(List<Integer> rows) {
        if (numbers.isEmpty()) readNumbers(table.rows());
        return rows.size() >= MIN_ROWS
                && numbers.stream().anyMatch(column -> rows.stream()
                        .allMatch(row -> row > 0 && !suspects.containsKey(row - 1) && column[row] > column[row - 1]));
    }

    private boolean isCategory(List<Integer> rows) {
        return rows.size() > 1 && (3L * rows.size() > table.rows() || adjoin(rows));
    }

    /** Refuses a row, and names it by the first cell that names a summary, or else by its first number. */
    private void doubt(int row) {
        List<TextColumn> columns = completeColumns();
        TextColumn column = columns.stream()
                .filter(one -> Statistic.named(one.cell(row)) != null)
                .findFirst()
                .or(() -> columns.stream()
                        .filter(one -> NumberParser.isNumber(one.cell(row)))
                        .findFirst())
                .orElse(table.sample(table.names().get(0)));
        if (input.selection().settled().trusts(column.name())) return;
        input.doubt(table.place(row) + " needs an example, got what looks like a summary of other rows; "
                + (input.advice() == Advice.NONE || row >= column.size()
                        ? "remove it, or rename it if it is none"
                        : "call " + Cells.call("dropRows", column.name(), column.cell(row)) + " if it is one, or else "
                                + Cells.call("asWritten", column.name())));
    }

    /** The last example may hold the means of the others, although its name is a category too. */
    private void noteLastMean(Map<Integer, String> names, BitSet summaries) {
        int row = summaries.previousClearBit(table.rows() - 1);
        if (!names.containsKey(row)) return;
        if (numbers.isEmpty()) readNumbers(table.rows());
        if (fits(row, 1, c -> values(new Block(0, row, c, Statistic.MEAN), summaries)))
            suspects.putIfAbsent(row, names.get(row));
    }

    /** Looks at the first columns, and at further ones until as many had words. Beyond them, totals are only noted. */
    private void findNames() {
        for (int c = 0, words = 0; c < table.names().size(); c++) {
            boolean hasWords = table.stores(c) && !isNumbers(c, HEAD);
            if (hasWords) words++;
            if (!hasWords && c >= NAMING_COLUMNS) continue;
            if (words > NAMING_COLUMNS) {
                noteTotals(c);
                continue;
            }
            int row = 0, last = -2;
            for (TextColumn.Cursor cell = table.column(c).cursor(); cell.advance(); row++) {
                if (!mayBeName(cell, last == row - 1) || statistic(cell.text()) == null) continue;
                if (c >= NAMING_COLUMNS && !rowsByName.containsKey(cell.text())) far.add(cell.text());
                look(cell.text(), row, c);
                last = row;
            }
        }
        rowsByName.replaceAll((name, rows) -> rows.stream().distinct().sorted().toList());
    }

    private void noteTotals(int column) {
        int row = 0;
        for (TextColumn.Cursor cell = table.column(column).cursor(); cell.advance(); row++)
            if (mayBeName(cell, false) && namesTotal(cell.text())) suspects.putIfAbsent(row, cell.text());
    }

    private boolean namesTotal(String cell) {
        return PART_OF_TOTAL.matcher(cell).find() && statistic(cell) == Statistic.TOTAL && isTelling(cell);
    }

    private Found find(boolean totalBelow) {
        rowsByName.values().removeIf(this::isCategory);
        Found found = new Found(new BitSet(), new BitSet());
        if (rowsByName.isEmpty()) return found;
        rowsByName.values().forEach(rows -> rows.forEach(named::set));
        if (2 * named.cardinality() > table.rows() && named.cardinality() > MIN_ROWS) return found; // names of examples
        readNumbers(table.rows());
        List<String> borneOut = rowsByName.keySet().stream()
                .filter(name -> rowsByName.get(name).stream().allMatch(row -> bearsOut(row, statistic(name), 1)))
                .filter(name -> !isLevel(name))
                .toList();
        boolean coincidence = borneOut.size() == 1 && !totalBelow && mayFitByChance(borneOut.get(0));
        if (coincidence) rowsByName.get(borneOut.get(0)).forEach(found.doubtful()::set);
        List<String> fitting = coincidence ? List.of() : borneOut;
        // Max may be the oldest person, so only sums, means and the statistics of several groups stand alone.
        List<Statistic> alone = Arrays.stream(Statistic.values())
                .filter(one -> isAdditive(one) || isOfGroups(one, fitting))
                .toList();
        for (String name : fitting)
            if (alone.contains(statistic(name))) rowsByName.get(name).forEach(found.sure()::set);
        for (String name : fitting)
            if (rowsByName.get(name).stream().allMatch(row -> isBesideSummary(row, found, totalBelow))
                    || (isAloneAtEdge(name) && (fitting.size() > 1 || numbers.size() > 1))) // hardly by chance
            rowsByName.get(name).forEach(found.sure()::set);
        boolean large = table.rows() - named.cardinality() >= MIN_ROWS;
        if (!input.selection().totalsByName()) judgeFooter(found);
        else if (large) skipFooterByName(found);
        rowsByName.forEach((name, rows) -> {
            if (large
                    && rows.size() == 1
                    && (isBesideSummary(rows.get(0), found, totalBelow)
                            || (fitting.contains(name) && isAloneAtEdge(name))))
                found.doubtful().set(rows.get(0));
        });
        return found;
    }

    /** Whether a single sum or mean has numbers that an example could well have. */
    private boolean mayFitByChance(String name) {
        List<Integer> rows = rowsByName.get(name);
        return !input.selection().totalsByName()
                && isAdditive(statistic(name))
                && rows.size() == 1
                && !bearsOut(rows.get(0), statistic(name), RARE);
    }

    private static boolean isAdditive(Statistic statistic) {
        return statistic == Statistic.TOTAL || statistic == Statistic.MEAN;
    }

    /** Whether a repeated name such as "Average" is a level, since its rows have classes of their own. */
    private boolean isLevel(String name) {
        int label = table.find(input.selection().label());
        List<Integer> rows = rowsByName.get(name);
        if (statistic(name) != Statistic.MEAN || rows.size() < 2 || label < 0 || !table.stores(label)) return false;
        BitSet classed = table.column(label)
                .rowsWith(cell ->
                        !CellFormat.AUTO.isMissingNumber(cell) && !NumberParser.isNumber(cell) && !cell.equals(name));
        return rows.stream().allMatch(classed::get) && !repeatAbove(label, rows);
    }

    /** Whether each of these rows repeats the cell above it, as the mean of a class does. */
    private boolean repeatAbove(int column, List<Integer> rows) {
        TextColumn cells = table.column(column);
        return rows.stream()
                .limit(HEAD)
                .allMatch(row -> row > 0 && cells.cell(row).equals(cells.cell(row - 1)));
    }

    /** Whether several names have this statistic, such as "East Count" and "West Count", and all are borne out. */
    private boolean isOfGroups(Statistic statistic, List<String> fitting) {
        List<String> names = rowsByName.keySet().stream()
                .filter(name -> statistic(name) == statistic)
                .toList();
        return names.size() > 1
                && Set.copyOf(fitting).containsAll(names)
                && (numbers.size() > 1 || statistic == Statistic.COUNT);
    }

    /** Whether only named rows lie between this one and a sure summary. */
    private boolean isBesideSummary(int row, Found found, boolean totalBelow) {
        int to = named.nextClearBit(row);
        return (totalBelow && to == table.rows())
                || !found.sure().get(named.previousClearBit(row) + 1, to).isEmpty();
    }

    /** Whether one row has the name, and is the first or last but for other named ones. */
    private boolean isAloneAtEdge(String name) {
        int row = rowsByName.get(name).get(0);
        return rowsByName.get(name).size() == 1
                && (named.previousClearBit(row) < 0 || named.nextClearBit(row) == table.rows());
    }

    /** Spares the cells of numbers a string each. */
    private static boolean mayBeName(TextColumn.Cursor cell, boolean belowName) {
        if (cell.to - cell.from > Statistic.LONGEST_NAME) return false;
        return belowName || cell.has(c -> c >= 'A');
    }

    /** A name that follows itself is a category. */
    private static boolean adjoin(List<Integer> rows) {
        for (int i = 1; i < rows.size(); i++) if (rows.get(i) == rows.get(i - 1) + 1) return true;
        return false;
    }

    /** The names that only one row has, below the last row without a name, from top to bottom. */
    private List<String> footer() {
        int first = named.previousClearBit(table.rows() - 1) + 1;
        return rowsByName.keySet().stream()
                .filter(name ->
                        rowsByName.get(name).size() == 1 && rowsByName.get(name).get(0) >= first && !far.contains(name))
                .sorted(Comparator.comparing(name -> rowsByName.get(name).get(0)))
                .toList();
    }

    /** Compares last totals and means with all examples above them, also those with a name such as "Max" or "SD". */
    private void judgeFooter(Found found) {
        for (String name : footer()) {
            if (!isTelling(name) && !Statistic.words(name).equals(List.of("all"))) continue;
            int row = rowsByName.get(name).get(0);
            boolean shown = fits(row, RARE, c -> values(new Block(0, row, c, statistic(name)), found.sure()));
            if (shown) found.sure().set(row);
        }
    }

    /** Skips the last rows with a telling name, whatever their numbers. */
    private void skipFooterByName(Found found) {
        for (String name : footer()) {
            if (!isTelling(name)) continue;
            found.sure().set(rowsByName.get(name).get(0));
            if (means.containsKey(name)) table.skippedMeans.add(means.get(name));
        }
    }

    private boolean isTelling(String name) {
        return (!far.contains(name) || statistic(name) == Statistic.TOTAL)
                && !(means.containsKey(name) && input.selection().categories().contains(means.get(name)))
                && (TELLING.matcher(String.join(" ", Statistic.words(name))).matches()
                        || LONG_TOTAL.matcher(name).matches());
    }

    private boolean isNumbers(int column, int rows) {
        return ParsedColumn.numbers(table.column(column).head(rows), CellFormat.AUTO, null)
                .isMostlyValid();
    }

    private void readNumbers(int rows) {
        numbers.clear();
        for (int c = 0; c < table.names().size() && numbers.size() < CHECKED_COLUMNS; c++)
            if (table.stores(c) && isNumbers(c, 100))
                numbers.add(ParsedColumn.numbers(table.column(c).head(rows), CellFormat.AUTO, null).values);
    }

    /** Subtotals without a name. The first must be among the first rows; the columns themselves refuse a sum at the end. */
    private BitSet unnamedSums() {
        int rows = Math.min(SAMPLE, table.rows());
        if (numbers.isEmpty()) readNumbers(rows);
        int first = sums(rows).nextSetBit(0);
        if (first < 0 || first >= table.rows() - ParsedColumn.SUMMARY_ROWS) return new BitSet();
        readNumbers(table.rows());
        return sums(table.rows());
    }

    /** Whether a row lacks a cell that the row above it has, or is an example of numbers alone. Counters in results add up too. */
    private boolean lacksName(int row) {
        List<TextColumn> columns = completeColumns();
        return columns.stream()
                        .anyMatch(column -> column.cell(row).isEmpty()
                                && !column.cell(row - 1).isEmpty())
                || (input.selection().label() != null
                        && columns.stream().allMatch(column -> NumberParser.isNumber(column.cell(row))));
    }

    private List<TextColumn> completeColumns() {
        return table.names().stream()
                .map(table::sample)
                .filter(column -> column.size() == table.rows())
                .toList();
    }

    /** The rows that hold the sums of the rows since the last summary, in most columns and hardly by chance. */
    private BitSet sums(int rows) {
        BitSet found = new BitSet();
        double[] sums = new double[numbers.size()], largest = new double[numbers.size()];
        for (int row = 0, from = 0; row < rows; row++) {
            int fitting = 0, other = 0;
            double odds = 1; // grows with the digits that agree, and with the distance from the group's numbers
            for (int c = 0; c < sums.length; c++) {
                double value = numbers.get(c)[row], size = Math.abs(value);
                if (Double.isNaN(value) || value == 0) continue;
                if (size > largest[c] && Math.abs(value - sums[c]) <= tolerance(value, sums[c])) {
                    fitting++;
                    odds *= BigDecimal.valueOf(size)
                                    .stripTrailingZeros()
                                    .unscaledValue()
                                    .doubleValue()
                            * size
                            / largest[c];
                } else other++;
                sums[c] += value;
                largest[c] = Math.max(largest[c], size);
            }
            found.set(row, !named.get(row) && fitting > Math.max(1, other) && odds > (row - from > 2 ? 5e3 : 1e6));
            if (!found.get(row) && !named.get(row)) continue;
            from = row + 1;
            Arrays.fill(sums, 0);
            Arrays.fill(largest, 0);
        }
        return found;
    }

    /** Whether the row summarises all examples, the group above it, or the group below it. */
    private boolean bearsOut(int row, Statistic statistic, double mostChance) {
        int above = named.previousClearBit(row) + 1, below = named.nextClearBit(row);
        int next = named.nextSetBit(below);
        return summarises(row, statistic, mostChance, 0, table.rows())
                || summarises(row, statistic, mostChance, above == 0 ? 0 : named.previousSetBit(above - 1) + 1, above)
                || summarises(row, statistic, mostChance, below, next < 0 ? table.rows() : next);
    }

    private boolean summarises(int row, Statistic statistic, double mostChance, int from, int to) {
        return fits(row, mostChance, c -> {
            Block block = new Block(from, to, c, statistic);
            return to - from == table.rows()
                    ? ofAllRows.computeIfAbsent(block, all -> values(all, named))
                    : values(block, named);
        });
    }

    /**
     * Most of its numbers must fit, and an example may have at most this chance to fit as well. Those of a column in which
     * all rows are alike prove nothing, unless they add up.
     */
    private boolean fits(int row, double mostChance, IntFunction<List<Expected>> ofColumn) {
        int fitting = 0, other = 0;
        double chance = 1;
        for (int c = 0; c < numbers.size(); c++) {
            double value = numbers.get(c)[row];
            if (Double.isNaN(value) || value == 0) continue;
            List<Expected> expected = ofColumn.apply(c);
            Optional<Expected> met = expected.stream()
                    .filter(one -> Math.abs(value - one.exact()) <= tolerance(value, one.exact()) + one.slack())
                    .findFirst();
            if (met.isPresent()) {
                fitting++;
                chance *= chance(value, met.get(), columnStep(c));
            } else if (!expected.isEmpty()) other++;
        }
        return fitting > other && (chance <= mostChance || lacksLabel(row));
    }

    /** Such a row is no example, whatever the chance. */
    private boolean lacksLabel(int row) {
        int label = table.find(input.selection().label());
        return label >= 0
                && table.stores(label)
                && table.column(label).cell(row).isEmpty();
    }

    /** That an example has this number, if examples spread evenly over their range in these steps. */
    private static double chance(double value, Expected cells, double step) {
        if (value < cells.min() || value > cells.max() || step(value) < step) return 0;
        return step / (step + (cells.max() - cells.min()));
    }

    private List<Expected> values(Block block, BitSet leftOut) {
        double[] column = numbers.get(block.column());
        DescriptiveStatistics rows = new DescriptiveStatistics();
        for (int row = block.from(); row < block.to(); row++)
            if (!leftOut.get(row) && !Double.isNaN(column[row])) rows.addValue(column[row]);
        boolean alike = rows.getMin() == rows.getMax();
        if (rows.getN() < 2 || (alike && block.statistic() != Statistic.TOTAL)) return List.of();
        return Arrays.stream(
                        alike ? new double[] {rows.getSum()} : block.statistic().of(rows))
                .mapToObj(exact -> new Expected(exact, slack(block, rows, exact), rows.getMin(), rows.getMax()))
                .toList();
    }

    /**
     * How far a sum or mean moves if its cells are rounded: by half a step for each, and hardly by more than five standard
     * deviations. Whole numbers may be exact counts, so they get at most one per cent.
     */
    private double slack(Block block, DescriptiveStatistics rows, double exact) {
        if (input.selection().totalsByName() || !isAdditive(block.statistic())) return 0;
        double n = (double) rows.getN(), step = columnStep(block.column());
        double ofSum = step * Math.min(n / 2, 5 * Math.sqrt(n / 12));
        double slack = exact == rows.getMean() ? ofSum / n : ofSum;
        return step < 1 ? slack : Math.min(slack, 0.01 * Math.abs(exact));
    }

    /** The unit of the last decimal that the first examples of a column have. */
    private double columnStep(int column) {
        return steps.computeIfAbsent(column, c -> IntStream.range(0, table.rows())
                .filter(row -> !named.get(row))
                .mapToDouble(row -> numbers.get(c)[row])
                .filter(Double::isFinite)
                .limit(SAMPLE)
                .map(SummaryRows::step)
                .min()
                .orElse(1));
    }

    private static double step(double value) {
        return Math.pow(
                10, -Math.max(0, BigDecimal.valueOf(value).stripTrailingZeros().scale()));
    }

    /** A value may be rounded to its last digit, but not by more than one per cent. */
    private static double tolerance(double value, double exact) {
        return Math.min(0.01 * Math.abs(exact), 0.51 * step(value) + 1e-6 * Math.abs(exact));
    }
}
