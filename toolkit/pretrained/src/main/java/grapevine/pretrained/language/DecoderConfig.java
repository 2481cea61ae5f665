package grapevine.pretrained.language;

import grapevine.pretrained.internal.files.Architecture;
import grapevine.pretrained.internal.files.Json;
import grapevine.pretrained.internal.files.ModelFiles;
import grapevine.pretrained.internal.files.ModelFolder;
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
 * @param tied whether the output layer is the embedding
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
    private static final int MOST_LAYERS = 1000, MOST_HEAD_WIDTH = 1 << 12;
    private static final String END = "eos_token_id";

    /** Reads the sizes, and rejects options that would need other layers. */
    public static DecoderConfig of(ModelFiles files) {
        return files.architecture() == Architecture.GPT2 ? gpt2(files) : llama(files);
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

    private static DecoderConfig gpt2(ModelFiles files) {
        Json config = files.config();
        config.require("activation_function", "gelu_new");
        if (!config.flag("scale_attn_weights", true)) throw config.refused("true as scale_attn_weights", false);
        for (String option : List.of("scale_attn_by_inverse_layer_idx", "add_cross_attention"))
            if (config.flag(option, false)) throw config.refused("false as " + option, true);
        int width = config.size("n_embd"), heads = config.size("n_head"), layers = config.size("n_layer");
        double epsilon = config.number("layer_norm_epsilon", 1e-5);
        if (layers > MOST_LAYERS) throw config.refused("at most " + MOST_LAYERS + " layers", layers);
        if (width % heads != 0) throw config.refused("a divisor of " + width + " as n_head", heads);
        if (epsilon <= 0) throw config.refused("a positive layer_norm_epsilon", epsilon);
        return new DecoderConfig(
                true,
                layers,
                width,
                heads,
                heads,
                width / heads,
                config.size("n_inner", 4 * width),
                config.size("vocab_size"),
                config.size("n_positions", 1024),
                epsilon,
                config.flag("tie_word_embeddings", true),
                List.of(),
                ends(config, files.json(ModelFolder.GENERATION)));
    }

    private static DecoderConfig llama(ModelFiles files) {
        Json config = files.config();
        config.require("hidden_act", "silu");
        for (String option : List.of("attention_bias", "mlp_bias", "rope_interleaved"))
            if (config.flag(option, false)) throw config.refused("false as " + option, true);
        int width = config.size("hidden_size"), heads = config.size("num_attention_heads");
        int groups = config.size("num_key_value_heads", heads), headWidth = config.size("head_dim", width / heads);
        int layers = config.size("num_hidden_layers");
        double epsilon = config.number("rms_norm_eps", 1e-6);
        if (layers > MOST_LAYERS) throw config.refused("at most " + MOST_LAYERS + " layers", layers);
        if (heads % groups != 0) throw config.refused("a divisor of " + heads + " as num_key_value_heads", groups);
        if (headWidth < 2 || headWidth % 2 != 0 || headWidth > MOST_HEAD_WIDTH)
            throw config.refused("heads of an even width up to " + MOST_HEAD_WIDTH, headWidth);
        if (epsilon <= 0) throw config.refused("a positive rms_norm_eps", epsilon);
        return new DecoderConfig(
                false,
                layers,
                width,
                heads,
                groups,
                headWidth,
                config.size("intermediate_size"),
                config.size("vocab_size"),
                config.size("max_position_embeddings", 2048),
                epsilon,
                config.flag("tie_word_embeddings", false),
                frequencies(config, headWidth),
                ends(config, files.json(ModelFolder.GENERATION)));
    }

    /** As in transformers, generation_config.json overrules config.json. A token that both name comes first. */
    private static List<Double> ends(Json config, Json generation) {
        List<Double> own = ends(config);
        if (generation.has("entries")) throw generation.refused("a JSON object", "a list");
        if (!generation.has(END)) return own;
        return ends(generation).stream()
                .sorted(Comparator.comparing(token -> !own.contains(token)))
                .toList();
    }

    private static List<Double> ends(Json config) {
        return config.get(END).isList() ? config.numbers(END, List.of()) : List.of(config.number(END, -1));
    }

    private static List<Double> frequencies(Json config, int headWidth) {
        Json rope = config.object(config.has("rope_parameters") ? "rope_parameters" : "rope_scaling");
        double base = rope.number("rope_theta", config.number("rope_theta", 10_000));
        List<Double> frequencies = IntStream.range(0, headWidth / 2)
                .mapToObj(k -> scaled(Math.pow(base, -2.0 * k / headWidth), rope))
                .toList();
        if (!frequencies.stream().allMatch(Double::isFinite))
            throw config.refused("a positive rope_theta and factor", base);
        return frequencies;
    }

    /** Llama 3 slows down the frequencies that turn less than a few times within its original context. */
    private static double scaled(double frequency, Json rope) {
        String kind = rope.text("rope_type", rope.text("type", "default"));
        double slow = frequency / rope.number("factor", 1);
        return switch (kind) {
            case "default" -> frequency;
            case "linear" -> slow;
            case "llama3" -> {
                double low = rope.number("low_freq_factor", 1), high = rope.number("high_freq_factor", 4);
                double turns = rope.size("original_max_position_embeddings") * frequency / (2 * Math.PI);
                double kept = Math.max(0, Math.min(1, (turns - low) / (high - low)));
                yield kept * frequency + (1 - kept) * slow;
            }
            default -> throw rope.refused("default, linear or llama3 as rope_type", kind);
        };
    }
}
