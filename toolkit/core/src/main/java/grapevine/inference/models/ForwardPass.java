package grapevine.inference.models;

import static grapevine.base.Records.require;

import ai.djl.Device;
import ai.djl.engine.EngineException;
import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Block;
import ai.djl.nn.Parameter;
import ai.djl.training.GradientCollector;
import ai.djl.training.ParameterStore;
import grapevine.base.Quoted;
import grapevine.core.Engines;
import grapevine.inference.safetensors.Tensor;
import grapevine.machine.Parallel;
import grapevine.machine.engines.PinnedOperands;
import grapevine.tasks.Vae;
import grapevine.tasks.models.AdaptedModel;
import grapevine.tasks.models.BlockAdapter;
import grapevine.tasks.models.BlockAdapter.Outputs;
import grapevine.tasks.models.EngineLock;
import grapevine.tasks.models.InputLayout;
import grapevine.tasks.models.LanguageModel;
import grapevine.tasks.models.OutputLayer;
import grapevine.tasks.models.ParameterNames;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;

/** A block with given weights on an engine. It draws no random numbers, so runs in other threads are not affected. */
final class ForwardPass implements AutoCloseable {
    private static final int MAX_BATCH = 256; // examples
    private static final int MAX_BATCH_NUMBERS = 1 << 17, MAX_BATCH_OUTPUTS = 1 << 25;

    private final Block block;
    private final Shape input;
    private final int features;
    private final int outputs;
    private final BlockAdapter adapter;
    private final NDManager manager;
    private final IdentityHashMap<Parameter, Tensor> tensors = new IdentityHashMap<>();

    /**
     * Checks that the weights are those of the block, each before memory is taken for it.
     *
     * @throws IllegalArgumentException with the reason why they are not
     */
    ForwardPass(Block block, ModelDescription description, Map<String, Tensor> weights, String engine) {
        require(block != null && !block.isInitialized(), "() -> block did not return a new block");
        this.block = block;
        String base = ModelDescription.base(block);
        require(
                Objects.equals(base, description.base()),
                "the weights belong to another pretrained model or another alpha");
        require(
                Objects.equals(ModelDescription.encoder(block), description.encoder()),
                "the weights do not belong to this pretrained encoder");
        OutputLayer.fit(block, description.output().width());
        features = description.input().width();
        int latent = block instanceof Vae vae ? vae.latent() : 0; // noise follows the pixels, and stays 0 here
        input = latent > 0
                ? new Shape((long) features + latent)
                : new Shape(description.input().shape().stream()
                        .mapToLong(side -> side)
                        .toArray());
        manager = Engines.manager(engine);
        try {
            adapter = adapter(description, initialize(ChangedFrozen.giveTo(block, weights)), 2L * latent);
            outputs = block instanceof Vae
                    ? description.output().width()
                    : (int) adapter.shape().size();
        } catch (RuntimeException e) {
            manager.close();
            throw e instanceof EngineException
                    ? new IllegalArgumentException("the model cannot take examples of the shape " + input, e)
                    : e;
        }
    }

    /** Returns the shape of the outputs for one example. */
    private Shape initialize(Map<String, Tensor> weights) {
        Map<String, Parameter> parameters = ParameterNames.of(block);
        requireNames(parameters.keySet(), weights.keySet());
        parameters.forEach((name, parameter) -> {
            Tensor tensor = weights.get(name);
            tensors.put(parameter, tensor);
            if (parameter.isInitialized())
                requireShape(name, tensor, parameter.getArray().getShape());
            else
                parameter.setInitializer((owner, shape, type) -> {
                    requireShape(name, tensor, shape);
                    return owner.create(shape, type); // a placeholder: layers get their weights from the store
                });
        });
        Shape[] one = {InputLayout.shape(block, new Shape(1).addAll(input))};
        block.initialize(manager, DataType.FLOAT32, one);
        return block.getOutputShapes(one)[0].slice(1);
    }

    /** One logit for two classes stays as it is, since predictions show the network's own outputs. */
    private BlockAdapter adapter(ModelDescription description, Shape made, long latent) {
        OutputEncoding output = description.output();
        long needed = output.width() + latent, given = block instanceof LanguageModel ? made.tail() : made.size();
        if (output.kind() == OutputEncoding.Kind.SEQUENCE) {
            Shape tokens = new Shape(output.width(), output.classes().size());
            return BlockAdapter.of(block, Outputs.TOKENS, tokens, made)
                    .orElseThrow(() -> new IllegalArgumentException(
                            "the model has outputs of the shape " + made + " instead of " + tokens));
        }
        boolean oneLogit = output.kind() == OutputEncoding.Kind.CLASSES && needed == 2 && given == 1;
        if (given == needed || oneLogit) return BlockAdapter.plain(block, made);
        return Optional.of(input)
                .filter(image -> output.kind() == OutputEncoding.Kind.PIXELS && image.dimension() == 3)
                .flatMap(image -> BlockAdapter.of(block, Outputs.MASK, new Shape(1).addAll(image.slice(1)), made))
                .orElseThrow(
                        () -> new IllegalArgumentException("the model has " + given + " outputs instead of " + needed));
    }

