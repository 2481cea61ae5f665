package grapevine.core;

import ai.djl.ndarray.NDArray;

/**
 * The statistics of a model's batch normalisation. They are not trained, are no part of X and are never sent: whenever a
 * client's model is tested, the task estimates them from that client's training examples.
 */
public interface Statistics {
    /** Those of a model without batch normalisation. */
    Statistics NONE = new Statistics() {};

    /** Whether the model has any. Each client has its own, so equal rows of X may predict differently. */
    default boolean local() {
        return false;
    }

    /** Whether a test needs {@link #append}, since statistics, architectures or rules for predicting differ by client. */
    default boolean perClient() {
        return local();
    }

    /**
     * The models as these clients use them, for {@link Task#evaluate} and {@link Classifier#probabilities}: with their
     * own statistics in further columns if they are {@link #local()}, otherwise X itself.
     *
     * @param X a row for each of the clients
     */
    default NDArray append(NDArray X, int... clients) {
        return X;
    }
}
