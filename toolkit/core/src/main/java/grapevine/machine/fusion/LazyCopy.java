package grapevine.machine.fusion;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.NDScope;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import ai.djl.pytorch.engine.PtNDArray;
import ai.djl.pytorch.engine.PtNDManager;
import grapevine.machine.RawMemory;

/** A copy of an array that never changes, which is made only once an operation uses it. Passing it on costs nothing. */
public final class LazyCopy extends DeferredArray {
    private final NDArray original; // a view that belongs to no manager
    private volatile boolean unused = true;

    private LazyCopy(NDArray original, NDManager owner) {
        super((PtNDManager) owner, original.getShape());
        this.original = original;
        original.detach();
        NDScope.unregister(original);
    }

    /** A copy of an array in another shape, which may be changed. */
    public static NDArray of(NDArray constant, Shape shape, NDManager owner) {
        boolean possible = hasViews(constant) && constant.getDataType() == DataType.FLOAT32;
        return possible ? new LazyCopy(constant.reshape(shape), owner) : copy(constant, shape, owner);
    }

    /** Whether it is a lazy copy that still has the numbers of its original. */
    public static boolean isUnused(NDArray array) {
        return array instanceof LazyCopy copy && copy.unused;
    }

    /** The present numbers of any array, in one that must not be changed. */
    public static NDArray constant(NDArray array, Shape shape, NDManager owner) {
        return isUnused(array) ? view(((LazyCopy) array).original, shape, owner) : copy(array, shape, owner);
    }

    /** The numbers of an array that never changes, in one that must not be changed and that may outlive it. */
    public static NDArray view(NDArray constant, Shape shape, NDManager owner) {
        if (!hasViews(constant)) return copy(constant, shape, owner);
        NDArray view = constant.reshape(shape);
        view.attach(owner);
        return view;
    }

    /** A copy with memory of its own. */
    @SuppressWarnings("ReferenceEquality")
    public static NDArray copy(NDArray array, Shape shape, NDManager owner) {
        NDArray source = isUnused(array) ? ((LazyCopy) array).original : array;
        NDArray shaped = source.getShape().equals(shape) ? source : source.reshape(shape), copy = shaped.duplicate();
        if (shaped != source) shaped.close();
        copy.attach(owner);
        return copy;
    }

    /** PyTorch's views keep their memory alive. */
    private static boolean hasViews(NDArray array) {
        return array instanceof PtNDArray && RawMemory.usable(array);
    }

    @Override
    boolean deferred() {
        return unused;
    }

    @Override
    boolean tiedToStep() {
        return false;
    }

    @Override
    synchronized void materialize() {
        if (!unused) return;
        takeHandle(original.duplicate());
        unused = false;
        original.close();
    }

    @Override
    public synchronized void close() {
        unused = false;
        original.close();
        super.close();
    }
}
