package grapevine.data.internal.tables.loading;

import grapevine.data.internal.tables.CellFormat;
import grapevine.data.internal.tables.Cells;
import grapevine.data.internal.tables.DateParser;
import grapevine.data.internal.tables.ParsedColumn;
import grapevine.data.internal.tables.Report;
import grapevine.data.internal.tables.TableOptions;
import grapevine.data.internal.tables.TextColumn;
import grapevine.data.internal.tables.TextTable;
import grapevine.data.internal.tables.WordColumn;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Warns where a split would test on rows whose neighbours in time, or whose person, the model was trained on. */
final class SplitWarnings {

    private static final int MIN_STEPS = 10, MIN_GROUPS = 3;
    private static final double SORTED = 0.9, RISING = 0.5, REPEATS = 1.25;
    private static final Pattern TIME =
            Pattern.compile("(?i)(.*[ _.-])?(time|timestamp|date|datetime|year|month|week|day|hour)");

    private SplitWarnings() {}

    /** For a random split. Columns that are left out count too, but not those that the user keeps. */
    static void ofRandomSplit(List<TextTable> tables, TableOptions options, Report report) {
        boolean timed = false, grouped = false;
        for (String name : candidates(tables, options)) {
            if (!timed && Math.abs(trend(tables, name, options.format())) >= 2 * SORTED - 1) {
                timed = true;
                report.note("warning: the rows are sorted by " + Cells.shown(name)
                        + ", and random test rows flatter a series; call "
                        + Cells.call("holdOutLatest", withCalendar(tables.get(0), name))
                        + " to test on the latest");
            } else if (!grouped && namesGroups(tables, name, options)) {
                grouped = true;
                report.note(
                        "warning: rows with the same " + Cells.shown(name) + " are on both sides of the split; call "
                                + Cells.call("holdOutGroups", name) + " to test on new ones");
            }
        }
    }

    /** A day or month means little without its year. */
    private static String[] withCalendar(TextTable table, String name) {
        String[] calendar = Stream.of("year", "month", "day", "hour")
                .filter(unit -> table.find(unit) >= 0)
                .map(unit -> table.names().get(table.find(unit)))
                .toArray(String[]::new);
        return List.of(calendar).contains(name) && !hasDates(table.sample(name)) ? calendar : new String[] {name};
    }

    private static boolean namesGroups(List<TextTable> tables, String name, TableOptions options) {
        return (TextTable.mayNameGroups(name) || fixesLabel(tables.get(0), name, options.label()))
                && repeats(tables, name, options.clients());
    }

    /** Whether a column has many values in the first rows, all of which repeat with one label, as the id of an animal does. */
    private static boolean fixesLabel(TextTable table, String name, String label) {
        Map<String, String> labels = new HashMap<>();
        TextColumn.Cursor cell = table.sample(name).cursor(),
                other = table.sample(label).cursor();
        int rows = 0;
        for (; rows < TextTable.SAMPLED_ROWS && cell.advance() && other.advance(); rows++)
            if (!labels.computeIfAbsent(cell.text(), first -> other.text()).equals(other.text())) return false;
        int classes = Set.copyOf(labels.values()).size();
        return classes > 1
                && labels.size() >= MIN_STEPS * classes
                && rows >= MIN_GROUPS * labels.size()
                && labels.keySet().stream().noneMatch(id -> id.matches("-?\\d*[.,]\\d+"));
    }

