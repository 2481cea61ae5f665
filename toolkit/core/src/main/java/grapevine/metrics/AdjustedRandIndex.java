package grapevine.metrics;

import ai.djl.ndarray.types.DataType;
import grapevine.base.Records;
import grapevine.core.Classifier;
import grapevine.core.Metric;
import grapevine.core.Snapshot;
import java.nio.DoubleBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * How well the clusters of a run match the true groups of clients: 1 if they are the same, and 0 on average by chance.
 *
 * <pre>
 *   ARI = (both - E) / ((found + true) / 2 - E),     E = found true / all        (1)
 * </pre>
 *
 * <p>{@code adjustedRandIndex}, one number. Of all pairs of clients, (1) counts those in one cluster, in one true group, and
 * in both. A cluster is a set of clients with exactly the same model, as {@link grapevine.algorithms.Ocfl} leaves them.
 *
 * <pre>{@code Experiment.complete(15).partition(new ClassGroups(3)).algorithm(new Ocfl()).metric(new AdjustedRandIndex())}</pre>
 *
 * <p>Hubert, Arabie, Comparing Partitions, Journal of Classification 2, 1985.
 *
 * @param groups the true group of each client; if empty, clients with examples of the same classes form a group
 */
public record AdjustedRandIndex(List<Integer> groups) implements Metric {

    public AdjustedRandIndex {
        Records.require(
                groups != null && groups.stream().allMatch(group -> group != null),
                "AdjustedRandIndex(groups) needs a number for each client, got null");
        groups = List.copyOf(groups);
    }

    /** Clients with examples of the same classes form a group. */
    public AdjustedRandIndex() {
        this(List.of());
    }

    @Override
    public void check(Snapshot start) {
        int clients = start.task().clients();
        Records.require(
                groups.isEmpty() ? start.task() instanceof Classifier : groups.size() == clients,
                "AdjustedRandIndex(groups) needs the groups of " + clients + " clients, got " + groups.size());
    }

    @Override
    public Map<String, double[]> measure(Snapshot snapshot) {
        double[] X = snapshot.models().toType(DataType.FLOAT64, false).toDoubleArray();
        int n = (int) snapshot.models().size(0), d = X.length / n;
        double index = of(n, row -> DoubleBuffer.wrap(X, row * d, d), row -> group(snapshot, snapshot.client(row)));
        return Map.of("adjustedRandIndex", new double[] {index});
    }

    private Object group(Snapshot snapshot, int client) {
        if (!groups.isEmpty()) return groups.get(client);
        return Arrays.stream(snapshot.task().classes(client))
                .mapToObj(count -> count > 0)
                .toList();
    }

    /** (1) for n clients; equal objects name the same cluster or group. */
    static double of(int n, IntFunction<?> cluster, IntFunction<?> group) {
        double found = pairs(n, cluster), truth = pairs(n, group);
        double both = pairs(n, i -> List.of(cluster.apply(i), group.apply(i)));
        if (both == found && both == truth) return 1; // also where (1) is 0 / 0
        double expected = found * truth / (n * (n - 1.0) / 2);
        return (both - expected) / ((found + truth) / 2 - expected);
    }

    private static double pairs(int n, IntFunction<?> name) {
        Map<Object, Long> sizes = IntStream.range(0, n)
                .<Object>mapToObj(name)
                .collect(Collectors.groupingBy(same -> same, Collectors.counting()));
        return sizes.values().stream()
                .mapToDouble(size -> size * (size - 1.0) / 2)
                .sum();
    }
}
