package grapevine.lab.code;

import grapevine.base.Records;
import grapevine.base.files.FileLabels;
import grapevine.base.files.StoredPaths;
import grapevine.core.OnUpdates;
import grapevine.core.ScheduledAttack;
import grapevine.graph.MixingMatrix;
import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Writes values as the Java expressions that create them, found by reflection. Records use constructors, and withers
 * named after their components.
 */
public final class Text {
    public static final Comparator<Executable> SHORTEST = Comparator.<Executable>comparingInt(
                    Executable::getParameterCount)
            .thenComparing(call -> !call.isVarArgs())
            .thenComparing(Executable::toString);

    private Text() {}

    public static Object[] arguments(Executable call, Map<String, Object> parts) {
        List<String> names =
                Arrays.stream(call.getParameters()).map(Parameter::getName).toList();
        if (!parts.keySet().containsAll(names)) return null;
        Object[] arguments = names.stream().map(parts::get).toArray();
        int last = arguments.length - 1;
        if (call.isVarArgs() && arguments[last] instanceof List<?> list)
            arguments[last] = array(call.getParameterTypes()[last].getComponentType(), list);
        return arguments;
    }

    private static Object array(Class<?> type, List<?> list) {
        Object array = Array.newInstance(type, list.size());
        for (int i = 0; i < list.size(); i++) Array.set(array, i, list.get(i));
        return array;
    }

    /** Such as {@code new KlAdam(0.01).geometry(Geometry.REVERSE_KL)}, {@code 0.1} or {@code "mnist"}. */
    public static String of(Object value) {
        if (value instanceof String text) return FileLabels.literal(text);
        if (value instanceof Long number) return number + (number == number.intValue() ? "" : "L");
        if (value instanceof Float number) return number + "f";
        if (value instanceof Character letter) return "'" + letter + "'";
        if (value instanceof Path path) return "Path.of(" + FileLabels.literal(StoredPaths.text(path)) + ")";
        if (value instanceof Optional<?> perhaps)
            return perhaps.map(part -> "Optional.of(" + of(part) + ")").orElse("Optional.empty()");
        if (value instanceof Enum<?> constant) return name(constant.getDeclaringClass()) + "." + constant.name();
        if (value instanceof Double number && !Double.isFinite(number))
            return "Double." + (number.isNaN() ? "NaN" : number > 0 ? "POSITIVE_INFINITY" : "NEGATIVE_INFINITY");
        if (value instanceof Collection<?> list) return "List.of(" + join(list.stream()) + ")";
        if (value instanceof MixingMatrix matrix)
            return "MixingMatrix.of(" + matrix.topology() + ", " + of(matrix.weights()) + ")";
        if (value != null && value.getClass().isArray())
            return "new " + value.getClass().getSimpleName() + " " + numbers(value);
        if (value instanceof OnUpdates updates) return of(updates.attack()) + ".onUpdates()";
        if (value instanceof ScheduledAttack some) return of(some.attack()) + calls(some);
        if (value instanceof Record made && !writesItself(made)) return made(made);
        return isLambda(value) ? "() -> ..." : String.valueOf(value);
    }

    private static boolean writesItself(Record made) {
        return Arrays.stream(made.getClass().getDeclaredMethods())
                .anyMatch(m -> m.getName().equals("toString") && !isGenerated(m));
    }

    private static boolean isGenerated(Method method) {
        return Modifier.isFinal(method.getModifiers()); // as the compiler generates it for records
    }

    /** Whether its class has no name in source code. */
    public static boolean isLambda(Object value) {
        return value != null && (value.getClass().isHidden() || value.getClass().isSynthetic());
    }

    private static String numbers(Object array) {
        if (!array.getClass().isArray()) return of(array);
        return IntStream.range(0, Array.getLength(array))
                .mapToObj(i -> numbers(Array.get(array, i)))
                .collect(Collectors.joining(", ", "{", "}"));
    }

