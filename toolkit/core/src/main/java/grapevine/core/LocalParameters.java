package grapevine.core;

import java.util.List;

/** Chooses the parameters that each client keeps to itself: it trains them like all others, but never sends them. */
public non-sealed interface LocalParameters extends TrainingOption {

    /**
     * Some, but not all, of a model's parameters; called before the first round.
     *
     * @param names those of {@link Task#parameterNames}, such as {@code 3.weight}
     */
    List<String> among(List<String> names);
}
