package grapevine.charts.tidy;

import grapevine.base.Quoted;
import grapevine.base.Records;
import grapevine.core.evaluation.DerivedMetrics;
import grapevine.core.measures.MetricTable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a plot of a sweep can show.
 *
 * @param factors their names
 * @param tuned the names of the factors that were tuned
 * @param metrics those that were measured
 * @param highestIsBest for a metric, which tells at which edge a failure stands
 * @param origin what saved pictures say of their making
 */
public record PlotData(
        List<String> factors,
        List<String> tuned,
        List<Combination> combinations,
        Set<String> metrics,
        Predicate<String> highestIsBest,
        Supplier<String> origin) {
    /** The columns that tell the seeds apart, and the metrics of a plot. */
    public static final String SEED = "seed", METRIC = "metric";

    /** Whether a column holds measured numbers. */
    public boolean isMeasure(String column) {
        return !factors.contains(column)
                && !tuned.contains(column)
                && !List.of(SEED, METRIC).contains(column);
    }

    /** Whether a column grows within a run, like the rounds. */
    public boolean isAxis(String column) {
        return isMeasure(column) && DerivedMetrics.AXES.contains(column);
    }

    /** The values of a factor. */
    List<Level> levels(String factor) {
        return combinations.stream()
                .flatMap(one -> one.level(factor).stream())
                .distinct()
                .toList();
    }

    /** Rejects a name that is no column. */
    public void require(String call, String column) {
        if (column != null
                && (!isMeasure(column)
                        || combinations.stream().anyMatch(one -> one.runs().measured(column)))) return;
        throw new IllegalArgumentException(call + " needs one of "
                + Stream.of(factors, tuned, List.of(SEED, "round", "bytes", "time"), metrics)
                        .flatMap(Collection::stream)
                        .collect(Collectors.joining(", "))
                + ", got " + Quoted.of(column) + MetricTable.obstacle(column, metrics));
    }

    /** The one factor that has a value of this name or label, and the name of that value. */
    public List<String> find(String call, String value) {
        List<List<String>> found = new ArrayList<>();
        List<String> all = new ArrayList<>();
        for (String factor : factors)
            for (Level level : levels(factor)) {
                if (levels(factor).size() > 1) all.add(level.name());
                if (level.name().equals(value) || level.label().equals(value)) found.add(List.of(factor, level.name()));
            }
        Records.require(
                found.size() == 1,
                call + " needs " + (found.isEmpty() ? "" : "the value of only one factor, ") + "one of "
                        + String.join("; ", all) + ", got " + Quoted.of(value));
        return found.get(0);
    }
}
