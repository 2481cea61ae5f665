package grapevine.core.measures;

import ai.djl.ndarray.NDArray;
import grapevine.machine.Windows;
import grapevine.machine.fusion.SparseRows;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Measures once the model that many clients have in common, such as all who have not yet taken part. */
public final class CommonRow {

    private CommonRow() {}

    /** The value of each row of an array, shape (n, d), by a function that depends only on that row's numbers. */
    public static <T> List<T> each(NDArray array, IntFunction<T> ofRow) {
        int n = (int) array.size(0);
        int[] own = SparseRows.of(array).map(SparseRows::writtenRows).orElseGet(() -> IntStream.range(
                        0, Windows.equalRows(array) ? 0 : n)
                .toArray());
        T common = IntStream.range(0, n)
                .filter(row -> Arrays.binarySearch(own, row) < 0)
                .boxed()
                .findFirst()
                .map(ofRow::apply)
                .orElse(null);
        return IntStream.range(0, n)
                .mapToObj(row -> Arrays.binarySearch(own, row) < 0 ? common : ofRow.apply(row))
                .toList();
    }
}
