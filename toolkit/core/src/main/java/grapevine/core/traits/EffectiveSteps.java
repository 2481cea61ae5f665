package grapevine.core.traits;

/** A step that knows how far its clients' optimizer carries their gradients. */
public interface EffectiveSteps {

    /**
     * For each row, the sum of the coefficients of a round's gradients in the change of its model, up to a factor that
     * all rows share. For plain SGD, this is the number of steps.
     */
    double[] effectiveSteps();
}
