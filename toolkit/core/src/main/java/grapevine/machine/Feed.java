package grapevine.machine;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.FloatBuffer;
import java.util.function.Consumer;

/**
 * Passes numbers to an engine through memory that each thread reuses. Fresh native memory for every mini-batch would
 * stay allocated until the next garbage collection, which does not see how large it is.
 */
public final class Feed {
    private static final ThreadLocal<ByteBuffer> MEMORY = ThreadLocal.withInitial(() -> ByteBuffer.allocateDirect(0));

    private static final int MOST = 1 << 24; // bytes that are kept; a whole test set is not

    static final int LINE = 64; // bytes

    private Feed() {}

    /** A FLOAT32 array filled by the caller through a buffer. Use the buffer only until this thread calls again. */
    public static NDArray floats(NDManager manager, Shape shape, Consumer<FloatBuffer> writer) {
        ByteBuffer memory = memory(Math.toIntExact(shape.size() * Float.BYTES));
        writer.accept(memory.asFloatBuffer());
        return manager.create(memory, shape, DataType.FLOAT32);
    }

    /**
     * Aligned to cache lines, as engines do it: the last bits of a matrix product depend on where in memory its factors
     * begin.
     */
    static ByteBuffer fresh(int bytes) {
        return ByteBuffer.allocateDirect(bytes + 2 * LINE)
                .alignedSlice(LINE)
                .limit(bytes)
                .slice();
    }

    private static ByteBuffer memory(int bytes) {
        if (bytes > MOST) return fresh(bytes).order(ByteOrder.nativeOrder());
        if (MEMORY.get().capacity() < bytes) MEMORY.set(fresh(bytes));
        return MEMORY.get().clear().limit(bytes).slice().order(ByteOrder.nativeOrder());
    }
}
