package grapevine.kernel.internal.docs;

import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The calls and values that cells and their libraries offer, without deprecated and hidden ones. Classes are loaded,
 * but none of their code runs. An instance serves one request.
 */
public final class LibraryApi {
    private static final Comparator<Executable> SIMPLEST_FIRST = Comparator.comparing(Executable::getName)
            .thenComparingInt(Executable::getParameterCount)
            .thenComparing(Executable::toString);

    private final ClassLoader loader;
    private final Supplier<List<String>> inScope;
    private final HiddenNames hidden;
    private final EverydayMethods everyday;
    private final Synonyms synonyms;

    LibraryApi(ClassLoader loader, Supplier<List<String>> inScope) {
        this.loader = loader;
        this.inScope = inScope;
        hidden = HiddenNames.read(loader);
        everyday = EverydayMethods.read(loader);
        synonyms = Synonyms.read(loader);
    }

    /** Whether a class comes from a library or a cell, rather than from the JDK. */
    public static boolean isLibraryType(Class<?> type) {
        return !type.isArray() && !type.getModule().isNamed();
    }

    /** The class of a library or a cell that has this binary name. */
    public Optional<Class<?>> load(String name) {
        return load(name, loader).filter(LibraryApi::isLibraryType);
    }

    /** Any class by its binary name; empty also if it needs a class that is missing. */
    static Optional<Class<?>> load(String name, ClassLoader loader) {
        try {
            return Optional.of(Class.forName(name, false, loader));
        } catch (ClassNotFoundException | LinkageError notUsable) {
            return Optional.empty();
        }
    }

    /** The classes that cells declare or import, and whose simple names pass a test. */
    public Stream<Class<?>> types(Predicate<String> simpleName) {
        return inScope.get().stream()
                .filter(name ->
                        simpleName.test(name.substring(Math.max(name.lastIndexOf('.'), name.lastIndexOf('$')) + 1)))
                .flatMap(name -> load(name).stream())
                .filter(this::offers);
    }

    /** Whether a class of a library is public and not hidden. */
    public boolean offers(Class<?> type) {
        return isLibraryType(type) && Modifier.isPublic(type.getModifiers()) && !hidden.covers(type.getName());
    }

    /** The static methods of a class, or its other ones. */
    public static Stream<Method> methods(Class<?> type, boolean statics) {
        return readable(type::getMethods)
                .filter(method -> Modifier.isStatic(method.getModifiers()) == statics)
                .filter(method -> !method.isBridge() && !CompletionFilter.OF_EVERY_OBJECT.contains(method.getName()))
                .filter(method -> !method.isAnnotationPresent(Deprecated.class))
                .sorted(SIMPLEST_FIRST);
    }

    /** The constructors of a class, the shortest first; none if it is abstract. */
    public static Stream<Executable> constructors(Class<?> type) {
        if (Modifier.isAbstract(type.getModifiers()) || type.isAnnotationPresent(Deprecated.class))
            return Stream.empty();
        return LibraryApi.<Executable>readable(type::getConstructors)
                .filter(constructor -> !constructor.isAnnotationPresent(Deprecated.class))
                .sorted(SIMPLEST_FIRST);
    }

    /** A class whose members need an optional library that is missing offers nothing. */
    private static <T> Stream<T> readable(Supplier<T[]> members) {
        try {
            return Stream.of(members.get());
        } catch (NoClassDefFoundError missing) {
            return Stream.empty();
        }
    }

    /** What makes a value of one of these types: their constants and static methods, and their subclasses' constructors. */
    public List<Member> values(Collection<Class<?>> expected) {
        if (expected.isEmpty()) return List.of();
        return Stream.concat(expected.stream().flatMap(this::staticValues), implementations(expected, ""))
                .toList();
    }

    /** The constructors of these types and their subclasses, if their simple names begin with the prefix. */
    public Stream<Member> implementations(Collection<Class<?>> expected, String prefix) {
        return types(name -> name.startsWith(prefix))
                .filter(type -> expected.stream().anyMatch(wanted -> wanted.isAssignableFrom(type)))
                .flatMap(LibraryApi::constructors);
    }

    private Stream<Member> staticValues(Class<?> type) {
        Stream<Field> constants = readable(type::getFields)
                .filter(field -> Modifier.isStatic(field.getModifiers()) && type.isAssignableFrom(field.getType()))
                .filter(field -> !field.isAnnotationPresent(Deprecated.class));
        Stream<Method> factories = methods(type, true)
                .filter(method -> !type.isEnum() && type.isAssignableFrom(method.getReturnType()))
                .sorted(Comparator.comparing(method -> !isEveryday(method)));
        return Stream.concat(constants, factories);
    }

    /** Whether its library lists a method among the everyday ones. */
    public boolean isEveryday(Method method) {
        return everyday.of(method.getDeclaringClass(), Modifier.isStatic(method.getModifiers()))
                .contains(method.getName());
    }

    /** The other words that libraries declare for their names. */
    public Synonyms synonyms() {
        return synonyms;
    }
}
