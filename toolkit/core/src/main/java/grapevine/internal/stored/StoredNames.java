package grapevine.internal.stored;

import grapevine.base.internal.stored.Persistent;
import java.util.List;
import java.util.Optional;

/** The names of types in files, keys and hashes: the binary name, unless {@link Persistent#name} declares another. */
public final class StoredNames {
    /** Where types that declare a name are looked for. {@code StoredTypesTest} fails if a package is missing. */
    private static final List<String> PACKAGES =
            List.of("grapevine.internal.settings", "grapevine.internal.saving", "grapevine.internal.migration");

    private StoredNames() {}

    /** Such as {@code grapevine.FromData$Named}. */
    public static String of(Class<?> type) {
        if (!PACKAGES.contains(type.getPackageName())) return type.getName();
        Persistent mark = type.getAnnotation(Persistent.class);
        if (mark != null && !mark.name().isEmpty()) return mark.name();
        Class<?> outer = type.getEnclosingClass();
        return outer == null
                ? type.getName()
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
            return PACKAGES.stream()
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
