package grapevine.core;

import java.util.List;

/** Gives each class a weight in the training loss. The loss and all other scores on test examples stay unweighted. */
public non-sealed interface ClassWeighting extends TrainingOption {

    /**
     * A finite weight >= 0 for each class; called for each client before the first round.
     *
     * @param names of the classes
     * @param counts the client's own training examples of each class
     */
    double[] of(List<String> names, long[] counts);
}
