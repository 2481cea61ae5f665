package grapevine.core.arrays;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.index.NDIndex;
import grapevine.machine.rows.FloatRows;
import java.util.function.UnaryOperator;

/** Applies the engine's operators to blocks of columns, so that the arrays between them stay in the cache. */
public final class ColumnBlocks {

    private static final int NUMBERS = 1 << 17; // of a block
    private static final int UNIT = 256; // columns; with whole vectors, the engine adds in the same order

    private ColumnBlocks() {}

    /** The result of a function that treats each column of A, shape (n, d), by itself; in A's manager. */
    public static NDArray map(NDArray A, UnaryOperator<NDArray> function) {
        long width = UNIT * Math.max(1, NUMBERS / UNIT / A.size(0)),
                d = A.getShape().tail();
        if (d < 2 * width || !FloatRows.fits(A)) return function.apply(A);
        NDArray[] blocks = new NDArray[(int) (d / width)];
        ClientJobs.each(A, blocks.length, k -> {
            try (NDManager scratch = A.getManager().newSubManager()) {
                long end = k == blocks.length - 1 ? d : (k + 1) * width;
                blocks[k] =
                        function.apply(A.get(scratch, new NDIndex().addAllDim().addSliceDim(k * width, end)));
                blocks[k].attach(A.getManager());
            }
        });
        return NDArrays.concat(new NDList(blocks), 1);
    }
}
