package grapevine.data.tables.loading;

import grapevine.base.ArrayMath;
import grapevine.data.sampling.Pools;
import grapevine.data.tables.CellFormat;
import grapevine.data.tables.Cells;
import grapevine.data.tables.DateParser;
import grapevine.data.tables.KeyColumns;
import grapevine.data.tables.Report;
import grapevine.data.tables.TextTable;
import grapevine.data.tables.TypedColumn;
import it.unimi.dsi.fastutil.ints.IntArrays;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.StatUtils;

/**
 * The columns that say when the rows of a table were taken. If neighbours in time have similar labels, random test rows
 * would flatter a model, which could learn them from their neighbours.
 *
 * @param names one column, a date and a time, or year, month and day
 * @param ranks of each row in time
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record TimeColumn(List<String> names, int[] ranks) {
    private static final int MIN_STEPS = 10;
    private static final double SORTED = 0.8, RISING = 0.5, REGULAR = 0.85, EPOCH_SECONDS = 1e8;

    /** The least autocorrelation of the labels that counts, and how many standard errors it must be. */
    private static final double CORRELATED = 0.1, CLEAR = 3.5;

    /** Dates with another name, such as birthdays, count only if the table is sorted by them. */
    private static final Pattern WHEN = Pattern.compile("(?i)(date)?[ _]?(time)?(stamp)?|day|ts");

    /** The first of these columns by which the table is sorted, or that holds the dates of its rows. */
    static Optional<TimeColumn> find(List<TextTable> tables, List<String> columns, CellFormat format) {
        return all(tables, columns, format)
                .filter(time -> Math.abs(time.trend()) >= SORTED
                        || (time.hasDates(tables)
                                && WHEN.matcher(time.names.get(0)).matches()))
                .findFirst();
    }

    /** Those with a time in each row, and many different ones. */
    private static Stream<TimeColumn> all(List<TextTable> tables, List<String> columns, CellFormat format) {
        List<String> calendar = Stream.of("year", "month", "day", "hour")
                .filter(unit -> Cells.find(columns, unit) >= 0)
                .map(unit -> columns.get(Cells.find(columns, unit)))
                .toList();
        return columns.stream()
                .filter(name -> KeyColumns.TIME.test(name) || hasDates(tables, name))
                .map(name -> hasDates(tables, name)
                        ? withClock(tables, columns, name)
                        : calendar.contains(name) ? calendar : List.of(name))
                .distinct()
                .filter(names -> names.stream().allMatch(name -> TextTable.haveAllCells(tables, name)))
                .flatMap(names -> {
                    Report gaps = new Report();
                    List<double[]> times = names.stream()
                            .map(name -> RowKeys.times(tables, name, format, gaps))
                            .toList();
                    return gaps.problems() > 0
                                    || (names.size() == 1
                                            && !hasDates(tables, names.get(0))
                                            && isDuration(names.get(0), times.get(0)))
                            ? Stream.empty()
                            : Stream.of(new TimeColumn(names, RowKeys.ranks(times, times.get(0).length)));
                })
                .filter(time -> IntStream.of(time.ranks).anyMatch(rank -> rank >= MIN_STEPS));
    }

    /** A column of dates with that of the time of day, if there is one. */
    private static List<String> withClock(List<TextTable> tables, List<String> columns, String dates) {
        return Stream.concat(
                        Stream.of(dates),
                        columns.stream()
                                .filter(name -> !tables.get(0)
                                                .sample(name)
                                                .head(1)
                                                .rowsWith(DateParser::isTime)
                                                .isEmpty()
                                        && hasDates(tables, name))
                                .limit(1))
                .distinct()
                .toList();
    }

    /** Small numbers without a regular step, such as times of survival, are measurements. */
    private static boolean isDuration(String name, double[] times) {
        double[] sorted = Arrays.stream(times).sorted().toArray();
        double[] steps = IntStream.range(1, sorted.length)
                .mapToDouble(k -> sorted[k] - sorted[k - 1])
                .filter(step -> step > 0)
                .sorted()
                .toArray();
        if (steps.length == 0 || sorted[0] > EPOCH_SECONDS || name.matches("(?i).*(date|stamp|year|elapsed|millis).*"))
            return false;
        return Arrays.stream(steps)
                        .filter(step -> Math.abs(step / steps[steps.length / 2] - 1) <= 0.5)
                        .count()
                < REGULAR * steps.length;
    }

    private static boolean hasDates(List<TextTable> tables, String name) {
        return !tables.get(0).sample(name).head(1).rowsWith(DateParser::isDate).isEmpty();
    }

    private boolean hasDates(List<TextTable> tables) {
        return hasDates(tables, names.get(0));
    }

    /** From -1 if the times always fall from one row to the next, to 1 if they always rise. */
    private double trend() {
        return IntStream.range(1, ranks.length)
                .map(row -> Integer.signum(ranks[row] - ranks[row - 1]))
                .filter(sign -> sign != 0)
                .average()
                .orElse(0);
    }

    String call() {
        return Cells.call("holdOutLatest", names.toArray(String[]::new));
    }

    /** Whether the labels of a site's consecutive rows are more alike than chance explains. */
    boolean isSeries(TypedColumn label, int[] sites) {
        int[] order = IntStream.of(Pools.order(ranks.length, new SplittableRandom(0))) // rows of one time have no order
                .filter(row -> !Double.isNaN(label.values[row]))
                .toArray();
        IntArrays.mergeSort(
                order,
                (a, b) -> sites[a] != sites[b]
                        ? Integer.compare(sites[a], sites[b])
                        : Integer.compare(ranks[a], ranks[b]));
        double steps = 0, spread = 0;
        for (int from = 0, to = 0; from < order.length; from = to) {
            while (to < order.length && sites[order[to]] == sites[order[from]]) to++;
            double[] values = label.at(Arrays.copyOfRange(order, from, to));
            if (values.length < 2) continue;
            for (int i = 1; i < values.length; i++)
                steps +=
                        label.isWords() ? (values[i] == values[i - 1] ? 0 : 1) : Math.pow(values[i] - values[i - 1], 2);
            spread += label.isWords()
                    ? differingPairs(values) / values.length
                    : 2 * (values.length - 1) * StatUtils.variance(values);
        }
        return 1 - steps / spread >= Math.max(CORRELATED, CLEAR / Math.sqrt(order.length));
    }

    /** The number of ordered pairs of rows with different classes. */
    private static double differingPairs(double[] classes) {
        return IntStream.of(ArrayMath.counts(
                        Arrays.stream(classes).mapToInt(one -> (int) one).toArray()))
                .mapToDouble(size -> (double) size * (classes.length - size))
                .sum();
    }

    /**
     * Refuses a table whose order is taken for that of time, if its times say otherwise.
     *
     * @param series the series of each row; null if a column names them, or there are no windows
     */
    static void doubtOrder(
            List<TextTable> tables, List<String> columns, CellFormat format, int[] series, Report report) {
        List<TimeColumn> all = all(tables, columns, format).toList();
        Optional<TimeColumn> rising =
                all.stream().filter(time -> time.trend() >= RISING).findFirst();
        if (rising.isEmpty())
            all.stream()
                    .filter(time -> time.hasDates(tables))
                    .findFirst()
                    .ifPresent(time ->
                            time.doubt(tables, new int[time.ranks.length], time.call(), "it gives the order", report));
        else if (series != null
                && all.stream().allMatch(time -> time.falls(series).count() * 1000 > series.length))
            rising.get()
                    .doubt(tables, series, "window(window.per(column))", "a column tells several series apart", report);
    }

    /** The rows that are earlier than the one before them in their series. */
    private IntStream falls(int[] series) {
        Map<Integer, Integer> last = new HashMap<>();
        return IntStream.range(0, ranks.length)
                .filter(row -> ranks[row] < Objects.requireNonNullElse(last.put(series[row], ranks[row]), 0));
    }

    private void doubt(List<TextTable> tables, int[] series, String option, String condition, Report report) {
        falls(series)
                .findFirst()
                .ifPresent(row -> report.doubt(
                        names.get(0),
                        TextTable.place(tables, row) + " needs a later " + Cells.listed(names)
                                + " than the row before, since the order of the rows is taken for that of time, got an earlier one",
                        option,
                        condition));
    }
}
