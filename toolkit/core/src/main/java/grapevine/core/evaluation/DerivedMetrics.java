package grapevine.core.evaluation;

import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.core.measures.ClientStatistic;
import grapevine.core.measures.TargetCost;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Metrics that follow from those that were measured: a {@link ClientStatistic}, a {@link TargetCost}, or an axis such as the bytes. */
public final class DerivedMetrics {
    /** What grows from one measurement to the next. */
    public static final List<String> AXES = List.of("round", "rounds", "messages", "bytes", "seconds", "time");

    private DerivedMetrics() {}

    /**
     * The run with this metric too, if it can be derived. A measured metric of that name stays.
     *
     * @param oneClient whether a single number is a client's; otherwise it is a mean, which has no statistics
     */
    public static History with(History run, String metric, boolean oneClient) {
        if (metric == null
                || run.rows().isEmpty()
                || run.metrics().contains(metric)
                || run.subject().overSeeds()) return run;
        Optional<TargetCost> target = TargetCost.of(metric);
        if (target.isEmpty()) return mapped(run, row -> with(row, metric, oneClient));
        History watched = with(run, target.get().metric(), oneClient);
        Measurement first = watched.rows().get(0);
        if (first.round() > 0 || !first.values().containsKey(target.get().metric())) return run; // it lacks the curve
        double cost = cost(target.get(), watched.rows());
        return mapped(watched, row -> plus(row, metric, cost));
    }

    /** The cost at the first of these measurements that reaches a target. */
    public static double cost(TargetCost target, List<Measurement> rows) {
        return rows.stream()
                .filter(row -> target.reachedBy(row.mean(target.metric())))
                .mapToDouble(row -> row.on(target.axis()))
                .findFirst()
                .orElse(Double.POSITIVE_INFINITY);
    }

    /** The most rounds between two measurements, up to the first that reaches a target; 1 if its cost is exact. */
    public static int interval(TargetCost target, List<Measurement> rows) {
        int most = 1;
        for (int k = 1; k < rows.size() && !target.reachedBy(rows.get(k - 1).mean(target.metric())); k++)
            most = Math.max(most, rows.get(k).round() - rows.get(k - 1).round());
        return most;
    }

    /** One measurement with a statistic or an axis too. */
    public static Measurement with(Measurement row, String metric, boolean oneClient) {
        if (row.values().containsKey(metric)) return row;
        if (AXES.contains(metric)) return plus(row, metric, metric.equals("round") ? row.round() : row.on(metric));
        return ClientStatistic.of(metric)
                .filter(statistic ->
                        row.values().getOrDefault(statistic.metric(), new double[0]).length > (oneClient ? 0 : 1))
                .map(statistic -> plus(row, metric, statistic.value(row.ofClients(statistic.metric()))))
                .orElse(row);
    }

    public static History mapped(History run, UnaryOperator<Measurement> change) {
        return new History(run.rows().stream().map(change).toList(), run.subject());
    }

    /** The measurement with these numbers for a metric. */
    public static Measurement plus(Measurement row, String metric, double... numbers) {
        Map<String, double[]> values = new LinkedHashMap<>(row.values());
        values.put(metric, numbers);
        return new Measurement(
                row.round(), row.messages(), row.bytes(), row.seconds(), row.time(), values, row.crashed());
    }
}
