package grapevine.consensus;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import grapevine.core.Averages;
import grapevine.core.Promise;
import java.util.Optional;
import java.util.Set;

/**
 * Euclidean: clients average the means of their posteriors, and each client keeps its own variance. The variances are
 * sent and counted but do not influence the means, which makes this the baseline for the other barycenters.
 *
 * <pre>
 *   m_bar  = argmin_m sum_j w_j ||m_j - m||^2 = sum_j w_j m_j                    (1)
 *   s2_bar = s2_i of the client itself                                           (2)
 * </pre>
 */
public record Euclidean() implements Barycenter {
    @Override
    public Optional<NDList> merge(NDList parts, Averages averages) {
        NDArray own = parts.get(1).duplicate(); // (2)
        return Optional.of(new NDList(averages.mean(parts.get(0)), own, own.zerosLike())); // (1)
    }

    @Override
    public NDList barycenter(NDArray m, NDArray s2, NDArray w) {
        NDArray own = s2.get(":, 0:1"); // (2)
        return new NDList(Barycenter.mean(m, w), own, own.zerosLike()); // (1)
    }

    /** Each client keeps its own variance. */
    @Override
    public Set<Promise> promises() {
        return Set.of(Promise.WITHIN_RANGE);
    }
}
