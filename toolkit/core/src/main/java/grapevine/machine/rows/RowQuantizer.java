package grapevine.machine.rows;

import ai.djl.ndarray.NDArray;
import grapevine.machine.vector.Arena;
import grapevine.machine.vector.Loop;
import grapevine.machine.vector.LoopBody.Value;
import grapevine.machine.vector.Matrix;
import grapevine.machine.vector.Operation;
import grapevine.machine.vector.Scalar;

/** Rounds each row to a grid between its extremes while it is in the cache, with the bits of the engine's operators. */
public final class RowQuantizer {

    private static final int LANES = 256; // partial extremes of a row
    private static final float NO_FRACTION = 1 << 23; // adding it rounds a smaller positive number, ties to even

    private static final Loop EXTREMES = Loop.of(body -> {
        Value a = body.load(0);
        body.load(1).min(a).store(1);
        body.load(2).max(a).store(2);
    });

    /** Its scalars are -min, the divisor, the spacing and min. */
    private static final Loop ROUND = Loop.of(body -> body.load(0)
            .affine(Scalar.ONE, Scalar.argument(0))
            .div(body.compute(Operation.FILL, Scalar.ONE, null, Scalar.argument(1), null))
            .affine(1, NO_FRACTION)
            .affine(1, -NO_FRACTION)
            .affine(Scalar.argument(2), Scalar.argument(3))
            .store(1));

    private RowQuantizer() {}

    /** A new array for one that {@link FloatRows#fits}; each grid has so many intervals. */
    public static NDArray rounded(NDArray A, int intervals) {
        NDArray rounded = A.getManager().create(A.getShape());
        Matrix[] from = FloatRows.of(A), to = FloatRows.of(rounded);
        FloatRows.each(from.length, (arena, i) -> round(from[i], to[i], intervals, arena));
        return rounded;
    }

    private static void round(Matrix row, Matrix to, int intervals, Arena arena) {
        Matrix end = row.columnRange(row.columns() - LANES, LANES);
        Matrix low = end.copyTo(arena.matrix(1, LANES)), high = end.copyTo(arena.matrix(1, LANES));
        EXTREMES.run(row.view(0, row.columns() / LANES, LANES), low, high);
        float min = Float.POSITIVE_INFINITY, max = Float.NEGATIVE_INFINITY;
        for (float a : low.toArray()) min = Math.min(min, a);
        for (float a : high.toArray()) max = Math.max(max, a);
        float h = (max - min) / intervals;
        ROUND.run(new float[][] {{-min}, {h == 0 ? 1 : h}, {h}, {min}}, 0, row, to);
    }
}
