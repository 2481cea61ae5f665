package grapevine.core;

import ai.djl.ndarray.NDArray;

/**
 * The statistics of a model's batch normalisation. They are not trained and are no part of X: whenever a model
 * is tested, the task estimates them from training examples. These are the client's own, unless a server shares them.
 */
public interface Statistics {
    /** Those of a model without batch normalisation. */
    Statistics NONE = new Statistics() {};

    /** How many numbers a client adds to its first upload of a round to share them; 0 if it keeps them to itself. */
    default int sent() {
        return 0;
    }

    /** Whether each client has its own, so that equal rows of X may predict differently. */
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
