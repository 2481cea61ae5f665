package grapevine.tasks.internal.network;

import ai.djl.engine.EngineException;
import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.index.NDIndex;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Block;
import ai.djl.nn.Parameter;
import ai.djl.training.GradientCollector;
import ai.djl.training.loss.Loss;
import ai.djl.util.Pair;
import grapevine.base.Change;
import grapevine.core.Layout;
import grapevine.core.networks.LayeredNames;
import grapevine.core.networks.ModelPart;
import grapevine.machine.Parallel;
import grapevine.machine.TorchScript;
import grapevine.tasks.blocks.Mixture;
import grapevine.tasks.blocks.RowParameters;
import grapevine.tasks.layers.DirectNetwork;
import grapevine.tasks.layers.UnsupportedLayer;
import grapevine.tasks.models.AdaptedModel;
import grapevine.tasks.models.BlockAdapter;
import grapevine.tasks.models.EmbeddingBlock;
import grapevine.tasks.models.EngineLock;
import grapevine.tasks.models.FeatureBlock;
import grapevine.tasks.models.InputLayout;
import grapevine.tasks.models.LanguageModel;
import grapevine.tasks.models.LayerOrder;
import grapevine.tasks.models.NamedBlock;
import grapevine.tasks.models.OutputLayer;
import grapevine.tasks.models.ParameterRole;
import grapevine.tasks.models.WholeModel;
import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A DJL block that computes with any client's parameters, taken from a row of X. The block's own parameters are only
 * the initial model, so several passes can run at the same time.
 */
public final class Network implements AutoCloseable {
    private static final int STACK = 8, LARGEST_STACK = 32; // clients

    private final NDManager manager;
    private final Block block;
    private final List<Parameter> parameters = new ArrayList<>();
    private final List<NDIndex> columns = new ArrayList<>();
    private final UntrainedParameters untrained;
    private Layout layout; // its outer tensors are known only after a first pass
    private final List<String> names;
    private final Loss loss;
    private final BlockAdapter adapter;
    private final Stack stack;
    private DirectNetwork direct; // null if the engine computes it
    private String notDirect; // the reason for that
    private final boolean channelsLast; // whether the block gets its images in that layout
    private final int outputs; // for one example
    private final Shape input;
    private LayerChain chain; // found when first needed
    private volatile Boolean draws;

    /**
     * Creates a network with random parameters.
     *
     * @param input the shape of one batch; the batch size does not matter
     * @param needed the outputs that the task takes; null, like the loss, for a network without a task
     */
    public Network(NDManager parent, Block block, Shape input, NeededOutputs needed, Loss loss, long seed) {
        if (block == null || block.isInitialized())
            throw new IllegalArgumentException("model(() -> block) needs a new block at each call, got "
                    + (block == null ? "null" : "one that was used before"));
        this.manager = parent.newSubManager();
        this.block = block;
        this.loss = loss;
        this.input = input;
        if (needed != null) OutputLayer.fit(block, needed.shape().get(0));
        Shape[] made = initialize(seed);
        adapter = needed == null
                ? BlockAdapter.plain(block, made[0].slice(1))
                : needed.adapter(block, input.get(0), made);
        layout = new Layout(slices());
        untrained = new UntrainedParameters(block);
        stack = untrained.isEmpty() ? Stack.of(block) : null;
        outputs = (int) adapter.shape().size();
        try {
            if (needed != null) direct = translated();
        } catch (UnsupportedLayer unsupported) {
            notDirect = unsupported.getMessage();
        }
        channelsLast = (direct == null || direct.wholeBatches())
                && manager.getEngine().getEngineName().equals("PyTorch")
                && ChannelsLast.suits(block, input)
                && TorchScript.oneDnn(manager);
        if (block instanceof LanguageModel) draws = false; // finding out would take two costly passes
        names = LayerOrder.of(block, parameters, askedParameters(input));
        layout = withOuterTensors();
    }

    /** The last layer to run is the output layer, unless it is an adapter of a frozen model. */
    private Layout withOuterTensors() {
        List<Parameter> outer = new ArrayList<>(EmbeddingBlock.embeddingsIn(block));
        if (!(block instanceof AdaptedModel))
            ModelPart.all(layout, names).lastLayer().slices().forEach(p -> outer.add(parameters.get(p)));
        parameters.stream().filter(Network::isPositionTable).forEach(outer::add);
        firstFilters(outer).ifPresent(outer::add);
        return new Layout(trained().entrySet().stream()
                .map(one -> Change.of(one.getValue(), Layout.Slice::outer).to(outer.contains(one.getKey())))
                .toList());
    }

