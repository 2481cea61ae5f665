package grapevine.data.internal.coupling;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the method by which a step declares how one row may change the examples of other rows, apart from what inner
 * sources do. It returns a list of {@link Coupling}. That of a source has no parameter, and that of a model's encoder gets
 * the data. It is an annotation because the method of an interface would be public on the records that users type.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface CouplesRows {}
