package grapevine.simulation.clients;

import grapevine.base.Records;
import grapevine.core.Layout;
import grapevine.core.LocalOptimizer;
import grapevine.core.traits.Overrides;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Numbers that tell optimizers apart, and that are the same in every process that runs the same code. */
public final class OptimizerIdentity {

    private OptimizerIdentity() {}

    /** The class of an optimizer. If its buffers depend on the tensors, also its lists of names, which may choose among these. */
    public static String kind(LocalOptimizer optimizer) {
        Map<String, Object> names = optimizer instanceof Record made
                        && Overrides.has(optimizer, LocalOptimizer.class, "bufferSize", Layout.class)
                ? Records.components(made)
                : new HashMap<>();
        names.values()
                .removeIf(part -> !(part instanceof List<?> list && !list.isEmpty() && list.get(0) instanceof String));
        return optimizer.getClass().getSimpleName() + (names.isEmpty() ? "" : names.toString());
    }

    /** A hash of an optimizer's settings, also if it is no record. */
    static int settings(LocalOptimizer optimizer) {
        return text(optimizer).hashCode();
    }

    private static String text(Object value) {
        Class<?> type = value.getClass();
        List<String> fields = new ArrayList<>();
        if (type.isAnonymousClass()) fields.add(type.getName().replaceFirst(".*\\$", ""));
        for (Field field : type.getDeclaredFields())
            try {
                if (Modifier.isStatic(field.getModifiers())
                        || !Modifier.isFinal(field.getModifiers())
                        || !field.trySetAccessible()) continue;
                Object one = field.get(value);
                if (one instanceof Record) fields.add(one.getClass().getSimpleName() + text(one));
                else if (one instanceof double[] numbers) fields.add(Arrays.toString(numbers));
                else if (one instanceof Number
                        || one instanceof Boolean
                        || one instanceof String
                        || one instanceof Enum) fields.add(one.toString());
            } catch (IllegalAccessException e) {
                throw new IllegalStateException("Bug: an accessible field cannot be read", e);
            }
        return fields.toString();
    }

    /** A hash of the algorithm's calls that lead from the present phase to here. Cells have no lasting class names. */
    static int place() {
        String own = OptimizerIdentity.class.getPackageName() + ".";
        return StackWalker.getInstance()
                .walk(frames -> frames.takeWhile(frame -> !(frame.getClassName().startsWith(own)
                                && frame.getMethodName().equals("open")))
                        .filter(frame -> !frame.getClassName().startsWith(own)
                                && !frame.getClassName().startsWith("java."))
                        .map(frame -> frame.getMethodName() + " " + frame.getByteCodeIndex())
                        .toList())
                .hashCode();
    }
}
