package grapevine.channel.internal;

import grapevine.channel.internal.CsvCells.Row;
import grapevine.core.Quoted;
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

    private final CsvCells csv;
    private final Columns table;
    private final String corner;
    private final int skipped; // 1 if the first column holds labels
    private final List<Label> above, left; // empty if the file has none

    private record Label(Row row, int column) {
        String text() {
            return row.cell(column);
        }
    }

    private TimeStepReader(Columns table) {
        this.table = table;
        csv = table.csv();
        corner = table.header().cell(0);
        skipped = (table.hasHeader() && ColumnNames.isCorner(corner))
                        || !table.cells(0).allMatch(CsvCells::isBit)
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
    static Optional<TimeStepReader> of(CsvCells csv) {
        Columns named = Columns.named(csv, comment -> ColumnNames.isCorner(comment.cell(0)));
        Row first = named.header();
        List<String> labels =
                first.cells().stream().limit(first.width()).skip(1).toList();
        boolean distinct = new HashSet<>(labels).size() == labels.size();
        boolean header = labels.stream().noneMatch(CsvCells::isBit)
                || (distinct
                        && (ColumnNames.isCorner(first.cell(0))
                                || !labels.stream().allMatch(CsvCells::isBit)));
        Columns table = header ? named : Columns.nameless(csv);
        int width = table.width();
        boolean steps = !named.body().isEmpty()
                && !EventLogReader.namesClientAndTime(first)
                && width > (header ? 1 : 3)
                && 2 * table.where(k -> k > 0 && table.mostly(k, CsvCells::isBit)).length > width - 1;
        return steps ? Optional.of(new TimeStepReader(table)) : Optional.empty();
    }

    Map<String, List<Double>> read() {
        table.requireFullLines();
        boolean down = timeRunsDown();
        table.csv().noteUnit(corner);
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
        if (all(left, TimeStepReader::isStep) || all(above, CsvCells::isWord)) return true;
        if (!all(left, CsvCells::isWord))
            csv.rule("warning: the file does not say which axis is time, so a line is read as a client;"
                    + " to say it, use a header and a first column that is named client or time");
        return false;
    }

    private static boolean all(List<Label> labels, Predicate<String> test) {
        return !labels.isEmpty() && labels.stream().map(Label::text).allMatch(test);
    }

    private static boolean isStep(String label) {
        return STEP.matcher(label).matches() || CsvCells.isDate(label);
    }

    /** The position of each time in the file. */
    private NavigableMap<Double, Integer> steps(List<Label> labels, int count) {
        NavigableMap<Double, Integer> steps = new TreeMap<>();
        for (int t = 0; t < count; t++)
            if (steps.put(labels.isEmpty() ? t : time(labels.get(t)), t) != null)
                throw repeated(labels.get(t), "time step");
        List<Integer> order = List.copyOf(steps.values());
        if (IntStream.range(1, count).anyMatch(t -> Math.abs(order.get(t) - order.get(t - 1)) > 1))
            csv.rule("warning: the time steps are out of order, and are sorted; check their times");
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
