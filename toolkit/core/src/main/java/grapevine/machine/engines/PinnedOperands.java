package grapevine.machine.engines;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDScope;
import ai.djl.pytorch.engine.PtNDArray;
import java.lang.ref.Reference;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.Supplier;

/**
 * Keeps the operands of a forward pass in memory until its backward pass is over. DJL lends PyTorch the numbers that
 * come from Java, such as the 0.5 of {@code x.mul(0.5)}, in a buffer that it leaves to the garbage collector as soon as
 * their array is closed. The backward pass would then read freed memory, and give a wrong gradient.
 *
 * <p>DJL reports each new array of a thread to its innermost {@link NDScope}. So a scope is opened that holds on to the
 * arrays' buffers, and closes nothing. That takes two private fields, which are found by their types.
 */
public final class PinnedOperands {
    private static final Field ARRAYS = field(NDScope.class, IdentityHashMap.class),
            BUFFER = field(PtNDArray.class, ByteBuffer.class);

    private PinnedOperands() {}

    /** Whether this version of DJL has the fields. */
    public static boolean possible() {
        return ARRAYS != null && BUFFER != null;
    }

    /** Does a forward and a backward pass on this thread. */
    public static <T> T during(Supplier<T> passes) {
        if (!possible())
            throw new IllegalStateException(
                    "gradients need a DJL that can keep Java's numbers until the backward pass, got another version; use the one in Grapevine's pom.xml");
        Buffers buffers = new Buffers();
        try (NDScope scope = new NDScope()) {
            ARRAYS.set(scope, buffers);
            return passes.get();
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("Bug: an NDScope cannot be changed", e);
        } finally {
            Reference.reachabilityFence(buffers);
        }
    }

    /** The only field of the owner's objects that has this type; null if there is none. */
    private static Field field(Class<?> owner, Class<?> type) {
        List<Field> fields = Arrays.stream(owner.getDeclaredFields())
                .filter(field -> field.getType() == type && !Modifier.isStatic(field.getModifiers()))
                .toList();
        return fields.size() == 1 && fields.get(0).trySetAccessible() ? fields.get(0) : null;
    }

    /** Stands in for a scope's arrays, and stays empty. */
    private static final class Buffers extends IdentityHashMap<NDArray, NDArray> {
        private static final long serialVersionUID = 1;

        private final transient List<Object> kept = new ArrayList<>();

        @Override
        public NDArray put(NDArray array, NDArray same) {
            try {
                Object buffer = array instanceof PtNDArray ? BUFFER.get(array) : null;
                if (buffer != null) kept.add(buffer);
                return null;
            } catch (IllegalAccessException e) {
                throw new IllegalStateException("Bug: the buffer of an array cannot be read", e);
            }
        }
    }
}
