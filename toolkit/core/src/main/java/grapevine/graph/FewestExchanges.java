package grapevine.graph;

import grapevine.base.ArrayMath;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CancellationException;
import org.apache.commons.math3.stat.StatUtils;
import org.apache.commons.math3.util.MathArrays;
import org.ejml.data.DMatrixRMaj;
import org.ejml.dense.row.CommonOps_DDRM;
import org.ejml.dense.row.EigenOps_DDRM;
import org.ejml.dense.row.factory.DecompositionFactory_DDRM;

/**
 * Finds the rates w of the links that minimise sum(w) sqrt(R / lambda), the exchanges that DADAO needs per unit of time.
 *
 * <p>R is the largest resistance of a link, and 1 / lambda the largest eigenvalue of the Laplacian's pseudo-inverse. The
 * logarithms of both are convex in w. Each maximum is smoothed to a p-norm, and p grows while multiplicative gradient
 * steps of the size 1 / p descend.
 */
final class FewestExchanges {
    private static final int STEPS = 300;
    private static final double FIRST_POWER = 2, LAST_POWER = 100;

    private final List<int[]> links;
    private final DMatrixRMaj inverse;
    private final DMatrixRMaj vectors;
    private final double[] reciprocals; // of the Laplacian's eigenvalues, and 0 for its constant vector
    private final double[] resistances;

    private FewestExchanges(int clients, List<int[]> links, double[] w) {
        this.links = links;
        var eigen = DecompositionFactory_DDRM.eig(clients, true, true);
        if (!eigen.decompose(laplacian(clients, w))) throw new IllegalStateException("Bug: no eigenvalues");
        vectors = EigenOps_DDRM.createMatrixV(eigen);
        reciprocals = new double[clients];
        Arrays.setAll(reciprocals, k -> 1 / Math.abs(eigen.getEigenvalue(k).real));
        reciprocals[ArrayMath.argMax(reciprocals)] = 0;
        DMatrixRMaj scaled = scaledVectors(reciprocals);
        inverse = CommonOps_DDRM.multTransB(scaled, vectors, null);
        resistances = acrossLinks(scaled, vectors);
    }

    /** The best rates that the descent has met, scaled so that R = lambda. */
    static double[] rates(int clients, List<int[]> links) {
        double[] w = new double[links.size()], best = null;
        Arrays.fill(w, 1);
        for (int step = 0; step < STEPS; step++) {
            if (Thread.currentThread().isInterrupted()) throw new CancellationException();
            FewestExchanges at = new FewestExchanges(clients, links, w);
            w = MathArrays.scale(Math.sqrt(StatUtils.max(at.resistances) * StatUtils.max(at.reciprocals)), w);
            if (best == null || StatUtils.sum(w) < StatUtils.sum(best)) best = w.clone();
            double p = FIRST_POWER * Math.pow(LAST_POWER / FIRST_POWER, (double) step / STEPS);
            double[] gains = at.gains(p);
            for (int e = 0; e < w.length; e++) w[e] *= Math.pow(gains[e], 1 / p);
            w = MathArrays.normalizeArray(w, w.length);
        }
        return best;
    }

    /** By how much the logarithms of both p-norms fall per unit of each link's rate. */
    private double[] gains(double p) {
        double[] ofEigenvalues = MathArrays.ebeMultiply(shares(reciprocals, p), reciprocals);
        DMatrixRMaj ofLinks = laplacian(reciprocals.length, MathArrays.ebeDivide(shares(resistances, p), resistances));
        return MathArrays.ebeAdd(
                acrossLinks(scaledVectors(ofEigenvalues), vectors),
                acrossLinks(CommonOps_DDRM.mult(inverse, ofLinks, null), inverse));
    }

    /** The share of each number in the sum of their p-th powers. */
    private static double[] shares(double[] numbers, double p) {
        double largest = StatUtils.max(numbers);
        return MathArrays.normalizeArray(
                Arrays.stream(numbers).map(x -> Math.pow(x / largest, p)).toArray(), 1);
    }

    /** The eigenvectors, each times a number. */
    private DMatrixRMaj scaledVectors(double[] factors) {
        DMatrixRMaj scaled = vectors.copy();
        CommonOps_DDRM.multCols(scaled, factors);
        return scaled;
    }

    /** (e_i - e_j)' A B' (e_i - e_j) for each link, without the other entries of the symmetric A B'. */
    private double[] acrossLinks(DMatrixRMaj A, DMatrixRMaj B) {
        double[] diagonal = new double[A.numRows];
        Arrays.setAll(diagonal, i -> entry(A, B, i, i));
        return links.stream()
                .mapToDouble(link -> diagonal[link[0]] + diagonal[link[1]] - 2 * entry(A, B, link[0], link[1]))
                .toArray();
    }

    /** (A B')_ij. */
    private static double entry(DMatrixRMaj A, DMatrixRMaj B, int i, int j) {
        double sum = 0;
        for (int k = 0; k < A.numCols; k++) sum += A.unsafe_get(i, k) * B.unsafe_get(j, k);
        return sum;
    }

    private DMatrixRMaj laplacian(int clients, double[] w) {
        return new DMatrixRMaj(Laplacian.matrix(Laplacian.weights(clients, links, w)));
    }
}
