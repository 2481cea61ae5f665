package grapevine.internal.sweeps;

import grapevine.core.Quoted;
import grapevine.internal.code.Text;
import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Widens the values of a factor as Java widens the arguments of a call, so that a method which takes a double gets 1.0
 * for 1. Java does not do that for boxed numbers, and a method reference tells its parameter's type only by its cast.
 */
public final class WidenedValues {
    private WidenedValues() {}

    /**
     * The values in the type that a change takes. A single list or array stands for its elements.
     *
     * @param change is tried on each value
     */
    public static List<Object> of(String call, Consumer<Object> change, Object... values) {
        Object only = values.length == 1 ? values[0] : null;
        List<Object> given = new ArrayList<>();
        if (only instanceof List<?> list) given.addAll(list);
        else if (only != null && only.getClass().isArray())
            IntStream.range(0, Array.getLength(only)).forEach(k -> given.add(Array.get(only, k)));
        else given.addAll(Arrays.asList(values));
        given.replaceAll(value -> value == null ? null : taken(call, change, value));
        return given;
    }

    private static Object taken(String call, Consumer<Object> change, Object value) {
        ClassCastException refused = null;
        for (Object form : forms(value))
            try {
                change.accept(form);
                return form;
            } catch (ClassCastException otherType) {
                refused = otherType;
            }
        throw new IllegalArgumentException(
                call + "(name, change, values) needs values of the type that its change takes, got the "
                        + value.getClass().getSimpleName() + " " + Quoted.of(Text.of(value)),
                refused);
    }

    private static List<Object> forms(Object value) {
        if (value instanceof Integer whole)
            return List.of(whole, whole.longValue(), whole.doubleValue(), whole.floatValue());
        if (value instanceof Long || value instanceof Float) return List.of(value, ((Number) value).doubleValue());
        return List.of(value);
    }
}
