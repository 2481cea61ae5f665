package grapevine.consensus;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import grapevine.core.Averages;
import grapevine.core.Consensus;
import grapevine.core.Promise;
import java.util.Optional;
import java.util.Set;

/**
 * The pull of nonlinear gossip: each client is drawn towards its neighbours by the differences between their models,
 * raised to the power 2p - 1, so that p = 1 is linear. It returns an update direction, not a new model, so that
 * algorithms can choose the step size.
 *
 * <pre>
 *   u_i      = sum_j w_ij phi_p(x_j - x_i)                                       (1)
 *   phi_p(z) = sign(z) |z|^(2p-1), coordinate by coordinate, phi_p(0) = 0        (2)
 * </pre>
 *
 * <p>p = 1 is linear: x_i + u_i is then the {@link WeightedMean}. Below 1 the pull fades more slowly than the
 * difference, and for p = 1/2 not at all: a client moves by w_ij towards each neighbour, however close it is. Above 1
 * it fades faster.
 *
 * <p>(1) is the negative gradient of 1/(2p) sum_j w_ij |x_j - x_i|^(2p). If w_ij = w_ji, i and j move equally far
 * towards each other, so the u_i sum to zero. A client that receives nothing stays where it is: u_i = 0.
 *
 * @param p p in (2), >= 1/2
 */
public record Coupling(double p) implements Consensus {

    public Coupling {
        if (!(p >= 0.5 && p < Double.POSITIVE_INFINITY))
            throw new IllegalArgumentException("Coupling(p) needs p >= 0.5, got " + p
                    + "; 0.5 pulls equally at every distance, 1 is the weighted mean");
    }

    /** Uses p = 3/4, a pull by the square root of the difference. */
    public Coupling() {
        this(0.75);
    }

    @Override
    public NDList merge(NDList parts, NDArray weights) {
        NDArray w = weights.transpose(0, 2, 1);
        return new NDList(parts.stream().map(rows -> pull(rows, w)).toList());
    }

    @Override
    public Optional<NDList> merge(NDList parts, Averages averages) {
        NDList pulls = new NDList();
        for (NDArray A : parts) {
            Optional<NDArray> pull = averages.differences(A, 2 * p - 1);
            if (pull.isEmpty()) return Optional.empty();
            pulls.add(pull.get());
        }
        return Optional.of(pulls);
    }

    /** It returns a direction, not a model. */
    @Override
    public Set<Promise> promises() {
        return Set.of();
    }

    @Override
    public boolean relative() {
        return true;
    }

    /** (1), shape (g, d). Frees the differences at once, since they are as large as all received messages. */
    private NDArray pull(NDArray rows, NDArray w) {
        try (NDArray differences = rows.sub(rows.get(":, 0:1"))) {
            applyPhi(differences);
            return w.matMul(differences).squeeze(1);
        }
    }

    /** Replaces z by phi_p(z). */
    private void applyPhi(NDArray z) {
        if (p == 1) return;
        try (NDArray size = z.abs()) {
            if (p < 1.5) z.signi();
            if (p == 2) size.muli(size);
            else if (p != 1.5) size.powi(p < 1.5 ? 2 * p - 1 : 2 * p - 2);
            if (p != 0.5) z.muli(size); // 0^0 is 1
        }
    }
}
