package grapevine.data.tables.loading;

import static grapevine.base.Records.require;

import grapevine.data.tables.Cells;
import grapevine.data.tables.TextTable;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Joins the cells of tables by a key column, and accounts for the rows without a partner.
 *
 * @param trusted whether keys that differ only in their spelling are known to be different
 */
public record KeyJoin(String key, boolean trusted, Consumer<String> notes) {
    private static final Pattern AS_FLOAT = Pattern.compile("^(-?\\d+)[.,]0$");

    /** Adds the other tables' columns to the first, which keeps the rows that all have, and loses the key. */
    public TextTable of(List<TextTable> tables) {
        TextTable first = tables.getFirst();
        List<Map<String, Integer>> rows = tables.stream().map(this::rowsByKey).toList();
        for (int t = 1; t < tables.size() && !trusted; t++)
            requireOneSpelling(first, rows.getFirst(), tables.get(t), rows.get(t));
        List<String> common = new ArrayList<>(rows.getFirst().keySet());
        for (Map<String, Integer> other : rows.subList(1, rows.size())) common.retainAll(other.keySet());
        require(!common.isEmpty(), "Joined needs keys that are in all tables, got none in " + Cells.shown(key));
        notes.accept("joined " + Cells.count(common.size(), "row") + " by " + Cells.shown(key));
        for (TextTable table : tables)
            if (table.rows() > common.size())
                notes.accept("left out " + (table.rows() - common.size()) + " of the " + table.rows() + " rows of "
                        + table.name() + ", which have no partner");
        BitSet alone = new BitSet();
        alone.set(0, first.rows());
        common.forEach(one -> alone.clear(rows.getFirst().get(one)));
        first.remove(alone);
        first.leaveOut(first.find(key));
        for (int t = 1; t < tables.size(); t++)
            add(first, tables.get(t), common.stream().mapToInt(rows.get(t)::get).toArray());
        return first;
    }

    /** Rows without a key are left out. */
    private Map<String, Integer> rowsByKey(TextTable table) {
        Map<String, Integer> rows = new LinkedHashMap<>();
        List<String> cells = table.column(key).cells();
        for (int row = 0; row < cells.size(); row++) {
            String own = cells.get(row);
            if (own.contains(".0") || own.contains(",0"))
                own = AS_FLOAT.matcher(own).replaceFirst("$1");
            if (!own.isEmpty() && rows.put(own, row) != null)
                throw new IllegalArgumentException(table.column(key)
                        .problem(row, "a key that no other row has", "merge such rows, or remove one"));
        }
        return rows;
    }

    /** A spreadsheet takes the zeros off 007, and people type ab12 for AB12. */
    private void requireOneSpelling(
            TextTable first, Map<String, Integer> own, TextTable other, Map<String, Integer> theirs) {
        Map<String, String> alone = new HashMap<>();
        own.keySet().stream().filter(one -> !theirs.containsKey(one)).forEach(one -> alone.put(bare(one), one));
        if (alone.isEmpty()) return;
        for (String one : theirs.keySet())
            if (!own.containsKey(one) && alone.containsKey(bare(one)))
                throw new IllegalArgumentException("Joined needs one spelling of each " + Cells.shown(key) + ", got "
                        + Cells.shown(alone.get(bare(one))) + " in " + first.name() + " and " + Cells.shown(one)
                        + " in " + other.name() + "; write them alike, or call " + Cells.call("asWritten", key)
                        + " on a table if they are different rows");
    }

    private static String bare(String key) {
        return key.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}]", "").replaceFirst("^0+", "");
    }

    /** An index without a name, as pandas and R write it, would look like a measurement after the join. */
    private void add(TextTable joined, TextTable other, int[] partners) {
        for (int c = 0; c < other.names().size(); c++) {
            String name = other.names().get(c);
            if (c == other.find(key) || !other.stores(c)) continue;
            if (other.isUnnamed(c)) {
                notes.accept(other.name() + ": left out " + Cells.shown(name) + ", which has no name");
                continue;
            }
            require(
                    joined.find(name) < 0,
                    other.name() + " needs columns that no earlier table has, got " + Cells.shown(name) + "; call "
                            + Cells.call("leaveOut", name) + " on it, or rename it");
            joined.addColumn(other, c, partners);
        }
    }
}
