package grapevine.tasks.layers;

import static grapevine.tasks.layers.UnsupportedLayer.unless;

import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Parameter;
import grapevine.core.Layout.Slice;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Makes the layers of a {@link DirectNetwork} in their order. It follows the shape of an example, and throws {@link
 * UnsupportedLayer} if a layer does not fit or the network gets too large. Biases may be null.
 */
public final class LayerBuilder {
    private static final int MOST_PARAMETERS = 1 << 24; // each thread may keep a copy
    private static final int MOST = 1 << 22; // numbers in all outputs for one example; threads keep their room
    private static final int MOST_UNFOLDED = 1 << 19; // numbers in its unfolded windows; beyond, oneDNN is as fast
    private static final int MANY_WINDOWS = 1 << 17; // numbers in all windows, above which dropout is the engine's
    private static final int MANY_FILTERS = 128; // beside whose products unfolding does not count

    private static final int CACHED = 1 << 19; // numbers in the outputs of a pass, if the examples are not too few
    private static final int WHOLE = 1 << 27; // numbers in the outputs of a pass with a whole batch
    private static final int LEAST_EXAMPLES = 16, MOST_EXAMPLES = 64; // of a pass; whole vectors

    private final Map<Parameter, Slice> slices;
    private final Set<Parameter> used = new HashSet<>();
    private Shape shape; // of one example, after the layers so far
    private boolean trained; // whether they have parameters
    private long numbers; // in their outputs
    private long windows, unfolded; // numbers in their overlapping windows: in all, and in those that are unfolded
    private final List<DropoutLayer> dropouts = new ArrayList<>();
    private boolean embeds, recurrent; // whether there is an embedding, and an LSTM
    private boolean single; // whether a pass must have a single example
    private boolean wholeBatches; // whether a pass must have all examples of a batch
    private boolean dropsSideBySide; // in several branches of a sum

    /**
     * Begins a network.
     *
     * @param slices of all trained parameters
     * @param example the shape of one input
     */
    public LayerBuilder(Map<Parameter, Slice> slices, Shape example) {
        this.slices = slices;
        shape = example;
        numbers = example.size();
    }

    /**
     * The network of all layers that it has made. One for sequences, or with many numbers in its windows or outputs, has the engine's masks of dropout,
     * so that saved runs which the engine began go on alike.
     */
    public DirectNetwork network(Layer layers, Objective objective) {
        int size = slices.values().stream().mapToInt(Slice::size).sum();
        if (size > MOST_PARAMETERS) throw UnsupportedLayer.because("the network has more than 16 million parameters");
        int fitting = Integer.highestOneBit((int) (CACHED / numbers));
        int together = single ? 1 : Math.max(LEAST_EXAMPLES, Math.min(MOST_EXAMPLES, fitting));
        if (wholeBatches) together = (int) (WHOLE / numbers);
        if (wholeBatches && !dropouts.isEmpty())
            throw UnsupportedLayer.because("the network has both batch normalisation and dropout");
        boolean sequences = embeds || recurrent;
        boolean engineMasks = (sequences || windows > MANY_WINDOWS || numbers > CACHED) && !dropouts.isEmpty();
        if (engineMasks && dropsSideBySide)
            throw UnsupportedLayer.because("the network has dropout in branches side by side");
        Sequence all = Sequence.simplified(layers);
        if (embeds && !(all.layers().get(0) instanceof LookupLayer))
            throw UnsupportedLayer.because("its embedding is not its first layer");
        return new DirectNetwork(
                all,
                objective,
                size,
                together,
                wholeBatches,
                List.copyOf(dropouts),
                engineMasks,
                !engineMasks && !sequences);
    }

    /** The shape of one example after the layers so far. */
    public Shape shape() {
        return shape;
    }

    /** Lets the next layer get examples of this shape, whatever the last one gave. */
    public void continueWith(Shape input) {
        shape = input;
    }

    /** A layer without parameters. */
    public Layer add(ShapedLayer next) {
        return making(next.shape(), next.layer());
    }

    /** A fully connected layer, with a row of weights for each output. */
    public Layer dense(Parameter weights, Parameter biases) {
        unless(shape.dimension() == 1, "gets examples that are not flat");
        return weighted(
                List.of(weights),
                biases,
                Patches.flat((int) shape.size()),
                new Shape(sides(weights).get(0)));
    }

