package grapevine.simulation.rounds;

import grapevine.core.Metric;
import grapevine.core.Snapshot;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Measures metrics, and tells values with a number for each client from other lists that happen to be as long. A value is
 * per client if it gets shorter when the metric is shown fewer clients. The shipped metrics have no other lists.
 */
public final class MetricValues {
    private final Set<String> notPerClient = new HashSet<>();

    /** Every client keeps its own number; all other numbers are those of the clients that have not crashed. */
    public Map<String, double[]> measure(Metric metric, Snapshot honest) {
        Map<String, double[]> values = numbers(metric.measure(honest));
        long all = honest.models().size(0), left = honest.survivors().models().size(0);
        notPerClient.removeAll(values.keySet());
        if (left == all) return values;
        boolean asLong = values.values().stream().allMatch(numbers -> numbers.length == all);
        if (asLong && shipped(metric)) return values;
        Optional<Map<String, double[]>> ofSurvivors =
                asLong ? ofSome(metric, honest.survivors()) : Optional.of(numbers(metric.measure(honest.survivors())));
        if (ofSurvivors.isEmpty()) return values;
        Map<String, double[]> merged = new LinkedHashMap<>(ofSurvivors.get());
        values.forEach((name, numbers) -> {
            if (numbers.length == all && merged.containsKey(name) && merged.get(name).length == left)
                merged.put(name, numbers);
            else notPerClient.add(name);
        });
        return merged;
    }

    /** The names of the values that were not per client in the last measurement after a crash. */
    public Set<String> notPerClient() {
        return notPerClient;
    }

    /** The names of the values that keep their length without the last honest client. Call it during a measurement. */
    static Set<String> notPerClient(List<Metric> metrics, Execution<?> execution) {
        int[] honest = execution.plan.honest();
        List<Metric> own = metrics.stream().filter(metric -> !shipped(metric)).toList();
        if (own.isEmpty() || honest.length < 2 || execution.peerClient().isPresent()) return Set.of();
        Snapshot fewer = new Snapshots<>(execution).of(List.of(), Arrays.copyOf(honest, honest.length - 1));
        Set<String> names = new HashSet<>();
        for (Metric metric : own)
            ofSome(metric, fewer).orElse(Map.of()).forEach((name, numbers) -> {
                if (numbers.length == honest.length) names.add(name);
            });
        return Collections.unmodifiableSet(names);
    }

    /** Empty if the metric, which works on all clients, fails without some: it then counts on a row for each. */
    private static Optional<Map<String, double[]>> ofSome(Metric metric, Snapshot some) {
        try {
            return Optional.of(numbers(metric.measure(some)));
        } catch (RuntimeException needsEveryRow) {
            return Optional.empty();
        }
    }

    @SuppressWarnings("ReferenceEquality")
    static boolean shipped(Metric metric) {
        return metric.getClass().getProtectionDomain() == Metric.class.getProtectionDomain();
    }

    /** Rejects a user's metric that returns no numbers. */
    private static Map<String, double[]> numbers(Map<String, double[]> measured) {
        if (measured == null
                || measured.keySet().stream().anyMatch(Objects::isNull)
                || measured.values().stream().anyMatch(Objects::isNull))
            throw new IllegalArgumentException("metric(metric) needs a metric that gives numbers by name, got "
                    + (measured == null ? null : measured.keySet() + " with null"));
        return measured;
    }
}
