package grapevine.simulation.state;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import grapevine.base.Records;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/** Operations on all arrays of an algorithm's state. */
public final class States {
    private States() {}

    /** The state {@code after}, but in these components with the rows of {@code before} where the mask is false. */
    public static <R extends Record> R where(boolean[] mask, R after, Predicate<String> components, R before) {
        Map<String, Object> earlier = Records.components(before);
        return changed(
                after,
                (name, value) -> components.test(name) && Rows.perClient(value, mask.length)
                        ? Rows.where(mask, (NDArray) value, (NDArray) Objects.requireNonNull(earlier.get(name)))
                        : value);
    }

    /** A state with other components, computed from those of this one. */
    public static <R extends Record> R changed(R state, BiFunction<String, Object, Object> change) {
        Map<String, Object> components = Records.components(state);
        components.replaceAll(change);
        @SuppressWarnings("unchecked")
        Class<R> type = (Class<R>) state.getClass();
        return Records.rebuild(type, components);
    }

    public static void attach(Record state, NDManager manager) {
        for (Object value : Records.components(state).values())
            if (value instanceof NDArray array) array.attach(manager);
    }
}
