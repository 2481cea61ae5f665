package grapevine.algorithms.internal;

import grapevine.base.Quoted;
import grapevine.core.Layout;
import grapevine.core.Local;
import java.util.List;

/** For algorithms that treat the last layer class by class. */
public final class LastLayer {
    private LastLayer() {}

    /** Refuses a model whose last layer to run is not at the end of its layout, where these algorithms look for it. */
    public static void requireAtEnd(String algorithm, Local local) {
        List<Layout.Slice> slices = local.layout().slices();
        if (slices.size() < 3) return;
        Layout.Slice atEnd = slices.get(slices.size() - 2);
        if (local.part("head").rows().stream().flatMap(List::stream).anyMatch(range -> range.to() > atEnd.offset()))
            return;
        throw new IllegalArgumentException(
                algorithm + " needs a model that declares its output layer last, got one that declares "
                        + Quoted.of(atEnd.name()) + " after it; declare the layers in the order in which they run");
    }

    /** Refuses a model with one logit for two classes. */
    public static void requireSeveralOutputs(String algorithm, long outputs) {
        if (outputs == 1)
            throw new IllegalArgumentException(algorithm + " needs a last layer with an output for each class, got one"
                    + " output; for two classes, give it two");
    }
}
