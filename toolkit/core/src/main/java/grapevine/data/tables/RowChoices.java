package grapevine.data.tables;

import grapevine.base.Changeable;
import grapevine.base.Records;
import grapevine.base.stored.Added;
import grapevine.base.stored.Persistent;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * What the user says about the rows of a table: how they are split, and how many make an example.
 *
 * @param latest the columns of time by which the latest rows are held out; empty: the order of the file; null: not so
 * @param groups the column whose values are held out whole, or null
 * @param length the number of rows in a window; 0: no windows
 * @param horizon how many rows after a window's last its label stands
 * @param series the column that tells several series of a client apart, or null
 * @param split the column that marks training and test rows, or null
 */
@Persistent("model files and job files")
public record RowChoices(
        List<String> latest, String groups, int length, int horizon, String series, @Added String split)
        implements Changeable<RowChoices> {

    /** Each row is an example, and a random fifth is for testing. */
    public static final RowChoices NONE = new RowChoices(null, null, 0, 0, null, null);

    public RowChoices {
        Records.require(
                latest == null || groups == null,
                "a table needs one way to hold out rows, got holdOutGroups and another; leave one out");
        Records.require(
                split == null || (latest == null && groups == null),
                "a table needs one way to hold out rows, got splitBy and another; leave one out");
        Records.require(length >= 0 && horizon >= 0, "a window needs sizes >= 0, got " + length + " and " + horizon);
        latest = latest == null ? null : List.copyOf(latest);
    }

    /** Refuses choices that contradict the others. */
    public void check(String label, boolean hasTestRows, boolean random) {
        Records.require(
                !random || !(hasTestRows || holdsOut() || hasWindows()),
                "a table needs holdOutRandom or " + (hasTestRows ? "test(...)" : holdsOut() ? call() : "a Window")
                        + ", got both; leave one out");
        Records.require(
                !hasTestRows || !holdsOut(), "a table needs test(...) or " + call() + ", got both; leave one out");
        if (label == null) return;
        Records.require(
                !label.equals(split), "splitBy(column) needs another column than the label, got " + Cells.shown(label));
        Records.require(
                !columns().contains(label),
                "holdOutLatest, holdOutGroups and per need other columns than the label, got " + Cells.shown(label));
    }

    /** Whether an option chooses the test rows. */
    public boolean holdsOut() {
        return latest != null || groups != null || split != null;
    }

    /** The option that holds out rows, for messages. */
    public String call() {
        if (split != null) return "splitBy";
        return groups != null ? "holdOutGroups" : times().isEmpty() ? "holdOutLastRows" : "holdOutLatest";
    }

    public boolean hasWindows() {
        return length > 0;
    }

    public List<String> times() {
        return Objects.requireNonNullElse(latest, List.of());
    }

    /** The columns whose values tell one series from another. */
    public List<String> ids() {
        return Stream.of(groups, series).filter(Objects::nonNull).toList();
    }

    public List<String> columns() {
        return Stream.concat(Stream.concat(times().stream(), ids().stream()), Stream.ofNullable(split))
                .toList();
    }
}
