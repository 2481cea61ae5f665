package grapevine.data.internal.coupling;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Asks a step for what it declares with {@link CouplesRows}. */
public final class DeclaredCouplings {
    private DeclaredCouplings() {}

    /** Empty if the step has no such method, which differs from declaring that it couples nothing. */
    public static Optional<List<Coupling>> of(Object step, Object... arguments) {
        return Stream.of(step.getClass().getDeclaredMethods())
                .filter(method -> method.isAnnotationPresent(CouplesRows.class))
                .findFirst()
                .map(method -> call(method, step, arguments));
    }

    private static List<Coupling> call(Method method, Object step, Object[] arguments) {
        try {
            method.setAccessible(true);
            return ((List<?>) method.invoke(step, arguments))
                    .stream().map(Coupling.class::cast).toList();
        } catch (InvocationTargetException failed) {
            if (failed.getCause() instanceof RuntimeException refused) throw refused;
            if (failed.getCause() instanceof Error error) throw error;
            throw new IllegalStateException("Bug: " + failed.getCause(), failed.getCause());
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("Bug: " + e, e);
        }
    }
}
