package grapevine.channel.files;

import grapevine.base.Quoted;
import grapevine.base.tables.CellRow;
import grapevine.base.tables.CellText;
import it.unimi.dsi.fastutil.doubles.DoubleArrayList;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Reads a matrix with a 0 or 1 for each client and time step, and tells by its labels which axis is time. */
final class TimeStepReader {
    private static final Pattern STEP = Pattern.compile("(?i)(?:t|time|step|round|slot|hour|day)[-_ =]?(\\d{1,15})");

    private final NetworkTable csv;
    private final Columns table;
    private final String corner;
    private final int skipped; // 1 if the first column holds labels
    private final List<Label> above, left; // empty if the file has none

    private record Label(CellRow row, int column) {
        String text() {
            return row.cell(column);
        }
    }

    private TimeStepReader(Columns table) {
        this.table = table;
        csv = table.csv();
        corner = table.header().cell(0);
        skipped = (table.hasHeader() && ColumnNames.isCorner(corner))
                        || !table.cells(0).allMatch(NetworkTable::isBit)
                ? 1
                : 0;
        above = IntStream.range(skipped, table.header().width())
                .mapToObj(k -> new Label(table.header(), k))
                .toList();
        left = skipped == 0
                ? List.of()
                : table.body().stream().map(row -> new Label(row, 0)).toList();
    }

    /** Empty if the file is no such matrix. Without a header, up to three columns may be other layouts. */
    static Optional<TimeStepReader> of(NetworkTable csv) {
        Columns named = Columns.named(csv, comment -> ColumnNames.isCorner(comment.cell(0)));
        CellRow first = named.header();
        List<String> labels =
                first.cells().stream().limit(first.width()).skip(1).toList();
        boolean distinct = new HashSet<>(labels).size() == labels.size();
        boolean header = labels.stream().noneMatch(NetworkTable::isBit)
                || (distinct
                        && (ColumnNames.isCorner(first.cell(0))
                                || !labels.stream().allMatch(NetworkTable::isBit)));
        Columns table = header ? named : Columns.nameless(csv);
        int width = table.width();
        boolean steps = !named.body().isEmpty()
                && !EventLogReader.namesClientAndTime(first)
                && width > (header ? 1 : 3)
                && 2 * table.where(k -> k > 0 && table.mostly(k, NetworkTable::isBit)).length > width - 1;
        return steps ? Optional.of(new TimeStepReader(table)) : Optional.empty();
    }

    Map<String, List<Double>> read() {
        table.requireFullLines();
        boolean down = timeRunsDown();
        int rows = table.body().size(), columns = table.width() - skipped;
        List<Label> clients = down ? above : left;
        NavigableMap<Double, Integer> steps = steps(down ? left : above, down ? rows : columns);
        Map<String, List<Double>> online = new HashMap<>();
        for (int i = 0; i < (down ? columns : rows); i++) {
            DoubleArrayList changes = new DoubleArrayList();
            for (Map.Entry<Double, Integer> step : steps.entrySet()) {
                int t = step.getValue();
                if (csv.bit(table.body().get(down ? t : i), skipped + (down ? i : t)) == (changes.size() % 2 == 0))
                    changes.add(step.getKey().doubleValue());
            }
            String name = clients.isEmpty()
                    ? "" + i
                    : csv.name(clients.get(i).row(), clients.get(i).column());
            if (online.put(name, new NumberList(changes.toDoubleArray())) != null)
                throw repeated(clients.get(i), "client");
        }
        csv.rule("a " + (down ? "line" : "column") + " is a time step, from " + plain(steps.firstKey()) + " to "
                + plain(steps.lastKey()) + "; 1 is online, and the last step holds from then on");
        return online;
    }

    private static String plain(double time) {
        return BigDecimal.valueOf(time).stripTrailingZeros().toPlainString();
    }

    private boolean timeRunsDown() {
        if (ColumnNames.isTime(corner)) return true;
        if (ColumnNames.isClient(corner) || all(above, TimeStepReader::isStep)) return false;
        if (all(left, TimeStepReader::isStep) || all(above, CellText::isWord)) return true;
        if (!all(left, CellText::isWord))
            throw csv.error(
                    csv.filled().get(0),
                    "to say which axis is time",
                    "no names; add a header and a first column, which is named client if a line is a client, and time if it is a time step");
        return false;
    }

    private static boolean all(List<Label> labels, Predicate<String> test) {
        return !labels.isEmpty() && labels.stream().map(Label::text).allMatch(test);
    }

    private static boolean isStep(String label) {
        return STEP.matcher(label).matches() || NetworkTable.isDate(label);
    }

    /** The position of each time in the file. */
    private NavigableMap<Double, Integer> steps(List<Label> labels, int count) {
        NavigableMap<Double, Integer> steps = new TreeMap<>();
        for (int t = 0; t < count; t++)
            if (steps.put(labels.isEmpty() ? t : time(labels.get(t)), t) != null)
                throw repeated(labels.get(t), "time step");

        return steps;
    }

    private double time(Label label) {
        Matcher step = STEP.matcher(label.text());
        return step.matches() ? Double.parseDouble(step.group(1)) : csv.time(label.row(), label.column());
    }

    private IllegalArgumentException repeated(Label label, String kind) {
        return csv.error(
                label.row(),
                "each " + kind + " once",
                Quoted.of(label.text()) + " again; remove it, or name the columns of a log time, client and online");
    }
}
