package grapevine.training;

import static grapevine.base.Records.require;

import grapevine.base.Quoted;
import grapevine.core.Measurement;
import grapevine.core.StoppingRule;
import grapevine.core.measures.MetricTable;
import grapevine.core.measures.Thresholds;

/**
 * Stops a run when a metric has not improved for some rounds, and keeps the best one.
 *
 * <pre>{@code
 *   var run = Experiment.ring(8).validation(0.1).klAdam().until(new EarlyStopping(50));
 *   run.best().model();
 * }</pre>
 *
 * <p>By default it watches the loss on the validation examples. A metric of the test examples will do as well, but the
 * best round's test score is then too optimistic.
 *
 * @param metric whose mean over the clients is watched
 * @param patience the rounds without an improvement after which the run stops, >= 1
 * @param maximize whether higher values are better
 * @param minDelta by how much a value has to beat the best one to count, >= 0
 * @param maxRounds the rounds after which a call ends anyway, >= 0
 */
public record EarlyStopping(String metric, int patience, boolean maximize, double minDelta, int maxRounds)
        implements StoppingRule {

    public EarlyStopping {
        require(metric != null, "EarlyStopping(metric, patience) needs a metric, got null");
        require(patience >= 1, "EarlyStopping(patience) needs patience >= 1, got " + patience);
        require(
                minDelta >= 0 && Double.isFinite(minDelta),
                "minDelta(delta) needs a finite delta >= 0, got " + minDelta);
        require(maxRounds >= 0, "maxRounds(rounds) needs rounds >= 0, got " + maxRounds);
    }

    /** Watches {@code validationLoss}, which an experiment with {@code validation(share)} measures. */
    public EarlyStopping(int patience) {
        this("validationLoss", patience);
    }

    /** Watches a shipped score, or your own if its name ends in a word such as loss, error or accuracy. */
    public EarlyStopping(String metric, int patience) {
        this(metric, patience, isScore(metric));
    }

    /** Watches any metric. */
    public EarlyStopping(String metric, int patience, boolean maximize) {
        this(metric, patience, maximize, 0, MAX_ROUNDS);
    }

    private static boolean isScore(String metric) {
        require(metric != null, "EarlyStopping(metric, patience) needs a metric, got null");
        return MetricTable.of(metric)
                .highestIsBest()
                .orElseThrow(() -> new IllegalArgumentException(
                        "EarlyStopping(metric, patience) needs a metric whose name tells what is better, got "
                                + Quoted.of(metric) + "; say it with EarlyStopping(metric, patience, maximize)"));
    }

    /** A copy for which smaller improvements than this do not count. */
    public EarlyStopping minDelta(double delta) {
        return new EarlyStopping(metric, patience, maximize, delta, maxRounds);
    }

    /** A copy that does at most this many rounds in one call; by default 10,000. */
    public EarlyStopping maxRounds(int rounds) {
        return new EarlyStopping(metric, patience, maximize, minDelta, rounds);
    }

    @Override
    public boolean improves(Measurement now, Measurement best) {
        double value = now.mean(metric);
        if (best == null) return !Double.isNaN(value);
        return maximize
                ? Thresholds.above(value, best.mean(metric) + minDelta)
                : Thresholds.below(value, best.mean(metric) - minDelta);
    }

    @Override
    public boolean stops(Measurement now, Measurement best) {
        return best != null && now.round() - best.round() >= patience;
    }
}
