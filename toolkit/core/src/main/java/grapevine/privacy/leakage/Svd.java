package grapevine.privacy.leakage;

import org.ejml.data.DMatrixRMaj;
import org.ejml.dense.row.SingularOps_DDRM;
import org.ejml.dense.row.factory.DecompositionFactory_DDRM;

/**
 * The compact singular value decomposition A = U diag(s) V^T.
 *
 * @param left U
 * @param values s, the largest first
 * @param right V
 */
@SuppressWarnings("ArrayRecordComponent") // never compared or changed
record Svd(DMatrixRMaj left, double[] values, DMatrixRMaj right) {

    /** Overwrites A. */
    static Svd of(DMatrixRMaj A) {
        var svd = DecompositionFactory_DDRM.svd(A.numRows, A.numCols, true, true, true);
        if (!svd.decompose(A)) throw new IllegalStateException("Bug: a singular value decomposition did not converge");
        DMatrixRMaj U = svd.getU(null, false), S = svd.getW(null), V = svd.getV(null, false);
        SingularOps_DDRM.descendingOrder(U, false, S, V, false);
        double[] values = new double[S.numRows];
        for (int k = 0; k < values.length; k++) values[k] = S.get(k, k);
        return new Svd(U, values, V);
    }
}
