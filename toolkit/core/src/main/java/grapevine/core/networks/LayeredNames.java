package grapevine.core.networks;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The names of a network's parameters in the order of its layout, which also know their layers in the order that they run. */
public final class LayeredNames extends AbstractList<String> {

    private final List<String> names;
    private final List<List<Integer>> layers;

    /** @param layers the positions of each one's parameters among the names */
    public LayeredNames(List<String> names, List<List<Integer>> layers) {
        this.names = List.copyOf(names);
        this.layers = layers.stream().map(List::copyOf).toList();
    }

    /** The positions of each layer's parameters. The layers of a plain list follow from its names, and run in its order. */
    public static List<List<Integer>> layers(List<String> names) {
        if (names instanceof LayeredNames known) return known.layers;
        Map<String, List<Integer>> byName = new LinkedHashMap<>();
        for (int k = 0; k < names.size(); k++)
            byName.computeIfAbsent(ModelPart.layer(names.get(k)), first -> new ArrayList<>())
                    .add(k);
        return List.copyOf(byName.values());
    }

    @Override
    public String get(int index) {
        return names.get(index);
    }

    @Override
    public int size() {
        return names.size();
    }
}
