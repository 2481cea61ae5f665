package grapevine.core.measures;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;

/** The outputs of a task's model that stand for no class of the data. They are kept here, so that tasks need no public method for them. */
public final class SpareClasses {

    private static final Map<Object, Set<Integer>> BY_TASK = Collections.synchronizedMap(new WeakHashMap<>());

    private SpareClasses() {}

    /** The positions of a task's spare outputs. */
    public static Set<Integer> of(Object task) {
        return BY_TASK.getOrDefault(task, Set.of());
    }

    /** Notes a task's spare outputs, before it is used. */
    public static void declare(Object task, Set<Integer> outputs) {
        BY_TASK.put(task, Set.copyOf(outputs));
    }
}
