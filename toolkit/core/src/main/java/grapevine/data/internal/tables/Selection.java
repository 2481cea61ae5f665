package grapevine.data.internal.tables;

import grapevine.core.Quoted;
import grapevine.core.Records;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The columns that a reader is asked for.
 *
 * @param label the column of labels
 * @param needed the columns that a table must have; the first one identifies its header
 * @param optional further columns to store if they are there
 * @param leaveOut the columns not to store; null: all that are not needed, as for new rows
 * @param totals whether a last row that begins with a word such as "Total" is skipped
 */
record Selection(String label, List<String> needed, List<String> optional, List<String> leaveOut, boolean totals) {

    Selection(String label, List<String> needed, List<String> optional, List<String> leaveOut) {
        this(label, needed, optional, leaveOut, true);
    }

    /** The columns for training. One of several files need not have those that are left out. */
    static Selection of(TableOptions options, boolean several) {
        List<String> needed = new ArrayList<>(List.of(options.label()));
        needed.addAll(options.words());
        needed.addAll(options.keep());
        if (!several) needed.addAll(options.leaveOut());
        needed.addAll(options.otherColumns());
        return new Selection(
                options.label(),
                needed,
                List.of(),
                options.leaveOut().stream()
                        .filter(name -> !name.equals(options.clients())
                                && !options.rows().columns().contains(name))
                        .toList());
    }

    /** Checks the header, which messages call {@code place}, and tells the table which columns to skip. */
    void apply(TextTable table, String place, String remedy) {
        List<String> names = table.names();
        String got = ", got [" + Cells.listed(names) + "]";
        if (leaveOut != null)
            Records.require(
                    table.find(label) >= 0 && names.size() > 1,
                    place + " needs the label column " + Quoted.of(label) + " and at least one other" + got + remedy);
        List<String> absent =
                needed.stream().filter(name -> table.find(name) < 0).distinct().toList();
        Records.require(
                absent.isEmpty(),
                place + " needs the column" + (absent.size() > 1 ? "s " : " ") + Cells.listed(absent) + got);
        Set<String> chosen = (leaveOut == null ? Stream.concat(needed.stream(), optional.stream()) : leaveOut.stream())
                .map(table::find)
                .filter(c -> c >= 0)
                .map(names::get)
                .collect(Collectors.toSet());
        Set<String> stored = new HashSet<>();
        for (int c = 0; c < names.size(); c++)
            if (chosen.contains(names.get(c)) == (leaveOut != null)) table.skip(c);
            else if (!stored.add(names.get(c)))
                throw new IllegalArgumentException(place + " needs columns of different names" + got);
        Records.require(leaveOut == null || stored.size() > 1, place + " needs a column that is not left out" + got);
    }
}
