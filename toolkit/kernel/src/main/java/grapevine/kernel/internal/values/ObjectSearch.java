package grapevine.kernel.internal.values;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.ConcurrentModificationException;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Searches an object's parts, breadth first. It opens only Java's own collections, so no code of the user runs. */
final class ObjectSearch {
    private static final Logger LOG = LoggerFactory.getLogger("grapevine.kernel");

    /** How many objects are looked at. */
    private static final int MOST = 1000;

    private ObjectSearch() {}

    /** A value and what stands in its arrays, collections, maps and records of the notebook. */
    static List<Object> contents(Object value) {
        return search(List.of(value), type -> type.isRecord() && !wrapper(type).isEmpty());
    }

    /** The numbers and strings in a value's {@link #contents}; a hash stands for an array of numbers. */
    static List<Object> plainContents(Object value) {
        if (value == null) return List.of();
        return contents(value).stream()
                .map(part -> part.getClass().isArray()
                                && part.getClass().componentType().isPrimitive()
                        ? Arrays.deepHashCode(new Object[] {part})
                        : part)
                .filter(Definition::isPlain)
                .toList();
    }

    /** The wrappers of the records that results hold. One that was read from a file may have found them by name. */
    static Set<String> classesOfCellsIn(List<Object> results) {
        String library = results.get(0).getClass().getPackageName();
        return search(results, type -> type.isRecord() || type.getName().startsWith(library + ".")).stream()
                .filter(Record.class::isInstance)
                .map(part -> wrapper(part.getClass()))
                .filter(wrapper -> !wrapper.isEmpty())
                .collect(Collectors.toSet());
    }

    private static String wrapper(Class<?> type) {
        return WrapperNames.wrapperOf(type.getName());
    }

    private static List<Object> search(List<Object> roots, Predicate<Class<?>> hasParts) {
        List<Object> found = new ArrayList<>(roots);
        int seen = 0;
        for (int i = 0; i < found.size() && seen < MOST; i++) {
            try {
                for (Iterator<?> parts = parts(found.get(i), hasParts).iterator();
                        seen < MOST && parts.hasNext();
                        seen++) {
                    Object part = parts.next();
                    if (part != null) found.add(part);
                }
            } catch (ConcurrentModificationException | NoClassDefFoundError e) {
                // a thread changes it, or a field needs an optional library: at worst, a note is missing
                LOG.debug("a {} cannot be searched", found.get(i).getClass(), e);
            }
        }
        return found;
    }

    private static Collection<?> parts(Object value, Predicate<Class<?>> hasParts) {
        if (value instanceof Object[] array) return Arrays.asList(array);
        if (value.getClass().getName().startsWith("java.util.")) {
            if (value instanceof Collection<?> all) return all;
            if (value instanceof Map<?, ?> map) return map.values();
            if (value instanceof Optional<?> perhaps) return perhaps.stream().toList();
        }
        if (!hasParts.test(value.getClass())) return List.of();
        return Stream.<Class<?>>iterate(value.getClass(), Objects::nonNull, Class::getSuperclass)
                .flatMap(type -> Arrays.stream(type.getDeclaredFields()))
                .filter(field -> !Modifier.isStatic(field.getModifiers())
                        && !field.getType().isPrimitive())
                .filter(Field::trySetAccessible)
                .map(field -> read(field, value))
                .toList();
    }

    private static Object read(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("Bug: " + field + " cannot be read", e);
        }
    }
}
