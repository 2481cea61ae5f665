package grapevine.core.traits;

import grapevine.graph.RoundContext;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** Makes contexts, and tells which extensions take one. */
public final class Contexts {
    private static final ClassValue<List<String>> METHODS = new ClassValue<>() {
        @Override
        protected List<String> computeValue(Class<?> type) {
            return Arrays.stream(type.getMethods())
                    .filter(method -> List.of(method.getParameterTypes()).contains(RoundContext.class))
                    .map(method -> method.getDeclaringClass().getName())
                    .toList();
        }
    };

    private Contexts() {}

    /** Whether an extension overrides the method with a context that its interface has. */
    public static boolean takenBy(Object extension, Class<?> kind) {
        return !METHODS.get(extension.getClass()).contains(kind.getName());
    }

    /** A context whose rows are the clients 0 to n - 1. */
    public static RoundContext ofAll(int round, int n, IntFunction<RandomGenerator> streams) {
        return new RoundContext(round, IntStream.range(0, n).toArray(), streams);
    }
}
