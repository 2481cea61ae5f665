package grapevine.base;

import java.io.Serializable;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Method;
import java.util.function.Function;

/** A reference to the accessor of a record's component, such as {@code Training::batch}. */
@FunctionalInterface
public interface Component<R extends Record, T> extends Function<R, T>, Serializable {

    /** The name of the accessor, which Java tells of a serializable method reference. */
    static String name(Component<?, ?> component) {
        try {
            Method describe = component.getClass().getDeclaredMethod("writeReplace");
            describe.setAccessible(true);
            return ((SerializedLambda) describe.invoke(component)).getImplMethodName();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Bug: " + component + " is no method reference", e);
        }
    }
}