    /** An embedding of the shape (1, tokens, width), which vision transformers add to each example. */
    private static boolean isPositionTable(Parameter parameter) {
        return axes(parameter) == 3 && parameter.getArray().size(0) == 1;
    }

    /** The filters of a convolution that reads the input, unless they are the only hidden matrix. */
    private Optional<Parameter> firstFilters(List<Parameter> outer) {
        List<Parameter> matrices = LayeredNames.layers(names).stream()
                .flatMap(layer -> layer.stream().map(parameters::get))
                .filter(one -> axes(one) >= 2 && kind(one.getType()) == Layout.Kind.WEIGHT && !isPositionTable(one))
                .toList();
        boolean behindFrozen = block.getParameters().values().stream()
                .filter(one -> axes(one) >= 2 && one.getType() == Parameter.Type.WEIGHT)
                .limit(1)
                .noneMatch(parameters::contains);
        if (behindFrozen || matrices.stream().skip(1).allMatch(outer::contains)) return Optional.empty();
        return Optional.of(matrices.getFirst()).filter(first -> axes(first) > 2);
    }

    private static int axes(Parameter parameter) {
        return parameter.getArray().getShape().dimension();
    }

    /** The direct network, once it has given the block's outputs for two random examples. */
    private DirectNetwork translated() {
        if (InputLayout.of(block, input) == InputLayout.CHANNELS_LAST)
            throw UnsupportedLayer.because("the model takes its channels last");
        Shape example = InputLayout.shape(block, input).slice(1);
        DirectNetwork layers = DirectLayers.of(block, trained(), example, adapter.oneLogit(), loss, manager);
        if (!givesTheOutputs(layers)) throw UnsupportedLayer.because("its outputs would differ from the engine's");
        return layers;
    }

    /** How its gradients are computed, and why not faster. */
    public String gradientPath() {
        if (direct != null) return "computed directly";
        return "computed layer by layer by " + manager.getEngine().getEngineName() + ", and not directly, because "
                + notDirect;
    }

    /** Draws the initial model, and returns the shapes of its outputs. */
    private Shape[] initialize(long seed) {
        try {
            return seeded(seed, () -> {
                Shape[] taken = {InputLayout.shape(block, input)};
                block.initialize(manager, DataType.FLOAT32, taken);
                return block.getOutputShapes(taken);
            });
        } catch (EngineException e) {
            throw unfit(e);
        }
    }

    private IllegalArgumentException unfit(EngineException e) {
        String reason =
                String.valueOf(e.getMessage()).strip().lines().findFirst().orElse("");
        return new IllegalArgumentException(
                NamedBlock.call(block) + " needs layers that take examples of the shape " + input.slice(1)
                        + " as float32, got the engine's error: " + reason
                        + (reason.contains("'indices'") ? "; Models.embedding(size, dimensions) takes floats" : ""),
                e);
    }

    /** What a pass asks for, in order. Throws if a layer ignores the given parameters and would always use the initial ones. */
    private List<Parameter> askedParameters(Shape input) {
        try (NDManager scope = manager.newSubManager()) {
            RowParameters lent = parameters(row(scope), scope);
            try {
                adapter.forward(lent, scope.zeros(input), false);
            } catch (EngineException e) {
                throw unfit(e);
            }
            for (int p = 0; p < parameters.size(); p++)
                if (!lent.asked().contains(parameters.get(p)))
                    throw new IllegalArgumentException(
                            NamedBlock.call(block) + " needs layers that ask the ParameterStore they"
                                    + " are given for their parameters, got one that does not ask for "
                                    + layout.slices().get(p).name());
            return lent.asked();
        }
    }

