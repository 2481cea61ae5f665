package grapevine.consensus;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import grapevine.base.Records;
import grapevine.base.stored.Added;
import grapevine.core.Consensus;
import grapevine.core.Promise;
import grapevine.core.traits.IgnoresRowOrder;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Set;
import java.util.stream.IntStream;
import org.ejml.data.DMatrixRMaj;
import org.ejml.dense.row.CommonOps_DDRM;
import org.ejml.dense.row.factory.DecompositionFactory_DDRM;
import org.ejml.interfaces.decomposition.EigenDecomposition_F64;

/**
 * Projects gradients onto the few directions that most of them share, then averages them. Use it with algorithms that
 * exchange gradients, such as {@link grapevine.algorithms.ParallelSgd}.
 *
 * <pre>
 *   g_j  &lt;- g_j / ||g_j||                                                          (1)
 *   Y     = the m leading left singular vectors of [w_1 g_1 ... w_r g_r]           (2)
 *   w_j   = (1 - ||Y' g_j||^2 + 1e-7)^(-1/4),   from w_j = 1, repeated             (3)
 *   g_bar = s / r  sum_j Y Y' g_j,              s the median ||g_j|| before (1)    (4)
 *   w_jk  = |1 - ||Y' (g_j - g_k)||^2|^(-1/4) lambda / (r (r - 1))                 (5)
 * </pre>
 *
 * <p>(3) turns the least-squares fit of (2) into a median of subspaces: gradients that fit badly get less weight. Only
 * directions matter, so a long message does no harm. The clients' gradients must differ more by noise than by their
 * data. It takes r^2 d operations per client, and ignores the mixing weights.
 *
 * <p>With a {@linkplain #regularisation(double) regulariser}, (2) gets a further column w_jk (g_j - g_k) for each j != k,
 * so that the subspace also has to explain the differences between gradients. Like (3), (5) adds 1e-7 before the root,
 * and starts as if Y explained nothing.
 *
 * <pre>{@code new FlagAggregator(8).regularisation(16)}</pre>
 *
 * <p>Almasi, Mishra, Vamanan, Ravi, <a href="https://arxiv.org/abs/2302.05865">Flag Aggregator: Scalable Distributed
 * Training under Failures and Augmented Losses using Convex Optimization</a>, ICLR 2024. Differs: (4) has the length of
 * a typical gradient, so that learning rates mean the same as with a plain mean; the paper divides the sum of unit
 * vectors by m. (5) is that of the authors' code, whose main script sets lambda = 0; they try
 * 1 to 64. Their code starts (3) from a random subspace and takes one iteration; its first version took up to 4.
 *
 * @param dimension m in (2), >= 1: about half the number of rows; with all of them, nothing is projected away
 * @param iterations number of iterations of (2) and (3), >= 1
 * @param regularisation lambda in (5), in [0, 10000]
 */
