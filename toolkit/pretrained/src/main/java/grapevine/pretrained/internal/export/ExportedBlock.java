package grapevine.pretrained.internal.export;

import static grapevine.base.Records.require;

import ai.djl.engine.EngineException;
import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.AbstractBlock;
import ai.djl.nn.Parameter;
import ai.djl.training.ParameterStore;
import ai.djl.util.PairList;
import grapevine.machine.TorchScript;
import grapevine.tasks.layers.DirectBlock;
import grapevine.tasks.layers.Layer;
import grapevine.tasks.layers.LayerBuilder;
import grapevine.tasks.layers.UnsupportedLayer;
import grapevine.tasks.models.EmbeddingBlock;
import grapevine.tasks.models.FeatureBlock;
import grapevine.tasks.models.FixedInputBlock;
import grapevine.tasks.models.GivenMasks;
import grapevine.tasks.models.NamedBlock;
import grapevine.tasks.models.OrderedBlock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An exported model as a block, with one parameter per tensor under PyTorch's name. All values come from the parameter
 * store, and training updates the store's running statistics in place. Several threads may call it at the same time.
 */
public final class ExportedBlock extends AbstractBlock
        implements NamedBlock, DirectBlock, FeatureBlock, FixedInputBlock, OrderedBlock, EmbeddingBlock {
    private static final Pattern REASON =
            Pattern.compile("(?s).*" + ProgramWriter.MARK + "([^@\\n]+)" + ProgramWriter.MARK + "\\s*");

    private final ExportedModel model;
    private final String name;
    private final Node featureLayer; // the last with parameters; null unless it is linear or a convolution
    private final Map<Mode, TorchScript> programs = new ConcurrentHashMap<>();
    private final Map<Long, Boolean> fitting = new ConcurrentHashMap<>(); // by batch size
    private final List<Node> dropouts = new ArrayList<>(); // of its direct layers
    private NDManager manager;
    private boolean initializing;

    /** What a program is written for: training or tests, with the features or not, and with so many given masks. */
    private record Mode(boolean training, boolean features, int masks) {}

    /**
     * Creates a block that is not yet initialised.
     *
     * @param name what messages call the model
     */
    public ExportedBlock(ExportedModel model, String name) {
        this.model = model;
        this.name = name;
        featureLayer = model.flow()
                .lastWithParameters()
                .filter(node -> node.operator().name().matches("linear|conv.*"))
                .orElse(null);
        for (StoredTensor tensor : model.tensors())
            addParameter(Parameter.builder()
                    .setName(tensor.name())
                    .setType(model.type(tensor))
                    .optRequiresGrad(tensor.role() == StoredTensor.Role.TRAINABLE)
                    .optShape(shape(tensor.value(), 1))
                    .optInitializer((owner, shape, type) -> initial(tensor, owner, shape))
                    .build());
    }

    @Override
    public String call() {
        return name;
    }

    @Override
    public Shape exampleShape() {
        return shape(model.input(), 1).slice(1);
    }

    @Override
    public Layer layers(LayerBuilder builder) {
        Map<Value, Parameter> stored = new HashMap<>();
        for (StoredTensor tensor : model.tensors()) stored.put(tensor.value(), parameters.get(tensor.name()));
        dropouts.clear();
        try {
            return GraphLayers.of(model, stored, builder, dropouts, name);
        } catch (UnsupportedLayer unsupported) {
            throw unsupported.in("the exported model");
        }
    }

    /** A parameter is initialised outside {@link #initialize} to draw another random model, which a file cannot give. */
    private NDArray initial(StoredTensor tensor, NDManager owner, Shape shape) {
        require(
                initializing,
                "differentStarts() needs a model with random initial weights, got " + name
                        + ", whose weights are those of its file; leave differentStarts() out");
        return owner.create(tensor.numbers().array(), shape);
    }

    private static Shape shape(Value value, long batch) {
        return new Shape(
                Arrays.stream(value.shape(batch)).mapToLong(size -> (long) size).toArray());
    }

    @Override
    public void initialize(NDManager manager, DataType dataType, Shape... inputShapes) {
        String engine = manager.getEngine().getEngineName();
        require(engine.equals("PyTorch"), name + " needs engine(\"PyTorch\"), got " + engine);
        requireInput(inputShapes);
        this.manager = manager;
        programs.clear();
        initializing = true;
        try {
            super.initialize(manager, dataType, inputShapes);
        } finally {
            initializing = false;
        }
    }

    private void requireInput(Shape... shapes) {
        require(shapes.length == 1 && shapes[0].dimension() > 0, name + " needs one batch of examples");
        Shape needed = exampleShape(), given = shapes[0].slice(1);
        if (!needed.equals(given))
            throw new IllegalArgumentException(name + " needs examples of the shape " + needed + ", got " + given
                    + "; export it with an example batch of the shape " + new Shape(2).addAll(given));
    }

    /** An output of one number per example counts as one column. */
    @Override
    public Shape[] getOutputShapes(Shape[] inputShapes) {
        requireInput(inputShapes);
        Shape shape = shape(model.output(), inputShapes[0].get(0));
        return new Shape[] {shape.dimension() == 1 ? shape.add(1) : shape};
    }

    @Override
    protected NDList forwardInternal(
            ParameterStore store, NDList inputs, boolean training, PairList<String, Object> params) {
        return pass(store, inputs, training, null);
    }

    @Override
    public NDList forwardWithFeatures(ParameterStore store, NDList inputs, boolean training, NDList found) {
        Node layer = featureLayer;
        NDList both = pass(store, inputs, training, layer);
        if (layer == null) return both;
        Shape outputs = getOutputShapes(inputs.getShapes())[0];
        found.add(both.head()
                .get(outputs.size() + ":")
                .reshape(shape(layer.tensor("input"), inputs.head().size(0))));
        return new NDList(both.head().get(":" + outputs.size()).reshape(outputs));
    }

    @Override
    public List<List<Parameter>> layersInOrder() {
        return model.flow().layers().stream()
                .map(names -> names.stream().map(parameters::get).toList())
                .toList();
    }

    @Override
    public List<Parameter> embeddings() {
        return model.tensors().stream()
                .filter(tensor -> model.nodes().stream()
                        .anyMatch(node -> node.operator().name().equals("embedding")
                                && node.tensor("weight").equals(tensor.value())))
                .map(tensor -> parameters.get(tensor.name()))
                .toList();
    }

    /** The outputs; with a layer, one vector of them and its input. */
    private NDList pass(ParameterStore store, NDList inputs, boolean training, Node layer) {
        require(manager != null, name + " needs initialize(...) before forward(...)");
        requireInput(inputs.getShapes());
        NDArray examples = inputs.head();
        try (NDManager scope = examples.getManager().newSubManager()) {
            Optional<GivenMasks> masks = GivenMasks.of(store);
            NDArray[] arguments = new NDArray[1 + parameters.size() + (masks.isPresent() ? dropouts.size() : 0)];
            int k = 1;
            for (Parameter parameter : parameters.values())
                arguments[k++] = unnamed(store.getValue(parameter, examples.getDevice(), training), scope);
            while (k < arguments.length) arguments[k++] = masks.orElseThrow().nextMask();
            NDArray floats = view(examples, scope).toType(DataType.FLOAT32, false);
            NDArray output = output(floats, arguments, training, layer);
            output.attach(examples.getManager());
            return new NDList(output);
        }
    }

    /** DJL would pass arrays with a dot in their name as a dictionary. */
    private static NDArray unnamed(NDArray array, NDManager scope) {
        return array.getName() == null || array.getName().isEmpty() ? array : view(array, scope);
    }

    private static NDArray view(NDArray array, NDManager scope) {
        NDArray view = array.reshape(array.getShape());
        view.attach(scope);
        return view;
    }

    /** Tests take a batch that is too large in halves. */
    private NDArray output(NDArray examples, NDArray[] arguments, boolean training, Node layer) {
        long batch = examples.getShape().get(0);
        require(batch > 0, name + " needs at least one example, got none");
        if (batch <= model.maxBatch() && fitting.computeIfAbsent(batch, this::fits)) {
            if (training && batch == 1) requireBatchStatistics();
            arguments[0] = examples;
            return run(arguments, training, layer);
        }
        require(
                !training && batch > 1 && layer == null,
                name + " needs a batch "
                        + (batch > model.maxBatch()
                                ? "of at most " + model.maxBatch() + ", as it was exported"
                                : "that fits into memory")
                        + ", got " + batch + "; choose a smaller batch(size)");
        return NDArrays.concat(new NDList(
                output(examples.get(":" + batch / 2), arguments, false, null),
                output(examples.get(batch / 2 + ":"), arguments, false, null)));
    }

    private boolean fits(long batch) {
        try {
            return model.fits(batch);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(name + " cannot compute a batch of " + batch + ": " + e.getMessage(), e);
        }
    }

    /** The variance of one number would turn the running statistics into NaN. */
    private void requireBatchStatistics() {
        for (Node node : model.nodes())
            if (node.operator().name().equals("batch_norm")
                    && node.get("training").equals(true))
                require(
                        node.tensor("input").size(1) > node.tensor("input").shape(1)[1],
                        name + " needs batches of at least 2 examples for its batch normalisation, got 1");
    }

    private NDArray run(NDArray[] arguments, boolean training, Node layer) {
        try {
            Mode mode = new Mode(training, layer != null, arguments.length - 1 - parameters.size());
            return programs.computeIfAbsent(mode, absent -> compile(mode, layer))
                    .of(arguments);
        } catch (EngineException e) {
            throw new IllegalArgumentException(name + " cannot compute these examples: " + reason(e), e);
        }
    }

    private TorchScript compile(Mode mode, Node layer) {
        return TorchScript.differentiable(
                manager,
                ProgramWriter.body(
                        model, mode.training, TorchScript.oneDnn(manager), layer, dropouts.subList(0, mode.masks)),
                Stream.concat(
                                Arrays.stream(ProgramWriter.arguments(model)),
                                IntStream.range(0, mode.masks).mapToObj(ProgramWriter::mask))
                        .toArray(String[]::new));
    }

    /** PyTorch's message quotes the program. A failed call gives its reason last, and the compiler gives it first. */
    private static String reason(EngineException e) {
        String message = String.valueOf(e.getMessage()).strip();
        Matcher own = REASON.matcher(message);
        if (own.matches()) return own.group(1);
        int last = message.lastIndexOf("RuntimeError: ");
        return message.substring(last < 0 ? 0 : last + "RuntimeError: ".length())
                .lines()
                .findFirst()
                .orElse("PyTorch gives no reason");
    }
}
