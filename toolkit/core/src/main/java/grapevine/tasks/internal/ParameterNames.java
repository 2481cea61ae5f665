package grapevine.tasks.internal;

import ai.djl.nn.Block;
import ai.djl.nn.ParallelBlock;
import ai.djl.nn.Parameter;
import ai.djl.nn.SequentialBlock;
import ai.djl.util.Pair;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Names parameters as PyTorch's {@code state_dict()} does, such as {@code 1.weight} or {@code encoder.3.bias}. */
public final class ParameterNames {
    private static final Map<String, String> NORMALISATION =
            Map.of("gamma", "weight", "beta", "bias", "runningMean", "running_mean", "runningVar", "running_var");

    private ParameterNames() {}

    /** The parameters of a block by name, in the block's order. */
    public static Map<String, Parameter> of(Block block) {
        Map<String, Parameter> named = new LinkedHashMap<>();
        collect(block, "", named);
        return named;
    }

    private static void collect(Block block, String prefix, Map<String, Parameter> named) {
        var own = block.getDirectParameters();
        boolean normalises = NORMALISATION.keySet().containsAll(own.keys());
        for (Pair<String, Parameter> parameter : own) {
            String key = parameter.getKey();
            named.put(prefix + (normalises ? NORMALISATION.get(key) : key), parameter.getValue());
        }
        var children = block.getChildren();
        List<String> names = children.keys().stream()
                .map(name -> name.replaceFirst("^\\d+", "")) // DJL numbers all children
                .toList();
        boolean numbered = block instanceof SequentialBlock
                || block instanceof ParallelBlock
                || Set.copyOf(names).size() < names.size();
        for (int k = 0; k < names.size(); k++)
            collect(children.valueAt(k), prefix + (numbered ? String.valueOf(k) : names.get(k)) + ".", named);
    }
}