    /** Whether it gives the block's outputs for two random examples: known layers may get shapes for which it was not written. */
    private boolean givesTheOutputs(DirectNetwork layers) {
        OptionalInt vocabulary = layers.vocabulary();
        try (NDManager scope = manager.newSubManager()) {
            SplittableRandom noise = new SplittableRandom(0);
            Shape two = new Shape(2).addAll(input.slice(1));
            float[] numbers = new float[(int) two.size()];
            for (int k = 0; k < numbers.length; k++)
                numbers[k] =
                        vocabulary.isPresent() ? noise.nextInt(vocabulary.getAsInt()) : (float) noise.nextDouble(-1, 1);
            NDArray examples = scope.create(numbers, two), row = row(scope);
            float[] said = adapter.forward(parameters(row, scope), examples, layers.wholeBatches())
                    .toFloatArray();
            return near(said, layers.outputs(row, examples, adapter.shape()).toFloatArray());
        } catch (EngineException differs) {
            return false; // a shape does not fit, so the block itself is used
        }
    }

    static boolean near(float[] said, float... written) {
        boolean near = said.length == written.length;
        for (int k = 0; near && k < said.length; k++)
            near = Math.abs(said[k] - written[k]) <= 1e-3 * (1 + Math.abs(said[k]));
        return near;
    }

    /** Seeds the engine's random numbers, used for the initial model and by layers such as dropout. */
    public void seed(long seed) {
        manager.getEngine().setRandomSeed(Long.hashCode(seed));
    }

    private List<Layout.Slice> slices() {
        List<Layout.Slice> slices = new ArrayList<>();
        Map<Parameter, Integer> experts = Mixture.expertsIn(block);
        int offset = 0;
        for (Pair<String, Parameter> pair : block.getParameters()) {
            Parameter parameter = pair.getValue();
            if (ParameterRole.of(parameter) != ParameterRole.TRAINED) continue;
            if (parameters.contains(parameter))
                throw new IllegalArgumentException(NamedBlock.call(block) + " needs layers that are used once, got "
                        + pair.getKey() + " a second time");
            Layout.Slice slice = new Layout.Slice(
                    pair.getKey(),
                    offset,
                    sides(parameter.getArray()),
                    kind(parameter.getType()),
                    false,
                    experts.getOrDefault(parameter, -1));
            slices.add(slice);
            parameters.add(parameter);
            offset += slice.size();
            columns.add(new NDIndex().addAllDim().addSliceDim(slice.offset(), offset));
        }
        if (slices.isEmpty())
            throw new IllegalArgumentException(
                    NamedBlock.call(block) + " needs a parameter that is not frozen, got none");
        return slices;
    }

    private static Layout.Kind kind(Parameter.Type type) {
        return switch (type) {
            case BIAS -> Layout.Kind.BIAS;
            case GAMMA, BETA -> Layout.Kind.NORM;
            default -> Layout.Kind.WEIGHT;
        };
    }

    public Layout layout() {
        return layout;
    }

    /** The parameters behind the slices of the layout. */
    List<Parameter> trainedParameters() {
        return parameters;
    }

    public BlockAdapter adapter() {
        return adapter;
    }

    /** The shape of a batch with which the block was initialised. */
    public Shape inputShape() {
        return input;
    }

    boolean hasStatistics() {
        return untrained.size() > 0;
    }

    /** The name of each slice of the layout, as in PyTorch. */
    public List<String> parameterNames() {
        return names;
    }

    /** The examples as its first layer may get them. */
    NDArray input(NDArray examples) {
        return adapter.input(examples);
    }

    /** How many numbers it gives for one example. */
    public int outputs() {
        return outputs;
    }

    /** Its hidden layers; throws if their units cannot be reordered. */
    public synchronized LayerChain hiddenLayers() {
        if (chain == null) chain = new LayerChain(this, block, trained(), input);
        return chain;
    }

    private Map<Parameter, Layout.Slice> trained() {
        Map<Parameter, Layout.Slice> trained = new LinkedHashMap<>();
        for (int p = 0; p < parameters.size(); p++)
            trained.put(parameters.get(p), layout.slices().get(p));
        return trained;
    }

    /** New random parameters as one row. */
    public float[] fresh(NDManager base, long seed) {
        try (NDManager scope = base.newSubManager()) {
            return seeded(seed, () -> {
                for (Parameter parameter : parameters) {
                    parameter.close();
                    parameter.initialize(manager, DataType.FLOAT32);
                }
                return row(scope).toFloatArray();
            });
        }
    }

    /** The initial parameters as one row, shape (1, d), created in {@code scope}. */
    public NDArray row(NDManager scope) {
        NDList flat = new NDList();
        for (Parameter parameter : parameters) {
            NDArray array = parameter.getArray().stopGradient(); // otherwise all rounds would stay in memory
            array.attach(scope);
            flat.add(array.reshape(1, -1));
        }
        return NDArrays.concat(flat, 1);
    }

