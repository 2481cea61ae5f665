package grapevine.core.traits;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks a shipped algorithm that learns badly with one step in each round, so that such a run warns. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface NeedsLocalSteps {
    /** What happens with one step, as a clause. */
    String otherwise();
}
