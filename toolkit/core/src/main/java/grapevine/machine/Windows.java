package grapevine.machine;

import ai.djl.mxnet.engine.MxNDArray;
import ai.djl.mxnet.jna.JnaUtils;
import ai.djl.mxnet.jna.LibUtils;
import ai.djl.mxnet.jna.MxnetLibrary;
import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.index.NDIndex;
import ai.djl.ndarray.types.DataType;
import ai.djl.pytorch.engine.PtNDArray;
import com.sun.jna.Native;
import com.sun.jna.Pointer;
import com.sun.jna.ptr.PointerByReference;
import grapevine.machine.engines.RowBuffers;
import java.nio.Buffer;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Direct access to the numbers of an array in its engine's memory, without a copy. Valid only while the array is open.
 */
public final class Windows {

    private Windows() {}

    /**
     * One buffer per row.
     *
     * @param array shape (n, d), of FLOAT32 or FLOAT64
     * @return FloatBuffers or DoubleBuffers of d numbers each; null if the numbers cannot be accessed, as on a GPU
     */
    public static Buffer[] rows(NDArray array) {
        if (!RawMemory.usable(array) || array instanceof OnHeap heap && heap.window() == null) return null;
        long width = array.getShape().get(1) * array.getDataType().getNumOfBytes();
        if (width > Integer.MAX_VALUE) return null;
        int d = (int) array.getShape().get(1);
        IntFunction<Buffer> row;
        if (array instanceof OnHeap heap) row = i -> heap.window().slice(i * d, d);
        else if (array instanceof PtNDArray) row = onPyTorch(array, (int) width);
        else if (array instanceof MxNDArray mx) row = onMxnet(mx, width);
        else return null;
        Buffer[] rows = new Buffer[(int) array.getShape().get(0)];
        for (int i = 0; i < rows.length; i++) rows[i] = row.apply(i);
        return rows;
    }

    /**
     * The same for writing: waits until nothing reads the numbers any more. Null as well if PyTorch would give a copy,
     * as it does for arrays that are not contiguous.
     */
    static Buffer[] writable(NDArray array) {
        if (!RawMemory.usable(array)) return null;
        if (array instanceof PtNDArray && !contiguous(array)) return null;
        if (array instanceof MxNDArray mx) mx.waitToWrite();
        return rows(array);
    }

    /** Whether {@link #rows} of this PyTorch array are its own memory, and not that of a copy. */
    public static boolean contiguous(NDArray array) {
        return !large(array) && address(array) == address(array);
    }

    /** Whether all rows of an array of shape (n, d) are equal. Takes no time if they differ early or share their memory. */
    public static boolean equalRows(NDArray array) {
        Optional<Boolean> known = array instanceof RowBuffers rows ? rows.equalRows() : Optional.empty();
        if (known.isPresent()) return known.get();
        try (NDManager scope = array.getManager().newSubManager()) {
            NDArray first = array.get(scope, new NDIndex().addSliceDim(0, 1));
            boolean views = array instanceof PtNDArray && RawMemory.usable(array) && !large(first);
            for (long i = 1; i < array.getShape().get(0); i++) {
                NDArray row = array.get(scope, new NDIndex().addSliceDim(i, i + 1));
                if (views && address(row) == address(first)) return true;
                if (!(views ? row.toByteBuffer(true).equals(first.toByteBuffer(true)) : row.contentEquals(first)))
                    return false;
            }
            return true;
        }
    }

    private static long address(NDArray array) {
        return Pointer.nativeValue(Native.getDirectBufferPointer(array.toByteBuffer(true)));
    }

    private static boolean large(NDArray array) {
        return array.size() * array.getDataType().getNumOfBytes() > Integer.MAX_VALUE;
    }

    /**
     * Buffers over all numbers in order.
     *
     * @return FloatBuffers or DoubleBuffers; null if the numbers cannot be accessed or have another type
     */
    static Buffer[] all(NDArray array) {
        DataType type = array.getDataType();
        if (type != DataType.FLOAT32 && type != DataType.FLOAT64 || array.size() == 0) return null;
        long bytes = array.size() * type.getNumOfBytes();
        if (bytes > Integer.MAX_VALUE) return array.getShape().dimension() == 2 ? rows(array) : null;
        if (!RawMemory.usable(array)) return null;
        if (array instanceof OnHeap heap) return heap.window() == null ? null : new Buffer[] {heap.window()};
        if (array instanceof PtNDArray) return new Buffer[] {numbers(array.toByteBuffer(true), type)};
        return array instanceof MxNDArray mx ? new Buffer[] {onMxnet(mx, bytes).apply(0)} : null;
    }

    /** Whether the engine's matrix product comes close to the processor's peak speed. */
    static boolean multipliesFast(NDArray array) {
        return array instanceof PtNDArray;
    }

    /** A buffer holds at most 2 GB; in larger arrays each row is a view. */
    private static IntFunction<Buffer> onPyTorch(NDArray array, int width) {
        DataType type = array.getDataType();
        if (large(array))
            return i -> {
                try (NDArray row = array.get(new NDIndex().addIndices(i))) { // open, it would keep all the memory
                    return numbers(row.toByteBuffer(true), type);
                }
            };
        ByteBuffer whole = array.toByteBuffer(true);
        return i -> numbers(whole.slice(i * width, width).order(whole.order()), type);
    }

    /** Waits until MXNet has computed the array. */
    private static IntFunction<Buffer> onMxnet(MxNDArray array, long width) {
        array.waitToRead();
        PointerByReference data = new PointerByReference();
        JnaUtils.checkCall(Mxnet.LIBRARY.MXNDArrayGetData(array.getHandle(), data));
        Pointer start = data.getValue();
        return i -> numbers(start.getByteBuffer(i * width, width), array.getDataType());
    }

    private static Buffer numbers(ByteBuffer bytes, DataType type) {
        return type == DataType.FLOAT32 ? bytes.asFloatBuffer() : bytes.asDoubleBuffer();
    }

    /** Loaded when first needed, because not every machine has MXNet. */
    private static final class Mxnet {
        static final MxnetLibrary LIBRARY = EngineFetcher.withLibrary("MXNet", LibUtils::loadLibrary);
    }
}
