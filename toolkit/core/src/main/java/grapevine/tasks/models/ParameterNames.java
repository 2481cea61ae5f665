package grapevine.tasks.models;

import ai.djl.nn.Block;
import ai.djl.nn.LambdaBlock;
import ai.djl.nn.ParallelBlock;
import ai.djl.nn.Parameter;
import ai.djl.nn.SequentialBlock;
import ai.djl.util.Pair;
import java.util.ArrayList;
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
        collect(block, "", named, new ArrayList<>());
        return named;
    }

    /** A block that has parameters of its own, or no children. */
    public record Layer(String name, String kind, List<String> parameters) {}

    /** The layers of a block, in its order. Parameters with dotted names, as in exported models, are grouped by them. */
    public static List<Layer> layers(Block block) {
        List<Layer> layers = new ArrayList<>();
        collect(block, "", new LinkedHashMap<>(), layers);
        return layers;
    }

    private static String owner(String parameter) {
        return parameter.substring(0, Math.max(0, parameter.lastIndexOf('.')));
    }

    private static void collect(Block block, String prefix, Map<String, Parameter> named, List<Layer> layers) {
        Map<String, List<String>> byLayer = new LinkedHashMap<>();
        var own = block.getDirectParameters();
        boolean normalises = NORMALISATION.keySet().containsAll(own.keys());
        for (Pair<String, Parameter> parameter : own) {
            String key = parameter.getKey();
            String name = prefix + (normalises ? NORMALISATION.get(key) : key);
            named.put(name, parameter.getValue());
            byLayer.computeIfAbsent(owner(name), first -> new ArrayList<>()).add(name);
        }
        var children = block.getChildren();
        if (own.isEmpty() && children.isEmpty()) byLayer.put(owner(prefix), List.of());
        String kind = block instanceof LambdaBlock function
                ? function.getName().replace(LambdaBlock.DEFAULT_NAME, "function")
                : block.getClass().getSimpleName();
        byLayer.forEach(
                (name, parameters) -> layers.add(new Layer(name, name.equals(owner(prefix)) ? kind : "", parameters)));
        List<String> names = children.keys().stream()
                .map(name -> name.replaceFirst("^\\d+", "")) // DJL numbers all children
                .toList();
        boolean numbered = block instanceof SequentialBlock
                || block instanceof ParallelBlock
                || Set.copyOf(names).size() < names.size();
        for (int k = 0; k < names.size(); k++)
            collect(children.valueAt(k), prefix + (numbered ? String.valueOf(k) : names.get(k)) + ".", named, layers);
    }
}
