package grapevine.kernel;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The text of a value: that of its class, but with the contents of arrays, even inside records, lists and maps. */
final class ValueText {

    /** The length up to which an array is shown whole. */
    private static final int WHOLE = 100;

    /** How many elements of a longer array are shown. */
    private static final int BEGINNING = 10;

    /** The size up to which the elements of a list or map are looked at. */
    private static final int LARGEST = 1000;

    private final Set<Object> open = Collections.newSetFromMap(new IdentityHashMap<>());
    private int room = 1000;

    private ValueText() {}

    static String of(Object value) {
        return new ValueText().text(value);
    }

    private String text(Object value) {
        if (!isOpened(value)) return String.valueOf(value);
        if (!open.add(value)) return "[...]"; // it contains itself
        String text = value.getClass().isArray() ? ofArray(value) : withContents(value);
        open.remove(value);
        return text;
    }

    private static boolean isOpened(Object value) {
        return value instanceof Record
                || isContainer(value)
                || value != null && value.getClass().isArray();
    }

    private static boolean isContainer(Object value) {
        return value instanceof Collection<?> all
                ? all.size() <= LARGEST
                : value instanceof Map<?, ?> map && map.size() <= LARGEST;
    }

    /** The elements of an array, with the rows of a matrix below each other. */
    private String ofArray(Object array) {
        String comma = array.getClass().getComponentType().isArray() ? ",\n" + " ".repeat(open.size()) : ", ";
        int length = Array.getLength(array);
        int shown = length > WHOLE ? BEGINNING : length;
        StringBuilder text = new StringBuilder("[");
        for (int i = 0; i < length; i++) {
            if (i > 0) text.append(comma);
            if (i == shown || room-- <= 0)
                return text.append("... ").append(length).append(" in all]").toString();
            text.append(text(Array.get(array, i)));
        }
        return text.append("]").toString();
    }

    /** The value's own text, with the contents of arrays where Java writes only their type and hash code. */
    private String withContents(Object value) {
        String text = String.valueOf(value);
        for (Object part : parts(value)) if (isOpened(part)) text = text.replace(String.valueOf(part), text(part));
        return text;
    }

    private static Collection<?> parts(Object value) {
        if (value instanceof Collection<?> all) return all;
        if (value instanceof Map<?, ?> map) return map.values();
        return Stream.of(value.getClass().getDeclaredFields())
                .filter(field -> !Modifier.isStatic(field.getModifiers()) && field.trySetAccessible())
                .map(field -> get(field, value))
                .toList();
    }

    private static Object get(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("Bug: " + field + " cannot be read", e);
        }
    }
}
