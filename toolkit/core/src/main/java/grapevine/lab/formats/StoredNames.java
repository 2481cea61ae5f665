package grapevine.lab.formats;

import static java.util.Map.entry;

import grapevine.base.stored.Persistent;
import java.util.Map;
import java.util.Optional;

/** The names of types in files, keys and hashes: the binary name, unless the type or its package declares another. */
public final class StoredNames {
    /** What files call these packages. {@code StoredTypesTest} fails if one is missing. */
    private static final Map<String, String> PACKAGES = Map.ofEntries(
            entry("grapevine.charts.tidy", "grapevine.charts.internal.tidy"),
            entry("grapevine.checkpoint.parts", "grapevine.checkpoint.internal"),
            entry("grapevine.core.gradients", "grapevine.core.internal.gradients"),
            entry("grapevine.core.measures", "grapevine.core.internal"),
            entry("grapevine.data.labels", "grapevine.data.internal.labels"),
            entry("grapevine.data.tables", "grapevine.data.internal.tables"),
            entry("grapevine.data.tables.loading", "grapevine.data.internal.tables.loading"),
            entry("grapevine.inference.models", "grapevine.inference.internal"),
            entry("grapevine.lab.code", "grapevine.internal.code"),
            entry("grapevine.lab.migration", "grapevine.internal.migration"),
            entry("grapevine.lab.pictures", "grapevine"),
            entry("grapevine.lab.report", "grapevine.internal.report"),
            entry("grapevine.lab.setup", "grapevine.internal.settings"),
            entry("grapevine.lab.sites", "grapevine"),
            entry("grapevine.lab.sources", "grapevine.internal.sources"),
            entry("grapevine.lab.store", "grapevine.internal.saving"),
            entry("grapevine.lab.tensorboard", "grapevine.internal.tensorboard"),
            entry("grapevine.lab.trials", "grapevine"),
            entry("grapevine.simulation.state", "grapevine.simulation.internal"),
            entry("grapevine.tasks.transformer", "grapevine.tasks.internal.transformer"));

    private StoredNames() {}

    /** Such as {@code grapevine.FromData$Named}. */
    public static String of(Class<?> type) {
        String home = PACKAGES.get(type.getPackageName());
        if (home == null || type.isArray()) return type.getName();
        Persistent mark = type.getAnnotation(Persistent.class);
        if (mark != null && !mark.name().isEmpty()) return mark.name();
        Class<?> outer = type.getEnclosingClass();
        return outer == null
                ? home + type.getName().substring(type.getPackageName().length())
                : of(outer) + type.getName().substring(outer.getName().length());
    }

    /** The package in the stored name. */
    public static String packageOf(Class<?> type) {
        String name = of(type);
        return name.substring(0, Math.max(0, name.lastIndexOf('.')));
    }

    /**
     * The type with this stored name, not initialised.
     *
     * @throws ClassNotFoundException if there is none
     */
    public static Class<?> find(String name, ClassLoader loader) throws ClassNotFoundException {
        try {
            return Class.forName(name, false, loader);
        } catch (ClassNotFoundException missing) {
            String simple = name.substring(name.lastIndexOf('.') + 1);
            return PACKAGES.keySet().stream()
                    .flatMap(home -> load(home + "." + simple, loader).stream())
                    .filter(type -> of(type).equals(name))
                    .findFirst()
                    .orElseThrow(() -> missing);
        }
    }

    private static Optional<Class<?>> load(String name, ClassLoader loader) {
        try {
            return Optional.of(Class.forName(name, false, loader));
        } catch (ClassNotFoundException inAnotherPackage) {
            return Optional.empty();
        }
    }
}
