package grapevine.core.traits;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** What an algorithm is chosen for, and the conditions under which that does not hold. A run warns of those. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Guarantee {
    String OPTIMUM = "reach the exact optimum", EQUAL_MODELS = "keep the clients' models equal";

    /** Applies only if the clients average without learning. */
    String MEAN = "find the mean";

    /** Completes "The algorithm is meant to". */
    String to();

    /** What voids it. */
    Condition[] unless();
}