    private void requireNames(Set<String> needed, Set<String> given) {
        List<String> missing =
                needed.stream().filter(name -> !given.contains(name)).toList();
        List<String> unexpected =
                given.stream().filter(name -> !needed.contains(name)).toList();
        require(
                needed.equals(given),
                "missing weights " + Quoted.of(missing.toString()) + ", unexpected weights "
                        + Quoted.of(unexpected.toString())
                        + (block instanceof AdaptedModel ? "; repeat the options of Lora, such as layers(k)" : ""));
    }

    private static void requireShape(String name, Tensor tensor, Shape needed) {
        Shape given = new Shape(tensor.shape());
        require(given.equals(needed), name + " has the shape " + given + " instead of " + needed);
    }

    /** The outputs for encoded examples, without dropout; a row each. */
    float[][] apply(float[] examples) {
        float[][] rows = new float[examples.length / features][];
        int batch =
                Math.max(1, Math.min(MAX_BATCH, Math.min(MAX_BATCH_NUMBERS / features, MAX_BATCH_OUTPUTS / outputs)));
        Parallel.each(manager.getEngine().getEngineName(), (rows.length + batch - 1) / batch, job -> {
            if (Thread.currentThread().isInterrupted()) throw new CancellationException();
            int from = job * batch, size = Math.min(batch, rows.length - from);
            float[] flat = forward(examples, from, size);
            int stride = flat.length / size;
            for (int k = 0; k < size; k++) rows[from + k] = Arrays.copyOfRange(flat, k * stride, k * stride + outputs);
        });
        return rows;
    }

    /**
     * The gradient of a number with respect to one encoded example.
     *
     * @param slope maps the outputs to the gradient of that number with respect to them
     */
    float[] gradient(float[] example, UnaryOperator<float[]> slope) {
        float[][] gradient = new float[1][];
        EngineLock.LOCK.lock();
        try {
            Parallel.inOrder(
                    manager.getEngine().getEngineName(),
                    1,
                    job -> gradient[0] = PinnedOperands.during(() -> backward(example, slope)));
        } finally {
            EngineLock.LOCK.unlock();
        }
        return gradient[0];
    }

    private float[] backward(float[] example, UnaryOperator<float[]> slope) {
        try (NDManager scope = manager.newSubManager();
                GradientCollector collector = manager.getEngine().newGradientCollector()) {
            NDArray x = scope.create(Arrays.copyOf(example, (int) input.size()), new Shape(1).addAll(input));
            x.setRequiresGradient(true);
            NDArray y = adapter.forward(store(scope), x, false);
            float[] slopes = Arrays.copyOf(slope.apply(Arrays.copyOf(y.toFloatArray(), outputs)), (int) y.size());
            collector.backward(y.mul(scope.create(slopes, y.getShape())).sum());
            return Arrays.copyOf(x.getGradient().toFloatArray(), features);
        }
    }

    /** The text that follows a prompt, if the block is a language model. */
    String generate(String prompt, int tokens, ToIntFunction<float[]> choice) {
        String[] text = new String[1];
        Parallel.inOrder(manager.getEngine().getEngineName(), 1, job -> {
            try (NDManager scope = manager.newSubManager()) {
                text[0] = ((LanguageModel) block).generate(store(scope), scope, prompt, tokens, choice);
            }
        });
        return text[0];
    }

    private float[] forward(float[] examples, int from, int size) {
        int stride = (int) input.size();
        float[] padded = new float[size * stride];
        for (int k = 0; k < size; k++) System.arraycopy(examples, (from + k) * features, padded, k * stride, features);
        try (NDManager scope = manager.newSubManager()) {
            NDArray batch = scope.create(padded, new Shape(size).addAll(input));
            return adapter.forward(store(scope), batch, false).toFloatArray();
        }
    }

    /** Weights belong to the batch's manager, so that all that layers compute from them is freed with the batch. */
    private ParameterStore store(NDManager scope) {
        return new ParameterStore(scope, false) {
            @Override
            public NDArray getValue(Parameter parameter, Device device, boolean training) {
                if (parameter == null) return null; // a layer without bias
                Tensor tensor = tensors.get(parameter);
                return scope.create(tensor.values(), new Shape(tensor.shape()));
            }
        };
    }

    @Override
    public void close() {
        manager.close();
    }
}
