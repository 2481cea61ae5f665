package grapevine.pretrained.language;

import static grapevine.base.Records.require;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.index.NDIndex;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.AbstractBlock;
import ai.djl.nn.Parameter;
import ai.djl.training.ParameterStore;
import ai.djl.training.initializer.Initializer;
import ai.djl.training.initializer.UniformInitializer;
import ai.djl.util.PairList;
import grapevine.core.Engines;
import grapevine.pretrained.internal.files.ModelFiles;
import grapevine.tasks.models.AdaptedModel;
import grapevine.tasks.models.OrderedBlock;
import java.nio.FloatBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/** A frozen {@link FrozenDecoder} whose only parameters are low-rank adapters, named and initialised as in the library PEFT. */
public final class LoraBlock extends AbstractBlock implements AdaptedModel, OrderedBlock {
    private static final int MOST_KEPT = 256; // batches

    private final String checksum;
    private final Supplier<ModelFiles> files;
    private final DecoderConfig sizes;
    private final Adapters adapters;
    private final List<List<Parameter>> ofLayer = new ArrayList<>();
    private final Map<FloatBuffer, float[]> belowAdapters = new ConcurrentHashMap<>(); // by the tokens of a test batch
    private final Map<String, float[]> saved = new HashMap<>(); // changed matrices, until it is initialised
    private final Map<String, NDArray> started = new HashMap<>(); // the same, afterwards
    private volatile Function<String, Optional<NDArray>> ofRun = layer -> Optional.empty();
    private FrozenDecoder decoder;

    /**
     * Reads no weights until it is initialised.
     *
     * @param checksum of the files
     */
    public LoraBlock(String checksum, Supplier<ModelFiles> files, DecoderConfig sizes, Adapters adapters) {
        this.checksum = checksum;
        this.files = files;
        this.sizes = sizes;
        this.adapters = adapters;
        for (int layer = 0; layer < sizes.layers(); layer++) ofLayer.add(adapters(layer));
    }

    private List<Projection> adapted(int layer) {
        return layer < adapters.first() ? List.of() : adapters.projections();
    }

    private List<Parameter> adapters(int layer) {
        List<Parameter> made = new ArrayList<>();
        for (Projection projection : adapted(layer)) {
            String name = projection.adapted(layer);
            long inputs = projection.inputs(sizes), outputs = projection.outputs(sizes);
            Initializer random = new UniformInitializer((float) (1 / Math.sqrt((double) inputs)));
            made.add(weight(name + ".lora_A.weight", new Shape(adapters.rank(), inputs), random));
            made.add(weight(name + ".lora_B.weight", new Shape(outputs, adapters.rank()), Initializer.ZEROS));
        }
        return made;
    }

    private Parameter weight(String name, Shape shape, Initializer initializer) {
        return addParameter(Parameter.builder()
                .setName(name)
                .setType(Parameter.Type.WEIGHT)
                .optShape(shape)
                .optInitializer(initializer)
                .build());
    }

    @Override
    public void initialize(NDManager manager, DataType type, Shape... inputs) {
        load(manager); // first, since this checks the sizes against the tensors
        super.initialize(manager, type, inputs);
        saved.forEach((layer, values) ->
                started.put(layer, manager.create(values, frozenShapes().get(layer))));
        saved.clear();
    }

    /** Reads the frozen model, unless it is in memory. */
    FrozenDecoder load(NDManager like) {
        decoder = FrozenDecoder.shared(checksum, files, like);
        return decoder;
    }

    DecoderConfig sizes() {
        return sizes;
    }

    /** The lowest layer that has adapters. */
    int first() {
        return adapters.first();
    }

    /** A and B of each adapter of a layer. */
    List<Parameter> parameters(int layer) {
        return ofLayer.get(layer);
    }

    /** A and B of one adapter are one layer. The adapters are declared in the order in which they run. */
    @Override
    public List<List<Parameter>> layersInOrder() {
        List<Parameter> all = ofLayer.stream().flatMap(List::stream).toList();
        return IntStream.range(0, all.size() / 2)
                .mapToObj(k -> all.subList(2 * k, 2 * k + 2))
                .toList();
    }

