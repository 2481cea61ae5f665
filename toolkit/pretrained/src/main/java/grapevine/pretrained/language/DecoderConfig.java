package grapevine.pretrained.language;

import grapevine.pretrained.internal.files.Architecture;
import grapevine.pretrained.internal.files.Json;
import grapevine.pretrained.internal.files.ModelFiles;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The sizes of a Llama or of GPT-2, from its config.json.
 *
 * @param groups the number of heads of keys and values
 * @param headWidth the width of each head
 * @param hidden the width of the feed-forward layer
 * @param positions the most tokens of a text
 * @param tied whether the output layer is the embedding; as in transformers, not if the files have both
 * @param frequencies of the rotary position embedding, one for each two columns of a head; none for GPT-2
 * @param ends the tokens that end a text
 */
public record DecoderConfig(
        boolean gpt2,
        int layers,
        int width,
        int heads,
        int groups,
        int headWidth,
        int hidden,
        int vocabulary,
        int positions,
        double epsilon,
        boolean tied,
        List<Double> frequencies,
        List<Double> ends) {
    static final String HEAD = "lm_head.weight";
    private static final int MOST_LAYERS = 1000, MOST_HEAD_WIDTH = 1 << 12;
    private static final String END = "eos_token_id", ORIGINAL = "original_max_position_embeddings";

    /** Reads the sizes, and rejects keys that are not followed. */
    public static DecoderConfig of(ModelFiles files) {
        Json config = files.config();
        boolean gpt2 = files.architecture() == Architecture.GPT2;
        int width = config.size(gpt2 ? config.first("hidden_size", "n_embd") : "hidden_size");
        int heads = config.size(gpt2 ? config.first("num_attention_heads", "n_head") : "num_attention_heads");
        int layers = config.size(gpt2 ? config.first("num_hidden_layers", "n_layer") : "num_hidden_layers");
        int positions = config.size(config.first("max_position_embeddings", "n_positions"), gpt2 ? 1024 : 2048);
        int groups = config.size("num_key_value_heads", heads), headWidth = config.size("head_dim", width / heads);
        String norm = gpt2 ? "layer_norm_epsilon" : "rms_norm_eps";
        double epsilon = config.number(norm, gpt2 ? 1e-5 : 1e-6);
        if (layers > MOST_LAYERS) throw config.refused("at most " + MOST_LAYERS + " layers", layers);
        if (gpt2 && width % heads != 0) throw config.refused("a divisor of " + width + " as n_head", heads);
        if (heads % groups != 0) throw config.refused("a divisor of " + heads + " as num_key_value_heads", groups);
        if (!gpt2 && (headWidth < 2 || headWidth % 2 != 0 || headWidth > MOST_HEAD_WIDTH))
            throw config.refused("heads of an even width up to " + MOST_HEAD_WIDTH, headWidth);
        if (epsilon <= 0) throw config.refused("a positive " + norm, epsilon);
        boolean both = files.has(gpt2 ? "wte.weight" : "embed_tokens.weight") && files.has(HEAD);
        return new DecoderConfig(
                gpt2,
                layers,
                width,
                heads,
                groups,
                headWidth,
                gpt2 ? config.size("n_inner", 4 * width) : config.size("intermediate_size"),
                config.size("vocab_size"),
                positions,
                epsilon,
                config.flag("tie_word_embeddings", gpt2) && !both,
                gpt2 ? List.of() : frequencies(config, headWidth, positions),
                ends(config, files.generation()));
    }

    /** The linear layers of each layer. */
    public List<Projection> projections() {
        return Arrays.stream(Projection.values())
                .filter(projection -> projection.ofGpt2() == gpt2)
                .toList();
    }

    /** About how many weights the model has. */
    double weights() {
        double ofLayer = projections().stream()
                .mapToDouble(projection -> (double) projection.inputs(this) * (double) projection.outputs(this))
                .sum();
        return layers * ofLayer + (tied ? 1.0 : 2.0) * vocabulary * width;
    }

    /** As in transformers, generation_config.json replaces config.json. A token that both name comes first. */
    private static List<Double> ends(Json config, Json generation) {
        List<Double> own = ends(config);
        return ends(generation).stream()
                .sorted(Comparator.comparing(token -> !own.contains(token)))
                .toList();
    }

    private static List<Double> ends(Json config) {
        return config.get(END).isList() ? config.numbers(END, List.of()) : List.of(config.number(END, -1));
    }

    private static List<Double> frequencies(Json config, int headWidth, int positions) {
        Json scaling = config.object("rope_scaling");
        Json rope = (scaling.keys().isEmpty() ? config.object("rope_parameters") : scaling).known("rope");
        int context = config.size(ORIGINAL, rope.size(ORIGINAL, positions));
        double base = rope.number("rope_theta", config.number("rope_theta", 10_000));
        List<Double> frequencies = IntStream.range(0, headWidth / 2)
                .mapToObj(k -> scaled(Math.pow(base, -2.0 * k / headWidth), rope, context))
                .toList();
        if (!frequencies.stream().allMatch(Double::isFinite))
            throw config.refused("a positive rope_theta and factor", base);
        return frequencies;
    }

    /** Llama 3 slows down the frequencies that turn less than a few times within its original context. */
    private static double scaled(double frequency, Json rope, int context) {
        String kind = rope.text("rope_type", rope.text("type", "default"));
        double slow = frequency / rope.number("factor", 1);
        return switch (kind) {
            case "default" -> frequency;
            case "linear" -> slow;
            case "llama3" -> {
                double low = rope.number("low_freq_factor", 1), high = rope.number("high_freq_factor", 4);
                double turns = context * frequency / (2 * Math.PI);
                double kept = Math.max(0, Math.min(1, (turns - low) / (high - low)));
                yield kept * frequency + (1 - kept) * slow;
            }
            default -> throw rope.refused("default, linear or llama3 as rope_type", kind);
        };
    }
}
