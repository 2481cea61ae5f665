package grapevine.kernel.internal.values;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Compares the fields of a class with those of its latest version. */
public final class ClassShapes {

    private ClassShapes() {}

    /** Whether the class has other fields now; {@code wrappers} has the latest wrapper of each class of the notebook. */
    public static boolean hasChanged(Class<?> type, Map<String, String> wrappers) {
        String wrapper = WrapperNames.wrapperOf(type.getName());
        if (wrapper.isEmpty()) return false;
        String latest = WrapperNames.wrapperOf(WrapperNames.latest(type.getCanonicalName(), wrappers));
        try {
            Class<?> edited = type.getClassLoader().loadClass(type.getName().replace(wrapper, latest));
            return !fields(type).equals(fields(edited));
        } catch (ClassNotFoundException removed) { // a nested class: no other has taken its name
            return false;
        }
    }

    private static List<String> fields(Class<?> type) {
        List<String> fields = new ArrayList<>();
        for (Class<?> part = type; part != null; part = part.getSuperclass())
            for (Field field : part.getDeclaredFields())
                if (!Modifier.isStatic(field.getModifiers()) && !field.isSynthetic())
                    fields.add(field.getName() + " " + WrapperNames.unwrapped(Variable.typeOf(field)));
        return fields.stream().sorted().toList();
    }
}
