package grapevine.base.stored;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a type that is not public API but part of a file format. Keep its simple name and its components, and those of
 * its nested types. If it moves to another package, give it a {@link #name}.
 * {@code StoredTypesTest} finds those that lack the mark. See {@code RELEASING.md}.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Persistent {
    /** The files that depend on it. */
    String value();

    /**
     * The binary name that files hold, such as {@code grapevine.Setup}, if the type is now in another package. Nested types
     * follow it. {@code StoredNames} translates both ways.
     */
    String name() default "";
}
