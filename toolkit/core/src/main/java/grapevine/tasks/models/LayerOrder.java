package grapevine.tasks.models;

import ai.djl.nn.Block;
import ai.djl.nn.Parameter;
import grapevine.core.networks.LayeredNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the order in which a block's layers run. A layer runs when a pass last asks for one of its parameters. */
public final class LayerOrder {

    private LayerOrder() {}

    /**
     * The names of the trained parameters, with their layers.
     *
     * @param asked the parameters in the order in which one pass has asked for them
     */
    public static LayeredNames of(Block block, List<Parameter> trained, List<Parameter> asked) {
        Map<Parameter, String> byParameter = new HashMap<>();
        ParameterNames.of(block).forEach((name, parameter) -> byParameter.put(parameter, name));
        List<String> names = trained.stream().map(byParameter::get).toList();
        List<List<Integer>> layers = new ArrayList<>(LayeredNames.layers(names));
        int[] times = trained.stream().mapToInt(asked::lastIndexOf).toArray();
        for (OrderedBlock own : ordered(block)) {
            List<List<Integer>> known = own.layersInOrder().stream()
                    .map(layer -> layer.stream()
                            .map(trained::indexOf)
                            .filter(k -> k >= 0)
                            .toList())
                    .filter(layer -> !layer.isEmpty())
                    .toList();
            List<Integer> all = known.stream().flatMap(List::stream).toList();
            int end = last(all, times);
            all.forEach(k -> times[k] = end); // the sort keeps the order of equal times
            layers.removeIf(all::containsAll);
            layers.addAll(known);
        }
        layers.sort(Comparator.comparingInt(layer -> last(layer, times)));
        return new LayeredNames(names, layers);
    }

    private static int last(List<Integer> parameters, int[] times) {
        return parameters.stream().mapToInt(k -> times[k]).max().orElse(-1);
    }

    private static List<OrderedBlock> ordered(Block block) {
        return block instanceof OrderedBlock own
                ? List.of(own)
                : block.getChildren().values().stream()
                        .flatMap(child -> ordered(child).stream())
                        .toList();
    }
}
