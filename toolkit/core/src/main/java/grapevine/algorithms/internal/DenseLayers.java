package grapevine.algorithms.internal;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.index.NDIndex;
import grapevine.base.ArrayMath;
import grapevine.core.HiddenLayers;
import grapevine.core.Layout.Slice;
import java.util.List;

/** The hidden layers of a dense ReLU network, known by its layout alone. Several threads may use them at once. */
public final class DenseLayers implements HiddenLayers {
    private final List<Slice> slices;

    /**
     * Rejects other layouts than those of a chain of dense layers.
     *
     * @param slices weights and biases, alternating
     * @param inputs the numbers of one example
     */
    public DenseLayers(List<Slice> slices, long inputs) {
        this.slices = slices;
        long width = inputs;
        boolean chain = slices.size() % 2 == 0;
        for (int k = 0; chain && k < slices.size(); k += 2) {
            List<Long> shape = slices.get(k).shape();
            chain = shape.size() == 2
                    && shape.get(1) == width
                    && slices.get(k + 1).size() == shape.get(0);
            width = shape.get(0);
        }
        if (!chain)
            throw new IllegalArgumentException(
                    "This algorithm needs a chain of dense layers, such as model(\"mlp(32)\"), got the arrays "
                            + slices.stream().map(Slice::name).toList());
    }

    @Override
    public NDList activations(NDArray model, NDArray examples) {
        NDList all = new NDList();
        NDArray x = examples.reshape(examples.size(0), -1).toType(model.getDataType(), false);
        for (int k = 0; k + 2 < slices.size(); k += 2) {
            NDArray bias = part(model, slices.get(k + 1), examples);
            NDArray weights = part(model, slices.get(k), examples).reshape(bias.size(), -1);
            x = x.matMul(weights.transpose()).addi(bias).maximum(0);
            all.add(x);
        }
        return all;
    }

    private static NDArray part(NDArray model, Slice slice, NDArray like) {
        NDArray part = model.get(new NDIndex().addAllDim().addSliceDim(slice.offset(), slice.offset() + slice.size()));
        part.attach(like.getManager());
        return part;
    }

    @Override
    public void reorder(double[] model, int layer, int[] order) {
        Slice weights = slices.get(2 * layer), next = slices.get(2 * layer + 2);
        ArrayMath.permuteBlocks(model, weights.offset(), weights.size() / order.length, order);
        ArrayMath.permuteBlocks(model, slices.get(2 * layer + 1).offset(), 1, order);
        for (int row = 0; row < next.shape().get(0); row++)
            ArrayMath.permuteBlocks(model, next.offset() + row * order.length, 1, order);
    }

    @Override
    public boolean perceptron() {
        return true;
    }
}
