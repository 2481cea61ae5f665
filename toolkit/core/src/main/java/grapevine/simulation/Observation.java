package grapevine.simulation;

import grapevine.base.stored.Added;
import grapevine.core.Metric;
import grapevine.core.Thinning;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What is measured during a run.
 *
 * @param evaluateEvery rounds between two measurements, >= 1; null: after rounds 1, 2, 5 and every tenth, so that
 *     charts show how a run begins
 * @param metric what is measured
 * @param draws which models are kept; null: none
 * @param evaluateOn the size of the sample of the test set on which the history is measured; null: all of it
 */
public record Observation(Integer evaluateEvery, List<Metric> metric, Thinning draws, @Added Integer evaluateOn) {

    private static final Set<Integer> EARLY = Set.of(1, 2, 5);

    /** Measures after the default rounds, without additional metrics. */
    public Observation() {
        this(null, List.of(), null);
    }

    /** Measures on the whole test set. */
    public Observation(Integer evaluateEvery, List<Metric> metric, Thinning draws) {
        this(evaluateEvery, metric, draws, null);
    }

    public Observation {
        if (evaluateOn != null && evaluateOn < 1)
            throw new IllegalArgumentException("evaluateOn(examples) needs examples >= 1, got " + evaluateOn);
        if (evaluateEvery != null && evaluateEvery < 1)
            throw new IllegalArgumentException("evaluateEvery(rounds) needs rounds >= 1, got " + evaluateEvery);
        metric = List.copyOf(metric);
    }

    /** Whether a measurement follows this many rounds. */
    boolean due(int rounds) {
        return evaluateEvery == null ? rounds % 10 == 0 || EARLY.contains(rounds) : rounds % evaluateEvery == 0;
    }

    /** The metrics and one more. */
    public List<Metric> metrics(Metric more) {
        return Stream.concat(metric.stream(), Stream.of(more)).toList();
    }
}
