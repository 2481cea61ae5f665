package grapevine.machine.rows;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.types.DataType;
import ai.djl.pytorch.engine.PtNDArray;
import grapevine.machine.RawMemory;
import grapevine.machine.Workers;
import grapevine.machine.fusion.Fusion;
import grapevine.machine.vector.Arena;
import grapevine.machine.vector.Matrix;
import java.util.function.ObjIntConsumer;

/** Long rows of floats in PyTorch's memory, on which Java works itself. A row runs along the last axis. */
public final class FloatRows {

    private static final int LEAST_COLUMNS = 512; // shorter loops take longer to start than to run

    private FloatRows() {}

    /** Whether an array has such rows. */
    public static boolean fits(NDArray A) {
        return A instanceof PtNDArray
                && A.getDataType() == DataType.FLOAT32
                && A.getShape().dimension() >= 2
                && A.size() > 0
                && A.getShape().tail() >= LEAST_COLUMNS
                && A.getShape().tail() <= Integer.MAX_VALUE / Float.BYTES
                && RawMemory.usable(A)
                && !A.hasGradient();
    }

    /** The rows of an array that {@link #fits}, valid while it is open. Only those of a new one may be changed. */
    static Matrix[] of(NDArray array) {
        NDArray A = Fusion.read(array);
        return Matrix.rowsOf(
                A.getShape().dimension() == 2 ? A : A.reshape(-1, A.getShape().tail()));
    }

    /** Runs jobs on all processors. Each gets its number, and an arena whose matrices are freed after it. */
    static void each(int jobs, ObjIntConsumer<Arena> job) {
        Workers.eachShort(jobs, k -> {
            Arena arena = Arena.ofThread();
            int mark = arena.mark();
            try {
                job.accept(arena, k);
            } finally {
                arena.release(mark);
            }
        });
    }
}
