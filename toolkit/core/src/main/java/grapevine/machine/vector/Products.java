package grapevine.machine.vector;

import ai.djl.ndarray.NDManager;
import ai.djl.pytorch.engine.PtNDManager;
import com.sun.jna.Platform;
import grapevine.machine.RawMemory;
import grapevine.machine.engines.ProductCache;
import java.lang.ref.Reference;
import java.util.Optional;
import java.util.function.IntBinaryOperator;

/**
 * Products and transposes of matrices, by two {@link NativeRoutines} in PyTorch's library. On x86, oneDNN's brgemm
 * generates code for each shape and repacks nothing. Unlike PyTorch's BLAS, it uses AVX-512 on AMD's processors too,
 * and its results do not depend on where in memory the factors begin. On Linux for ARM, it calls OpenBLAS. A Mac
 * multiplies with {@link Accelerate}.
 */
public final class Products {
    /** Whether a product may be left to BLAS, which takes PyTorch's number of threads. */
    public static final boolean THREADED = Accelerate.USED || !(Platform.isLinux() && Platform.isIntel());

    private static final int PANEL = 1 << 16; // numbers of B that stay in the cache while all rows of A pass
    private static final int LEAST_ROWS = 32; // of such a panel

    private Products() {}

    /** Whether the routines can be called for this manager's arrays. */
    public static boolean availableFor(NDManager manager) {
        return missingFor(manager).isEmpty();
    }

    /** Why they cannot be called for this manager's arrays, as a sentence; empty if they can. */
    public static Optional<String> missingFor(NDManager manager) {
        if (!(manager instanceof PtNDManager)) return Optional.of("that needs the engine PyTorch");
        if (!RawMemory.usable(manager.getDevice()))
            return Optional.of(
                    manager.getDevice().isGpu() ? "that needs the CPU" : RawMemory.DEVICE_NEUTRAL + " is set");
        return FirstUse.MISSING;
    }

    /** The number of columns of B with which a product is fastest: four vectors. */
    public static int bestColumns() {
        return NativeRoutines.narrowVectors() ? 32 : 64;
    }

    /** C = A B; returns C. */
    public static Matrix multiply(Matrix A, Matrix B, Matrix C) {
        return product(A, B, false, C);
    }

    /** C = C + A B; returns C. */
    public static Matrix multiplyAdd(Matrix A, Matrix B, Matrix C) {
        return product(A, B, true, C);
    }

    private static Matrix product(Matrix A, Matrix B, boolean adds, Matrix C) {
        if (A.rows != C.rows || A.columns != B.rows || B.columns != C.columns)
            throw new IllegalStateException("Bug: the shapes of matrices do not fit");
        if (!Accelerate.USED) ProductCache.note(key(key(key(adds ? 1 : 0, A), B), C));
        int panel = Math.max(LEAST_ROWS, PANEL / B.columns);
        try {
            for (int k = 0; k < B.rows; k += panel)
                NativeRoutines.multiply(
                        C.rows,
                        C.columns,
                        Math.min(panel, B.rows - k),
                        A.leadingDimension(),
                        B.leadingDimension(),
                        C.leadingDimension(),
                        adds || k > 0,
                        A.address() + (long) k * Float.BYTES,
                        B.address() + (long) k * B.stride * Float.BYTES,
                        C.address());
        } finally { // their memory is freed with them
            Reference.reachabilityFence(A);
            Reference.reachabilityFence(B);
            Reference.reachabilityFence(C);
        }
        return C;
    }

    private static long key(long key, Matrix factor) {
        return ProductCache.key(
                ProductCache.key(key, (long) factor.rows << Integer.SIZE | factor.columns), factor.stride);
    }

    /** Writes A' to T; returns T. */
    public static Matrix transpose(Matrix A, Matrix T) {
        if (A.rows != T.columns || A.columns != T.rows)
            throw new IllegalStateException("Bug: the shapes of matrices do not fit");
        if (A.stride + T.stride == 1) { // one row or column, without gaps
            A.reshape(1).copyTo(T.reshape(1));
            return T;
        }
        if (!NativeRoutines.TRANSPOSES) return A.transposeTo(T);
        try {
            NativeRoutines.Transpose.transpose(
                    A.rows, A.columns, A.address(), A.leadingDimension(), T.address(), T.leadingDimension());
        } finally {
            Reference.reachabilityFence(A);
            Reference.reachabilityFence(T);
        }
        return T;
    }

    /** A', in this arena, without gaps. */
    public static Matrix transpose(Matrix A, Arena arena) {
        return transpose(A, arena.matrix(A.columns, A.rows));
    }

    /** Binds the routines, and tries them on whole numbers, whose products are exact. */
    private static final class FirstUse {
        private static final int ROWS = 3, INNER = 9, COLUMNS = 17;

        static final Optional<String> MISSING = NativeRoutines.bind()
                .or(() -> work()
                        ? Optional.empty()
                        : Optional.of("a routine of " + (Accelerate.USED ? "Accelerate" : "PyTorch")
                                + " gives wrong numbers here"));

        /** With A_ik = i + k and B_kj = j - k, it computes (2 A B)'. */
        private static boolean work() {
            Matrix A = withGaps(ROWS, INNER, (i, k) -> i + k), B = withGaps(INNER, COLUMNS, (k, j) -> j - k);
            Matrix C = multiplyAdd(A, B, multiply(A, B, withGaps(ROWS, COLUMNS, (i, j) -> 1)));
            float[] found =
                    transpose(C, Matrix.allocate(C.size()).reshape(COLUMNS)).toArray();
            for (int j = 0; j < COLUMNS; j++)
                for (int i = 0; i < ROWS; i++) {
                    int sum = 0;
                    for (int k = 0; k < INNER; k++) sum += 2 * (i + k) * (j - k);
                    if (found[j * ROWS + i] != sum) return false;
                }
            return true;
        }

        private static Matrix withGaps(int rows, int columns, IntBinaryOperator entry) {
            float[] numbers = new float[rows * (columns + 1)];
            for (int k = 0; k < numbers.length; k++)
                numbers[k] = entry.applyAsInt(k / (columns + 1), k % (columns + 1));
            return Matrix.allocate(numbers.length).set(numbers).reshape(rows).columnRange(0, columns);
        }
    }
}
