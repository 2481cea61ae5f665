package grapevine.tasks.transformer;

import static grapevine.base.Records.require;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.AbstractBlock;
import ai.djl.nn.Block;
import ai.djl.nn.ParameterList;
import ai.djl.training.ParameterStore;
import ai.djl.util.PairList;
import grapevine.tasks.layers.DirectBlock;
import grapevine.tasks.layers.Layer;
import grapevine.tasks.layers.LayerBuilder;
import grapevine.tasks.layers.Sequence;
import grapevine.tasks.layers.UnsupportedLayer;
import grapevine.tasks.models.FeatureBlock;
import grapevine.tasks.models.LanguageModel;
import grapevine.tasks.models.ParameterNames;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.IntFunction;
import java.util.function.ToIntFunction;

/**
 * A small Llama that is trained from scratch on the bytes of texts. Its tensors have the names that they have in
 * {@code LlamaForCausalLM} of the library transformers.
 *
 * <pre>
 *   x = x + attention(rmsNorm(x)),    x = x + feedForward(rmsNorm(x))        in each layer        (1)
 * </pre>
 *
 * <p>It has RMS normalisation, rotary positions, and no biases or dropout. The gated feed-forward
 * layer is 8/3 times as wide as the model, rounded up to a multiple of 16.
 */
public final class Transformer extends AbstractBlock implements LanguageModel, FeatureBlock, DirectBlock {
    private static final int NUMBERS_AT_ONCE = 1 << 20; // tokens * width * layers; each takes about 130 bytes

    /** One half of (1). */
    private record Residual(Block norm, Block branch) {}

    private final TransformerSizes sizes;
    private final Block embedding;
    private final List<Residual> residuals = new ArrayList<>();
    private final Block norm;
    private final Block logits;

    /** With the gated feed-forward layer. */
    public Transformer(TransformerSizes sizes) {
        this(sizes, layer -> TransformerLayers.feedForward(sizes.width(), sizes.hidden()));
    }

    /**
     * With other feed-forward layers.
     *
     * @param feedForward makes a new block for a layer, from the shape (tokens of the batch, width) to the same
     */
    public Transformer(TransformerSizes sizes, IntFunction<Block> feedForward) {
        this.sizes = sizes;
        embedding = addChildBlock("model.embed_tokens", new TransformerLayers.Embedding(vocabulary(), sizes.width()));
        for (int layer = 0; layer < sizes.layers(); layer++) {
            add(layer, "input_layernorm", "self_attn", new TransformerLayers.Attention(sizes));
            add(layer, "post_attention_layernorm", "mlp", feedForward.apply(layer));
        }
        norm = addChildBlock("model.norm", new TransformerLayers.RmsNorm(sizes.width()));
        logits = addChildBlock("lm_head", new TransformerLayers.Logits(vocabulary(), sizes.width()));
    }

    private void add(int layer, String normName, String name, Block branch) {
        String prefix = "model.layers." + layer + ".";
        Block before = addChildBlock(prefix + normName, new TransformerLayers.RmsNorm(sizes.width()));
        residuals.add(new Residual(before, addChildBlock(prefix + name, branch)));
    }

    /** Named as in PyTorch, without the numbers that DJL gives to children. */
    @Override
    public ParameterList getParameters() {
        ParameterList named = new ParameterList();
        ParameterNames.of(this).forEach(named::add);
        return named;
    }

    @Override
    protected void initializeChildBlocks(NDManager manager, DataType type, Shape... inputs) {
        String engine = manager.getEngine().getEngineName();
        require(engine.equals("PyTorch"), "a language model needs engine(\"PyTorch\"), got " + engine);
        Shape vectors = inputs[0].add(sizes.width());
        embedding.initialize(manager, type, inputs);
        for (Residual residual : residuals) {
            residual.norm().initialize(manager, type, vectors);
            residual.branch().initialize(manager, type, taken(residual.branch(), vectors));
        }
        norm.initialize(manager, type, vectors);
        logits.initialize(manager, type, vectors);
    }

    /** Only attention needs to know the passages apart. */
    private Shape taken(Block branch, Shape vectors) {
        return branch instanceof TransformerLayers.Attention
                ? vectors
                : new Shape(vectors.get(0) * vectors.get(1), sizes.width());
    }

    @Override
    protected NDList forwardInternal(
            ParameterStore store, NDList inputs, boolean training, PairList<String, Object> options) {
        return forwardWithFeatures(store, inputs, training, new NDList());
    }

    @Override
    public NDList forwardWithFeatures(ParameterStore store, NDList inputs, boolean training, NDList found) {
        NDArray x = embedding.forward(store, inputs, training).head();
        Shape vectors = x.getShape();
        for (Residual residual : residuals) {
            NDArray h = residual.norm().forward(store, new NDList(x), training).head();
            NDList taken = new NDList(h.reshape(taken(residual.branch(), vectors)));
            x = x.add(residual.branch().forward(store, taken, training).head().reshape(vectors)); // (1)
        }
        NDList features = norm.forward(store, new NDList(x), training);
        found.addAll(features);
        return logits.forward(store, features, training);
    }

    @Override
    public Layer layers(LayerBuilder builder) {
        List<Layer> all = new ArrayList<>(List.of(direct(builder, embedding)));
        for (Residual residual : residuals)
            all.add(builder.sum(
                    List.of(() -> direct(builder), () -> direct(builder, residual.norm(), residual.branch())))); // (1)
        all.add(direct(builder, norm, logits));
        return new Sequence(all);
    }

    private static Layer direct(LayerBuilder builder, Block... blocks) {
        List<Layer> all = new ArrayList<>();
        for (Block block : blocks) {
            if (!(block instanceof ScriptLayer known)) throw new UnsupportedLayer("has a mixture of experts");
            all.add(known.layers(builder));
        }
        return new Sequence(all);
    }

    @Override
    public Shape[] getOutputShapes(Shape[] inputs) {
        return new Shape[] {inputs[0].add(vocabulary())};
    }

    @Override
    public int vocabulary() {
        return ByteSource.VOCABULARY;
    }

    @Override
    public int tokensAtOnce() {
        return NUMBERS_AT_ONCE / (Math.max(64, sizes.width()) * Math.max(4, sizes.layers()));
    }

    @Override
    public double bytesOfPass(long tokens) {
        return (double) tokens * Float.BYTES * (12.0 * sizes.width() * sizes.layers() + 3 * vocabulary());
    }

    /** Each byte follows from as many before it as the context holds. No byte ends a text. */
    @Override
    public String generate(
            ParameterStore store, NDManager scope, String prompt, int tokens, ToIntFunction<float[]> choice) {
        long[] text = ByteSource.tokens(prompt);
        ByteArrayOutputStream added = new ByteArrayOutputStream();
        while (added.size() < tokens)
            try (NDManager step = scope.newSubManager()) {
                if (Thread.currentThread().isInterrupted()) throw new CancellationException();
                long[] seen = Arrays.copyOfRange(text, Math.max(0, text.length - sizes.context()), text.length);
                NDArray all = forward(store, new NDList(step.create(seen).expandDims(0)), false)
                        .head();
                int next = choice.applyAsInt(all.get(0, seen.length - 1L).toFloatArray());
                added.write(next);
                text = Arrays.copyOf(seen, seen.length + 1);
                text[seen.length] = next;
            }
        return added.toString(StandardCharsets.UTF_8);
    }
}