    /** For windows or a split that take the order of the file for that of time. */
    static void ofFileOrder(List<TextTable> tables, TableOptions options, Report report) {
        List<String> names = candidates(tables, options);
        boolean oneSeries = options.rows().hasWindows() && options.rows().ids().isEmpty();
        String rising = names.stream()
                .filter(name -> trend(tables, name, options.format()) >= RISING)
                .findFirst()
                .orElse(null);
        String group = names.stream()
                .filter(name -> oneSeries && namesGroups(tables, name, options))
                .findFirst()
                .orElse(null);
        if (group != null)
            report.note("warning: windows run on from one " + Cells.shown(group) + " to the next; call Window's "
                    + Cells.call("per", group) + " if each has its own series");
        else if (oneSeries && rising != null && names.stream().noneMatch(name -> neverFalls(tables, name, options)))
            report.note(
                    "warning: " + Cells.shown(rising)
                            + " starts again within a client's rows, and windows run on; if these are several series, name the column with Window's per(column)");
        names.stream()
                .filter(name -> rising == null
                        && hasDates(tables.get(0).sample(name))
                        && !Double.isNaN(trend(tables, name, options.format())))
                .findFirst()
                .ifPresent(name ->
                        report.note("warning: the order of the rows is taken for that of time, but " + Cells.shown(name)
                                + " does not rise with it; sort them, or call " + Cells.call("holdOutLatest", name)));
    }

    /** Whether a column holds times, and these do not go back within a client's first rows. */
    private static boolean neverFalls(List<TextTable> tables, String name, TableOptions options) {
        if (!isTime(tables, name)) return false;
        for (TextTable table : tables) {
            double[] times = times(table, name, options.format());
            List<String> sites = table.sites(options.clients());
            Map<String, Double> last = new HashMap<>();
            for (int row = 0; row < times.length; row++) {
                Double before = last.put(sites.get(row), times[row]);
                if (before != null && times[row] < before) return false;
            }
        }
        return true;
    }

    private static boolean isTime(List<TextTable> tables, String name) {
        return hasDates(tables.get(0).sample(name)) || TIME.matcher(name).matches();
    }

    private static double[] times(TextTable table, String name, CellFormat format) {
        TextColumn head = table.sample(name).head(TextTable.SAMPLED_ROWS);
        return (hasDates(head) ? ParsedColumn.dates(head, format, null) : ParsedColumn.numbers(head, format, null))
                .values;
    }

    private static List<String> candidates(List<TextTable> tables, TableOptions options) {
        TextTable first = tables.get(0);
        Set<Integer> others =
                new HashSet<>(options.keep().stream().map(first::find).toList());
        others.add(first.find(options.label()));
        if (options.clients() != null) others.add(first.find(options.clients()));
        return first.names().stream()
                .filter(name ->
                        !others.contains(first.find(name)) && tables.stream().allMatch(table -> table.find(name) >= 0))
                .toList();
    }

    private static boolean hasDates(TextColumn column) {
        TextColumn.Cursor first = column.cursor();
        return first.advance()
                && !(Double.isNaN(DateParser.parse(first.text(), true))
                        && Double.isNaN(DateParser.parse(first.text(), false)));
    }

    /** From -1 if the times in the first rows always fall to 1 if they always rise; NaN for other columns. */
    private static double trend(List<TextTable> tables, String name, CellFormat format) {
        if (!isTime(tables, name)) return Double.NaN;
        int steps = 0, sum = 0;
        for (TextTable table : tables) {
            double[] times = times(table, name, format);
            for (int row = 1; row < times.length; row++) {
                int sign = (int) Math.signum(times[row] - times[row - 1]); // 0 beside a gap
                steps += Math.abs(sign);
                sum += sign;
            }
        }
        return steps < MIN_STEPS ? Double.NaN : (double) sum / steps;
    }

    /** Whether a site has several ids, and these repeat within it. */
    private static boolean repeats(List<TextTable> tables, String name, String clients) {
        Set<String> ids = new HashSet<>(), sites = new HashSet<>();
        long rows = 0;
        for (TextTable table : tables) {
            List<String> site = table.sites(clients);
            int row = 0;
            for (TextColumn.Cursor cell = table.sample(name).cursor();
                    cell.advance() && ids.size() < WordColumn.MAX_COUNTED;
                    row++) {
                if (cell.from == cell.to) continue;
                ids.add(site.get(row) + "\n" + cell.text());
                sites.add(site.get(row));
                rows++;
            }
        }
        return ids.size() >= MIN_GROUPS * sites.size() && rows >= MIN_STEPS && rows >= REPEATS * ids.size();
    }
}
