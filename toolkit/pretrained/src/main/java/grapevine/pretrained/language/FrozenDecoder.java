package grapevine.pretrained.language;

import static grapevine.base.Records.require;

import ai.djl.Device;
import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.index.NDIndex;
import grapevine.machine.TorchScript;
import grapevine.pretrained.internal.files.Json;
import grapevine.pretrained.internal.files.ModelFiles;
import grapevine.pretrained.internal.files.Tokenizer;
import grapevine.tasks.transformer.LayerCode;
import java.lang.ref.Cleaner;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The frozen weights of a Llama or of GPT-2. All clients of all runs share one copy; it is freed when nothing uses it and another has
 * been loaded. Several threads may compute with it at once.
 *
 * <p>Touvron et al., <a href="https://arxiv.org/abs/2302.13971">LLaMA</a>, 2023, section 2.2. Radford et
 * al., Language Models are Unsupervised Multitask Learners, 2019, section 2.3.
 */
final class FrozenDecoder {
    private static final Cleaner CLEANER = Cleaner.create();
    private static final Map<List<?>, WeakReference<FrozenDecoder>> LOADED = new HashMap<>();
    private static final long MOST_KEPT = 1 << 24; // numbers
    private static FrozenDecoder latest; // stays loaded between the runs of a sweep

    private final DecoderConfig sizes;
    private final NDManager manager;
    private final Tokenizer tokenizer;
    private final Json generation;
    private final NDArray embedding;
    private final NDList positions = new NDList(); // the embedding of GPT-2
    private final NDList head = new NDList(); // the output layer and the norm before it
    private final List<NDList> layers = new ArrayList<>();
    private final TorchScript lookUp;
    private final TorchScript logits;
    private final TorchScript gradient;
    private final Map<LayerScript, TorchScript> scripts = new ConcurrentHashMap<>();
    private final Map<List<?>, float[]> kept = new ConcurrentHashMap<>();
    private final AtomicLong keptNumbers = new AtomicLong();

    private FrozenDecoder(ModelFiles files, NDManager manager) {
        this.manager = manager;
        sizes = DecoderConfig.of(files);
        String table = sizes.gpt2() ? "transformer.wte.weight" : "model.embed_tokens.weight";
        if (sizes.tied() && files.has(DecoderConfig.HEAD)) table = DecoderConfig.HEAD;
        embedding = read(files, table, sizes.vocabulary(), sizes.width());
        head.add(sizes.tied() ? embedding : read(files, DecoderConfig.HEAD, sizes.vocabulary(), sizes.width()));
        head.add(read(files, sizes.gpt2() ? "transformer.ln_f.weight" : "model.norm.weight", sizes.width()));
        List<String> arguments = new ArrayList<>(List.of("x", "output", "norm"));
        if (sizes.gpt2()) {
            positions.add(read(files, "transformer.wpe.weight", sizes.positions(), sizes.width()));
            head.add(read(files, "transformer.ln_f.bias", sizes.width()));
            arguments.add("norm_bias");
        }
        for (int layer = 0; layer < sizes.layers(); layer++) layers.add(read(files, layer));
        files.requireAllRead();
        generation = files.generation();
        lookUp = TorchScript.differentiable(manager, LayerCode.LOOK_UP, "x", "weight");
        String last = "return torch.linear(" + LayerScript.norm(sizes, "x", "norm") + ", output)";
        logits = TorchScript.differentiable(manager, last, arguments.toArray(String[]::new));
        String backward = "G = torch.autograd.grad([y], [x])\nreturn unchecked_cast(Tensor, G[0])";
        gradient = TorchScript.differentiable(manager, backward, "y", "x");
        tokenizer = files.tokenizer();
    }

    /** In the order in which {@link LayerScript} takes them. */
    private NDList read(ModelFiles files, int layer) {
        List<String> norms = sizes.gpt2()
                ? List.of("transformer.h." + layer + ".ln_1", "transformer.h." + layer + ".ln_2")
                : List.of(
                        "model.layers." + layer + ".input_layernorm",
                        "model.layers." + layer + ".post_attention_layernorm");
        NDList weights = new NDList();
        for (Projection projection : sizes.projections())
            weights.add(read(files, projection.path(layer) + ".weight", projection.stored(sizes)));
        for (String norm : norms) weights.add(read(files, norm + ".weight", sizes.width()));
        if (!sizes.gpt2()) return weights;
        for (Projection projection : sizes.projections())
            weights.add(read(files, projection.path(layer) + ".bias", projection.outputs(sizes)));
        for (String norm : norms) weights.add(read(files, norm + ".bias", sizes.width()));
        return weights;
    }

    private NDArray read(ModelFiles files, String name, long... shape) {
        return files.tensor(manager, name, shape);
    }

