package grapevine.base.stored;

import com.google.gson.Gson;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Converts between the components that a record has and those that files hold; see {@link Added}. */
public final class StoredComponents {
    private static final ClassValue<Map<String, Object>> DEFAULTS = new ClassValue<>() {
        @Override
        protected Map<String, Object> computeValue(Class<?> type) {
            Map<String, Object> defaults = new HashMap<>();
            for (RecordComponent component : of(type)) {
                Added added = added(type, component).orElse(null);
                if (added != null) defaults.put(component.getName(), parse(added.value(), component));
                else if (component.isAnnotationPresent(Transient.class)) defaults.put(component.getName(), null);
            }
            return defaults;
        }
    };

    private StoredComponents() {}

    /** The components of a record in the order of its files, with those of {@link Inlined} groups in their place. */
    public static List<RecordComponent> of(Class<?> type) {
        List<String> order = order(type);
        return Arrays.stream(type.getRecordComponents())
                .flatMap(
                        part -> part.isAnnotationPresent(Inlined.class) ? of(part.getType()).stream() : Stream.of(part))
                .sorted(Comparator.comparingInt(
                        part -> order.contains(part.getName()) ? order.indexOf(part.getName()) : order.size()))
                .toList();
    }

    /** The names in a record's {@link StoredOrder}; none if it has none. */
    public static List<String> order(Class<?> type) {
        StoredOrder order = type.getAnnotation(StoredOrder.class);
        return order == null ? List.of() : List.of((order.always() + " " + order.then()).split(" "));
    }

    /** The mark of a component that files of this record may lack. */
    public static Optional<Added> added(Class<?> type, RecordComponent component) {
        StoredOrder order = type.getAnnotation(StoredOrder.class);
        boolean always = order != null && List.of(order.always().split(" ")).contains(component.getName());
        return Optional.ofNullable(always ? null : component.getAnnotation(Added.class));
    }

    private static Object parse(String json, RecordComponent component) {
        if (json.equals("null")) return component.getType() == Optional.class ? Optional.empty() : null;
        if (json.equals("[]") && component.getType() == List.class) return List.of();
        return Objects.requireNonNull(
                new Gson().fromJson(json, component.getGenericType()), "Bug: " + json + " is no value of " + component);
    }

    /** Whether files of an earlier version lack this component. */
    public static boolean isAdded(Class<?> type, String component) {
        return DEFAULTS.get(type).containsKey(component);
    }

    /** The components to write: all but the added ones that have their default. */
    public static Map<String, Object> withoutDefaults(Class<?> type, Map<String, Object> components) {
        Map<String, Object> stored = new LinkedHashMap<>(); // not a copy: a map's capacity is among a job's bytes
        components.forEach((name, value) -> {
            if (!isAdded(type, name)
                    || !Objects.deepEquals(value, DEFAULTS.get(type).get(name))) stored.put(name, value);
        });
        return stored;
    }

    /** The components that were read, and the defaults of added ones that were not. */
    public static Map<String, Object> withDefaults(Class<?> type, Map<String, Object> stored) {
        Map<String, Object> components = new HashMap<>(DEFAULTS.get(type));
        components.putAll(stored);
        return components;
    }

    /** The first name that is no component of the record, as in a file of a later version. */
    public static Optional<String> unknown(Class<?> type, Collection<String> names) {
        List<String> known = of(type).stream().map(RecordComponent::getName).toList();
        return names.stream().filter(name -> !known.contains(name)).findFirst();
    }
}
