package grapevine.lab.setup;

import grapevine.graph.Topology;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Makes a graph again for another number of clients, by the call that its name states. */
public final class GraphFamily {
    private static final Pattern CALL = Pattern.compile("(\\w+)\\((\\d{1,9}(?:, -?\\d[\\d.E-]*L?)*)\\)");
    private static final String REMEDY = "; choose the graph instead, as in topology(Topology.";

    private GraphFamily() {}

    /** The graph of the same call, with this number as its first argument. */
    public static Topology resized(Topology graph, int clients) {
        if (clients == graph.clients()) return graph;
        if (graph.participants() == graph.clients())
            throw new IllegalArgumentException("clients(n) needs to know how many of them take part, got "
                    + graph.name() + ", which may mean all or " + graph.participants() + REMEDY + "federated(n, n))");
        Matcher call = CALL.matcher(graph.name());
        String[] arguments = call.matches() ? call.group(2).split(", ", -1) : new String[0];
        Optional<Method> factory = Stream.of(Topology.class.getMethods())
                .filter(method -> arguments.length > 0 && arguments[0].equals(Integer.toString(graph.clients())))
                .filter(method -> Modifier.isStatic(method.getModifiers())
                        && method.getName().equals(call.group(1))
                        && method.getParameterCount() == arguments.length
                        && Stream.of(method.getParameterTypes()).allMatch(Class::isPrimitive))
                .filter(method -> made(method, arguments, graph.clients()).equals(graph))
                .findFirst();
        return factory.map(method -> made(method, arguments, clients))
                .filter(made -> made.clients() == clients)
                .orElseThrow(() -> new IllegalArgumentException(
                        "clients(n) needs a graph that is made from its number of clients, such as ring(8), got "
                                + graph.name() + REMEDY + "torus(4, 4))"));
    }

    private static Topology made(Method factory, String[] arguments, int clients) {
        Object[] values = IntStream.range(0, arguments.length)
                .mapToObj(k -> k == 0 ? clients : parsed(arguments[k], factory.getParameterTypes()[k]))
                .toArray();
        try {
            return (Topology) factory.invoke(null, values);
        } catch (InvocationTargetException thrown) {
            if (thrown.getCause() instanceof RuntimeException refused) throw refused;
            throw (Error) thrown.getCause();
        } catch (IllegalAccessException hidden) {
            throw new IllegalStateException("Bug: " + factory + " cannot be called", hidden);
        }
    }

    private static Object parsed(String number, Class<?> type) {
        if (type == double.class) return Double.valueOf(number);
        return type == long.class ? (Object) Long.valueOf(number.replace("L", "")) : (Object) Integer.valueOf(number);
    }
}
