package grapevine.kernel.internal.values;

import java.lang.ref.WeakReference;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.ConcurrentModificationException;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the results in variables, and remembers their provenance without keeping them in memory. A result is an object of
 * a class that a library has listed. It may stand in an array, a collection, a map or a record of the notebook.
 */
final class TrackedResults {
    private static final Logger LOG = LoggerFactory.getLogger("grapevine.kernel");

    /** How many objects of a variable are looked at. */
    private static final int MOST = 1000;

    private record Entry(WeakReference<Object> result, Provenance provenance) {}

    private final Set<String> classes;
    private final List<Entry> entries = new ArrayList<>();

    TrackedResults(Set<String> classes) {
        this.classes = classes;
    }

    /** The provenance of the known results in a variable. */
    List<Provenance> known(Variable variable) {
        return in(variable).stream().flatMap(result -> find(result).stream()).toList();
    }

    /** The other results in it. */
    List<Object> unknown(Variable variable) {
        return in(variable).stream().filter(result -> find(result).isEmpty()).toList();
    }

    void add(List<Object> results, Provenance provenance) {
        entries.removeIf(entry -> entry.result().refersTo(null));
        for (Object result : results) entries.add(new Entry(new WeakReference<>(result), provenance));
    }

    boolean isResult(Object value) {
        return value != null && classes.contains(value.getClass().getName());
    }

    private Optional<Provenance> find(Object result) {
        return entries.stream()
                .filter(entry -> entry.result().refersTo(result))
                .map(Entry::provenance)
                .findFirst();
    }

    private List<Object> in(Variable variable) {
        Object value = variable.value();
        if (isResult(value)) return List.of(value);
        String type = variable.type();
        boolean mayHold = classes.stream().anyMatch(type::contains)
                || !WrapperNames.typesIn(type).isEmpty();
        if (value == null || !mayHold) return List.of();
        try {
            return within(value);
        } catch (ConcurrentModificationException e) { // by a thread of the user; the next statement looks again
            LOG.debug("{} changed while it was searched for results", variable.name(), e);
            return List.of();
        }
    }

    private List<Object> within(Object value) {
        List<Object> found = new ArrayList<>();
        Deque<Object> open = new ArrayDeque<>(List.of(value));
        int seen = 0;
        while (!open.isEmpty()) {
            for (Iterator<?> parts = parts(open.remove()).iterator(); seen < MOST && parts.hasNext(); seen++) {
                Object part = parts.next();
                if (part != null) (isResult(part) ? found : open).add(part);
            }
        }
        return found;
    }

    /** Only Java's own collections are opened, so that no code of the user runs unasked. */
    private static Collection<?> parts(Object value) {
        if (value instanceof Object[] array) return Arrays.asList(array);
        String name = value.getClass().getName();
        if (name.startsWith("java.util.") && value instanceof Collection<?> all) return all;
        if (name.startsWith("java.util.") && value instanceof Map<?, ?> map) return map.values();
        if (!(value instanceof Record) || WrapperNames.wrapperOf(name).isEmpty()) return List.of();
        return Arrays.stream(value.getClass().getDeclaredFields())
                .filter(field -> !Modifier.isStatic(field.getModifiers()))
                .map(field -> read(field, value))
                .toList();
    }

    private static Object read(Field field, Object owner) {
        try {
            field.setAccessible(true);
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("Bug: " + field + " cannot be read", e);
        }
    }
}
