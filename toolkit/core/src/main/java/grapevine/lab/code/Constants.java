package grapevine.lab.code;

import grapevine.base.stored.Persistent;
import java.io.Serializable;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What the final static fields of a notebook's classes hold. Another machine makes their values anew, so whatever the
 * notebook has changed in them since has to be sent along.
 */
public final class Constants {
    private Constants() {}

    /** The fields of an object, or the elements of an array of objects. */
    @Persistent("job files")
    private record Parts(String type, List<Object> values) implements Serializable {
        private static final long serialVersionUID = 1;
    }

    /** Stands for a value that cannot be sent, such as a lambda. */
    @Persistent("job files")
    private enum Unsent {
        VALUE
    }

    /** The state of a constant, in which only values that can be sent are left. */
    public static Object state(Field constant, Predicate<Object> canBeSent) {
        return state(Fields.read(constant, null), canBeSent, Collections.newSetFromMap(new IdentityHashMap<>()));
    }

    private static Object state(Object value, Predicate<Object> canBeSent, Set<Object> seen) {
        if (!hasParts(value)) {
            boolean comparable = hash(value) != null;
            return comparable && canBeSent.test(value) ? value : Unsent.VALUE;
        }
        if (!seen.add(value)) return Unsent.VALUE; // it is sent once, and may contain itself
        List<Object> states = new ArrayList<>();
        for (Object part : parts(value)) states.add(state(part, canBeSent, seen));
        return new Parts(typeOf(value), states);
    }

    private static boolean hasParts(Object value) {
        boolean container = value instanceof Collection<?> || value instanceof Map<?, ?>;
        return value instanceof Object[]
                || (CodeHash.isFromCell(value)
                        && !container
                        && !value.getClass().isHidden());
    }

    private static List<Object> parts(Object value) {
        if (value instanceof Object[] array) return Arrays.asList(array);
        return Fields.ofCells(value.getClass())
                .map(field -> Fields.read(field, value))
                .toList();
    }

    private static String typeOf(Object value) {
        return value.getClass().getName() + (value instanceof Enum<?> constant ? "." + constant.name() : "");
    }

    /**
     * Gives a constant of this machine the state that it had on another.
     *
     * @throws IllegalArgumentException if it cannot have it
     */
    public static void restore(Field constant, Object state) {
        if (!restoreInPlace(Fields.read(constant, null), state))
            throw new IllegalArgumentException(
                    "a job needs constants that are the same on all machines, got another value of "
                            + constant.getName() + " here; make it a variable of the notebook, which is sent");
    }

    /** Whether the value has the state afterwards. */
    @SuppressWarnings("unchecked") // both come from the same field
    private static boolean restoreInPlace(Object value, Object state) {
        if (state == Unsent.VALUE) return true;
        if (state instanceof Parts parts)
            return hasParts(value) && typeOf(value).equals(parts.type) && restoreParts(value, parts.values);
        if (Objects.deepEquals(value, state)) return true;
        if (value == null || state == null || value.getClass() != state.getClass()) return false;
        if (hash(state).equals(hash(value))) return true;
        try {
            if (value.getClass().isArray() && Array.getLength(value) == Array.getLength(state))
                System.arraycopy(state, 0, value, 0, Array.getLength(state));
            else if (value instanceof Map<?, ?> map) {
                map.clear();
                ((Map<Object, Object>) map).putAll((Map<?, ?>) state);
            } else if (value instanceof Collection<?> all) {
                all.clear();
                ((Collection<Object>) all).addAll((Collection<?>) state);
            } else return false;
            return true;
        } catch (UnsupportedOperationException immutable) {
            return false;
        }
    }

    /** Equal for equal contents, also for lists of arrays; null if they cannot be read. */
    private static String hash(Object value) {
        return CodeHash.ofValues(List.of(Collections.singletonList(value)), false, CodeHash.Basis.SOURCE)
                .hash();
    }

    private static boolean restoreParts(Object value, List<Object> states) {
        List<Object> parts = parts(value);
        if (parts.size() != states.size()) return false;
        List<Field> fields = Fields.ofCells(value.getClass()).toList();
        for (int k = 0; k < parts.size(); k++) {
            Object state = states.get(k);
            if (restoreInPlace(parts.get(k), state)) continue;
            if (state instanceof Parts) return false;
            if (value instanceof Object[] array) array[k] = state;
            else if (Modifier.isFinal(fields.get(k).getModifiers())) return false;
            else Fields.write(fields.get(k), value, state);
        }
        return true;
    }
}
