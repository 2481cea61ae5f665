package grapevine.tasks.internal.layers;

import grapevine.machine.internal.vector.Arena;
import grapevine.machine.internal.vector.Matrix;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** Layers one after the other; without any, the identity. */
public record Sequence(List<Layer> layers) implements Layer {
    /** A network as one flat sequence. A ReLU before max-pooling moves after it, where it has less to do. */
    static Sequence simplified(Layer network) {
        List<Layer> layers = new ArrayList<>(flat(network).toList());
        for (int k = 1; k < layers.size(); k++)
            if (layers.get(k) instanceof MaxPoolLayer
                    && layers.get(k - 1) instanceof ActivationLayer activation
                    && activation.function() == ActivationLayer.Function.RELU) Collections.swap(layers, k - 1, k);
        return new Sequence(layers);
    }

    private static Stream<Layer> flat(Layer layer) {
        return layer instanceof Sequence nested ? nested.layers.stream().flatMap(Sequence::flat) : Stream.of(layer);
    }

    @Override
    public Layer preparedFor(Matrix input, Arena arena) {
        if (layers.isEmpty()) return this;
        List<Layer> prepared = new ArrayList<>(layers);
        prepared.set(0, layers.get(0).preparedFor(input, arena));
        return new Sequence(prepared);
    }

    @Override
    public Output forward(Matrix input, Pass pass) {
        Output[] outputs = new Output[layers.size()];
        Matrix value = input;
        for (int k = 0; k < outputs.length; k++) {
            outputs[k] = layers.get(k).forward(value, pass);
            value = outputs[k].value();
        }
        return new Output(value, derivatives -> {
            Matrix D = derivatives;
            for (int k = outputs.length - 1; k >= 0 && D != null; k--)
                D = outputs[k].backward().apply(D);
            return D;
        });
    }
}
