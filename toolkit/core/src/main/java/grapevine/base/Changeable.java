package grapevine.base;

/**
 * A record of the machinery whose changes read from left to right. Records that users type call {@link Change#of}
 * instead, since Tab would offer this method.
 *
 * <pre>{@code job.with(Job::rounds).to(10).with(Job::budget).to(bytes)}</pre>
 */
public interface Changeable<R extends Record & Changeable<R>> {
    @SuppressWarnings("unchecked") // R is the record that implements it
    default <T> Change<R, T> with(Component<R, T> component) {
        return Change.of((R) this, component);
    }
}
