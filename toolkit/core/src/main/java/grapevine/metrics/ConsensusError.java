package grapevine.metrics;

import grapevine.core.Metric;
import grapevine.core.Snapshot;
import java.util.Map;

/**
 * How far the clients are apart, as the paper on KL consensus measures it: {@code E_t} = 1/d sum_i ||x_i - x_bar||^2.
 * In that paper, Beyond Euclidean Gossip, x are expectation parameters. Here they are the models, so all algorithms can be compared.
 */
public record ConsensusError() implements Metric {
    @Override
    public Map<String, double[]> measure(Snapshot snapshot) {
        return Map.of("E_t", new double[] {snapshot.sharedDisagreement() / snapshot.sharedSize()});
    }
}
