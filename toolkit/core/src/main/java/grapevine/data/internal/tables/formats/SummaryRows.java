package grapevine.data.internal.tables.formats;

import grapevine.data.internal.tables.CellFormat;
import grapevine.data.internal.tables.ParsedColumn;
import grapevine.data.internal.tables.TextColumn;
import grapevine.data.internal.tables.TextTable;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.commons.math3.stat.descriptive.DescriptiveStatistics;

/**
 * Finds totals, subtotals and other summaries anywhere in a table. A name such as "Average" or "Max" may be a value
 * too, so a row is a sure summary only if its numbers bear the name out, in all rows of that name.
 */
final class SummaryRows {
    private static final int NAMING_COLUMNS = 3, CHECKED_COLUMNS = 5, MAX_REMEMBERED = 10_000, MIN_ROWS = 10;

    /** These names are rarely values, so they count for something without their numbers. */
    private static final Pattern TELLING = Pattern.compile("(.* )?(sub)?totals?|sum|mean|average");

    /** The rows that are summaries, and those that may be. */
    record Found(BitSet sure, BitSet doubtful) {}

    /** Examples from one row up to another, which is not included. */
    private record Block(int from, int to, int column, Statistic statistic) {}

    private final TextTable table;
    private final Map<String, Optional<Statistic>> statistics = new HashMap<>();
    private final Map<String, List<Integer>> rowsByName = new LinkedHashMap<>();
    private final BitSet named = new BitSet();
    private final List<double[]> numbers = new ArrayList<>();
    private final Map<Block, double[]> ofAllRows = new HashMap<>();

    SummaryRows(TextTable table) {
        this.table = table;
    }

    /** Sees the next row of the table, for the names in columns that are not stored. */
    void watch(String[] row) {
        for (int c = 0; c < Math.min(namingColumns(), row.length); c++)
            if (!table.stores(c)) look(row[c], table.rows());
    }

    private int namingColumns() {
        return Math.min(NAMING_COLUMNS, table.names().size());
    }

    private void look(String cell, int row) {
        if (statistic(cell) != null)
            rowsByName.computeIfAbsent(cell, first -> new ArrayList<>()).add(row);
    }

    private Statistic statistic(String cell) {
        if (statistics.size() >= MAX_REMEMBERED && !statistics.containsKey(cell)) return Statistic.named(cell);
        return statistics
                .computeIfAbsent(cell, text -> Optional.ofNullable(Statistic.named(text)))
                .orElse(null);
    }

    /** Searches the complete table, below which a total may have been skipped already. */
    Found find(boolean totalBelow) {
        for (int c = 0; c < namingColumns(); c++) {
            int row = 0;
            for (TextColumn.Cursor cell = table.column(c).cursor(); cell.advance(); row++)
                if (mayBeName(cell)) look(cell.text(), row);
        }
        rowsByName.values().removeIf(rows -> rows.size() > 1 && (3L * rows.size() > table.rows() || adjoin(rows)));
        Found found = new Found(new BitSet(), new BitSet());
        if (rowsByName.isEmpty()) return found;
        rowsByName.values().forEach(rows -> rows.forEach(named::set));
        if (2 * named.cardinality() > table.rows() && named.cardinality() > MIN_ROWS) return found; // names of examples
        readNumbers();
        List<String> fitting = rowsByName.keySet().stream()
                .filter(name -> rowsByName.get(name).stream().allMatch(row -> bearsOut(row, statistic(name))))
                .toList();
        // Max may be the oldest person, so only sums and means stand alone.
        for (String name : fitting) if (isSumOrMean(name)) rowsByName.get(name).forEach(found.sure()::set);
        for (String name : fitting)
            if (rowsByName.get(name).stream().allMatch(row -> isBesideSummary(row, found, totalBelow))
                    || (rowsByName.get(name).size() == 1 && isAtEdgeWith(fitting, name)))
                rowsByName.get(name).forEach(found.sure()::set);
        if (table.rows() - named.cardinality() >= MIN_ROWS) judgeByName(found, totalBelow);
        return found;
    }

    private boolean isSumOrMean(String name) {
        return statistic(name) == Statistic.TOTAL || statistic(name) == Statistic.MEAN;
    }

    /** Whether only named rows lie between this one and a sure summary. */
    private boolean isBesideSummary(int row, Found found, boolean totalBelow) {
        int to = named.nextClearBit(row);
        return (totalBelow && to == table.rows())
                || !found.sure().get(named.previousClearBit(row) + 1, to).isEmpty();
    }

    /** Whether it is the first or last row, but for other named ones, and its fit can hardly be by chance. */
    private boolean isAtEdgeWith(List<String> fitting, String name) {
        int row = rowsByName.get(name).get(0);
        boolean edge = named.previousClearBit(row) < 0 || named.nextClearBit(row) == table.rows();
        return edge && (fitting.size() > 1 || numbers.size() > 1);
    }

