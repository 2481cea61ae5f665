package grapevine.data.io;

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
    private static final Map<Object, ConcurrentMap<List<?>, SoftReference<Kept>>> KEPT =
            Collections.synchronizedMap(new WeakHashMap<>());

    /** It holds on to the record that the data were made from, so that an equal one finds them later. */
    private record Kept(Object origin, Object data) {}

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
     * Returns the data that were made from other data and kept under this key, or makes them now.
     *
     * @param from the other data. Unless they are a record, such as texts, they are equal only to themselves, and
     *     what was made from them is dropped with them
     */
    @SuppressWarnings("unchecked") // a key begins with its source, which always loads the same type
    public static <T> T recall(Object from, List<?> key, Supplier<T> load) {
        Object[] found = new Object[1];
        KEPT.computeIfAbsent(from, any -> new ConcurrentHashMap<>()).compute(key, (same, before) -> {
            Kept kept = before == null ? null : before.get();
            found[0] = kept == null ? null : kept.data();
            if (found[0] != null) return before;
            found[0] = load.get();
            return new SoftReference<>(new Kept(from instanceof Record ? from : null, found[0]));
        });
        return (T) found[0];
    }
}
