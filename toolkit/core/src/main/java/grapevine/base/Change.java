package grapevine.base;

import grapevine.base.stored.Inlined;

/**
 * A copy of a record that waits for the new value of one component. The compiler checks the component and the value's
 * type, which it could not do if one call took both.
 *
 * <pre>{@code Change.of(training, Training::batch).to(64)}</pre>
 */
@FunctionalInterface
public interface Change<R, T> {
    R to(T value);

    static <R extends Record, T> Change<R, T> of(R record, Component<R, T> component) {
        return value -> Records.with(record, Component.name(component), value);
    }

    /** Changes a component of one of the record's {@link Inlined} groups. */
    static <R extends Record, G extends Record, T> Change<R, T> inGroup(R record, Component<G, T> component) {
        return value -> Records.with(record, Component.name(component), value);
    }
}
