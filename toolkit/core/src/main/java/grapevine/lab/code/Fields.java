package grapevine.lab.code;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.stream.Stream;

/** Reads the fields of a notebook's classes, private ones too. */
public final class Fields {
    private Fields() {}

    /** The value of a field; the owner is null for a static one. */
    public static Object read(Field field, Object owner) {
        try {
            field.setAccessible(true);
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("Bug: cannot read " + field, e);
        }
    }

    public static void write(Field field, Object owner, Object value) {
        try {
            field.setAccessible(true);
            field.set(owner, value);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("Bug: cannot set " + field, e);
        }
    }

    /** The instance fields that a class declares itself. */
    public static Stream<Field> declared(Class<?> type) {
        return Arrays.stream(type.getDeclaredFields()).filter(field -> !Modifier.isStatic(field.getModifiers()));
    }

    /** The instance fields of a class and of its superclasses, as far as cells have defined them. */
    static Stream<Field> ofCells(Class<?> type) {
        return Stream.<Class<?>>iterate(type, CellBytecode::isFromCell, Class::getSuperclass)
                .flatMap(Fields::declared);
    }
}