    /** The constructor with the fewest parameters, followed by withers for the other components. */
    private static String made(Record made) {
        Map<String, Object> parts = Records.components(made);
        List<Constructor<?>> constructors = Arrays.stream(made.getClass().getDeclaredConstructors())
                .filter(constructor -> !Modifier.isPrivate(constructor.getModifiers()))
                .sorted(SHORTEST)
                .toList();
        for (Constructor<?> constructor : constructors)
            try {
                Object[] arguments = arguments(constructor, parts);
                if (arguments == null) continue;
                constructor.setAccessible(true);
                String rest = changes((Record) constructor.newInstance(arguments), made);
                if (rest != null)
                    return "new " + name(made.getClass()) + "(" + joined(constructor, arguments) + ")" + rest;
            } catch (ReflectiveOperationException | IllegalArgumentException other) {
                continue; // not with these arguments
            }
        return "new " + name(made.getClass()) + "(" + join(parts.values().stream()) + ")";
    }

    /** The withers that turn one record into another, such as {@code .drop(0.1).delay(3)}; null if none do. */
    public static String changes(Record from, Record to) {
        StringBuilder calls = new StringBuilder();
        Map<String, Object> before = Records.components(from);
        for (Map.Entry<String, Object> part : Records.components(to).entrySet()) {
            if (Objects.equals(part.getValue(), before.get(part.getKey()))) continue;
            Optional<String> call = Arrays.stream(to.getClass().getMethods())
                    .filter(m -> (m.getName().equals(part.getKey()) || isOverloadFor(m, part.getKey(), before))
                            && m.getReturnType() == to.getClass()
                            && m.getParameterCount() > 0)
                    .sorted(SHORTEST)
                    .flatMap(wither -> change(wither, part.getValue()).stream())
                    .findFirst();
            if (call.isEmpty()) return null;
            calls.append(call.get());
        }
        return calls.toString();
    }

    /** Whether an overload of another component's wither takes this one, as {@code bandwidth(bandwidths)} does. */
    private static boolean isOverloadFor(Method wither, String component, Map<String, Object> components) {
        return components.containsKey(wither.getName())
                && wither.getParameterCount() == 1
                && wither.getParameterTypes()[0].isRecord()
                && wither.getParameters()[0].getName().equals(component);
    }

    /** The call of a wither that sets this value; if the wither adds to a list, one call per element. */
    private static Optional<String> change(Method wither, Object value) {
        String call = "." + wither.getName() + "(";
        Class<?> taken =
                MethodType.methodType(wither.getParameterTypes()[0]).wrap().returnType();
        if (taken.isInstance(value)) return Optional.of(call + of(value) + ")");
        if (!(value instanceof List<?> list)) return Optional.empty();
        if (wither.getParameterCount() == 1)
            return Optional.of(call + join(list.stream()) + ")").filter(any -> wither.isVarArgs());
        return Optional.of(list.stream()
                .map(part -> Records.components((Record) part).values().stream()
                        .flatMap(parts -> parts instanceof List<?> some ? some.stream() : Stream.of(parts)))
                .map(arguments -> call + join(arguments) + ")")
                .collect(Collectors.joining()));
    }

    /** Such as {@code Digits} or {@code Availability.Crash}; for classes defined in a notebook, the simple name. */
    public static String name(Class<?> type) {
        Class<?> outer = type.getDeclaringClass();
        boolean nested = outer != null && outer.getName().startsWith("grapevine.");
        return (nested ? outer.getSimpleName() + "." : "") + type.getSimpleName();
    }

    /** Arguments as source code, with varargs written one by one. */
    public static String joined(Executable call, Object... arguments) {
        int last = arguments.length - 1;
        Stream<?> more = call.isVarArgs()
                ? IntStream.range(0, Array.getLength(arguments[last])).mapToObj(i -> Array.get(arguments[last], i))
                : Arrays.stream(arguments).skip(Math.max(0, last));
        return join(Stream.concat(Arrays.stream(arguments).limit(Math.max(0, last)), more));
    }

    private static String join(Stream<?> values) {
        return values.map(Text::of).collect(Collectors.joining(", "));
    }

    private static String calls(ScheduledAttack attack) {
        String by = attack.clients().stream().map(String::valueOf).collect(Collectors.joining(", "));
        return (by.isEmpty() ? "" : ".by(" + by + ")")
                + (attack.from() == 0 ? "" : ".fromRound(" + attack.from() + ")")
                + (attack.until() == Integer.MAX_VALUE ? "" : ".untilRound(" + attack.until() + ")")
                + (attack.models() ? ".onModels()" : "");
    }
}
