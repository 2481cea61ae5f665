package grapevine.kernel.internal.values;

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads the names of wrappers. JShell compiles each snippet as a member of a class such as {@code REPL.$JShell$12}, and
 * its next version as a member of {@code REPL.$JShell$12B}. So the two versions of an edited record are two types.
 */
public final class WrapperNames {
    private static final Pattern WRAPPER = Pattern.compile("REPL[./]\\$JShell\\$\\w+");
    private static final Pattern TYPE =
            Pattern.compile("(" + WRAPPER + "+)[.$](\\p{javaJavaIdentifierStart}\\p{javaJavaIdentifierPart}*)");

    private WrapperNames() {}

    static boolean isWrapper(String className) {
        return WRAPPER.matcher(className).matches();
    }

    /** The wrapper that is or contains a class; empty if the class is from no cell. */
    public static String wrapperOf(String className) {
        Matcher wrapper = WRAPPER.matcher(className);
        return wrapper.lookingAt() ? wrapper.group().replace('/', '.') : "";
    }

    /** The wrappers of the types of cells that a text names. */
    static Set<String> typesIn(String text) {
        return TYPE.matcher(text)
                .results()
                .map(type -> wrapperOf(type.group(1)))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** A type without its wrappers, as the user writes it. */
    public static String unwrapped(String type) {
        return TYPE.matcher(type).replaceAll("$2");
    }

    /** A type with the latest version of each class in it; {@code wrappers} has these by the names of the classes. */
    public static String latest(String type, Map<String, String> wrappers) {
        return TYPE.matcher(type)
                .replaceAll(found -> Matcher.quoteReplacement(
                        wrappers.getOrDefault(found.group(2), found.group(1)) + "." + found.group(2)));
    }

    /** The names of the classes of cells in a type. */
    public static List<String> classesIn(String type) {
        return TYPE.matcher(type).results().map(found -> found.group(2)).toList();
    }

    /** Those of them that have a later version. */
    public static List<String> outdatedIn(String type, Map<String, String> wrappers) {
        return TYPE.matcher(type)
                .results()
                .filter(found -> !latest(found.group(), wrappers).equals(found.group()))
                .map(found -> found.group(2))
                .distinct()
                .toList();
    }

    /** A type as source code that means the same after any import or edit. */
    static String source(Type type) {
        if (type instanceof Class<?> plain) return plain.getCanonicalName();
        if (type instanceof GenericArrayType array) return source(array.getGenericComponentType()) + "[]";
        if (type instanceof WildcardType wildcard) return source(wildcard);
        if (!(type instanceof ParameterizedType generic)) return type.getTypeName();
        Class<?> raw = (Class<?>) generic.getRawType();
        String name = generic.getOwnerType() instanceof ParameterizedType owner
                ? source(owner) + "." + raw.getSimpleName()
                : source(raw);
        if (generic.getActualTypeArguments().length == 0) return name;
        return Arrays.stream(generic.getActualTypeArguments())
                .map(WrapperNames::source)
                .collect(Collectors.joining(", ", name + "<", ">"));
    }

    private static String source(WildcardType wildcard) {
        if (wildcard.getLowerBounds().length > 0) return "? super " + source(wildcard.getLowerBounds()[0]);
        Type bound = wildcard.getUpperBounds()[0];
        return bound.equals(Object.class) ? "?" : "? extends " + source(bound);
    }
}
