package grapevine.core.traits;

/** Tells which default methods of an interface a user's class has replaced. */
public final class Overrides {
    private Overrides() {}

    /** Whether a value has its own version of a method of an interface. */
    public static boolean has(Object value, Class<?> face, String method, Class<?>... parameters) {
        try {
            return value.getClass().getMethod(method, parameters).getDeclaringClass() != face;
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("Bug: " + face.getSimpleName() + " lacks the method " + method, e);
        }
    }
}
