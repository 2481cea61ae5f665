package grapevine.machine.rows;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import grapevine.machine.Workers;
import java.nio.FloatBuffer;
import java.util.List;

/** The weighted sum of separate arrays, without joining them first. */
public final class WeightedRows {
    private static final int STRIP = 4096; // columns that a thread adds up at a time

    private WeightedRows() {}

    /** sum_k weights[k] rows[k], shape (1, p), for arrays of p numbers of one type. */
    public static NDArray sum(List<NDArray> rows, double[] weights, NDManager owner) {
        NDArray first = rows.get(0);
        if (first.size() < STRIP || first.getDataType() != DataType.FLOAT32 || !RowCopies.possible(first))
            return owner.create(weights)
                    .toType(first.getDataType(), false)
                    .reshape(1, -1)
                    .matMul(RowCopies.joined(rows, owner));
        NDArray all = owner.create(new Shape(1, first.size()));
        FloatBuffer to = all.toByteBuffer(true).asFloatBuffer();
        List<FloatBuffer> from =
                rows.stream().map(row -> row.toByteBuffer(true).asFloatBuffer()).toList();
        Workers.eachShort((to.limit() + STRIP - 1) / STRIP, strip -> {
            float[] sum = new float[Math.min(STRIP, to.limit() - strip * STRIP)], term = new float[sum.length];
            for (int k = 0; k < weights.length; k++) {
                from.get(k).get(strip * STRIP, term);
                add((float) weights[k], term, sum);
            }
            to.put(strip * STRIP, sum);
        });
        return all;
    }

    private static void add(float weight, float[] term, float[] sum) {
        for (int x = 0; x < sum.length; x++) sum[x] += weight * term[x];
    }
}
