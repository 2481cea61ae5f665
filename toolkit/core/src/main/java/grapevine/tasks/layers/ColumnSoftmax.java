package grapevine.tasks.layers;

import grapevine.machine.vector.Arena;
import grapevine.machine.vector.Loop;
import grapevine.machine.vector.LoopBody.Value;
import grapevine.machine.vector.Matrix;

/**
 * The softmax of each column z of a matrix, exp(z - largest) / sum. An entry of minus infinity gets 0.
 *
 * @param largest of each column, shape (1, columns)
 * @param sums of exp(z - largest), in the same shape
 */
record ColumnSoftmax(Matrix largest, Matrix sums) {
    private static final int DEGREE = 9; // the error is then that of rounding, below 5e-7
    private static final Loop LARGEST =
            Loop.of(body -> body.load(0).max(body.load(1)).store(1));

    /** Replaces the operand 0 by exp(it - operand 1), and adds that to the operand 2. */
    private static final Loop POWERS = Loop.of(body -> {
        Value power = expOfMinus(body.load(1).sub(body.load(0)));
        power.store(0);
        body.load(2).add(power).store(2);
    });

    private static final Loop DIVIDE =
            Loop.of(body -> body.load(0).div(body.load(1)).store(0));

    /** Replaces each column by its softmax. */
    static ColumnSoftmax of(Matrix Z, Arena arena) {
        Matrix largest = Z.rowRange(0, 1).copyTo(arena.matrix(1, Z.columns()));
        Matrix sums = arena.matrix(1, Z.columns()).clear();
        LARGEST.run(Z, largest);
        POWERS.run(Z, largest, sums);
        DIVIDE.run(Z, sums);
        return new ColumnSoftmax(largest, sums);
    }

    /** exp(-x) = 1 / exp(x / 4)^4 for x >= 0, by Taylor's series, which is inexact only where the result is tiny. */
    private static Value expOfMinus(Value x) {
        Value series = x.affine(coefficient(DEGREE), coefficient(DEGREE - 1));
        for (int k = DEGREE - 2; k >= 0; k--) series = series.mul(x).affine(1, coefficient(k));
        Value square = series.mul(series);
        return square.mul(square).reciprocal();
    }

    private static float coefficient(int power) {
        return power == 0 ? 1 : coefficient(power - 1) / (4 * power);
    }
}
