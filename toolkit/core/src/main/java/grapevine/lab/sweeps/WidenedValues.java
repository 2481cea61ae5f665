package grapevine.lab.sweeps;

import grapevine.base.Quoted;
import grapevine.lab.code.Text;
import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Widens the values of a factor as Java widens the arguments of a call, so that a method which takes a double gets 1.0
 * for 1. Java does not do that for boxed numbers, and a method reference tells its parameter's type only by its cast.
 */
public final class WidenedValues {
    private static final Pattern CAST = Pattern.compile("cannot be cast to class (?:\\S*[.$])?(\\w+)");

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
        Matcher wanted = CAST.matcher(String.valueOf(refused.getMessage()));
        String got = ", got the " + value.getClass().getSimpleName() + " " + Quoted.of(Text.of(value));
        String needs = call + "(name, change, values) needs values of the type ";
        throw wanted.find()
                ? new IllegalArgumentException(needs + wanted.group(1) + got)
                : new IllegalArgumentException(needs + "that its change takes" + got, refused);
    }

    private static List<Object> forms(Object value) {
        if (value instanceof Integer whole)
            return List.of(whole, whole.longValue(), whole.doubleValue(), whole.floatValue());
        if (value instanceof Long || value instanceof Float) return List.of(value, ((Number) value).doubleValue());
        return List.of(value);
    }
}
