package grapevine.kernel.internal.values;

import java.lang.reflect.Field;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;

/** The variables of the notebook, by name. */
public final class Variables {
    private final Map<String, Variable> byName = new ConcurrentSkipListMap<>();
    private final Set<String> captured = ConcurrentHashMap.newKeySet();

    Variables() {}

    /** Notes that a lambda or a class reads the variable of this name. */
    void capture(String name) {
        captured.add(name);
    }

    /** Takes the value that the statement in this class has given its variable; that of an expression is freed. */
    public void ran(Class<?> wrapper) {
        for (Field field : wrapper.getDeclaredFields()) {
            if (field.isSynthetic()) continue;
            field.setAccessible(true);
            if (MemberReference.isGenerated(field.getName())) Variable.free(field);
            else of(field).adopt(field);
        }
    }

    /** Whether a variable of this name is the user's, and not one in which JShell stores an expression. */
    public static boolean isNamed(String name) {
        return !name.isEmpty() && !MemberReference.isGenerated(name);
    }

    /** The variable that an accessible field declares; a new one has no value. */
    public Variable of(Field field) {
        return byName.computeIfAbsent(field.getName(), name -> new Variable(field, () -> captured.contains(name)));
    }

    public Optional<Variable> named(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    /** All of them, in alphabetical order. */
    public Collection<Variable> all() {
        return byName.values();
    }

    /** The value of a variable; null if there is none that a new cell could read. */
    public Object value(String name) {
        return named(name)
                .filter(v -> v.refusal().isEmpty())
                .map(Variable::value)
                .orElse(null);
    }

    /** Whether a variable holds this very object. */
    public boolean hold(Object value) {
        return all().stream().anyMatch(variable -> variable.value() == value);
    }
}
