package grapevine.tasks.internal.network;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Block;
import ai.djl.nn.Parameter;
import ai.djl.nn.convolutional.Convolution;
import ai.djl.nn.core.Linear;
import ai.djl.nn.norm.BatchNorm;
import ai.djl.nn.norm.GhostBatchNorm;
import ai.djl.training.ParameterStore;
import grapevine.base.ArrayMath;
import grapevine.core.HiddenLayers;
import grapevine.core.Layout.Slice;
import grapevine.tasks.blocks.RowParameters;
import grapevine.tasks.models.OutputLayer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.IntBinaryOperator;
import java.util.stream.IntStream;

/**
 * The hidden layers of a sequence of dense and convolutional layers. Whatever stands between two of them, such as
 * activation functions, pooling and flattening, is computed by the block itself. It must treat all units alike, which
 * is tested once with a random model.
 */
public final class LayerChain implements HiddenLayers {
    private static final float EPSILON = 1e-5f; // of batch normalisation
    private static final double TOLERANCE = 1e-3;
    private static final int TEST_EXAMPLES = 4;

    private final Network network;
    private final List<Block> layers;
    private final Map<Parameter, Slice> trained;
    private final boolean perceptron;
    private final int[] weighted; // the positions of the trained dense and convolutional layers

    /**
     * Finds the hidden layers.
     *
     * @param input the shape of a batch
     * @throws IllegalArgumentException if their units cannot be reordered
     */
    LayerChain(Network network, Block block, Map<Parameter, Slice> trained, Shape input) {
        this.network = network;
        this.trained = trained;
        layers = Stack.layers(block);
        Stack stack = Stack.of(block);
        boolean allTrained = trained.size() == block.getParameters().size();
        perceptron = stack != null && stack.perceptron() && allTrained;
        weighted = IntStream.range(0, layers.size())
                .filter(k -> slices(k).stream().anyMatch(slice -> slice.shape().size() > 1))
                .toArray();
        for (int k : weighted) {
            Block layer = layers.get(k);
            if (!(layer instanceof Linear || layer instanceof Convolution || layer instanceof OutputLayer))
                throw refusal("the array " + slices(k).get(0).name() + " in another kind of layer");
        }
        for (int layer = 0; layer < hidden(); layer++)
            if (weight(layer + 1).shape().get(1) % units(layer) != 0) throw unequal(layer);
        // A rotation and a swap generate all permutations.
        requireSameFunction(input, (u, units) -> (u + 1) % units);
        requireSameFunction(input, (u, units) -> u < 2 && units > 1 ? 1 - u : u);
    }

    private int hidden() {
        return Math.max(0, weighted.length - 1);
    }

    private List<Slice> slices(int position) {
        return layers.get(position).getParameters().values().stream()
                .map(trained::get)
                .filter(Objects::nonNull)
                .toList();
    }

    private Slice weight(int layer) {
        return slices(weighted[layer]).get(0);
    }

    private int units(int layer) {
        return weight(layer).shape().get(0).intValue();
    }

    @Override
    public boolean perceptron() {
        return perceptron;
    }

    @Override
    public NDList activations(NDArray model, NDArray examples) {
        return pass(model, examples).subNDList(0, hidden());
    }

    /** The activations of the hidden layers, then the output. */
    private NDList pass(NDArray model, NDArray examples) {
        ParameterStore store = network.parameters(model, examples.getManager());
        NDList found = new NDList();
        NDList x = network.adapter().inputs(examples);
        for (int k = 0; k < layers.size(); k++) {
            int layer = found.size();
            if (layer < hidden() && k == weighted[layer + 1]) found.add(byUnit(x.head(), layer));
            x = layers.get(k) instanceof BatchNorm norm
                            && (norm.getClass() == BatchNorm.class || norm.getClass() == GhostBatchNorm.class)
                    ? new NDList(normalised(norm, store, x.head()))
                    : layers.get(k).forward(store, x, false);
        }
        found.add(x.head());
        return found;
    }

    private NDArray byUnit(NDArray x, int layer) {
        if (x.size() / x.size(0) % units(layer) != 0) throw unequal(layer);
        return x.reshape(x.size(0), units(layer), -1).transpose(0, 2, 1).reshape(-1, units(layer));
    }

