package grapevine.machine.rows;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.index.NDIndex;
import ai.djl.ndarray.types.Shape;
import ai.djl.pytorch.engine.PtNDArray;
import ai.djl.pytorch.jni.JniUtils;
import grapevine.machine.RawMemory;
import grapevine.machine.Windows;
import grapevine.machine.Workers;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;

/** Copies a few of many rows in PyTorch's memory, where an operator for each row would cost more than its copy. */
public final class RowCopies {

    private static final int SHARED = 1 << 21; // bytes, from which all threads copy

    private RowCopies() {}

    /** Whether the rows of this array can be copied here. It takes no time if they follow each other in memory. */
    public static boolean possible(NDArray A) {
        return A instanceof PtNDArray && RawMemory.usable(A) && A.size() > 0 && Windows.contiguous(A);
    }

    /** A new array of some rows. */
    public static NDArray read(NDArray all, int[] rows, NDManager owner) {
        NDArray some = owner.create(new Shape(rows.length).addAll(all.getShape().slice(1)), all.getDataType());
        ByteBuffer from = all.toByteBuffer(true), to = some.toByteBuffer(true);
        int width = to.limit() / rows.length;
        IntConsumer copy = r -> to.put(r * width, from, rows[r] * width, width);
        if (to.limit() >= SHARED) Workers.eachShort(rows.length, copy);
        else for (int r = 0; r < rows.length; r++) copy.accept(r);
        return some;
    }

    /** The same on any engine and device. The engine's own indexing copies number by number. */
    public static NDArray gathered(NDArray all, int[] rows, NDManager owner) {
        boolean small = rows.length * (all.size() / all.size(0)) <= Integer.MAX_VALUE / Float.BYTES;
        if (small && FloatRows.fits(all) && possible(all)) return read(all, rows, owner);
        NDArray some = all.get(new NDIndex("{}", owner.create(rows)));
        some.attach(owner);
        return some;
    }

    /** Writes row r of {@code some} to its place among all, if that place is wanted. Both have the same type. */
    public static void write(NDArray all, NDArray some, int[] places, IntPredicate wanted) {
        ByteBuffer from = some.toByteBuffer(true), to = all.toByteBuffer(true);
        int width = from.limit() / places.length;
        for (int r = 0; r < places.length; r++)
            if (wanted.test(places[r])) to.put(places[r] * width, from, r * width, width);
    }

    /** A new array with a row for each of these arrays, which have one size and type; on any engine and device. */
    public static NDArray joined(List<NDArray> rows, NDManager owner) {
        NDArray first = rows.get(0);
        long bytes = first.size() * first.getDataType().getNumOfBytes() * rows.size();
        if (!(first instanceof PtNDArray) || !RawMemory.usable(first) || bytes < SHARED || bytes > Integer.MAX_VALUE) {
            NDArray all = NDArrays.concat(new NDList(
                    rows.stream().map(row -> row.reshape(1, row.size())).toList()));
            all.attach(owner);
            return all;
        }
        NDArray all = owner.create(new Shape(rows.size(), first.size()), first.getDataType());
        ByteBuffer to = all.toByteBuffer(true);
        List<ByteBuffer> from = rows.stream().map(row -> row.toByteBuffer(true)).toList();
        int width = to.limit() / rows.size();
        Workers.eachShort(rows.size(), r -> to.put(r * width, from.get(r), 0, width));
        return all;
    }

    /** A row, shape (1, ...), which must not be changed. On PyTorch it takes one call, where an index takes four. */
    public static NDArray view(NDArray all, int row, NDManager owner) {
        NDArray view = all.getClass() == PtNDArray.class
                ? JniUtils.slice((PtNDArray) all, 0, row, row + 1L, 1)
                : all.get(new NDIndex().addSliceDim(row, row + 1L));
        view.attach(owner);
        return view;
    }
}
