package grapevine.kernel.internal.jshell;

import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Tracks which class holds which variable, so that a declaration that runs again frees the old value. */
public final class Variables {
    private final Map<String, List<Field>> fields = new HashMap<>();

    /** Registers the variables that the statement in this class has declared. */
    public void ran(Class<?> cell) {
        for (Field field : cell.getDeclaredFields()) {
            if (!Modifier.isStatic(field.getModifiers()) || field.isSynthetic()) continue;
            field.setAccessible(true);
            if (field.getName().matches("\\$\\d+")) empty(field);
            else declared(field);
        }
    }

    /**
     * Gives a variable its value again. JShell compiles it anew, and so empties it, when something that its declaration
     * names is defined again.
     *
     * @param compiled the classes that were compiled with it
     * @return false if the value is lost, since it does not have the variable's new type
     */
    public boolean keep(String name, List<Class<?>> compiled) {
        Object value = value(name);
        for (Class<?> cell : compiled)
            for (Field field : cell.getDeclaredFields())
                if (cell.getEnclosingClass() == null && field.getName().equals(name)) {
                    Class<?> type =
                            MethodType.methodType(field.getType()).wrap().returnType();
                    field.setAccessible(true);
                    if (type.isInstance(value)) set(field, value);
                    declared(field);
                    return value == null || type.isInstance(value);
                }
        return true;
    }

    /** The value of a variable; null if there is none. */
    public Object value(String name) {
        List<Field> all = fields.get(name);
        return all == null ? null : get(all.get(all.size() - 1));
    }

    /** Whether a variable holds this very object. */
    public boolean hold(Object value) {
        return fields.keySet().stream().anyMatch(name -> value(name) == value);
    }

    /** Registers a variable; code compiled against an older declaration sees the new value if its type allows that. */
    private void declared(Field field) {
        List<Field> all = fields.computeIfAbsent(field.getName(), n -> new ArrayList<>());
        for (Field old : all) {
            if (old.getType().isAssignableFrom(field.getType())) set(old, get(field));
            else empty(old);
        }
        all.add(field);
    }

    private static void empty(Field field) {
        if (!field.getType().isPrimitive()) set(field, null);
    }

    private static Object get(Field field) {
        try {
            return field.get(null);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("Bug: " + field + " cannot be read", e);
        }
    }

    private static void set(Field field, Object value) {
        try {
            field.set(null, value);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("Bug: " + field + " cannot be set", e);
        }
    }
}
