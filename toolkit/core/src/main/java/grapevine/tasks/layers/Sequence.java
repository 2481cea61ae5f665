package grapevine.tasks.layers;

import grapevine.machine.vector.Arena;
import grapevine.machine.vector.Matrix;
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
            if (layers.get(k) instanceof MaxPoolLayer && isRelu(layers.get(k - 1))) Collections.swap(layers, k - 1, k);
        return new Sequence(layers);
    }

    private static Stream<Layer> flat(Layer layer) {
        return layer instanceof Sequence nested ? nested.layers.stream().flatMap(Sequence::flat) : Stream.of(layer);
    }

    @Override
    public Layer preparedFor(Matrix input, List<Matrix> models, Arena arena) {
        if (layers.isEmpty()) return this;
        List<Layer> prepared = new ArrayList<>(layers);
        prepared.set(0, layers.get(0).preparedFor(input, models, arena));
        return new Sequence(prepared);
    }

    @Override
    public Layer forTests() {
        List<Layer> tested = new ArrayList<>();
        for (Layer layer : layers) {
            int last = tested.size() - 1;
            Layer before = last < 0 ? null : tested.get(last);
            if (before instanceof ConvolutionLayer convolution
                    && layer instanceof MaxPoolLayer pooling
                    && PooledConvolutionLayer.suits(convolution, pooling))
                tested.set(last, new PooledConvolutionLayer(convolution, false));
            else if (before instanceof PooledConvolutionLayer pooled && isRelu(layer))
                tested.set(last, new PooledConvolutionLayer(pooled.convolution(), true));
            else tested.add(layer);
        }
        return new Sequence(tested);
    }

    private static boolean isRelu(Layer layer) {
        return layer instanceof ActivationLayer activation && activation.function() == ActivationLayer.Function.RELU;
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
