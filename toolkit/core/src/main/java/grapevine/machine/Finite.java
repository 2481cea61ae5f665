package grapevine.machine;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.types.DataType;
import java.nio.Buffer;
import java.nio.DoubleBuffer;
import java.nio.FloatBuffer;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Looks for NaN and infinity. Zero times a number is zero if the number is finite and NaN otherwise, so one
 * multiplication and addition per number finds them without a branch.
 */
public final class Finite {
    private static final int PIECE = 2048; // numbers near the processor at a time
    private static final int JOB = 1 << 18; // fewer are not worth a thread
    private static final int LARGE = 1 << 22; // numbers that do not stay in the cache

    private Finite() {}

    /** Whether all numbers of A are finite. */
    public static boolean all(NDArray A) {
        Buffer[] windows = Windows.all(A);
        if (windows == null) return zero(A.mul(0).sum());
        boolean large = A.size() >= LARGE && windows.length == 1 && Blas.availableFor(A);
        if (large && windows[0] instanceof FloatBuffer floats && finiteSquares(floats)) return true;
        return all(windows);
    }

    /** A faster check, without copies. If it fails, the numbers may still be finite: their squares can overflow. */
    private static boolean finiteSquares(FloatBuffer numbers) {
        int size = numbers.remaining();
        AtomicBoolean finite = new AtomicBoolean(true);
        Parallel.each("PyTorch", (size + JOB - 1) / JOB, job -> {
            int count = Math.min(JOB, size - job * JOB);
            FloatBuffer piece = numbers.slice(job * JOB, count);
            if (!Float.isFinite(Blas.ofThread().sumOfSquares(piece))) finite.set(false);
        });
        return finite.get();
    }

    private static boolean zero(NDArray sum) {
        try (sum) {
            return sum.toType(DataType.FLOAT64, true).getDouble() == 0;
        }
    }

    private static boolean all(Buffer... windows) {
        int size = windows[0].remaining(), each = (size + JOB - 1) / JOB;
        AtomicBoolean all = new AtomicBoolean(true);
        if (windows.length * each == 1) return all(windows[0], 0, size);
        Workers.each(windows.length * each, Workers.number(), job -> {
            int from = job % each * JOB;
            if (!all(windows[job / each], from, Math.min(size, from + JOB))) all.set(false);
        });
        return all.get();
    }

    private static boolean all(Buffer window, int from, int to) {
        int width = Math.min(PIECE, to - from);
        return window instanceof FloatBuffer floats
                ? all(floats, from, to, new float[width], new float[width])
                : all((DoubleBuffer) window, from, to, new double[width], new double[width]);
    }

    private static boolean all(FloatBuffer window, int from, int to, float[] piece, float[] zeros) {
        for (int at = from; at < to; at += piece.length) {
            int count = Math.min(piece.length, to - at);
            window.get(at, piece, 0, count);
            add(piece, zeros, count);
        }
        return zero(zeros);
    }

    private static boolean all(DoubleBuffer window, int from, int to, double[] piece, double[] zeros) {
        for (int at = from; at < to; at += piece.length) {
            int count = Math.min(piece.length, to - at);
            window.get(at, piece, 0, count);
            add(piece, zeros, count);
        }
        return zero(zeros);
    }

    private static void add(float[] numbers, float[] zeros, int count) {
        for (int k = 0; k < count; k++) zeros[k] += 0 * numbers[k];
    }

    private static void add(double[] numbers, double[] zeros, int count) {
        for (int k = 0; k < count; k++) zeros[k] += 0 * numbers[k];
    }

    private static boolean zero(float... zeros) {
        for (float zero : zeros) if (zero != 0) return false;
        return true;
    }

    private static boolean zero(double... zeros) {
        for (double zero : zeros) if (zero != 0) return false;
        return true;
    }
}
