package grapevine.graph;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * A mixing matrix with p_i w_ij = p_j w_ji for some positive p, as all symmetric ones and the uniform weights of an
 * undirected graph are. With R = diag(sqrt(p)), the symmetric matrix R W R^-1 has its eigenvalues.
 */
final class ReversibleWeights {
    private static final double ROUNDING = 1e-12;

    private ReversibleWeights() {}

    /** The product with that symmetric matrix, with 0 in place of one eigenvalue 1; empty if W is not reversible. */
    static Optional<UnaryOperator<double[]>> deflatedProduct(MixingMatrix W) {
        return roots(W).map(roots -> {
            double[] top = W.rowsSumToOne()
                    ? roots
                    : Arrays.stream(roots).map(r -> 1 / r).toArray();
            double square = Arrays.stream(top).map(u -> u * u).sum();
            UnaryOperator<double[]> product = W.product();
            return x -> {
                double[] scaled = new double[x.length];
                Arrays.setAll(scaled, i -> x[i] / roots[i]);
                double[] y = product.apply(scaled);
                double along = IntStream.range(0, x.length)
                                .mapToDouble(i -> top[i] * x[i])
                                .sum()
                        / square;
                Arrays.setAll(y, i -> roots[i] * y[i] - along * top[i]);
                return y;
            };
        });
    }

    /** sqrt(p), which follows link by link from 1 for one client of each component. */
    private static Optional<double[]> roots(MixingMatrix W) {
        int[][] senders = W.senders();
        double[][] near = W.nearWeights();
        double[] roots = new double[senders.length];
        Deque<Integer> reached = new ArrayDeque<>();
        for (int first = 0; first < roots.length; first++) {
            if (roots[first] > 0) continue;
            roots[first] = 1;
            for (Integer i = first; i != null; i = reached.poll())
                for (int k = 0; k < senders[i].length; k++) {
                    if (near[i][k] == 0) continue;
                    int j = senders[i][k];
                    double root = roots[i] * Math.sqrt(near[i][k] / W.weight(j, i));
                    if (roots[j] == 0) {
                        roots[j] = root;
                        reached.add(j);
                    }
                    if (!Double.isFinite(root * root + 1 / (root * root))
                            || Math.abs(roots[j] - root) > ROUNDING * root) return Optional.empty();
                }
        }
        return Optional.of(roots);
    }
}
