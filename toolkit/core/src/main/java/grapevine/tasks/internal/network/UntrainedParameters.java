package grapevine.tasks.internal.network;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.index.NDIndex;
import ai.djl.nn.Block;
import ai.djl.nn.Parameter;
import grapevine.tasks.models.ParameterRole;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The parameters of an initialised block that have no columns in X: frozen weights, and statistics. */
final class UntrainedParameters {
    private final List<Parameter> frozen = new ArrayList<>();
    private final List<Parameter> statistics = new ArrayList<>();

    UntrainedParameters(Block block) {
        for (Parameter parameter : block.getParameters().values()) {
            ParameterRole role = ParameterRole.of(parameter);
            if (role == ParameterRole.TRAINED) continue;
            parameter.freeze(true); // freezeParameters(false) also marks statistics as trained
            (role == ParameterRole.FROZEN ? frozen : statistics).add(parameter);
        }
    }

    boolean isEmpty() {
        return frozen.isEmpty() && statistics.isEmpty();
    }

    /** The means and variances of batch normalisation. */
    List<Parameter> statistics() {
        return statistics;
    }

    /** s, the number of statistics. */
    int size() {
        return statistics.stream()
                .mapToInt(parameter -> (int) parameter.getArray().size())
                .sum();
    }

    /**
     * Their values for one pass. Frozen weights are shared, not copied.
     *
     * @param estimates shape (1, s); null: copies of the initial statistics, which a pass in training mode may change
     */
    Map<Parameter, NDArray> values(NDArray estimates, NDManager scope) {
        Map<Parameter, NDArray> values = new LinkedHashMap<>();
        for (Parameter parameter : frozen)
            values.put(parameter, parameter.getArray().stopGradient());
        long from = 0;
        for (Parameter parameter : statistics) {
            NDArray initial = parameter.getArray();
            if (estimates == null) values.put(parameter, initial.duplicate());
            else {
                NDArray part = estimates.get(new NDIndex().addAllDim().addSliceDim(from, from + initial.size()));
                part.attach(scope);
                values.put(parameter, part.reshape(initial.getShape()));
            }
            from += initial.size();
        }
        values.values().forEach(value -> value.attach(scope)); // and so all that layers compute from them
        return values;
    }
}
