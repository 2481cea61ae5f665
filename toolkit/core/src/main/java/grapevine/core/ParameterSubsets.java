package grapevine.core;

import static grapevine.base.Records.require;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.index.NDIndex;
import ai.djl.ndarray.types.Shape;
import grapevine.core.text.NumberText;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * For each row of X, the columns that its client trains. A packed array has only these columns, side by side and then
 * zeros up to a common width; see {@link Local#gradients(NDArray, int, ParameterSubsets)}.
 *
 * @param rows for each row, ranges of columns in ascending order, without overlap
 * @param width p, the columns of a packed array: at least 1, and at least those of any row
 */
public record ParameterSubsets(List<List<Range>> rows, int width) {

    /** The columns {@code from} (inclusive) to {@code to} (exclusive). */
    public record Range(int from, int to) {
        public Range {
            require(0 <= from && from <= to, "Range(from, to) needs 0 <= from <= to, got " + from + " and " + to);
        }

        /** The number of columns. */
        public int size() {
            return to - from;
        }
    }

    public ParameterSubsets {
        String needs = "ParameterSubsets(rows, width) needs ";
        require(
                rows != null
                        && rows.stream()
                                .allMatch(row -> row != null && row.stream().allMatch(Objects::nonNull)),
                needs + "ranges for each row, got null");
        rows = rows.stream().map(List::copyOf).toList();
        for (List<Range> row : rows) {
            for (int k = 1; k < row.size(); k++)
                if (row.get(k - 1).to > row.get(k).from)
                    throw new IllegalArgumentException(needs + "ascending ranges without overlap, got " + row);
            int least = Math.max(1, row.stream().mapToInt(Range::size).sum());
            require(width >= least, needs + "width >= " + least + ", got " + width);
        }
    }

    /** The subsets of some of the rows. */
    public ParameterSubsets some(int... chosen) {
        return new ParameterSubsets(Arrays.stream(chosen).mapToObj(rows::get).toList(), width);
    }

    /**
     * Rejects models with another number of rows, or too few columns.
     *
     * @throws IllegalArgumentException with both sizes
     */
    public void check(NDArray X) {
        int end = rows.stream().flatMap(List::stream).mapToInt(Range::to).max().orElse(0);
        if (X.size(0) != rows.size() || X.size(1) < end)
            throw new IllegalArgumentException("ParameterSubsets needs models of " + rows.size() + " rows and at least "
                    + end + " columns, got the shape " + X.getShape());
    }

    /** The trained columns of X, shape (n, p). */
    public NDArray pack(NDArray X) {
        check(X);
        NDList pieces = new NDList();
        for (int r = 0; r < rows.size(); r++) {
            int rest = width;
            for (Range range : rows.get(r)) {
                add(pieces, X, r, range.from, range.to);
                rest -= range.size();
            }
            if (rest > 0) pieces.add(X.getManager().zeros(new Shape(1, rest), X.getDataType()));
        }
        return NDArrays.concat(pieces, 1).reshape(rows.size(), width);
    }

    /** A copy of X, shape (n, d), whose trained columns are those of a packed array; in that array's manager. */
    public NDArray unpack(NDArray packed, NDArray X) {
        check(X);
        NDList pieces = new NDList();
        for (int r = 0; r < rows.size(); r++) {
            long column = 0;
            long used = 0;
            for (Range range : rows.get(r)) {
                add(pieces, X, r, column, range.from);
                add(pieces, packed, r, used, used + range.size());
                column = range.to;
                used += range.size();
            }
            add(pieces, X, r, column, X.size(1));
        }
        NDArray all = NDArrays.concat(pieces, 1);
        all.attach(packed.getManager());
        return all.reshape(X.getShape());
    }

    private static void add(NDList pieces, NDArray A, int row, long from, long to) {
        if (from < to) pieces.add(A.get(new NDIndex().addSliceDim(row, row + 1L).addSliceDim(from, to)));
    }

    /** The numbers of rows and columns. */
    @Override
    public String toString() {
        return "ParameterSubsets of " + NumberText.count(rows.size(), "row") + ", width " + width;
    }
}
