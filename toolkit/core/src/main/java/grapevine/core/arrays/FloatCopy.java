package grapevine.core.arrays;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.types.DataType;
import grapevine.machine.fusion.Fusion;
import java.nio.Buffer;
import java.nio.FloatBuffer;

/** A copy of an array of shape (n, d) that Java changes in single precision; in the engine's memory if possible. */
public final class FloatCopy {
    private final NDArray original;
    private final Buffer[] rows;
    private final NDArray inEngine; // null: the numbers are on the heap
    private final float[] onHeap;

    public FloatCopy(NDArray array) {
        original = Fusion.read(array);
        int d = (int) original.size(1);
        NDArray room = original.getDataType() == DataType.FLOAT32
                ? original.getManager().create(original.getShape(), DataType.FLOAT32)
                : null;
        Buffer[] to = room == null ? null : RowBuffers.windows(room);
        if (to != null) {
            Buffer[] from = RowBuffers.windows(original);
            ClientJobs.each(original, to.length, i -> ((FloatBuffer) to[i]).put(0, (FloatBuffer) from[i], 0, d));
            rows = to;
            inEngine = room;
            onHeap = null;
        } else {
            if (room != null) room.close();
            inEngine = null;
            onHeap = original.toType(DataType.FLOAT32, false).toFloatArray();
            rows = new Buffer[(int) original.size(0)];
            for (int i = 0; i < rows.length; i++)
                rows[i] = FloatBuffer.wrap(onHeap).slice(i * d, d);
        }
    }

    /** The numbers of a row themselves. */
    public FloatBuffer row(int i) {
        return (FloatBuffer) rows[i];
    }

    /** The changed array, with the manager and data type of the original. The rows must not be changed afterwards. */
    public NDArray array() {
        if (inEngine != null) return inEngine;
        return original.getManager().create(onHeap, original.getShape()).toType(original.getDataType(), false);
    }
}
