package grapevine.data.tables;

import grapevine.base.Changeable;
import grapevine.base.Quoted;
import grapevine.base.Records;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The columns that a reader is asked for.
 *
 * @param label the column of labels, or null
 * @param needed the columns that a table must have; the first one identifies its header
 * @param optional further columns to store if they are there
 * @param leaveOut the columns not to store; null: all that are not needed, as for new rows
 * @param totals what becomes of rows that begin with a word such as "Total"
 * @param totalsByName whether the name alone makes a last row a total, as a stored run may need
 * @param earlier whether guesses overrule what the file declares, as a stored run may need
 * @param elsewhere the columns that the file need not have, since its folders give them
 * @param advice which messages may name options
 * @param labels if no row may decide whether another is read, the cells that may be an example's label; otherwise null
 * @param categories those that other files have, so that a row called "average" is no mean by its name alone
 * @param only the columns to store unless they are left out; empty: all
 * @param settled what the user has decided about doubtful rows
 * @param predicted whether each row gets an answer, so that an empty one between others is a row too
 */
public record Selection(
        String label,
        List<String> needed,
        List<String> optional,
        List<String> leaveOut,
        Totals totals,
        boolean totalsByName,
        boolean earlier,
        List<String> elsewhere,
        Advice advice,
        Predicate<String> labels,
        Set<Category> categories,
        List<String> only,
        SettledDoubts settled,
        boolean predicted)
        implements Changeable<Selection> {

    /** See {@link SettledDoubts#lenient}. */
    public boolean lenient() {
        return settled.lenient();
    }

    /** Which summary rows are skipped. */
    public enum Totals {
        NONE,
        /** Only a last one. Others get a warning. */
        LAST,
        ALL
    }

    /** Some columns of rows to which no options apply. */
    public Selection(String label, List<String> needed, List<String> optional, Totals totals, boolean totalsByName) {
        this(
                label,
                needed,
                optional,
                null,
                totals,
                totalsByName,
                false,
                List.of(),
                Advice.NONE,
                null,
                Set.of(),
                List.of(),
                SettledDoubts.NONE,
                false);
    }

    /** Some columns of the table that has these options. */
    public static Selection of(TableOptions options, List<String> needed, List<String> optional, Advice advice) {
        return new Selection(
                options.label(),
                needed,
                optional,
                null,
                Totals.ALL,
                options.totalsByName(),
                options.earlier(),
                List.of(),
                advice,
                null,
                Set.of(),
                List.of(),
                options.settled(),
                false);
    }

    /** The columns for training. One of several files need not have those that are left out. */
    public static Selection of(TableOptions options, boolean several) {
        List<String> needed = new ArrayList<>(options.labels());
        needed.addAll(options.columns().words());
        needed.addAll(options.columns().keep());
        needed.addAll(options.columns().select());
        needed.addAll(options.settled().asWritten());
        needed.addAll(options.settled().dropColumns());
        if (!several) needed.addAll(options.columns().leaveOut());
        needed.addAll(options.otherColumns());
        return new Selection(
                options.label(),
                needed,
                List.of(),
                options.columns().leaveOut().stream()
                        .filter(name -> !name.equals(options.clients())
                                && !options.rows().columns().contains(name))
                        .toList(),
                Totals.ALL,
                options.totalsByName(),
                options.earlier(),
                List.of(),
                Advice.ALL,
                null,
                Set.of(),
                options.columns().select().isEmpty()
                        ? List.of()
                        : Stream.of(
                                        options.labels(),
                                        options.columns().select(),
                                        options.columns().keep(),
                                        Stream.ofNullable(options.clients()).toList(),
                                        options.rows().columns())
                                .flatMap(List::stream)
                                .toList(),
                options.settled(),
                false);
    }

    /** The same for a file whose folders give these columns. */
    public Selection besides(List<String> columns) {
        return with(Selection::elsewhere).to(columns);
    }

    /** The same if each row is read or skipped by its own cells, as differential privacy needs it. */
    public Selection rowByRow(Predicate<String> mayBeLabel) {
        return knowing(Stream.empty())
                .with(Selection::totals)
                .to(Totals.LAST)
                .with(Selection::labels)
                .to(mayBeLabel);
    }

    /** The same with these {@link #categories}, unless no other file may decide about a row. */
    public Selection knowing(Stream<Category> known) {
        return earlier || labels != null ? this : with(Selection::categories).to(known.collect(Collectors.toSet()));
    }

    /** Whether the cells of a column with this name are wanted. */
    public boolean stores(String column) {
        if (leaveOut != null)
            return Cells.find(leaveOut, column) < 0 && (only.isEmpty() || Cells.find(only, column) >= 0);
        return Cells.find(needed, column) >= 0 || Cells.find(optional, column) >= 0;
    }

    private boolean isIn(TextTable table, String column) {
        return table.find(column) >= 0 || Cells.find(elsewhere, column) >= 0;
    }

    /** Checks the header, which messages call {@code place}, and tells the table which columns to skip. */
    public void apply(TextTable table, String place, String remedy) {
        List<String> names = table.names();
        String got = ", got [" + Cells.listed(names) + "]";
        if (leaveOut != null && label != null)
            Records.require(
                    isIn(table, label) && names.size() + elsewhere.size() > 1,
                    place + " needs the label column " + Quoted.of(label) + " and at least one other" + got + remedy);
        List<String> absent =
                needed.stream().filter(name -> !isIn(table, name)).distinct().toList();
        Records.require(
                absent.isEmpty(),
                place + " needs the column" + (absent.size() > 1 ? "s " : " ") + Cells.listed(absent) + got);
        Set<String> chosen = (leaveOut == null ? Stream.concat(needed.stream(), optional.stream()) : leaveOut.stream())
                .map(table::find)
                .filter(c -> c >= 0)
                .map(names::get)
                .collect(Collectors.toSet());
        Set<Integer> selected = only.stream().map(table::find).collect(Collectors.toSet());
        Set<String> stored = new HashSet<>();
        for (int c = 0; c < names.size(); c++)
            if (chosen.contains(names.get(c)) == (leaveOut != null)
                    || !(only.isEmpty() || selected.contains(table.find(names.get(c)))))
                table.skip(c, Cells.find(settled.dropColumns(), names.get(c)) >= 0);
            else if (!stored.add(names.get(c)))
                throw new IllegalArgumentException(place + " needs columns of different names" + got);
        Records.require(
                leaveOut == null || label == null || stored.size() + elsewhere.size() > 1,
                place + " needs a column that is not left out" + got);
    }
}
