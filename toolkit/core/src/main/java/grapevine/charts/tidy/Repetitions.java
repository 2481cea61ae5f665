package grapevine.charts.tidy;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The repetitions of a table's curve, where some were measured between the x of others, as seeds are at different times
 * or bytes. Each is interpolated linearly, so that a mean is always over all that ran at its x.
 *
 * @param runs the rows of each, by rising x, also those without a finite y
 * @param declared whether a column such as {@code seed} tells them apart, and not only the order of the rows
 */
public record Repetitions(Layer layer, List<int[]> runs, boolean declared) {
    private static final Pattern COLUMN = Pattern.compile(
            "(?i)(.*[ _.-])?((seed|client|trial|rep|repeat|repetition|fold)s?([ _.-]?id)?|run[ _.-]?id)");
    private static final int MOST_VALUES = 2_000_000, FEWEST_PLACES = 100;

    /** Whether a mean over this column is usual. */
    public static boolean isColumn(String name) {
        return COLUMN.matcher(name).matches();
    }

    /** Empty if the rows hold no repetitions, or if these need no interpolation. */
    public static Optional<Repetitions> of(Layer layer, int[] curve) {
        if (layer.source() != Layer.Source.TABLE
                || !layer.interval().isEmpty()
                || layer.x().filter(x -> !x.isText()).isEmpty()) return Optional.empty();
        DataColumn x = layer.x().get();
        int[] rows =
                Arrays.stream(curve).filter(row -> Double.isFinite(x.get(row))).toArray();
        List<String> keys = layer.columns().values().stream()
                .filter(column -> !column.name().equals(x.name()))
                .filter(column -> isColumn(column.name()) || changesOnlyAtRestarts(column, x, rows))
                .map(DataColumn::name)
                .toList();
        List<int[]> runs = layer.split(keys, rows).values().stream()
                .map(run -> Arrays.stream(run)
                        .boxed()
                        .sorted(Comparator.comparingDouble(x::get))
                        .mapToInt(row -> row)
                        .toArray())
                .toList();
        return Optional.of(new Repetitions(layer, runs, keys.stream().anyMatch(Repetitions::isColumn)))
                .filter(found -> runs.size() > 1 && found.haveOwnClocks(rows));
    }

    /** As a column does that tells logs apart which were joined one below the other. */
    private static boolean changesOnlyAtRestarts(DataColumn column, DataColumn x, int[] rows) {
        return IntStream.range(1, rows.length)
                .allMatch(k -> x.get(rows[k]) < x.get(rows[k - 1])
                        || Double.compare(column.get(rows[k]), column.get(rows[k - 1])) == 0);
    }

    /** Whether each has one value for an x, and one of them passes over an x of another. */
    private boolean haveOwnClocks(int[] rows) {
        double[] all = distinctX(rows);
        return runs.stream().map(layer::measured).allMatch(run -> distinctX(run).length == run.length)
                && runs.stream()
                        .map(this::distinctX)
                        .anyMatch(
                                own -> Arrays.binarySearch(all, own[own.length - 1]) - Arrays.binarySearch(all, own[0])
                                        >= own.length);
    }

    private double[] distinctX(int[] rows) {
        return DataColumn.numbers(
                        "",
                        Arrays.stream(rows)
                                .mapToDouble(layer.x().orElseThrow()::get)
                                .toArray())
                .distinct();
    }

    /** The x at which any was measured, or evenly many of them if they are too many. */
    public double[] places() {
        double[] all = distinctX(
                layer.measured(runs.stream().flatMapToInt(Arrays::stream).toArray()));
        int count = Math.min(all.length, Math.max(FEWEST_PLACES, MOST_VALUES / runs.size()));
        return IntStream.range(0, count)
                .mapToDouble(k -> all[(int) (k * (all.length - 1L) / Math.max(1, count - 1))])
                .toArray();
    }

    /**
     * The values of one repetition at some x. Its first and last value also hold for less than one of its steps, since
     * clocks never begin and end together. It is NaN beyond that, and at a row without a number.
     */
    public double[] values(int[] run, double[] places) {
        int[] rows = layer.measured(run);
        double[] x = distinctX(rows), all = distinctX(run);
        double[] y = Arrays.stream(rows).mapToDouble(layer.y()::get).toArray();
        double step = x.length < 2 ? 0 : (x[x.length - 1] - x[0]) / (x.length - 1);
        return Arrays.stream(places)
                .map(at -> {
                    int found = Arrays.binarySearch(x, at), next = -found - 1;
                    if (found >= 0) return y[found];
                    if (x.length == 0 || Arrays.binarySearch(all, at) >= 0) return Double.NaN;
                    int before = Math.max(0, next - 1);
                    if (next == 0 || next == x.length) return Math.abs(at - x[before]) < step ? y[before] : Double.NaN;
                    return y[before] + (y[next] - y[before]) * ((at - x[before]) / (x[next] - x[before]));
                })
                .toArray();
    }
}
