package grapevine.metrics;

import grapevine.core.Metric;
import grapevine.core.Snapshot;
import java.util.Map;

/**
 * The variance of the clients' samples divided by that of the true posterior, for a task such as {@code GaussianMean}.
 * The task has to know that posterior, and to run R >= 2 chains at once as the copies within each model.
 * Below 1, clients are overconfident, above 1 underconfident.
 *
 * <pre>
 *   tr(covariance of the R copies, over R - 1) / tr C                                     (1)
 * </pre>
 *
 * <p>{@code varianceRatio} has (1) for each client, {@code averageVarianceRatio} for the network average of the models.
 * Each is unbiased; in one dimension its standard deviation is sqrt(2 / (R - 1)) times itself.
 */
public record PosteriorVariance() implements Metric {
    private static final Copies COPIES = new Copies(
            "PosteriorVariance",
            "varianceRatio",
            "averageVarianceRatio",
            (fitted, exact) -> fitted.trace() / exact.trace());

    @Override
    public void check(Snapshot start) {
        COPIES.check(start);
        COPIES.require(start, 2, "2");
    }

    @Override
    public Map<String, double[]> measure(Snapshot snapshot) {
        check(snapshot);
        return COPIES.measure(snapshot);
    }
}
