package grapevine.data.internal.sampling;

import java.util.function.Supplier;

/**
 * Whether the data that this thread is loading are split as up to release 0.7.0: all equal rows formed a group, which was
 * drawn at the place of its earliest row, and only if all of it fitted.
 */
public final class EarlierDraw {
    private static final ThreadLocal<Boolean> APPLIES = ThreadLocal.withInitial(() -> false);

    private EarlierDraw() {}

    public static boolean applies() {
        return APPLIES.get();
    }

    /** Loads data under the earlier rule, through all sources that wrap each other. */
    public static <T> T of(Supplier<T> load) {
        boolean before = APPLIES.get();
        APPLIES.set(true);
        try {
            return load.get();
        } finally {
            APPLIES.set(before);
        }
    }
}
