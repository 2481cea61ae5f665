package grapevine.privacy.leakage;

import java.util.Arrays;
import org.ejml.data.DMatrixRMaj;
import org.ejml.dense.row.CommonOps_DDRM;

/**
 * Estimates X from equations K X = Y whose rows are weighted means, and which are exact but for rounding.
 *
 * <pre>
 *   X = m + V diag(s / (s^2 + mu^2)) U^T (Y - m),     K = U diag(s) V^T          (1)
 *   u_i^2 = sum_k V_ik^2 mu^2 / (s_k^2 + mu^2)                                   (2)
 * </pre>
 *
 * <p>m is the mean of Y, and mu the size of rounding errors relative to the spread of Y. (1) is ridge regression, so what
 * rounding has erased does not spoil the rest. (2) is the share of the values' standard deviation that remains unknown
 * of row i. Givens rotations fold each equation into a triangle, so memory does not grow with their number.
 */
final class RidgeEstimate {
    private static final double ROUNDING = 3e-16, ALL_EQUAL = 1e-13;
    private final int n, d;
    private final double[][] triangle; // R and Q^T Y, side by side
    private final double[] sum, lowest, highest; // of each column of Y
    private long equations;

    /**
     * @param values X, shape (n, d)
     * @param uncertainty u in (2), from 0 to 1
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared or changed
    record Solution(double[][] values, double[] uncertainty) {}

    RidgeEstimate(int unknowns, int dimensions) {
        n = unknowns;
        d = dimensions;
        triangle = new double[n][n + d];
        sum = new double[d];
        lowest = new double[d];
        highest = new double[d];
    }

    /** @param errors the rounding error of this equation, as a multiple of that of one operation */
    void add(double[] weights, double[] value, double errors) {
        for (int c = 0; c < d; c++) {
            sum[c] += value[c];
            lowest[c] = equations == 0 ? value[c] : Math.min(lowest[c], value[c]);
            highest[c] = equations == 0 ? value[c] : Math.max(highest[c], value[c]);
        }
        equations++;
        double[] row = Arrays.copyOf(weights, n + d);
        System.arraycopy(value, 0, row, n, d);
        Arrays.setAll(row, k -> row[k] / errors);
        for (int k = 0; k < n; k++) if (row[k] != 0) rotate(triangle[k], row, k);
    }

    /** Makes {@code row[from]} zero. */
    private static void rotate(double[] kept, double[] row, int from) {
        double length = Math.hypot(kept[from], row[from]);
        if (length < Double.MIN_NORMAL) return; // too few digits for an angle
        double cos = kept[from] / length, sin = row[from] / length;
        for (int k = from; k < row.length; k++) {
            double before = kept[k];
            kept[k] = cos * before + sin * row[k];
            row[k] = cos * row[k] - sin * before;
        }
    }

    /** @param rank of K in exact arithmetic; further singular values are rounding errors */
    Solution solve(int rank) {
        double[] mean = Arrays.stream(sum).map(s -> s / Math.max(1, equations)).toArray();
        DMatrixRMaj R = new DMatrixRMaj(n, n), Y = new DMatrixRMaj(n, d);
        for (int i = 0; i < n; i++) {
            System.arraycopy(triangle[i], 0, R.data, i * n, n);
            double weight = Arrays.stream(triangle[i], 0, n).sum();
            for (int c = 0; c < d; c++) Y.set(i, c, triangle[i][n + c] - weight * mean[c]);
        }
        Svd svd = Svd.of(R);
        double mu = ROUNDING * sizeOverSpread();
        DMatrixRMaj along = CommonOps_DDRM.multTransA(svd.left(), Y, null);
        double[] variance = new double[n];
        for (int k = 0; k < n; k++) {
            double s = svd.values()[k], gain = k < rank ? s / (s * s + mu * mu) : 0;
            double unknown = k < rank ? mu * mu / (s * s + mu * mu) : 1;
            for (int c = 0; c < d; c++) along.set(k, c, gain * along.get(k, c));
            for (int i = 0; i < n; i++)
                variance[i] += unknown * Math.pow(svd.right().get(i, k), 2); // (2)
        }
        double[][] X = CommonOps_DDRM.mult(svd.right(), along, null).get2DData();
        for (double[] row : X) Arrays.setAll(row, c -> row[c] + mean[c]); // (1)
        return new Solution(X, Arrays.stream(variance).map(Math::sqrt).toArray());
    }

    /** Rounding is relative to the size of the numbers, and what matters of them is how they differ. */
    private double sizeOverSpread() {
        double most = 1;
        for (int c = 0; c < d; c++) {
            double size = Math.max(-lowest[c], highest[c]), spread = highest[c] - lowest[c];
            if (spread > ALL_EQUAL * size) most = Math.max(most, size / spread);
        }
        return most;
    }
}
