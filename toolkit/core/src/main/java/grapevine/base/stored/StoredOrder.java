package grapevine.base.stored;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The order in which files hold the components of a record with {@link Inlined} groups. Keys hash it, so it must never
 * change. Names are separated by spaces, and components that are not named come last.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface StoredOrder {
    /** Those that every file holds, even if their group marks them as {@link Added}. */
    String always();

    /** Those that follow. */
    String then();
}
