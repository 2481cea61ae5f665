package grapevine.data.internal.io;

import grapevine.data.internal.sampling.EarlierDraw;
import java.lang.ref.SoftReference;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Supplier;

/** Keeps loaded data while there is memory, so that the second {@code Source.load()} is immediate. */
public final class Memory {
    private static final Map<Object, ConcurrentMap<List<?>, SoftReference<Object>>> KEPT =
            Collections.synchronizedMap(new WeakHashMap<>());

    private Memory() {}

    /**
     * Returns the data kept under this key, or loads them now. Two threads that ask for the same key load once.
     *
     * @param key the source, and everything else that the data depend on: the folder, the state of a file
     */
    public static <T> T recall(List<?> key, Supplier<T> load) {
        return recall(Memory.class, key, load);
    }

    /**
     * The same for data made from other data, and kept as long as these.
     *
     * @param from the features of the others; arrays are equal only to themselves
     */
    @SuppressWarnings("unchecked") // a key begins with its source, which always loads the same type
    public static <T> T recall(Object from, List<?> key, Supplier<T> load) {
        Object[] found = new Object[1];
        KEPT.computeIfAbsent(from, any -> new ConcurrentHashMap<>())
                .compute(List.of(key, EarlierDraw.applies()), (same, before) -> {
                    found[0] = before == null ? null : before.get();
                    if (found[0] != null) return before;
                    found[0] = load.get();
                    return new SoftReference<>(found[0]);
                });
        return (T) found[0];
    }
}
