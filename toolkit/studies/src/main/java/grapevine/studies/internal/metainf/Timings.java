package grapevine.studies.internal.metainf;

import static grapevine.base.Records.require;

import grapevine.data.tables.loading.NamedColumns;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The logarithms of measured times.
 *
 * @param logs by the case and the method, in the order of the table; the mean of repeated ones
 */
public record Timings(Map<Case, Map<String, Double>> logs) {
    /** The columns of a table. */
    public static final List<String> COLUMNS = List.of("seconds", "task", "model", "method", "hardware");

    private static final int MAX_ROWS = 20_000, SWEEPS = 20;

    /** What a method is chosen for. */
    public record Case(String task, String model, String hardware) {}

    /** A row of a table. */
    public record Row(Case of, String method, double seconds) {}

    /** Checks the cells of a table. */
    public static Timings of(NamedColumns table) {
        double[] seconds = table.positive("seconds", "s");
        require(
                seconds.length <= MAX_ROWS,
                "a table of timings needs at most " + MAX_ROWS + " rows, got " + seconds.length);
        List<String> tasks = table.texts("task"), models = table.texts("model");
        List<String> methods = table.texts("method"), hardware = table.texts("hardware");
        List<Row> rows = new ArrayList<>();
        for (int k = 0; k < seconds.length; k++)
            rows.add(new Row(new Case(tasks.get(k), models.get(k), hardware.get(k)), methods.get(k), seconds[k]));
        return of(rows);
    }

    public static Timings of(List<Row> rows) {
        return new Timings(rows.stream()
                .collect(Collectors.groupingBy(
                        Row::of,
                        LinkedHashMap::new,
                        Collectors.groupingBy(
                                Row::method,
                                LinkedHashMap::new,
                                Collectors.averagingDouble(row -> Math.log(row.seconds()))))));
    }

    public List<String> methods() {
        return logs.values().stream()
                .flatMap(times -> times.keySet().stream())
                .distinct()
                .toList();
    }

    /**
     * How slow each case is, whatever the method: its term in a least-squares fit of log time = case + method. A plain mean
     * would depend on the methods with which it happens to be timed.
     */
    public Map<Case, Double> levels() {
        Map<Case, Double> levels = new LinkedHashMap<>();
        Map<String, Double> effects = new HashMap<>();
        for (int sweep = 0; sweep < SWEEPS; sweep++) {
            Map<String, double[]> sums = new HashMap<>(); // with their counts
            logs.forEach((timed, times) -> {
                double sum = 0;
                for (var time : times.entrySet()) sum += time.getValue() - effects.getOrDefault(time.getKey(), 0.0);
                double level = sum / times.size();
                levels.put(timed, level);
                times.forEach((method, log) -> {
                    double[] own = sums.computeIfAbsent(method, first -> new double[2]);
                    own[0] += log - level;
                    own[1]++;
                });
            });
            sums.forEach((method, own) -> effects.put(method, own[0] / own[1]));
        }
        return levels;
    }
}