    @Override
    public int vocabulary() {
        return sizes.vocabulary();
    }

    @Override
    public int tokensAtOnce() {
        return 128; // each takes megabytes
    }

    @Override
    public double bytesOfPass(long tokens) {
        double ofLayer = 4.0 * sizes.width() + sizes.hidden();
        return Float.BYTES
                * (sizes.weights() + (double) tokens * ((sizes.layers() - first()) * ofLayer + 3.0 * vocabulary()));
    }

    @Override
    public List<String> adaptedLayers() {
        return IntStream.range(0, sizes.layers())
                .boxed()
                .flatMap(layer -> adapted(layer).stream().map(projection -> projection.adapted(layer)))
                .toList();
    }

    @Override
    public double scale() {
        return adapters.scale();
    }

    @Override
    public boolean transposed() {
        return sizes.gpt2();
    }

    /** Something about each frozen matrix of the lowest layers, by name. */
    private <T> Map<String, T> byName(int layers, BiFunction<Integer, Projection, T> value) {
        Map<String, T> all = new LinkedHashMap<>();
        for (int layer = 0; layer < layers; layer++)
            for (Projection projection : sizes.projections())
                all.put(projection.adapted(layer), value.apply(layer, projection));
        return all;
    }

    @Override
    public Map<String, Shape> frozenShapes() {
        return byName(sizes.layers(), (layer, projection) -> new Shape(projection.stored(sizes)));
    }

    @Override
    public NDArray matrix(String layer) {
        return changed(layer)
                .orElseGet(() -> byName(sizes.layers(), decoder::matrix).get(layer));
    }

    @Override
    public Optional<NDArray> changed(String layer) {
        return ofRun.apply(layer).or(() -> Optional.ofNullable(started.get(layer)));
    }

    @Override
    public void follow(Function<String, Optional<NDArray>> changed) {
        ofRun = changed;
    }

    @Override
    public void startWith(String layer, float[] values) {
        saved.put(layer, values);
    }

    @Override
    public String checksum() {
        return checksum;
    }

    @Override
    public String base() {
        return checksum + " " + adapters.scale();
    }

    @Override
    public String adapterConfig() {
        return PeftConfig.text(adapters, sizes.layers());
    }

    @Override
    public void checkAdapterConfig(Path file) {
        PeftConfig.check(file, adapters, sizes.layers());
    }

    @Override
    public boolean isFrozenCopy(String name, float[] values) {
        if (!name.matches(".*\\.(wte|embed_tokens|lm_head)\\.weight")) return false;
        try (NDManager like = Engines.manager("PyTorch")) {
            require(
                    Arrays.equals(
                            values, load(like).table(name.contains("lm_head")).toFloatArray()),
                    "its " + name
                            + " is not that of the model; give Lora the model as it was saved after the tokens were added");
        }
        return true;
    }

    @Override
    public Shape[] getOutputShapes(Shape[] inputs) {
        return new Shape[] {inputs[0].add(vocabulary())};
    }

    @Override
    protected NDList forwardInternal(
            ParameterStore store, NDList inputs, boolean training, PairList<String, Object> parameters) {
        NDArray tokens = inputs.singletonOrThrow();
        NDList rotation = decoder.rotation(tokens.getManager(), 0, (int) tokens.size(1));
        NDArray x = training || !lowestAreFixed() ? frozen(tokens, rotation) : frozenOnce(tokens, rotation);
        for (int layer = adapters.first(); layer < sizes.layers(); layer++)
            x = decoder.layer(layer, script(layer, false), x, rotation, values(store, layer, x), this::changed);
        return new NDList(decoder.logits(x));
    }

    /** Whether there are layers below the adapters, and no other client's adapters were merged into them. */
    private boolean lowestAreFixed() {
        return first() > 0
                && byName(first(), decoder::matrix).keySet().stream()
                        .allMatch(layer -> changed(layer).isEmpty());
    }

