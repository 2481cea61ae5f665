package grapevine.pretrained;

import static grapevine.base.Records.require;

import ai.djl.nn.Block;
import grapevine.base.Change;
import grapevine.base.Component;
import grapevine.base.Quoted;
import grapevine.data.Source;
import grapevine.pretrained.internal.files.Architecture;
import grapevine.pretrained.internal.files.ModelFiles;
import grapevine.pretrained.language.Adapters;
import grapevine.pretrained.language.DecoderConfig;
import grapevine.pretrained.language.LoraBlock;
import grapevine.pretrained.language.Projection;
import grapevine.tasks.models.SourceEncoder;
import grapevine.tasks.models.TextEncoder;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * Low-rank adaptation (LoRA) of a language model of the Llama family or of GPT-2. All clients share one frozen copy of the model;
 * each trains and sends only its adapters A and B.
 *
 * <pre>
 *   W x + (alpha / rank) B A x,    A (rank, inputs) random, B (outputs, rank) zero        (1)
 * </pre>
 *
 * <pre>{@code
 *   var run = Experiment.ring(8).data(new Shakespeare(8))
 *           .model(new Lora("HuggingFaceTB/SmolLM2-135M").layers(4)).batch(4).euclideanAdam(0.02).run(10);
 *   run.model().generate("ROMEO:\n", 20);
 * }</pre>
 *
 * <p>An algorithm reads and changes W through {@link grapevine.core.FrozenWeights}, and {@link
 * grapevine.tasks.Architectures} gives clients different ranks. The data are texts, and the score is {@code perplexity}. Hu et al., <a href="https://arxiv.org/abs/2106.09685">LoRA:
 * Low-Rank Adaptation of Large Language Models</a>, ICLR 2022, equation (3).
 *
 * <p>{@code startFrom(file)} checks PEFT's {@code adapter_config.json}, and needs it, since the tensors do not
 * show their alpha. For {@code use_rslora}, the alpha here is {@code lora_alpha} times the root of {@code r}. Repeat
 * {@code target_modules} and {@code layers_to_transform} with {@code targets} and {@code layers}. Training goes on
 * without {@code lora_dropout}. Another base model than the one named on the hub, {@code use_dora}, {@code alpha_pattern}, {@code rank_pattern}, {@code bias},
 * {@code modules_to_save}, an initialisation that changes the frozen weights, and any unknown setting that is on are
 * refused. {@code LoraTest}, {@code PeftFilesTest} and {@code FrozenWeightsTest} compare losses, gradients and
 * generated text with transformers and PEFT.
 *
 * <p>Each client's texts are joined with an empty line between them and without special tokens.
 * Tokens at the end that fill no passage are left out, and a passage has the class of the text in
 * which it begins. Each core accumulates its gradients over 128 tokens at a time, so larger batches
 * take no more memory.
 *
 * <p>{@code generate} continues a text as it is, without a chat template. It stops at the
 * {@code eos_token_id} of the model's {@code generation_config.json} or {@code config.json}, and
 * applies its {@code repetition_penalty}. Its arguments replace the file's settings for length,
 * sampling and beam search, and others that would change the text are refused.
 *
 * @param model the frozen model
 * @param rank in (1), 1 to 1,024
 * @param alpha in (1), > 0
 * @param layers how many of the top layers have adapters; 0: all
 * @param targets the linear layers W that have adapters, of q_proj, k_proj, v_proj, o_proj, gate_proj, up_proj, down_proj;
 *     for GPT-2, of c_attn, c_proj, c_fc
 * @param context the tokens of one example, >= 1
 * @param testTokens about how many tokens of the test texts are scored for curves, >= 1; final numbers use all
 */