    /** A convolution of images, with weights of the shape (filters, channels, height, width). */
    public Layer convolution(Parameter weights, Parameter biases, Shape stride, Shape padding, Shape dilation) {
        unless(shape.dimension() == 3, "gets examples that are no images");
        Shape kernel = sides(weights);
        unless(kernel.get(1) == shape.get(0), "has groups");
        Patches.Axis[] axes = new Patches.Axis[2];
        for (int k = 0; k < 2; k++)
            axes[k] = new Patches.Axis(
                    (int) shape.get(k + 1), (int) kernel.get(k + 2), (int) stride.get(k), (int) padding.get(k), (int)
                            dilation.get(k));
        Patches patches = new Patches((int) shape.get(0), axes[0], axes[1]);
        return weighted(
                List.of(weights), biases, patches, new Shape(kernel.get(0), axes[0].outputs(), axes[1].outputs()));
    }

    /** Takes the weights in parts that follow each other in the model. */
    private Layer weighted(List<Parameter> weights, Parameter biases, Patches patches, Shape output) {
        int filters = (int) output.get(0), start = slice(weights.getFirst()).offset(), end = start;
        for (Parameter part : weights) {
            unless(offset(part, sides(part).get(0) * patches.size()) == end, "has weights that lie apart");
            end += slice(part).size();
        }
        ConvolutionLayer layer =
                new ConvolutionLayer(patches, filters, start, biases == null ? -1 : offset(biases, filters), !trained);
        trained = true;
        boolean winograd = WinogradLayer.suits(layer), wide = WideConvolutionLayer.suits(layer);
        long overlapping = patches.overlap() ? (long) patches.size() * patches.pixels() : 0;
        windows += overlapping;
        if (!winograd && !wide && filters < MANY_FILTERS) unfolded += overlapping;
        if (unfolded > MOST_UNFOLDED)
            throw UnsupportedLayer.because(
                    "its convolutions have over 500,000 numbers in their windows for one example");
        return making(output, winograd ? new WinogradLayer(layer) : wide ? new WideConvolutionLayer(layer) : layer);
    }

    /**
     * An embedding, with a table of the shape (size, dimensions).
     *
     * @param fixed a row that is not trained; -1 for none
     * @param refusal the message of the error for a feature that is no row of the table
     */
    public Layer embedding(Parameter table, int fixed, Function<Float, String> refusal) {
        unless(!trained && !embeds, "is not the first layer");
        int size = (int) sides(table).get(0), dimensions = (int) sides(table).get(1);
        trained = true;
        embeds = true;
        return making(
                shape.add(dimensions),
                new LookupLayer(size, dimensions, offset(table, (long) size * dimensions), fixed, refusal));
    }

    /**
     * An LSTM for examples of the shape (steps, features), which gives the last layer's output in each step.
     *
     * @param parameters for each layer W and U, and then their biases if there are any
     */
    public Layer lstm(List<Parameter> parameters, int layers) {
        unless(shape.dimension() == 2, "gets examples that are no sequences");
        int each = parameters.size() / layers;
        unless(each * layers == parameters.size() && (each == 2 || each == 4), "has a projection");
        List<Layer> all = new ArrayList<>();
        for (int k = 0; k < parameters.size(); k += each) {
            int inputs = (int) shape.get(1),
                    units = (int) sides(parameters.get(k + 1)).get(1);
            List<Integer> biases = parameters.subList(k + 2, k + each).stream()
                    .map(bias -> offset(bias, 4L * units))
                    .toList();
            int W = offset(parameters.get(k), 4L * units * inputs),
                    U = offset(parameters.get(k + 1), 4L * units * units);
            numbers += LstmLayer.KEPT * shape.get(0) * units;
            all.add(making(new Shape(shape.get(0), units), new LstmLayer(inputs, units, W, U, biases, !trained)));
            trained = true;
        }
        recurrent = true;
        return new Sequence(all);
    }

    /** Swaps the two axes of an example. Passes then have a single example. */
    public Layer transposition() {
        single = true;
        return making(new Shape(shape.get(1), shape.get(0)), new TransposeLayer((int) shape.get(0)));
    }

