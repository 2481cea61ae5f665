package grapevine.tasks.internal.network;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.nn.Block;
import ai.djl.nn.Parameter;
import ai.djl.nn.SequentialBlock;
import ai.djl.nn.core.Linear;
import ai.djl.training.ParameterStore;
import grapevine.tasks.blocks.KnownFunction;
import java.util.List;
import java.util.Map;

/**
 * Computes k clients at once if their model is a chain of dense layers and activations: one batched product instead of
 * k. With a batch of b examples per client,
 *
 * <pre>
 *   H_i = f(H_i W_i' + 1 b_i'),    H (k, b, in), W (k, out, in), b (k, 1, out)   (1)
 * </pre>
 *
 * @param layers in order
 */
public record Stack(List<Block> layers) {

    /** The stack for a block; null if it has other layers. */
    public static Stack of(Block block) {
        List<Block> layers = layers(block);
        return layers.stream().allMatch(Stack::known) && flattens(layers.get(0)) ? new Stack(layers) : null;
    }

    /** The block's layers in order. Layers made of other layers stay whole, except plain sequences. */
    public static List<Block> layers(Block block) {
        return block.getClass() != SequentialBlock.class || ((SequentialBlock) block).isReturnIntermediate()
                ? List.of(block)
                : block.getChildren().values().stream()
                        .flatMap(child -> layers(child).stream())
                        .toList();
    }

    /** DJL's dense layers work on the last dimension of their input, so the input must be flat. */
    private static boolean flattens(Block first) {
        return KnownFunction.FLATTEN.matches(first);
    }

    private static boolean known(Block layer) {
        return layer.getClass() == Linear.class || KnownFunction.of(layer).isPresent();
    }

    /** Whether these are dense layers with biases, and a ReLU between each two. */
    boolean perceptron() {
        for (int k = 1; k < layers.size(); k++) {
            Block layer = layers.get(k);
            boolean dense = layer instanceof Linear && layer.getParameters().size() == 2;
            boolean relu = KnownFunction.RELU.matches(layer);
            if (k % 2 == 1 ? !dense : !relu) return false;
        }
        return layers.size() % 2 == 0;
    }

    /**
     * The outputs for all clients, shape (k b, out).
     *
     * @param parameters with the k clients as first dimension
     * @param examples shape (k b, ...)
     */
    NDArray forward(Map<Parameter, NDArray> parameters, NDList examples) {
        NDList hidden = examples;
        for (Block layer : layers)
            hidden = layer instanceof Linear
                    ? new NDList(linear(layer, parameters, hidden.singletonOrThrow()))
                    : layer.forward(new ParameterStore(), hidden, true);
        return hidden.singletonOrThrow();
    }

    private static NDArray linear(Block layer, Map<Parameter, NDArray> parameters, NDArray H) {
        NDList own = new NDList(
                layer.getParameters().values().stream().map(parameters::get).toList());
        NDArray W = own.head().transpose(0, 2, 1);
        W.attach(H.getManager()); // otherwise the view would live as long as the parameters
        long k = W.getShape().get(0), rows = H.getShape().get(0);
        NDArray product = H.reshape(k, rows / k, -1).matMul(W);
        if (own.size() == 1) return product.reshape(rows, -1);
        NDArray b = own.get(1).expandDims(1);
        b.attach(H.getManager());
        return product.add(b).reshape(rows, -1); // (1)
    }
}
