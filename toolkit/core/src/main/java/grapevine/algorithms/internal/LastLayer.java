package grapevine.algorithms.internal;

/** For algorithms that treat the last layer class by class. */
public final class LastLayer {
    private LastLayer() {}

    /** Refuses a model with one logit for two classes. */
    public static void requireSeveralOutputs(String algorithm, long outputs) {
        if (outputs == 1)
            throw new IllegalArgumentException(algorithm + " needs a last layer with an output for each class, got one"
                    + " output; for two classes, give it two");
    }
}