    /** Dense layers without biases for each token of an example of the shape (channels, tokens); their outputs are stacked. */
    public Layer projections(List<Parameter> weights) {
        Patches tokens =
                new Patches((int) shape.get(0), Patches.Axis.tiles((int) shape.get(1), 1), Patches.Axis.tiles(1, 1));
        long filters = weights.stream().mapToLong(part -> sides(part).get(0)).sum();
        return weighted(weights, null, tokens, new Shape(filters, shape.get(1)));
    }

    /** RMS normalisation of each token of an example of the shape (channels, tokens). */
    public Layer rmsNorm(float epsilon, Parameter gamma) {
        return making(shape, new RmsNormLayer((int) shape.get(0), epsilon, offset(gamma, shape.get(0))));
    }

    /** Causal self-attention for stacked queries, keys and values, with a rotary frequency for each two channels of a head. */
    public Layer attention(int heads, List<Double> frequencies) {
        long tokens = shape.get(1);
        numbers += heads * tokens * tokens / 2;
        return making(new Shape(shape.get(0) / 3, tokens), new AttentionLayer(heads, frequencies, (int) tokens));
    }

    /** The first half of the channels, after SiLU, times the second. */
    public Layer gate() {
        return making(new Shape(shape.get(0) / 2).addAll(shape.slice(1)), new GateLayer());
    }

    /** Group normalisation, with a gamma and a beta for each channel. */
    public Layer groupNorm(int groups, float epsilon, Parameter gamma, Parameter beta) {
        return normalisation(groups, false, epsilon, gamma, beta);
    }

    /** Batch normalisation of images, as in training. */
    public Layer batchNorm(float epsilon, Parameter gamma, Parameter beta) {
        unless(shape.dimension() == 3 && shape.size() > shape.get(0), "normalises something other than images");
        wholeBatches = true;
        return normalisation((int) shape.get(0), true, epsilon, gamma, beta);
    }

    private Layer normalisation(int groups, boolean wholeBatch, float epsilon, Parameter gamma, Parameter beta) {
        int channels = (int) shape.get(0);
        unless(gamma != null && beta != null, "learns no scale and shift");
        unless(groups > 0 && channels % groups == 0, "has groups that do not divide its channels");
        trained = true;
        return making(
                shape,
                new NormalisationLayer(
                        channels, groups, wholeBatch, epsilon, offset(gamma, channels), offset(beta, channels)));
    }

    /** Dropout of single numbers, or of whole channels. */
    public Layer dropout(double rate, boolean channels) {
        unless(rate >= 0 && rate < 1, "drops everything");
        unless(!recurrent || shape.dimension() == 1, "drops from the outputs of an LSTM in all steps");
        DropoutLayer layer = new DropoutLayer(rate, (int) (channels ? shape.get(0) : shape.size()));
        dropouts.add(layer);
        return making(shape, layer);
    }

    /** The sum of branches, each of which makes its layers with this builder. */
    public Layer sum(List<Supplier<Layer>> branches) {
        Shape input = shape, output = null;
        boolean before = trained, after = trained;
        List<Layer> layers = new ArrayList<>();
        int outside = dropouts.size();
        for (Supplier<Layer> branch : branches) {
            int earlier = dropouts.size();
            shape = input;
            trained = before;
            layers.add(branch.get());
            dropsSideBySide |= outside < earlier && earlier < dropouts.size();
            unless(output == null || shape.equals(output), "joins branches of different shapes");
            output = shape;
            after |= trained;
        }
        trained = after;
        return new BranchSum(layers);
    }

    private Layer making(Shape output, Layer layer) {
        shape = output;
        numbers += output.size();
        if (numbers > MOST) throw UnsupportedLayer.because("its layers give over 4 million numbers for one example");
        return layer;
    }

    private Shape sides(Parameter parameter) {
        return new Shape(slice(parameter).shape());
    }

    private int offset(Parameter parameter, long size) {
        unless(slice(parameter).size() == size, "has parameters of an unusual shape");
        unless(used.add(parameter), "shares its parameters with another layer");
        return slice(parameter).offset();
    }

    private Slice slice(Parameter parameter) {
        unless(slices.containsKey(parameter), "has frozen parameters");
        return slices.get(parameter);
    }
}