public record FlagAggregator(int dimension, int iterations, @Added("0.0") double regularisation)
        implements Consensus, IgnoresRowOrder {
    private static final double ROUNDING = 1e-9; // smaller eigenvalues are rounding errors
    private static final int STRONGEST =
            10_000; // beyond it, rounding could lose the gradients beside their differences

    public FlagAggregator {
        if (dimension < 1 || iterations < 1)
            throw new IllegalArgumentException("FlagAggregator(dimension, iterations) needs dimension >= 1 and"
                    + " iterations >= 1, got " + dimension + " and " + iterations);
        Records.require(
                regularisation >= 0 && regularisation <= STRONGEST,
                "regularisation(lambda) needs 0 <= lambda <= " + STRONGEST + ", got " + regularisation);
    }

    /** Uses no regulariser. */
    public FlagAggregator(int dimension, int iterations) {
        this(dimension, iterations, 0);
    }

    /** Uses 5 iterations. */
    public FlagAggregator(int dimension) {
        this(dimension, 5);
    }

    /** Uses 2 directions. */
    public FlagAggregator() {
        this(2);
    }

    /** A copy with this weight of the pairwise regulariser. */
    public FlagAggregator regularisation(double lambda) {
        return new FlagAggregator(dimension, iterations, lambda);
    }

    /** The projection may take the result out of the range of the rows. */
    @Override
    public Set<Promise> promises() {
        return Set.of(Promise.MERGES_MODELS, Promise.CONSENSUS_STAYS, Promise.OWN_LIKE_OTHERS);
    }

    @Override
    public int toleratedAttackers(int rows) {
        return (rows - 1) / 2;
    }

    @Override
    public boolean usesWeights() {
        return false;
    }

    @Override
    public NDList merge(NDList parts, NDArray weights) {
        int clients = (int) weights.getShape().get(0),
                rows = (int) weights.getShape().get(1);
        double[] products = Near.products(parts).toType(DataType.FLOAT64, false).toDoubleArray();
        double[] shares = new double[clients * rows];
        for (int i = 0; i < clients; i++) {
            double[] own = shares(Arrays.copyOfRange(products, i * rows * rows, (i + 1) * rows * rows), rows);
            System.arraycopy(own, 0, shares, i * rows, rows);
        }
        NDArray c =
                weights.getManager().create(shares, new Shape(clients, rows, 1)).toType(weights.getDataType(), false);
        return new NDList(parts.stream()
                .map(part -> Near.weightedSum(part, c.abs().gt(0), c))
                .toList());
    }

    /** The c_j in g_bar = sum_j c_j g_j, from the inner products of the r rows. */
    private double[] shares(double[] products, int r) {
        double[] length = new double[r];
        for (int j = 0; j < r; j++) {
            double norm = Math.sqrt(products[j * r + j]);
            length[j] = norm > 0 && norm < Float.MAX_VALUE ? norm : 0; // NaN and infinity have no direction
        }
        DMatrixRMaj K = new DMatrixRMaj(r, r);
        for (int i = 0; i < r; i++)
            for (int j = 0; j < r; j++)
                if (length[i] > 0 && length[j] > 0) K.set(i, j, products[i * r + j] / length[i] / length[j]); // (1)
        DMatrixRMaj AK = new DMatrixRMaj(r, r); // Y Y' g_j = sum_i (A K)_ij g_i
        DMatrixRMaj captured = new DMatrixRMaj(r, r); // g_i' Y Y' g_j
        for (int k = 0; k < iterations; k++) {
            CommonOps_DDRM.mult(projection(K, columns(captured, length)), K, AK);
            CommonOps_DDRM.mult(K, AK, captured);
        }
        double[] lengths =
                Arrays.stream(length).filter(norm -> norm > 0).sorted().toArray();
        double median = lengths.length == 0 ? 0 : (lengths[(lengths.length - 1) / 2] + lengths[lengths.length / 2]) / 2;
        double[] shares = new double[r];
        for (int i = 0; i < r; i++)
            if (length[i] > 0) {
                for (int j = 0; j < r; j++) shares[i] += AK.get(i, j);
                shares[i] *= median / lengths.length / length[i]; // (4)
            }
        return shares;
    }

    /** r combinations G L of the gradients that have the same left singular vectors as all columns of (2); returns L. */
    private DMatrixRMaj columns(DMatrixRMaj captured, double[] length) {
        int r = length.length;
        long directed = Arrays.stream(length).filter(norm -> norm > 0).count();
        DMatrixRMaj B = new DMatrixRMaj(r, r); // the columns' outer products add up to G B G'
        for (int j = 0; j < r; j++) {
            double w = weight(Math.max(0, 1 - captured.get(j, j))); // (3)
            B.add(j, j, w * w);
            for (int k = 0; k < j; k++) {
                if (length[j] == 0 || length[k] == 0) continue;
                double explained = captured.get(j, j) + captured.get(k, k) - 2 * captured.get(j, k);
                double pair = weight(Math.abs(1 - explained)) * regularisation / (directed * (directed - 1.0)); // (5)
                double bothOrders = 2 * pair * pair;
                B.add(j, j, bothOrders);
                B.add(k, k, bothOrders);
                B.add(j, k, -bothOrders);
                B.add(k, j, -bothOrders);
            }
        }
        var cholesky = DecompositionFactory_DDRM.chol(r, true);
        if (!cholesky.decompose(B))
            throw new IllegalStateException("Bug: the weights of " + this + " are not positive");
        return cholesky.getT(null);
    }

    private static double weight(double unexplained) {
        return Math.pow(unexplained + 1e-7, -0.25);
    }

    /** (2) through the eigenvectors v of L' K L, with eigenvalues e: Y Y' = G A G' for A = sum L v (L v)' / e. */
    private DMatrixRMaj projection(DMatrixRMaj K, DMatrixRMaj L) {
        int r = K.numRows;
        EigenDecomposition_F64<DMatrixRMaj> eigen = DecompositionFactory_DDRM.eig(r, true, true);
        eigen.decompose(CommonOps_DDRM.mult(CommonOps_DDRM.multTransA(L, K, null), L, null));
        DMatrixRMaj A = new DMatrixRMaj(r, r);
        IntStream.range(0, r)
                .boxed()
                .filter(k -> eigen.getEigenvalue(k).getReal() > ROUNDING)
                .sorted(Comparator.comparingDouble(k -> -eigen.getEigenvalue(k).getReal()))
                .limit(dimension)
                .forEach(k -> {
                    DMatrixRMaj u = CommonOps_DDRM.mult(L, eigen.getEigenVector(k), null);
                    CommonOps_DDRM.multAddTransB(1 / eigen.getEigenvalue(k).getReal(), u, u, A);
                });
        return A;
    }
}
