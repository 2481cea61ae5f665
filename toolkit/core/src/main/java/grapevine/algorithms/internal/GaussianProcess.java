package grapevine.algorithms.internal;

import grapevine.base.ArrayMath;
import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.IntStream;
import org.ejml.data.DMatrixRMaj;
import org.ejml.dense.row.factory.LinearSolverFactory_DDRM;
import org.ejml.interfaces.linsol.LinearSolverDense;

/**
 * What the values y of a function at the points x_p tell about its gradient, under a Gaussian process.
 *
 * <pre>
 *   k_p(x) = exp(-|x - x_p|^2 / (2 l^2)),    K_pq = k_p(x_q) + 1e-6 [p = q],    J = dk/dx
 *   gradient(x)    = J' K^-1 (y - mean of y)                                     (1)
 *   uncertainty(x) = trace(I / l^2 - J' K^-1 J)                                  (2)
 * </pre>
 */
public final class GaussianProcess {
    private static final double RIDGE = 1e-6;

    private final double[][] points;
    private final double[][] distances; // squared, below the diagonal
    private final double squaredLength;
    private final double[] inverse, weights;

    /**
     * Fits the values.
     *
     * @param points a row for each value
     * @param length the length scale l
     */
    public GaussianProcess(double[][] points, double[] values, double length) {
        int m = points.length;
        this.points = points;
        squaredLength = length * length;
        distances = new double[m][];
        DMatrixRMaj K = new DMatrixRMaj(m, m), y = new DMatrixRMaj(m, 1);
        double mean = Arrays.stream(values).average().orElse(0);
        for (int p = 0; p < m; p++) {
            distances[p] = distances(points[p], p);
            for (int q = 0; q < p; q++) K.data[p * m + q] = K.data[q * m + p] = kernel(distances[p][q]);
            K.set(p, p, 1 + RIDGE);
            y.set(p, 0, values[p] - mean);
        }
        LinearSolverDense<DMatrixRMaj> solver = LinearSolverFactory_DDRM.chol(m);
        if (!solver.setA(K)) throw new IllegalStateException("Bug: a kernel matrix is not positive definite");
        DMatrixRMaj solved = new DMatrixRMaj(m, 1), inverted = new DMatrixRMaj(m, m);
        solver.solve(y, solved);
        solver.invert(inverted);
        weights = solved.data;
        inverse = inverted.data;
    }

    private double kernel(double squaredDistance) {
        return Math.exp(-squaredDistance / (2 * squaredLength));
    }

    /** The squared distances from x to the first points. */
    private double[] distances(double[] x, int first) {
        double[] all = new double[first];
        for (int p = 0; p < first; p++) all[p] = ArrayMath.squaredDistance(x, points[p]);
        return all;
    }

    /** The expected gradient at x, (1). */
    public double[] gradient(double[] x) {
        double[] r = distances(x, points.length), gradient = new double[x.length];
        for (int p = 0; p < points.length; p++) {
            double slope = weights[p] * kernel(r[p]) / squaredLength;
            for (int c = 0; c < x.length; c++) gradient[c] += slope * (points[p][c] - x[c]);
        }
        return gradient;
    }

    /** The sum of the variances of the gradient at x, (2). The law of cosines gives J J' without a sum over d. */
    public double uncertainty(double[] x) {
        int m = points.length;
        double[] r = distances(x, m), k = Arrays.stream(r).map(this::kernel).toArray();
        double explained = 0;
        for (int p = 0; p < m; p++) {
            double[] apart = distances[p];
            double row = inverse[p * m + p] * k[p] * r[p];
            for (int q = 0; q < p; q++) row += inverse[p * m + q] * k[q] * (r[p] + r[q] - apart[q]);
            explained += k[p] * row;
        }
        return (x.length - explained / squaredLength) / squaredLength;
    }

    /** This many of the candidates, beginning with the one at which the gradient is least certain. */
    public double[][] leastCertain(double[][] candidates, int count) {
        double[] uncertainties =
                Arrays.stream(candidates).mapToDouble(this::uncertainty).toArray();
        return IntStream.range(0, candidates.length)
                .boxed()
                .sorted(Comparator.comparingDouble(c -> -uncertainties[c]))
                .limit(count)
                .map(c -> candidates[c])
                .toArray(double[][]::new);
    }
}
