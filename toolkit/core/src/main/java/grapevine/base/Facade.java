package grapevine.base;

/**
 * A type that users type, and that delegates to one value of the machinery. It has no public method for that value, which
 * Tab would offer; other packages get it from {@link Facades}.
 */
public abstract class Facade<T> {
    final T inside;

    protected Facade(T inside) {
        this.inside = inside;
    }

    protected final T inside() {
        return inside;
    }
}