    /**
     * How many of these clients to compute in one {@link Lesson}: enough to hide the cost of calls, few enough to use all
     * processors. 1 unless the block is a {@link Stack}.
     */
    public int together(int clients) {
        return stack == null ? 1 : Math.max(STACK, Math.min(LARGEST_STACK, clients / LARGEST_STACK));
    }

    /** What computes these models without the engine's operators; empty if nothing does. */
    public Optional<DirectNetwork> direct(NDArray X) {
        return Optional.ofNullable(direct).filter(layers -> layers.takes(X) && !layers.wholeBatches());
    }

    /** What computes the gradients of these models directly, on batches of at most this size; empty if nothing does. */
    public Optional<DirectNetwork> directTraining(NDArray X, int batch) {
        return Optional.ofNullable(direct)
                .filter(layers -> layers.takes(X) && (!layers.wholeBatches() || batch <= layers.together()));
    }

    /** The masks of dropout that the task's own loss gets in a lesson of one client; none if they are the engine's. */
    List<NDArray> masks(Lesson lesson) {
        return direct(lesson.rows())
                .filter(layers -> !layers.engineMasks())
                .map(layers -> layers.masks((int) lesson.examples().size(0), lesson.seed(), lesson.scope()))
                .orElse(List.of());
    }

    /** Starts computing gradients, with at most this many examples in one pass. Other threads may have to wait until it is closed. */
    public Learning learn(int atOnce) {
        return new Learning(this, atOnce);
    }

    /** The shape of a parameter for k clients; for k > 1 the clients are its first dimension. */
    static Shape shape(Parameter parameter, long k) {
        Shape shape = parameter.getArray().getShape();
        return k > 1 ? new Shape(k).addAll(shape) : shape;
    }

    /** Splits rows of X into the block's parameters. */
    public Map<Parameter, NDArray> cut(NDArray rows, NDManager scope) {
        Map<Parameter, NDArray> parts = new LinkedHashMap<>();
        for (int p = 0; p < parameters.size(); p++) {
            NDArray part = rows.get(columns.get(p));
            part.attach(scope);
            NDArray shaped =
                    part.reshape(shape(parameters.get(p), rows.getShape().get(0)));
            shaped.attach(scope);
            parts.put(parameters.get(p), shaped);
        }
        return parts;
    }

    /**
     * The sum over the clients of their mean losses, in training mode, with the losses that layers add.
     *
     * @param mean the mean loss, from the outputs and the targets
     */
    NDArray loss(Map<Parameter, NDArray> leaves, Lesson lesson, BinaryOperator<NDArray> mean) {
        if (lesson.clients() > 1)
            return mean.apply(forward(leaves, lesson), lesson.targets()).mul(lesson.clients());
        RowParameters store = store(leaves, null, lesson.scope());
        NDArray answers = pass(store, lesson.examples(), true);
        return store.withAddedLosses(mean.apply(answers, lesson.targets()));
    }

    /** The block's output in training mode. */
    NDArray forward(Map<Parameter, NDArray> leaves, Lesson lesson) {
        return lesson.clients() > 1
                ? adapter.adapt(stack.forward(leaves, new NDList(lesson.examples())))
                : pass(store(leaves, null, lesson.scope()), lesson.examples(), true);
    }

    /** A pass that adds its features to {@code found}. Batch normalisation always needs the training mode here. */
    NDArray withFeatures(RowParameters store, NDArray examples, boolean training, NDList found) {
        NDList inputs = adapter.inputs(channelsLast ? ChannelsLast.of(examples) : examples);
        return adapter.adapt(FeatureBlock.forward(block, store, inputs, training || untrained.size() > 0, found)
                .singletonOrThrow());
    }

    /** The input of the last layer with parameters; none if the block does not tell. */
    NDList features(RowParameters store, NDArray examples, boolean training) {
        NDList found = new NDList();
        FeatureBlock.forward(block, store, adapter.inputs(examples), training, found);
        return found;
    }

    /** Does a forward pass with the engine's random numbers from this seed, while other threads wait for theirs. */
    public <T> T seeded(long seed, Supplier<T> forward) {
        return EngineLock.holding(() -> {
            seed(seed);
            return forward.get();
        });
    }

