package grapevine.charts.tidy;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Repetitions of a run that each have their own clock, such as seeds that were measured at different times or bytes. */
public final class Repetitions {
    private static final Pattern COLUMN = Pattern.compile("(?i)(seed|client|trial|rep|repeat|repetition|fold)s?");

    private Repetitions() {}

    /** Whether a mean over this column is usual. */
    public static boolean isColumn(String name) {
        return COLUMN.matcher(name).matches();
    }

    /** The first measurements of all runs, their second ones, and so on, but at the shortest run's end their last ones. */
    public static <T> List<List<T>> aligned(List<List<T>> runs) {
        int fewest = runs.stream().mapToInt(List::size).min().orElse(0);
        return IntStream.range(0, fewest)
                .mapToObj(k -> runs.stream()
                        .map(run -> k == fewest - 1 ? run.getLast() : run.get(k))
                        .toList())
                .toList();
    }

    /** The rows of each repetition among those of a table's curve, by rising x; none unless they have their own clocks. */
    static List<List<Integer>> of(Layer layer, int[] curve) {
        if (layer.source() != Layer.Source.TABLE
                || !layer.interval().isEmpty()
                || layer.x().filter(x -> !x.isText()).isEmpty()) return List.of();
        DataColumn x = layer.x().get();
        int[] rows = layer.measured(curve);
        List<String> keys = layer.columns().values().stream()
                .filter(column -> !column.name().equals(x.name()))
                .filter(column -> isColumn(column.name()) || changesOnlyAtRestarts(column, x, rows))
                .map(DataColumn::name)
                .toList();
        List<List<Integer>> runs = layer.split(keys, rows).values().stream()
                .map(run -> Arrays.stream(run)
                        .boxed()
                        .sorted(Comparator.comparingDouble(x::get))
                        .toList())
                .toList();
        return haveOwnClocks(runs.stream()
                        .map(run -> run.stream().map(x::get).toList())
                        .distinct()
                        .toList())
                ? runs
                : List.of();
    }

    /** As a column does that tells logs apart which were joined one below the other. */
    private static boolean changesOnlyAtRestarts(DataColumn column, DataColumn x, int[] rows) {
        return IntStream.range(1, rows.length)
                .allMatch(k -> x.get(rows[k]) < x.get(rows[k - 1])
                        || Double.compare(column.get(rows[k]), column.get(rows[k - 1])) == 0);
    }

    /** Whether all run side by side for a while, and most of their x are not those of the longest. */
    private static boolean haveOwnClocks(List<List<Double>> clocks) {
        double latestStart = clocks.stream().mapToDouble(List::getFirst).max().orElse(0);
        if (clocks.size() < 2 || clocks.stream().anyMatch(clock -> clock.getLast() <= latestStart)) return false;
        var steps = clocks.stream().mapToLong(clock -> clock.size() - 1).summaryStatistics();
        long places = clocks.stream().flatMap(List::stream).distinct().count();
        return 2 * (places - 1 - steps.getMax()) > steps.getSum() - steps.getMax();
    }
}
