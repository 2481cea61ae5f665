package grapevine.consensus;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.index.NDIndex;
import grapevine.machine.rows.SortedColumns;

/**
 * Sorts each coordinate over a few long rows by minima and maxima of whole rows, which are vectorised; an engine's sort
 * takes the coordinates one by one. The pairs of rows are those of Batcher's odd-even merge sort.
 */
final class SortingNetwork {
    private static final int MOST_ROWS = 64, LEAST_COLUMNS = 4096;

    private SortingNetwork() {}

    /** {@code part.sort(1)} for shape (g, r, p) without NaN. */
    static NDArray sort(NDArray part) {
        int r = (int) part.getShape().get(1);
        if (r > MOST_ROWS || part.getShape().get(2) < LEAST_COLUMNS) return part.sort(1);
        NDArray[] rows = new NDArray[r];
        for (int j = 0; j < r; j++) rows[j] = part.get(new NDIndex().addAllDim().addSliceDim(j, j + 1L));
        for (int[] pair : SortedColumns.network(r)) order(rows, pair[0], pair[1]);
        try (NDList sorted = new NDList(rows)) {
            return NDArrays.concat(sorted, 1);
        }
    }

    private static void order(NDArray[] rows, int low, int high) {
        try (NDArray a = rows[low];
                NDArray b = rows[high]) {
            rows[low] = a.minimum(b);
            rows[high] = a.maximum(b);
        }
    }
}