    /** The model with this checksum on the device of a manager; its files are opened only if it is not in memory. */
    static synchronized FrozenDecoder shared(String checksum, Supplier<ModelFiles> open, NDManager like) {
        String engine = like.getEngine().getEngineName();
        require(engine.equals("PyTorch"), "a language model needs engine(\"PyTorch\"), got " + engine);
        Device device = like.getDevice();
        WeakReference<FrozenDecoder> known = LOADED.get(List.of(checksum, device));
        latest = known == null ? null : known.get();
        if (latest != null) return latest;
        NDManager own = like.getEngine().newBaseManager(device);
        try (ModelFiles files = open.get()) {
            latest = new FrozenDecoder(files, own);
        } catch (RuntimeException refused) {
            own.close();
            throw refused;
        }
        CLEANER.register(latest, own::close);
        CLEANER.register(latest, latest.tokenizer::close);
        LOADED.put(List.of(checksum, device), new WeakReference<>(latest));
        return latest;
    }

    Tokenizer tokenizer() {
        return tokenizer;
    }

    /** What divides the logits of tokens that a text already has. Refuses other settings that change generated texts. */
    float repetitionPenalty() {
        double penalty = generation.known("generate").number("repetition_penalty", 1);
        if (penalty <= 0) throw generation.refused("a positive repetition_penalty", penalty);
        return (float) penalty;
    }

    /** From token numbers (B, T), the first of which has this position, to vectors (B, T, width). */
    NDArray embed(NDArray tokens, int from) {
        NDArray x = lookUp.of(tokens, embedding);
        if (!sizes.gpt2()) return x;
        return x.addi(
                positions.head().get(tokens.getManager(), new NDIndex().addSliceDim(from, from + tokens.size(1))));
    }

    /** The weights of the output layer, or else the embedding. */
    NDArray table(boolean output) {
        return output ? head.head() : embedding;
    }

    /** The weights of a projection, as the files hold them. */
    NDArray matrix(int layer, Projection projection) {
        return layers.get(layer).get(sizes.projections().indexOf(projection));
    }

    /** The cosines and sines by which {@link LayerScript} rotates these positions; none for GPT-2. */
    NDList rotation(NDManager scope, int from, int count) {
        return sizes.gpt2() ? new NDList() : LayerCode.rotation(scope, sizes.frequencies(), from, count);
    }

    /** Applies one layer with the weights of the files, and closes x. */
    NDArray layer(int layer, LayerScript script, NDArray x, NDList rotation, NDList more) {
        return layer(layer, script, x, rotation, more, name -> Optional.empty());
    }

    /**
     * Applies one layer, and closes x.
     *
     * @param more the adapters, keys and values that the script takes
     * @param changed gives the matrices that replace those of the files, by the names of their layers
     */
    NDArray layer(
            int layer,
            LayerScript script,
            NDArray x,
            NDList rotation,
            NDList more,
            Function<String, Optional<NDArray>> changed) {
        NDList frozen = new NDList(layers.get(layer));
        List<Projection> projections = sizes.projections();
        for (int k = 0; k < projections.size(); k++)
            frozen.set(k, changed.apply(projections.get(k).adapted(layer)).orElse(frozen.get(k)));
        try (x) {
            NDList arguments = new NDList(x).addAll(rotation).addAll(frozen).addAll(more);
            return scripts.computeIfAbsent(script, text -> text.compile(manager))
                    .of(arguments.toArray(NDArray[]::new));
        }
    }

    /**
     * The output of the lowest layers for a text, a vector per token; do not change it. It is kept for later calls. Each
     * text is computed alone, so that its last bits do not depend on what was kept.
     */
    float[] lowest(int count, List<Long> text) {
        List<?> key = List.of(count, text);
        float[] known = kept.get(key);
        if (known != null) return known;
        try (NDManager scope = manager.newSubManager()) {
            NDList rotation = rotation(scope, 0, text.size());
            NDArray x = embed(
                    scope.create(text.stream().mapToLong(token -> token).toArray())
                            .expandDims(0),
                    0);
            LayerScript frozen = new LayerScript(sizes, List.of(), 0, false);
            for (int layer = 0; layer < count; layer++) x = layer(layer, frozen, x, rotation, new NDList());
            float[] output = x.toFloatArray();
            if (keptNumbers.addAndGet(output.length) > MOST_KEPT) {
                kept.clear();
                keptNumbers.set(output.length);
            }
            kept.put(key, output);
            return output;
        }
    }

    /** dy/dx for a number y that was computed from x. It needs no gradient collector, of which PyTorch has only one. */
    NDArray gradient(NDArray y, NDArray x) {
        return gradient.of(y, x);
    }

    /** From the last layer's output to one logit per token of the vocabulary. */
    NDArray logits(NDArray x) {
        return logits.of(new NDList(x).addAll(head).toArray(NDArray[]::new));
    }
}
