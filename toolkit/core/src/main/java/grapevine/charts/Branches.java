package grapevine.charts;

import grapevine.charts.figure.FigureBuilder;
import grapevine.charts.figure.Look;
import grapevine.charts.figure.Range;
import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.core.Subject.Change;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs that were forked: their common past is drawn once, and a dotted line marks each change. */
final class Branches {
    private static final Look MARK = new Look("#888888", "dot", "circle");

    private Branches() {}

    /** The measured rows of each run, from the last one that it shares with a run before it. */
    static Map<String, List<Measurement>> ownRows(Map<String, History> runs, String metric) {
        Map<String, List<Measurement>> own = new LinkedHashMap<>();
        runs.forEach((name, history) -> {
            List<Measurement> rows = Curves.measured(history, metric);
            String trunk = own.keySet().stream()
                    .max(Comparator.comparingInt(other -> shared(history, runs.get(other), metric)))
                    .orElse(null);
            int from = trunk == null ? 0 : shared(history, runs.get(trunk), metric);
            if (from > 0) {
                rows = withRound(from, rows, own.get(trunk));
                own.put(trunk, withRound(from, own.get(trunk), rows));
                rows = rows.stream().filter(row -> row.round() >= from).toList();
            }
            own.put(name, rows);
        });
        return own;
    }

    /** A run that goes on keeps no measurement at the round of a fork, so it gets the other's. */
    private static List<Measurement> withRound(int round, List<Measurement> rows, List<Measurement> other) {
        if (rows.stream().anyMatch(row -> row.round() == round)) return rows;
        return Stream.concat(rows.stream(), other.stream().filter(row -> row.round() == round))
                .sorted(Comparator.comparingInt(Measurement::round))
                .toList();
    }

    /** The last change of either run up to which both have the same numbers; 0 if there is none. */
    private static int shared(History one, History other, String metric) {
        List<Change> changes = Stream.concat(one.subject().changes().stream(), other.subject().changes().stream())
                .toList();
        if (changes.isEmpty()) return 0;
        Map<Integer, double[]> theirs = Curves.measured(other, metric).stream()
                .collect(
                        Collectors.toMap(Measurement::round, row -> row.values().get(metric), (first, last) -> last));
        List<Measurement> rows = Curves.measured(one, metric);
        if (rows.isEmpty() || !theirs.containsKey(rows.get(0).round())) return 0;
        int apart = rows.stream()
                .filter(row -> theirs.containsKey(row.round())
                        && !Arrays.equals(theirs.get(row.round()), row.values().get(metric)))
                .mapToInt(Measurement::round)
                .findFirst()
                .orElse(Integer.MAX_VALUE);
        return changes.stream()
                .mapToInt(Change::round)
                .filter(round -> round < apart && round <= other.last().round())
                .max()
                .orElse(0);
    }

    /** Draws the lines, and returns what they mean; empty if there are none. */
    static String mark(FigureBuilder plot, Map<String, History> runs, ToDoubleFunction<Measurement> x, Range height) {
        List<double[]> lines = new ArrayList<>();
        runs.values().stream()
                .flatMap(history -> history.subject().changes().stream().flatMap(change -> history.rows().stream()
                        .filter(row -> row.round() >= change.round())
                        .limit(1)))
                .mapToDouble(x)
                .distinct()
                .forEach(at -> lines.addAll(List.of(
                        new double[] {at, height.low()}, new double[] {at, height.high()}, FigureBuilder.gap())));
        if (lines.isEmpty()) return "";
        plot.silent("", lines, MARK.color(), 1.2).withObject("/line").put("dash", MARK.dash());
        List<Change> changes = runs.values().iterator().next().subject().changes();
        return runs.size() == 1 && changes.size() == 1 ? "dotted: " + changes.get(0) : "dotted: forks";
    }
}
