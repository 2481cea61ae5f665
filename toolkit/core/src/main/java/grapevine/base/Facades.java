package grapevine.base;

/** Opens a {@link Facade}. Its own static methods would be inherited by the types that users type. */
public final class Facades {
    private Facades() {}

    public static <T> T inside(Facade<T> facade) {
        return facade.inside;
    }

    /** The inside of a facade, and any other value itself. */
    public static Object unwrap(Object value) {
        return value instanceof Facade<?> facade ? facade.inside : value;
    }
}
