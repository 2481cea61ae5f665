package grapevine.machine.fusion;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDScope;
import ai.djl.ndarray.index.NDIndex;
import ai.djl.ndarray.index.dim.NDIndexElement;
import ai.djl.ndarray.index.dim.NDIndexFixed;
import ai.djl.ndarray.index.dim.NDIndexSlice;
import ai.djl.ndarray.types.Shape;
import ai.djl.pytorch.engine.PtNDArray;
import ai.djl.pytorch.jni.JniUtils;

/**
 * What the {@link RowView}s of one lazy array share: its numbers for as long as nobody can have changed them, and from
 * then on its memory. Like the engine's views, they outlive the array.
 */
final class RowSource {

    final Fusion fusion;
    private final LazyArray array;
    private final Node node;
    private volatile NDArray memory; // shape (rows, d); null while the numbers are those of the node

    RowSource(LazyArray array) {
        this.array = array;
        fusion = array.fusion();
        node = array.node();
    }

    /** The row that an index such as {@code 3} or {@code "3:4"} selects among so many; otherwise -1. */
    static int rowOf(NDIndex index, long rows) {
        if (index.getRank() != 1 || index.getEllipsisIndex() >= 0) return -1;
        NDIndexElement only = index.get(0);
        long row = only instanceof NDIndexFixed fixed ? fixed.getIndex() : -1;
        if (only instanceof NDIndexSlice slice
                && slice.getStep() == null
                && slice.getMin() != null
                && Long.valueOf(slice.getMin() + 1).equals(slice.getMax())) row = slice.getMin();
        return row >= 0 && row < rows ? (int) row : -1;
    }

    /** The view for an index that selects one row. */
    RowView view(NDIndex index) {
        Shape shape =
                index.get(0) instanceof NDIndexFixed ? new Shape(fusion.columns()) : new Shape(1, fusion.columns());
        return new RowView(this, rowOf(index, fusion.rows()), shape);
    }

    /** A lazy array with the numbers that a row has now; null if the engine has to read them. */
    LazyArray copy(int row, Shape shape) {
        synchronized (array) {
            if (memory != null || !fusion.recordsRows()) return null;
            node.shared = true;
            Node numbers = fusion.isRow() ? node : Node.given(lasting(slice(fusion.value(node), row)));
            numbers.shared = true;
            return new LazyArray(fusion.ofRows(), numbers, false, shape);
        }
    }

    /** The array has become an ordinary one with this memory. */
    void materialized(NDArray own) {
        memory = lasting(own.reshape(fusion.shape));
    }

    /** The engine's view of a row. */
    NDArray ordinary(int row, Shape shape) {
        synchronized (array) {
            array.materialize();
            if (memory == null) materialized(array.isConstant() ? node.value : fusion.copy(fusion.value(node)));
        }
        try (NDArray slice = slice(memory, row)) {
            return slice.reshape(shape);
        }
    }

    private static NDArray slice(NDArray all, int row) {
        return all instanceof SparseRows
                ? all.get(new NDIndex().addSliceDim(row, row + 1L))
                : JniUtils.slice((PtNDArray) all, 0, row, row + 1L, 1);
    }

    private NDArray lasting(NDArray view) {
        view.attach(fusion.manager);
        NDScope.unregister(view);
        return view;
    }
}
