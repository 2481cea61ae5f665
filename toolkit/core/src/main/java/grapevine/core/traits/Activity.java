package grapevine.core.traits;

import java.util.function.IntToDoubleFunction;

/**
 * How much the steps of each client count in the long run. A sampler divides by this, so that all data count alike.
 * All numbers are exactly 1 if clients are equally active.
 *
 * @param frequency how often a client's step is called, relative to the mean client
 * @param influence the same, with each step counted by n times its weight in the clients' common model
 * @param noise the factor for the variance of each client's noise with which the common model gets as much as a mean of
 *     n clients would; k / n if a server averages k of them
 * @param partialServer whether a server's mean may leave clients out, whose steps since the last mean are then lost
 */
public record Activity(
        IntToDoubleFunction frequency, IntToDoubleFunction influence, double noise, boolean partialServer) {
    public static final Activity EQUAL = new Activity(client -> 1);

    /** A step that knows the activity of its run. */
    public interface Source {
        Activity activity();
    }

    /** Without a server, all steps count alike. */
    public Activity(IntToDoubleFunction frequency) {
        this(frequency, frequency, 1, false);
    }

    /** The activity of clients that take these numbers of local steps whenever they are active. */
    public Activity times(IntToDoubleFunction relativeSteps) {
        return new Activity(
                client -> frequency.applyAsDouble(client) * relativeSteps.applyAsDouble(client),
                client -> influence.applyAsDouble(client) * relativeSteps.applyAsDouble(client),
                noise,
                partialServer);
    }
}
