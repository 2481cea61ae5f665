package grapevine.core;

import java.util.List;

/** Gives each class a weight in the training loss. The loss and all other scores on test examples stay unweighted. */
public non-sealed interface ClassWeighting extends TrainingOption {

    /**
     * A finite weight >= 0 for each class; called before the first round.
     *
     * @param names of the classes
     * @param counts the training examples of each class, over all clients
     */
    double[] of(List<String> names, long[] counts);
}