public record Lora(
        PretrainedModel model, int rank, double alpha, int layers, List<String> targets, int context, int testTokens)
        implements Supplier<Block>, SourceEncoder, TextEncoder {
    private static final int MOST_RANK = 1024;
    private static final List<String> TARGETS =
            Arrays.stream(Projection.values()).map(Projection::label).distinct().toList();

    /** Checks the values, and reads no file. */
    public Lora {
        require(model != null, "Lora(model) needs a model, got null");
        require(rank >= 1 && rank <= MOST_RANK, "rank(rank) needs 1 <= rank <= " + MOST_RANK + ", got " + rank);
        require(alpha > 0 && Double.isFinite(alpha), "alpha(alpha) needs alpha > 0, got " + alpha);
        require(layers >= 0, "layers(layers) needs layers >= 1, or 0 for all, got " + layers);
        require(
                targets != null
                        && !targets.isEmpty()
                        && targets.stream().allMatch(Objects::nonNull)
                        && TARGETS.containsAll(targets),
                "targets(names) needs some of " + String.join(", ", TARGETS) + ", got "
                        + Quoted.of(String.valueOf(targets)));
        targets = TARGETS.stream().filter(targets::contains).toList();
        require(context >= 1, "context(tokens) needs tokens >= 1, got " + context);
        require(testTokens >= 1, "testTokens(tokens) needs tokens >= 1, got " + testTokens);
    }

    /**
     * Rank 4 and alpha 8 on q_proj and v_proj of all layers, or on GPT-2's c_attn; examples of up to 32 tokens, and tests of 512.
     *
     * @throws IllegalArgumentException if the model is neither a Llama nor GPT-2
     */
    public Lora(PretrainedModel model) {
        this(model, 4, 8, 0, usualTargets(model), usualContext(model), 512);
        sizes();
    }

    private static int usualContext(PretrainedModel model) {
        try (ModelFiles files = model.open()) {
            return Math.min(32, sizes(files).positions());
        }
    }

    /** The defaults of the library PEFT. */
    private static List<String> usualTargets(PretrainedModel model) {
        require(model != null, "Lora(model) needs a model, got null");
        try (ModelFiles files = model.open()) {
            return files.architecture() == Architecture.GPT2 ? List.of("c_attn") : List.of("q_proj", "v_proj");
        }
    }

    /** The same for a model on the Hugging Face Hub, which is downloaded unless it is in the cache. */
    public Lora(String name) {
        this(PretrainedModel.of(name));
    }

    /** With adapters of another rank. */
    public Lora rank(int rank) {
        return with(Lora::rank).to(rank);
    }

    /** With another alpha in (1). */
    public Lora alpha(double alpha) {
        return with(Lora::alpha).to(alpha);
    }

    /** With adapters in this many of the top layers only, which saves time and memory. */
    public Lora layers(int layers) {
        return with(Lora::layers).to(layers);
    }

    /** With adapters on these linear layers. */
    public Lora targets(String... names) {
        return with(Lora::targets).to(names == null ? null : Arrays.asList(names));
    }

    /** With this many tokens in each example. */
    public Lora context(int tokens) {
        return with(Lora::context).to(tokens);
    }

    /** Measures curves on this many tokens of the test texts. {@code run.value("perplexity")} always uses all. */
    public Lora testTokens(int tokens) {
        return with(Lora::testTokens).to(tokens);
    }

    private <T> Change<Lora, T> with(Component<Lora, T> option) {
        return value -> {
            Lora changed = Change.of(this, option).to(value);
            changed.sizes();
            return changed;
        };
    }

    private static DecoderConfig sizes(ModelFiles files) {
        require(
                files.architecture() == Architecture.LLAMA || files.architecture() == Architecture.GPT2,
                "Lora(model) needs a Llama or GPT-2, such as HuggingFaceTB/SmolLM2-135M, got " + files.name()
                        + "; for encoders use new Features(source, name)");
        return DecoderConfig.of(files);
    }

    /** The model's sizes, if the options fit them. */
    private DecoderConfig sizes() {
        try (ModelFiles files = model.open()) {
            DecoderConfig sizes = sizes(files);
            List<String> labels = sizes.projections().stream()
                    .map(Projection::label)
                    .distinct()
                    .toList();
            require(
                    labels.containsAll(targets),
                    "targets(names) needs some of " + String.join(", ", labels) + " for " + files.name() + ", got "
                            + targets);
            require(
                    layers <= sizes.layers(),
                    "layers(layers) needs at most the " + sizes.layers() + " of " + files.name() + ", got " + layers);
            require(
                    context <= sizes.positions(),
                    "context(tokens) needs at most the " + sizes.positions() + " of " + files.name() + ", got "
                            + context);
            return sizes;
        }
    }

    /** A new block, whose parameters are the adapters. */
    @Override
    public Block get() {
        DecoderConfig sizes = sizes();
        List<Projection> projections = sizes.projections().stream()
                .filter(projection -> targets.contains(projection.label()))
                .toList();
        int first = layers == 0 ? 0 : sizes.layers() - layers;
        return new LoraBlock(
                model.sha256(), model::open, sizes, new Adapters(model.name(), first, projections, rank, alpha));
    }

    /**
     * The texts of a source as passages of the model's tokens. An experiment calls this itself.
     *
     * @throws IllegalArgumentException if the source has no texts
     */
    @Override
    public Source encode(Source data) {
        return TokenSource.of(data, model, context);
    }

    /** The passages that {@link #testTokens} fill, and at least one. */
    @Override
    public int curveExamples() {
        return Math.max(1, testTokens / context);
    }
}
