package grapevine.machine.fusion;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.types.Shape;
import ai.djl.pytorch.engine.PtNDArray;

/**
 * A row of a lazy array, of shape (d) or (1, d). Arithmetic on it is recorded, and a copy costs nothing, so that a sum
 * of messages takes one pass. Any other operation makes the array an ordinary one, and this the engine's view of it.
 */
final class RowView extends DeferredArray {

    private final int row;
    private volatile RowSource source; // null once it is the engine's view, or closed

    RowView(RowSource source, int row, Shape shape) {
        super(source.fusion.manager, shape);
        this.source = source;
        this.row = row;
    }

    /** The shape (d) or (1, d) that a reshape of d numbers asks for; null for any other. */
    static Shape rowShape(Shape wanted, long d) {
        if (wanted.equals(new Shape(d)) || wanted.equals(new Shape(-1))) return new Shape(d);
        return wanted.equals(new Shape(1, d)) || wanted.equals(new Shape(1, -1)) ? new Shape(1, d) : null;
    }

    /** The array itself, or for a view a lazy copy if there is one. */
    static NDArray resolved(NDArray array) {
        LazyArray copy = array instanceof RowView view ? view.copy() : null;
        return copy == null ? array : copy;
    }

    private LazyArray copy() {
        RowSource from = source;
        return from == null ? null : from.copy(row, shape);
    }

    @Override
    boolean deferred() {
        return source != null;
    }

    @Override
    synchronized void materialize() {
        if (source == null) return;
        takeHandle(source.ordinary(row, shape));
        source = null;
    }

    @Override
    public void close() {
        source = null;
        super.close();
    }

    @Override
    public PtNDArray reshape(Shape wanted) {
        RowSource from = source;
        Shape other = rowShape(wanted, shape.size());
        return from == null || other == null ? super.reshape(wanted) : new RowView(from, row, other);
    }

    @Override
    public NDArray duplicate() {
        LazyArray copy = copy();
        return copy == null ? super.duplicate() : copy;
    }

    @Override
    public PtNDArray add(Number n) {
        LazyArray copy = copy();
        return copy == null ? super.add(n) : copy.add(n);
    }

    @Override
    public PtNDArray add(NDArray other) {
        LazyArray copy = copy();
        return copy == null ? super.add(other) : copy.add(other);
    }

    @Override
    public PtNDArray sub(Number n) {
        LazyArray copy = copy();
        return copy == null ? super.sub(n) : copy.sub(n);
    }

    @Override
    public PtNDArray sub(NDArray other) {
        LazyArray copy = copy();
        return copy == null ? super.sub(other) : copy.sub(other);
    }

    @Override
    public PtNDArray mul(Number n) {
        LazyArray copy = copy();
        return copy == null ? super.mul(n) : copy.mul(n);
    }

    @Override
    public PtNDArray mul(NDArray other) {
        LazyArray copy = copy();
        return copy == null ? super.mul(other) : copy.mul(other);
    }

    @Override
    public PtNDArray div(Number n) {
        LazyArray copy = copy();
        return copy == null ? super.div(n) : copy.div(n);
    }

    @Override
    public PtNDArray div(NDArray other) {
        LazyArray copy = copy();
        return copy == null ? super.div(other) : copy.div(other);
    }

    @Override
    public NDArray zerosLike() {
        LazyArray copy = copy();
        return copy == null ? super.zerosLike() : copy.zerosLike();
    }
}
