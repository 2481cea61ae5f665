package grapevine.tasks.internal.network;

import static grapevine.tasks.layers.UnsupportedLayer.unless;

import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Block;
import ai.djl.nn.LambdaBlock;
import ai.djl.nn.ParallelBlock;
import ai.djl.nn.Parameter;
import ai.djl.nn.SequentialBlock;
import ai.djl.nn.convolutional.Conv2d;
import ai.djl.nn.core.Linear;
import ai.djl.nn.norm.BatchNorm;
import ai.djl.nn.norm.Dropout;
import ai.djl.nn.recurrent.LSTM;
import ai.djl.training.loss.Loss;
import grapevine.base.Quoted;
import grapevine.core.Layout.Slice;
import grapevine.machine.engines.LambdaCode;
import grapevine.machine.vector.Products;
import grapevine.tasks.blocks.ChannelDropout;
import grapevine.tasks.blocks.GroupNorm;
import grapevine.tasks.blocks.LatentModel;
import grapevine.tasks.blocks.MaxPool;
import grapevine.tasks.blocks.TaskLosses;
import grapevine.tasks.blocks.VaeLoss;
import grapevine.tasks.layers.BinaryCrossEntropy;
import grapevine.tasks.layers.CrossEntropy;
import grapevine.tasks.layers.DirectBlock;
import grapevine.tasks.layers.DirectNetwork;
import grapevine.tasks.layers.FunctionTrace;
import grapevine.tasks.layers.Layer;
import grapevine.tasks.layers.LayerBuilder;
import grapevine.tasks.layers.NegativeElbo;
import grapevine.tasks.layers.NextToken;
import grapevine.tasks.layers.Objective;
import grapevine.tasks.layers.OneLogitLayer;
import grapevine.tasks.layers.Sequence;
import grapevine.tasks.layers.ShapedLayer;
import grapevine.tasks.layers.SquaredError;
import grapevine.tasks.layers.UnsupportedLayer;
import grapevine.tasks.layers.VaeLayer;
import grapevine.tasks.models.BlockAdapter;
import grapevine.tasks.models.BlockFields;
import grapevine.tasks.models.LanguageModel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Translates a DJL block into a {@link DirectNetwork}. Layers are known by their exact classes, since a subclass may
 * compute anything, and functions by the operations that they call.
 */
final class DirectLayers {
    private final LayerBuilder builder;

    private DirectLayers(LayerBuilder builder) {
        this.builder = builder;
    }

    /**
     * The network that computes what the block does.
     *
     * @param slices of the block's trained parameters
     * @param example the shape of one input
     * @param oneLogit whether the block has one output for two classes
     * @throws UnsupportedLayer if a layer or the loss is unknown, the network is too large, or the engine has no {@link
     *     Products}
     */
    static DirectNetwork of(
            Block block, Map<Parameter, Slice> slices, Shape example, boolean oneLogit, Loss loss, NDManager manager) {
        Optional<String> missing = Products.missingFor(manager);
        if (missing.isPresent()) throw UnsupportedLayer.because(missing.get());
        Objective objective = objective(block, loss);
        DirectLayers walk = new DirectLayers(new LayerBuilder(slices, example));
        Layer layers = block instanceof LatentModel vae ? walk.vae(block, vae.latent()) : walk.layer(block, "");
        return walk.builder.network(oneLogit ? new Sequence(List.of(layers, new OneLogitLayer())) : layers, objective);
    }

    @SuppressWarnings("ReferenceEquality")
    private static Objective objective(Block block, Loss loss) {
        if (block instanceof LatentModel vae) {
            if (loss instanceof VaeLoss) return new NegativeElbo(vae.latent());
        } else if (loss == TaskLosses.CROSS_ENTROPY) return new CrossEntropy();
        else if (loss == TaskLosses.BINARY_CROSS_ENTROPY) return new BinaryCrossEntropy();
        else if (loss == TaskLosses.SQUARED_ERROR) return new SquaredError();
        else if (loss == TaskLosses.NEXT_TOKEN && block instanceof LanguageModel model)
            return new NextToken(model.vocabulary());
        throw UnsupportedLayer.because("only the engine has the loss of this task");
    }

    /** The next layer. Its place is as in the names of parameters, such as {@code 2.0}; the whole model has none. */
    private Layer layer(Block block, String place) {
        try {
            return translated(block, place);
        } catch (UnsupportedLayer unsupported) {
            String name = block instanceof LambdaBlock lambda && hasName(lambda)
                    ? Quoted.of(lambda.getName())
                    : block.getClass().getSimpleName();
            throw unsupported.in(
                    (place.isEmpty() ? "the model" : "layer " + place) + (name.isEmpty() ? "" : " (" + name + ")"));
        }
    }

    /** Some of DJL's methods name a block after the class of its lambda. */
    private static boolean hasName(LambdaBlock block) {
        String name = String.valueOf(block.getName());
        return !name.equals(LambdaBlock.DEFAULT_NAME) && !name.contains("$$Lambda");
    }

    private Layer translated(Block block, String place) {
        Class<?> type = block.getClass();
        if (block instanceof DirectBlock own) return own.layers(builder);
        if (type == SequentialBlock.class) return sequence((SequentialBlock) block, place);
        if (type == ParallelBlock.class) return sum((ParallelBlock) block, place);
        if (type == Linear.class) return builder.dense(parameter(block, "weight"), parameter(block, "bias"));
        if (type == Conv2d.class) return convolution((Conv2d) block);
        if (type == LSTM.class) return lstm((LSTM) block);
        if (block instanceof GroupNorm norm)
            return builder.groupNorm(
                    norm.groups(), GroupNorm.EPSILON, parameter(block, "gamma"), parameter(block, "beta"));
        if (type == BatchNorm.class) return batchNorm((BatchNorm) block);
        if (type == Dropout.class) return builder.dropout(readable(BlockFields.rate((Dropout) block)), false);
        if (block instanceof ChannelDropout channels) return builder.dropout(channels.rate(), true);
        return builder.add(function(block, builder.shape()));
    }

