package grapevine.data.internal.tables;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Warns where a split would test on rows whose neighbours in time, or whose person, the model was trained on. */
final class SplitWarnings {

    private static final int MIN_STEPS = 10, MIN_GROUPS = 3;
    private static final double SORTED = 0.9, REPEATS = 1.25;
    private static final Pattern
            TIME = Pattern.compile("(?i)(.*[ _.-])?(time|timestamp|date|datetime|year|month|week|day|hour)"),
            GROUP =
                    Pattern.compile(
                            "(?i:(.*[ _.-])?id|id[ _.-].*|(patient|subject|subj|participant|person|individual|user|customer|student|speaker|animal)[ _.]?(#|id|n[or]\\.?|num(ber)?)?)|.*[a-z](Id|ID)");

    private SplitWarnings() {}

    /** Whether a column has a name that ids of people or things usually have. */
    static boolean mayNameGroups(String name) {
        return GROUP.matcher(name).matches();
    }

    /** For a random split. Columns that are left out count too, but not those that the user keeps. */
    static void ofRandomSplit(List<TextTable> tables, TableOptions options, Report report) {
        boolean timed = false, grouped = false;
        for (String name : candidates(tables, options)) {
            if (!timed && Math.abs(trend(tables, name, options.format())) >= 2 * SORTED - 1) {
                timed = true;
                report.note("warning: the rows are sorted by " + Cells.shown(name)
                        + ", and random test rows flatter a series; call " + Cells.call("holdOutLatest", name)
                        + " to test on the latest");
            } else if (!grouped && mayNameGroups(name) && repeats(tables, name, options.clients())) {
                grouped = true;
                report.note(
                        "warning: rows with the same " + Cells.shown(name) + " are on both sides of the split; call "
                                + Cells.call("holdOutGroups", name) + " to test on new ones");
            }
        }
    }

    /** For windows or a split that take the order of the file for that of time. */
    static void ofFileOrder(List<TextTable> tables, TableOptions options, Report report) {
        String unsorted = null;
        for (String name : candidates(tables, options)) {
            double trend = trend(tables, name, options.format());
            if (trend >= 2 * SORTED - 1) return;
            if (unsorted == null
                    && !Double.isNaN(trend)
                    && hasDates(tables.get(0).sample(name))) unsorted = name;
        }
        if (unsorted != null)
            report.note("warning: the order of the rows is taken for that of time, but " + Cells.shown(unsorted)
                    + " does not rise with it; sort them, or call " + Cells.call("holdOutLatest", unsorted));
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
        boolean dates = hasDates(tables.get(0).sample(name));
        if (!dates && !TIME.matcher(name).matches()) return Double.NaN;
        int steps = 0, sum = 0;
        for (TextTable table : tables) {
            TextColumn head = table.sample(name).head(TextTable.SAMPLED_ROWS);
            double[] times =
                    (dates ? ParsedColumn.dates(head, format, null) : ParsedColumn.numbers(head, format, null)).values;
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
