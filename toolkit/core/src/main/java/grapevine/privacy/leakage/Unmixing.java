package grapevine.privacy.leakage;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CancellationException;
import org.ejml.data.DMatrixRMaj;
import org.ejml.dense.row.CommonOps_DDRM;
import org.ejml.dense.row.factory.DecompositionFactory_DDRM;

/**
 * Separates linear mixtures of images by independent component analysis, for images that are not negative and have a dark
 * background.
 *
 * <pre>
 *   minimise over B:   sum over the rows s of B V of mean_pixels rho(s)  -  log |det B|       (1)
 *   rho(s) = log(1 + s^2 / e^2) + k (sqrt(s^2 + e^2) - s) / 2 + s^2 / 2                       (2)
 * </pre>
 *
 * <p>The rows of V are the mixtures. The terms of (2) reward pixels that are 0, penalise negative ones, and fix the scale.
 * The determinant keeps the rows apart. Stages lower e and raise k, each with preconditioned steps B &lt;- (I + D) B.
 */
final class Unmixing {
    private static final int STEPS = 100, HALVINGS = 12;
    private static final double MOMENTUM = 0.8, FIRST_STEP = 0.1, GROWTH = 1.3, LARGE = 1e100;
    private static final List<Stage> STAGES = List.of(
            new Stage(0.3, 5, false), new Stage(0.1, 20, true), new Stage(0.03, 50, false), new Stage(0.01, 100, true));

    /** @param kept whether its images are among the results: an early stage suits noisy mixtures */
    private record Stage(double e, double k, boolean kept) {}

    private final int images, pixels;
    private DMatrixRMaj S; // B V

    private Unmixing(double[][] orthonormal) {
        S = new DMatrixRMaj(orthonormal);
        images = S.numRows;
        pixels = S.numCols;
        double[] factors = Arrays.stream(orthonormal)
                .mapToDouble(row ->
                        Math.copySign(Math.sqrt(pixels), Arrays.stream(row).sum()))
                .toArray();
        CommonOps_DDRM.multRows(factors, S);
    }

    /** Combinations of these orthonormal rows that look like single images. */
    static List<double[]> of(double[][] orthonormal) {
        Unmixing unmixing = new Unmixing(orthonormal);
        List<double[]> found = new ArrayList<>();
        for (Stage stage : STAGES) {
            unmixing.descend(stage);
            if (stage.kept()) found.addAll(List.of(unmixing.S.get2DData()));
        }
        return found;
    }

    private void descend(Stage stage) {
        DMatrixRMaj D = new DMatrixRMaj(images, images);
        double step = FIRST_STEP, penalty = penalty(S, stage);
        for (int t = 0; t < STEPS; t++) {
            if (Thread.currentThread().isInterrupted()) throw new CancellationException();
            DMatrixRMaj downhill = downhill(stage);
            CommonOps_DDRM.add(MOMENTUM, D, downhill, D);
            for (int halvings = 0; ; halvings++) {
                if (halvings == HALVINGS) return;
                DMatrixRMaj T = CommonOps_DDRM.identity(images);
                CommonOps_DDRM.addEquals(T, step, D);
                DMatrixRMaj next = CommonOps_DDRM.mult(T, S, null);
                double after = penalty(next, stage);
                if (after - logDeterminant(T) < penalty) { // (1)
                    S = next;
                    penalty = after;
                    break;
                }
                step /= 2;
                D.setTo(downhill);
            }
            step = Math.min(1, GROWTH * step);
        }
    }

    /** The relative gradient of (1), divided by a bound on the diagonal of its Hessian, and negated. */
    private DMatrixRMaj downhill(Stage stage) {
        DMatrixRMaj slope = S.createLike(), curvature = S.createLike(), squares = S.createLike();
        double e2 = stage.e() * stage.e(), half = stage.k() / 2;
        for (int at = 0; at < images * pixels; at++) {
            double s = S.data[at], inverse = 1 / Math.sqrt(s * s + e2), inverse2 = inverse * inverse;
            slope.data[at] = 2 * s * inverse2 + half * (s * inverse - 1) + s;
            curvature.data[at] = 2 * inverse2 + half * e2 * inverse2 * inverse + 1;
            squares.data[at] = s * s;
        }
        DMatrixRMaj G = meanProducts(slope, S), H = meanProducts(curvature, squares);
        for (int i = 0; i < images; i++)
            for (int j = 0; j < images; j++) G.set(i, j, ((i == j ? 1 : 0) - G.get(i, j)) / (H.get(i, j) + 1));
        return G;
    }

    /** A B^T / pixels. */
    private DMatrixRMaj meanProducts(DMatrixRMaj A, DMatrixRMaj B) {
        return CommonOps_DDRM.multTransB(1.0 / pixels, A, B, null);
    }

    /** The first term of (1). The logarithm is taken of many factors at once, since it is the costly part. */
    private double penalty(DMatrixRMaj rows, Stage stage) {
        double e2 = stage.e() * stage.e(), sum = 0, product = 1;
        for (int at = 0; at < images * pixels; at++) {
            double s = rows.data[at], smooth = s * s + e2;
            sum += (stage.k() * (Math.sqrt(smooth) - s) + s * s) / 2; // (2)
            product *= smooth / e2;
            if (product > LARGE) {
                sum += Math.log(product);
                product = 1;
            }
        }
        return (sum + Math.log(product)) / pixels;
    }

    /** log |det T|; overwrites T. */
    private double logDeterminant(DMatrixRMaj T) {
        var lu = DecompositionFactory_DDRM.lu(images, images);
        if (!lu.decompose(T)) return Double.NEGATIVE_INFINITY;
        DMatrixRMaj U = lu.getUpper(null);
        double sum = 0;
        for (int k = 0; k < images; k++) sum += Math.log(Math.abs(U.get(k, k)));
        return sum;
    }
}
