package grapevine.base.stored;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a component that a record gained after a release. A file without it is read with {@link #value()}, and at that
 * value it is not written, so the keys of saved sweeps and the names of jobs' answers stay the same.
 *
 * <pre>{@code record Shards(int perClient, @Added("false") boolean shuffled)}</pre>
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Added {
    /** The JSON of the value that gives the earlier behaviour, as the accessor returns it. It must never change. */
    String value() default "null";
}