    NDArray pass(RowParameters store, NDArray examples, boolean training) {
        return adapter.forward(store, channelsLast ? ChannelsLast.of(examples) : examples, training);
    }

    /** Whether a layer uses random numbers; null: not known yet. */
    Boolean draws() {
        return draws;
    }

    /** Remembers whether a layer uses random numbers. */
    void draws(boolean found) {
        draws = found;
    }

    /** The network's memory manager. */
    NDManager manager() {
        return manager;
    }

    /** The block's output for a batch with one client's parameters, shape (1, d), not in training mode. */
    public NDArray answer(NDArray row, NDArray examples) {
        if (direct(row).isPresent() && DirectNetwork.reads(examples, input.slice(1)))
            return direct.outputs(row, examples, adapter.shape());
        return pass(parameters(row, examples.getManager()), examples, false);
    }

    /** A parameter store with one client's parameters, shape (1, d), or (1, d + s) with its statistics. */
    public RowParameters parameters(NDArray row, NDManager scope) {
        NDArray estimates = null;
        if (row.size(1) > layout.size()) {
            estimates = row.get(new NDIndex().addAllDim().addSliceDim(layout.size(), row.size(1)));
            estimates.attach(scope);
        }
        return store(cut(row, scope), estimates, scope);
    }

    RowParameters store(Map<Parameter, NDArray> trained, NDArray estimates, NDManager scope) {
        Map<Parameter, NDArray> all = untrained.values(estimates, scope);
        all.putAll(trained);
        return new RowParameters(scope, all);
    }

    /** The statistics that the block came with, s numbers. */
    float[] initialStatistics() {
        return flat(Parameter::getArray);
    }

    /** The statistics after a pass in training mode, if they were {@code before} at its start. */
    float[] statisticsAfter(NDArray row, NDArray examples, float... before) {
        NDManager scope = examples.getManager();
        RowParameters store = parameters(row, scope);
        Function<Parameter, NDArray> value = parameter -> store.getValue(parameter, scope.getDevice(), true);
        int from = 0;
        for (Parameter parameter : untrained.statistics()) {
            NDArray array = value.apply(parameter);
            int to = from + (int) array.size();
            array.muli(0).addi(scope.create(Arrays.copyOfRange(before, from, to), array.getShape()));
            from = to;
        }
        trainingPass(store, examples);
        return flat(value);
    }

    /** MXNet is in training mode only while it records, and may leave the statistics to its backward pass. */
    private void trainingPass(RowParameters store, NDArray examples) {
        if (Parallel.concurrent(manager.getEngine().getEngineName())) pass(store, examples, true);
        else
            try (GradientCollector collector = manager.getEngine().newGradientCollector()) {
                examples.setRequiresGradient(true);
                collector.backward(adapter.forward(store, examples, true));
            }
    }

    private float[] flat(Function<Parameter, NDArray> value) {
        FloatBuffer all = FloatBuffer.allocate(untrained.size());
        untrained
                .statistics()
                .forEach(parameter -> all.put(value.apply(parameter).toFloatArray()));
        return all.array();
    }

    /** All parameters of one model, shape (1, d) or (1, d + s). */
    public WholeModel whole(NDArray row) {
        RowParameters store = parameters(row, row.getManager());
        List<NDArray> arrays = block.getParameters().values().stream()
                .map(parameter -> store.getValue(parameter, row.getDevice(), false))
                .toList();
        Map<String, float[]> changed = new LinkedHashMap<>();
        if (block instanceof AdaptedModel adapted)
            for (String layer : adapted.frozenShapes().keySet())
                adapted.changed(layer).ifPresent(matrix -> changed.put(layer, matrix.toFloatArray()));
        return new WholeModel(
                arrays.stream().map(Network::sides).toList(),
                arrays.stream().map(NDArray::toFloatArray).toList(),
                changed);
    }

    private static List<Long> sides(NDArray array) {
        return Arrays.stream(array.getShape().getShape()).boxed().toList();
    }

    public NDArray loss(NDArray answers, NDArray labels) {
        return loss.evaluate(new NDList(labels), new NDList(answers));
    }

    /** The number of arrays the network holds, for a test that it leaks none. */
    public int arrays() {
        return manager.getManagedArrays().size();
    }

    @Override
    public void close() {
        manager.close();
    }
}
