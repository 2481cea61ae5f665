package grapevine.machine;

import java.nio.DoubleBuffer;
import java.util.function.BooleanSupplier;

/** An array on the Java heap. */
public interface OnHeap {
    /** The numbers themselves, not a copy; null unless they are FLOAT64. */
    DoubleBuffer window();

    /** Tells whether its numbers have been used since this call. */
    default BooleanSupplier watch() {
        return () -> true;
    }
}