    private static <T> T readable(Optional<T> field) {
        return field.orElseThrow(() -> new UnsupportedLayer("cannot be read in this version of DJL"));
    }

    private List<Supplier<Layer>> children(Block block, String place) {
        List<Block> children = block.getChildren().values();
        return IntStream.range(0, children.size())
                .<Supplier<Layer>>mapToObj(k -> () -> layer(children.get(k), (place.isEmpty() ? "" : place + ".") + k))
                .toList();
    }

    private Layer sequence(SequentialBlock block, String place) {
        unless(!block.isReturnIntermediate(), "returns the outputs of all its layers");
        return new Sequence(children(block, place).stream().map(Supplier::get).toList());
    }

    /** Branches whose outputs are added, perhaps with a function after the sum. */
    private Layer sum(ParallelBlock block, String place) {
        Layer sum = builder.sum(children(block, place));
        return new Sequence(List.of(sum, builder.add(function(block, builder.shape()))));
    }

    private Layer convolution(Conv2d block) {
        return builder.convolution(
                parameter(block, "weight"),
                parameter(block, "bias"),
                block.getStride(),
                block.getPadding(),
                block.getDilation());
    }

    private Layer batchNorm(BatchNorm block) {
        unless(
                readable(BlockFields.setting(block, "axis", Integer.class)) == 1,
                "normalises another axis than the channels");
        return builder.batchNorm(
                readable(BlockFields.setting(block, "epsilon", Float.class)),
                parameter(block, "gamma"),
                parameter(block, "beta"));
    }

    private Layer lstm(LSTM block) {
        Predicate<String> has = name -> readable(BlockFields.setting(block, name, Boolean.class));
        unless(
                has.test("batchFirst") && !has.test("bidirectional") && !has.test("returnState"),
                "runs in both directions, returns its state, or has not the batch first");
        unless(readable(BlockFields.setting(block, "dropRate", Float.class)) == 0, "has dropout");
        return builder.lstm(
                block.getDirectParameters().values(), readable(BlockFields.setting(block, "numLayers", Integer.class)));
    }

    /** Whether an initialised block is a function, or joins branches by one, that is DJL's own or can be traced. */
    static boolean hasKnownFunction(Block block) {
        if (block.getClass() == LambdaBlock.class && BlockAdapter.shipped(block)) return true;
        if (!(block instanceof LambdaBlock || block instanceof ParallelBlock)) return false;
        Shape[] inputs = block.getInputShapes();
        if (block instanceof ParallelBlock)
            inputs = block.getChildren().valueAt(0).getOutputShapes(inputs);
        try {
            function(block, inputs[0].slice(1));
            return true;
        } catch (UnsupportedLayer unknown) {
            return false;
        }
    }

    /** What a block's lambda does with examples of this shape, or with their sum if it joins branches. */
    private static ShapedLayer function(Block block, Shape shape) {
        if (block.getClass() == ParallelBlock.class) {
            Function<List<NDList>, NDList> join = readable(BlockFields.join((ParallelBlock) block));
            List<Boolean> writable = block.getChildren().values().stream()
                    .map(child -> !child.getParameters().isEmpty()) // any other may pass its input on
                    .toList();
            return traced(join, join, shape, writable);
        }
        unless(
                block.getClass() == MaxPool.class || block.getClass() == LambdaBlock.class,
                "is of a class that only the engine computes");
        Function<NDList, NDList> lambda = readable(BlockFields.lambda((LambdaBlock) block));
        return traced(lambda, inputs -> lambda.apply(inputs.get(0)), shape, List.of(false));
    }

    private static ShapedLayer traced(
            Object lambda, Function<List<NDList>, NDList> call, Shape shape, List<Boolean> writable) {
        unless(
                madeOf(lambda, LambdaCode::pure),
                "or a lambda of the same statement or class uses a variable, an object or random numbers");
        FunctionTrace.Match match = FunctionTrace.match(call, shape, writable);
        unless(
                !match.readsShape() || madeOf(lambda, LambdaCode::unconditional),
                "reads the batch size, and may depend on it in a condition or a loop");
        return match.layer();
    }

    private Layer vae(Block vae, int latent) {
        Block first = vae.getChildren().valueAt(0);
        builder.continueWith(first.getInputShapes()[0].slice(1));
        Layer encoder = layer(first, "encoder");
        builder.continueWith(new Shape(latent));
        return new VaeLayer(encoder, layer(vae.getChildren().valueAt(1), "decoder"), latent);
    }

    private static Parameter parameter(Block block, String name) {
        return block.getDirectParameters().get(name);
    }

    /** Whether a function consists of such lambdas, and holds nothing that can change, such as an array. */
    private static boolean madeOf(Object value, Predicate<Class<?>> lambdas) {
        if (value == null || value instanceof Shape || value instanceof Number || value instanceof Boolean)
            return !(value instanceof Number)
                    || value.getClass().getPackageName().equals("java.lang");
        Class<?> type = value.getClass();
        if (!type.isHidden() || type.getModule().isNamed()) return false; // no lambda, or one of the JDK's
        return BlockFields.captured(value).stream().allMatch(held -> madeOf(held, lambdas)) && lambdas.test(type);
    }
}