    /** By the statistics of these examples, since a model that was received comes without its own. */
    private static NDArray normalised(BatchNorm norm, ParameterStore store, NDArray x) {
        NDArray channels = x.reshape(x.size(0), x.size(1), -1);
        NDArray centred = channels.sub(mean(channels));
        NDArray gamma = store.getValue(norm.getDirectParameters().get("gamma"), x.getDevice(), false);
        NDArray beta = store.getValue(norm.getDirectParameters().get("beta"), x.getDevice(), false);
        return centred.div(mean(centred.square()).add(EPSILON).sqrt())
                .mul(gamma.reshape(1, -1, 1))
                .add(beta.reshape(1, -1, 1))
                .reshape(x.getShape());
    }

    private static NDArray mean(NDArray channels) {
        return channels.mean(new int[] {2}, true).mean(new int[] {0}, true);
    }

    @Override
    public void reorder(double[] model, int layer, int[] order) {
        for (int k = weighted[layer]; k < weighted[layer + 1]; k++)
            for (Slice slice : slices(k))
                if (slice.size() % order.length == 0)
                    ArrayMath.permuteBlocks(model, slice.offset(), slice.size() / order.length, order);
        Slice next = weight(layer + 1);
        int each = next.size() / units(layer + 1);
        for (int row = 0; row < units(layer + 1); row++)
            ArrayMath.permuteBlocks(model, next.offset() + row * each, each / order.length, order);
    }

    /** Throws unless a random model with reordered units has reordered activations and the same output. */
    private void requireSameFunction(Shape input, IntBinaryOperator unitAt) {
        try (NDManager scope = network.manager().newSubManager()) {
            SplittableRandom random = new SplittableRandom(0);
            Shape shape = new Shape(TEST_EXAMPLES).addAll(input.slice(1));
            NDArray examples = RowParameters.row(
                            scope, random.doubles(shape.size()).toArray())
                    .reshape(shape);
            double[] model = randomModel(random);
            NDList before = pass(RowParameters.row(scope, model), examples);
            List<int[]> orders = new ArrayList<>();
            for (int layer = 0; layer < hidden(); layer++) {
                int units = units(layer);
                orders.add(IntStream.range(0, units)
                        .map(u -> unitAt.applyAsInt(u, units))
                        .toArray());
                reorder(model, layer, orders.get(layer));
            }
            orders.add(new int[] {0}); // the output stays
            NDList after = pass(RowParameters.row(scope, model), examples);
            for (int layer = 0; layer <= hidden(); layer++)
                if (!reordered(
                        before.get(layer).toFloatArray(), after.get(layer).toFloatArray(), orders.get(layer)))
                    throw unequal(Math.min(layer, hidden() - 1));
        }
    }

    private double[] randomModel(SplittableRandom random) {
        double[] model = new double[network.layout().size()];
        for (Slice slice : network.layout().slices()) {
            boolean vector = slice.shape().size() <= 1;
            double bound = vector ? 1 : Math.sqrt(6.0 * slice.shape().get(0) / slice.size());
            for (int k = 0; k < slice.size(); k++)
                model[slice.offset() + k] = random.nextDouble(vector ? 0 : -bound, bound);
        }
        return model;
    }

    private static boolean reordered(float[] before, float[] after, int[] order) {
        double largest = 0;
        double error = 0;
        for (int k = 0; k < before.length; k++) {
            int unit = k % order.length;
            largest = Math.max(largest, Math.abs(before[k]));
            error = Math.max(error, Math.abs(after[k] - before[k - unit + order[unit]]));
        }
        return error <= TOLERANCE * largest;
    }

    private IllegalArgumentException unequal(int layer) {
        return refusal(
                layer < 0
                        ? "a model whose output is random or not finite"
                        : "a model that changes if the units of "
                                + weight(layer).name() + " are reordered");
    }

    private static IllegalArgumentException refusal(String got) {
        return new IllegalArgumentException("matching hidden units needs a sequence of dense or convolutional layers,"
                + " without skip connections or groups of channels, got " + got
                + "; use a model such as mlp(32) or leNet");
    }
}
