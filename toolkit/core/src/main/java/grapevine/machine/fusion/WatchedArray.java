package grapevine.machine.fusion;

import ai.djl.ndarray.NDArray;
import grapevine.machine.OnHeap;
import java.util.function.BooleanSupplier;

/**
 * An array of which it is known whether an operation has used it.
 *
 * @param read also true if that cannot be known
 */
public record WatchedArray(NDArray array, BooleanSupplier read) {

    /** Watches a new array, which the caller does not use any more. It may be replaced by a copy. */
    public static WatchedArray of(NDArray array) {
        if (array instanceof OnHeap heap) return new WatchedArray(array, heap.watch());
        if (array instanceof LazyArray lazy) {
            Node node = lazy.node();
            return new WatchedArray(array, () -> lazy.node() != node || !lazy.alone());
        }
        if (array instanceof DeferredArray) return new WatchedArray(array, () -> true);
        NDArray copy = LazyCopy.of(array, array.getShape(), array.getManager());
        return new WatchedArray(copy, () -> !LazyCopy.isUnused(copy));
    }
}