    /** The output of the layers below the adapters. */
    private NDArray frozen(NDArray tokens, NDList rotation) {
        NDArray x = decoder.embed(tokens, 0);
        for (int layer = 0; layer < adapters.first(); layer++)
            x = decoder.layer(layer, script(layer, false), x, rotation, new NDList(), this::changed);
        return x;
    }

    /** The same for test batches, which all clients get in every test. */
    private NDArray frozenOnce(NDArray tokens, NDList rotation) {
        if (belowAdapters.size() >= MOST_KEPT) belowAdapters.clear();
        float[] x =
                belowAdapters.computeIfAbsent(FloatBuffer.wrap(tokens.toFloatArray()), batch -> frozen(tokens, rotation)
                        .toFloatArray());
        return tokens.getManager().create(x, tokens.getShape().add(sizes.width()));
    }

    LayerScript script(int layer, boolean remembers) {
        return new LayerScript(sizes, adapted(layer), adapters.scale(), remembers);
    }

    private NDList values(ParameterStore store, int layer, NDArray beside) {
        return new NDList(ofLayer.get(layer).stream()
                .map(parameter -> store.getValue(parameter, beside.getDevice(), false))
                .toList());
    }

    @Override
    public String generate(
            ParameterStore store, NDManager scope, String prompt, int tokens, ToIntFunction<float[]> choice) {
        long[] given = decoder.tokenizer().encode(prompt, true, vocabulary());
        require(
                given.length >= 1 && given.length + (long) tokens <= sizes.positions(),
                "generate(prompt, tokens) needs a prompt, and at most " + sizes.positions() + " tokens in all, got "
                        + given.length + " and " + tokens);
        float penalty = decoder.repetitionPenalty();
        long[] text = Arrays.copyOf(given, given.length + tokens);
        NDArray past = scope.zeros(new Shape(sizes.layers(), 2, 1, sizes.groups(), text.length, sizes.headWidth()));
        List<NDList> weights = new ArrayList<>();
        for (int layer = 0; layer < sizes.layers(); layer++) weights.add(values(store, layer, past));
        int seen = 0, length = given.length;
        while (length < text.length)
            try (NDManager step = scope.newSubManager()) {
                if (Thread.currentThread().isInterrupted()) throw new CancellationException();
                float[] logits = next(step, Arrays.copyOfRange(text, seen, length), seen, weights, past);
                for (long token : Arrays.stream(text, 0, length).distinct().toArray())
                    logits[(int) token] *= logits[(int) token] < 0 ? penalty : 1 / penalty;
                int next = choice.applyAsInt(logits);
                if (sizes.ends().contains((double) next)) break;
                seen = length;
                text[length++] = next;
            }
        return added(given, Arrays.copyOf(text, length));
    }

    /**
     * The logits of the token after these.
     *
     * @param past the keys and values of the {@code seen} tokens before them, with room for more
     */
    private float[] next(NDManager step, long[] tokens, int seen, List<NDList> weights, NDArray past) {
        NDList rotation = decoder.rotation(step, seen, tokens.length);
        NDArray x = decoder.embed(step.create(tokens).expandDims(0), seen);
        for (int layer = 0; layer < sizes.layers(); layer++) {
            NDList more = new NDList(weights.get(layer));
            for (int part = 0; part < 2; part++)
                more.add(past.get(step, new NDIndex("{}, {}, :, :, :{}", layer, part, seen + tokens.length)));
            x = decoder.layer(layer, script(layer, true), x, rotation, more, this::changed);
        }
        return decoder.logits(x.get(":, -1")).toFloatArray();
    }

    /** Some tokenizers drop the space before a first word, so the new tokens are decoded together with the prompt. */
    String added(long[] prompt, long[] whole) {
        String before = decoder.tokenizer().decode(prompt),
                all = decoder.tokenizer().decode(whole);
        return all.startsWith(before)
                ? all.substring(before.length())
                : decoder.tokenizer().decode(Arrays.copyOfRange(whole, prompt.length, whole.length));
    }
}
