package grapevine.machine.fusion;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import java.util.Arrays;
import java.util.function.UnaryOperator;

/**
 * The mean of the rows of {@link SparseRows}, and how far they are from it. The common row is read once, and the others in
 * blocks of a bounded size, which are combined as by Chan, Golub and LeVeque (1979).
 *
 * @param mean shape (1, d)
 * @param squares sum_i ||x_i - mean||^2; exactly 0 if all rows are equal
 */
public record RowMoments(NDArray mean, double squares) {
    private static final int BLOCK = 1 << 20; // numbers
    private static final int[] ROWS = {0};

    /**
     * The moments of some columns, in the array's manager.
     *
     * @param columns takes these from an array of any number of rows
     */
    public static RowMoments of(SparseRows array, UnaryOperator<NDArray> columns) {
        NDManager owner = ((NDArray) array).getManager();
        int[] written = array.writtenRows();
        int step = (int) Math.max(1, BLOCK / array.size(1));
        long count = array.size(0) - written.length;
        try (NDManager scope = owner.newSubManager()) {
            // All is measured from one row, since rounding in the mean itself would look like a distance.
            NDArray origin = columns.apply(
                    array.read(new int[] {array.firstUnwrittenRow().orElse(0)}, scope));
            NDArray mean = origin.zerosLike();
            double squares = 0;
            for (int from = 0; from < written.length; from += step)
                try (NDManager block = scope.newSubManager()) {
                    int[] rows = Arrays.copyOfRange(written, from, Math.min(written.length, from + step));
                    NDArray apart = columns.apply(array.read(rows, block)).subi(origin);
                    NDArray shift = apart.mean(ROWS, true);
                    squares += sum(apart.subi(shift).muli(apart));
                    double share = (double) rows.length / (count + rows.length);
                    squares += count * share * sum(shift.subi(mean).square());
                    mean.addi(shift.muli(share));
                    count += rows.length;
                }
            mean.addi(origin).attach(owner);
            return new RowMoments(mean, squares);
        }
    }

    private static double sum(NDArray array) {
        return array.sum().toType(DataType.FLOAT64, false).getDouble();
    }
}
