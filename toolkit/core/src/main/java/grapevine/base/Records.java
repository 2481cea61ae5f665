package grapevine.base;

import grapevine.base.stored.Inlined;
import grapevine.base.stored.StoredComponents;
import grapevine.base.stored.Transient;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads and rebuilds records, so that algorithms need no code to move, save or load their arrays. */
public final class Records {

    /** Cached for each record class, since reflection takes longer than a pairwise exchange. */
    private static final ClassValue<Form> FORMS = new ClassValue<>() {
        @Override
        protected Form computeValue(Class<?> type) {
            return Form.of(type);
        }
    };

    /** @param groups for each component, its record if that is {@link Inlined}, or else null */
    private record Form(
            String[] names,
            Method[] accessors,
            List<Class<? extends Record>> groups,
            Constructor<?> constructor,
            List<String> order,
            List<String> transients) {
        static Form of(Class<?> type) {
            RecordComponent[] components = type.getRecordComponents();
            Class<?>[] types =
                    Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
            try {
                Constructor<?> constructor = type.getDeclaredConstructor(types);
                constructor.setAccessible(true);
                Method[] accessors = Arrays.stream(components)
                        .map(RecordComponent::getAccessor)
                        .toArray(Method[]::new);
                for (Method accessor : accessors) accessor.setAccessible(true);
                String[] names =
                        Arrays.stream(components).map(RecordComponent::getName).toArray(String[]::new);
                List<Class<? extends Record>> groups = Arrays.stream(components)
                        .<Class<? extends Record>>map(component -> component.isAnnotationPresent(Inlined.class)
                                ? component.getType().asSubclass(Record.class)
                                : null)
                        .toList();
                List<String> transients = Arrays.stream(components)
                        .filter(component -> component.isAnnotationPresent(Transient.class))
                        .map(RecordComponent::getName)
                        .toList();
                return new Form(names, accessors, groups, constructor, StoredComponents.order(type), transients);
            } catch (NoSuchMethodException e) {
                throw new IllegalStateException("Bug: " + type + " cannot be made", e);
            }
        }
    }

    private Records() {}

    /** The components by name, in their order; for an {@link Inlined} one, its own. */
    public static Map<String, Object> components(Record made) {
        Map<String, Object> values = withTransients(made);
        FORMS.get(made.getClass()).transients().forEach(values::remove);
        return values;
    }

    /** The components of a record by name, also those that are no settings. */
    public static Map<String, Object> withTransients(Record made) {
        Form form = FORMS.get(made.getClass());
        Map<String, Object> values = new LinkedHashMap<>();
        for (String name : form.order()) values.put(name, null);
        try {
            for (int k = 0; k < form.names().length; k++) {
                Object value = form.accessors()[k].invoke(made);
                if (form.groups().get(k) == null) values.put(form.names()[k], value);
                else values.putAll(withTransients((Record) value));
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Bug: cannot read " + made.getClass(), e);
        }
        return values;
    }

    /** A copy of the record with another value of a component whose name is data. Otherwise see {@link Change}. */
    public static <R extends Record> R with(R made, String component, Object value) {
        Map<String, Object> values = withTransients(made);
        if (!values.containsKey(component))
            throw new IllegalStateException("Bug: " + made.getClass() + " has no component " + component);
        values.put(component, value);
        @SuppressWarnings("unchecked")
        Class<R> type = (Class<R>) made.getClass();
        return rebuild(type, values);
    }

    /** Throws an {@link IllegalArgumentException} unless the condition holds. */
    public static void require(boolean holds, String message) {
        if (!holds) throw new IllegalArgumentException(message);
    }

    /** Accepts null, enums and records without lambdas: only these can be printed, compared and saved. */
    public static void require(String call, Object value, String kind) {
        if (value instanceof Record made) components(made).forEach((name, part) -> requirePart(call, made, name, part));
        if (value == null || value instanceof Record || value instanceof Enum) return;
        throw new IllegalArgumentException(call + " needs a record, got "
                + (value.getClass().isHidden() ? "a lambda" : value.getClass().getName())
                + "; write it as record Name(...) implements " + kind);
    }

    private static void requirePart(String call, Record made, String name, Object part) {
        require(
                part == null || !part.getClass().isHidden(),
                call + " needs a record without lambdas, got " + made.getClass().getSimpleName() + " with one as its "
                        + name);
        if (part instanceof Record inner) components(inner).forEach((own, deep) -> requirePart(call, inner, own, deep));
    }

    /** Creates a record from its components; exceptions of its constructor are passed on. */
    public static <R extends Record> R rebuild(Class<R> type, Map<String, ?> values) {
        Form form = FORMS.get(type);
        Object[] arguments = new Object[form.names().length];
        Arrays.setAll(
                arguments,
                k -> form.groups().get(k) == null
                        ? values.get(form.names()[k])
                        : rebuild(form.groups().get(k), values));
        try {
            return type.cast(form.constructor().newInstance(arguments));
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof RuntimeException cause) throw cause;
            throw new IllegalStateException("Bug: " + type + " cannot be made", e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Bug: " + type + " cannot be made", e);
        }
    }
}