    /** Spares the cells of numbers a string each. */
    private static boolean mayBeName(TextColumn.Cursor cell) {
        if (cell.to - cell.from > Statistic.LONGEST_NAME) return false;
        for (int at = cell.from; at < cell.to; at++) if (cell.bytes[at] >= 'A') return true;
        return false;
    }

    /** A name that follows itself is a category. */
    private static boolean adjoin(List<Integer> rows) {
        for (int i = 1; i < rows.size(); i++) if (rows.get(i) == rows.get(i - 1) + 1) return true;
        return false;
    }

    /** Decides about the rows whose numbers prove nothing, as those of a total that was not updated. */
    private void judgeByName(Found found, boolean totalBelow) {
        int footer = named.previousClearBit(table.rows() - 1) + 1;
        rowsByName.forEach((name, rows) -> {
            if (rows.size() == 1 && rows.get(0) >= footer && isTelling(name))
                found.sure().set(rows.get(0));
        });
        rowsByName.forEach((name, rows) -> {
            boolean beside = isBesideSummary(rows.get(0), found, totalBelow);
            boolean subtotals = rows.size() > 1
                    && isTelling(name)
                    && statistic(name) == Statistic.TOTAL
                    && (Statistic.words(name).get(0).startsWith("sub")
                            || 2
                                            * rows.stream()
                                                    .filter(one -> bearsOut(one, Statistic.TOTAL))
                                                    .count()
                                    >= rows.size());
            if (subtotals || (rows.size() == 1 && (beside || isTelling(name)))) rows.forEach(found.doubtful()::set);
        });
        found.doubtful().andNot(found.sure());
    }

    private static boolean isTelling(String name) {
        return TELLING.matcher(String.join(" ", Statistic.words(name))).matches();
    }

    private void readNumbers() {
        for (int c = 0; c < table.names().size() && numbers.size() < CHECKED_COLUMNS; c++) {
            if (!table.stores(c)
                    || !ParsedColumn.numbers(table.column(c).head(100), CellFormat.AUTO, null)
                            .isMostlyValid()) continue;
            numbers.add(ParsedColumn.numbers(table.column(c), CellFormat.AUTO, null).values);
        }
    }

    /** Whether the row summarises all examples, the group above it, or the group below it. */
    private boolean bearsOut(int row, Statistic statistic) {
        int above = named.previousClearBit(row) + 1, below = named.nextClearBit(row);
        int next = named.nextSetBit(below);
        return summarises(row, statistic, 0, table.rows())
                || summarises(row, statistic, above == 0 ? 0 : named.previousSetBit(above - 1) + 1, above)
                || summarises(row, statistic, below, next < 0 ? table.rows() : next);
    }

    /** Most of its numbers must fit. Those of a column in which all rows are alike prove nothing, unless they add up. */
    private boolean summarises(int row, Statistic statistic, int from, int to) {
        int fitting = 0, other = 0;
        for (int c = 0; c < numbers.size(); c++) {
            double value = numbers.get(c)[row];
            if (Double.isNaN(value) || value == 0) continue;
            Block block = new Block(from, to, c, statistic);
            double[] expected =
                    to - from == table.rows() ? ofAllRows.computeIfAbsent(block, this::values) : values(block);
            if (Arrays.stream(expected).anyMatch(exact -> isRounded(value, exact))) fitting++;
            else if (expected.length > 0) other++;
        }
        return fitting > other;
    }

    private double[] values(Block block) {
        double[] column = numbers.get(block.column());
        DescriptiveStatistics rows = new DescriptiveStatistics();
        for (int row = block.from(); row < block.to(); row++)
            if (!named.get(row) && !Double.isNaN(column[row])) rows.addValue(column[row]);
        if (rows.getN() < 2) return new double[0];
        if (rows.getMin() < rows.getMax()) return block.statistic().of(rows);
        return block.statistic() == Statistic.TOTAL ? new double[] {rows.getSum()} : new double[0];
    }

    /** To its last digit, but not by more than one per cent. */
    private static boolean isRounded(double value, double exact) {
        double step = Math.pow(
                10, -Math.max(0, BigDecimal.valueOf(value).stripTrailingZeros().scale()));
        return Math.abs(value - exact) <= Math.min(0.01 * Math.abs(exact), 0.51 * step + 1e-6 * Math.abs(exact));
    }

    /** The name that made a row suspect. */
    String name(int row) {
        return rowsByName.entrySet().stream()
                .filter(entry -> entry.getValue().contains(row))
                .findFirst()
                .orElseThrow()
                .getKey();
    }
}
