package grapevine.training;

import static grapevine.base.Records.require;

import grapevine.core.Measurement;
import grapevine.core.StoppingRule;
import grapevine.core.measures.Thresholds;

/**
 * Stops a run when the mean of a metric over the clients is at most a value: {@code run.until(new
 * MetricBelow("consensusDistance", 1e-6))}.
 *
 * @param metric which the run measures
 * @param value the target
 * @param maxRounds the rounds after which a call ends anyway, >= 0
 */
public record MetricBelow(String metric, double value, int maxRounds) implements StoppingRule {

    public MetricBelow {
        require(metric != null, "MetricBelow(metric, value) needs a metric, got null");
        require(Double.isFinite(value), "MetricBelow(metric, value) needs a finite value, got " + value);
        require(maxRounds >= 0, "maxRounds(rounds) needs rounds >= 0, got " + maxRounds);
    }

    /** Does at most 10,000 rounds in one call. */
    public MetricBelow(String metric, double value) {
        this(metric, value, MAX_ROUNDS);
    }

    /** A copy that does at most this many rounds in one call. */
    public MetricBelow maxRounds(int rounds) {
        return new MetricBelow(metric, value, rounds);
    }

    @Override
    public boolean stops(Measurement now, Measurement best) {
        return Thresholds.atMost(now.mean(metric), value);
    }
}
