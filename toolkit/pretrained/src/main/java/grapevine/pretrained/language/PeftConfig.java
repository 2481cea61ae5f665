package grapevine.pretrained.language;

import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import grapevine.base.Quoted;
import grapevine.pretrained.internal.files.Json;
import grapevine.pretrained.internal.files.ModelFolder;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Writes and checks the adapter_config.json of the library PEFT. */
final class PeftConfig {
    private static final int DEFAULT_RANK = 8, DEFAULT_ALPHA = 8;
    private static final double ROUNDING = 1e-6;

    /** Settings that are checked one by one, that the names of the tensors show, or that change no result. */
    private static final Set<String> KNOWN = Set.of(
            "peft_type",
            "task_type",
            "r",
            "lora_alpha",
            "use_rslora",
            "lora_dropout",
            "bias",
            "init_lora_weights",
            "base_model_name_or_path",
            "target_modules",
            "exclude_modules",
            "layers_to_transform",
            "layers_pattern",
            "revision",
            "inference_mode",
            "auto_mapping",
            "peft_version",
            "runtime_config",
            "megatron_core",
            "qalora_group_size",
            "fan_in_fan_out",
            "merge_weights",
            "eva_config",
            "ensure_weight_tying");

    /** The other ways to initialise adapters, such as PiSSA, change the frozen weights. */
    private static final Set<String> PLAIN_STARTS = Set.of("true", "false", "gaussian", "orthogonal", "eva", "nora");

    private PeftConfig() {}

    /** The file for these adapters in a model of so many layers. */
    static String text(Adapters adapters, int layers) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("peft_type", "LORA");
        json.put("task_type", "CAUSAL_LM");
        json.put("base_model_name_or_path", adapters.model());
        json.put("r", adapters.rank());
        json.put("lora_alpha", whole(adapters.alpha()));
        json.put(
                "target_modules",
                adapters.projections().stream()
                        .map(Projection::label)
                        .distinct()
                        .toList());
        if (adapters.projections().get(0).ofGpt2()) json.put("fan_in_fan_out", true);
        if (adapters.first() > 0)
            json.put(
                    "layers_to_transform",
                    IntStream.range(adapters.first(), layers).toArray());
        return new GsonBuilder().setPrettyPrinting().create().toJson(json) + "\n";
    }

    /** PEFT declares alpha as a whole number, and takes others. */
    private static Number whole(double number) {
        if (number == (int) number) return (int) number;
        return number;
    }

    /** Refuses a file whose adapters would compute something else here. Settings that are unknown have to be off. */
    static void check(Path file, Adapters adapters) {
        Json config = new ModelFolder("it", file.toAbsolutePath().getParent())
                .json(file.getFileName().toString());
        if (!config.has("peft_type")) throw config.refused("LORA as peft_type", "none");
        config.require("peft_type", "LORA");
        config.require("task_type", "CAUSAL_LM");
        config.require("bias", "none");
        for (String key : config.keys())
            if (!KNOWN.contains(key) && !isOff(config.json().get(key)))
                throw config.refused("plain LoRA", "the setting " + key);
        if (config.json().get("init_lora_weights") instanceof JsonPrimitive start
                && !PLAIN_STARTS.contains(start.getAsString()))
            throw config.refused("an init_lora_weights that leaves the frozen model as it is", start.getAsString());
        requireScale(config, adapters);
        String base = config.text("base_model_name_or_path", "");
        if (adapters.model() != null
                && !base.isEmpty()
                && !shortName(base).equalsIgnoreCase(shortName(adapters.model())))
            throw new IllegalArgumentException(
                    "it was trained over " + Quoted.of(base) + ", and the model is " + adapters.model()
                            + "; give Lora that model, or remove base_model_name_or_path from adapter_config.json if they are the same");
    }

    /** Without the owner on the hub, or the folders above a copy. */
    private static String shortName(String model) {
        return model.replaceFirst("^.*[/\\\\](?=.)", "").replaceFirst("[/\\\\]$", "");
    }

    private static void requireScale(Json config, Adapters adapters) {
        int rank = config.size("r", DEFAULT_RANK);
        double stated = config.number("lora_alpha", DEFAULT_ALPHA);
        if (stated <= 0) throw config.refused("a positive lora_alpha", stated);
        boolean stabilised = config.flag("use_rslora", false); // which divides alpha by the root of the rank
        double alpha = stabilised ? stated * Math.sqrt(rank) : stated;
        if (rank != adapters.rank() || Math.abs(alpha - adapters.alpha()) > ROUNDING * alpha)
            throw new IllegalArgumentException("its adapter_config.json has r " + rank + " and lora_alpha "
                    + whole(stated) + (stabilised ? " with use_rslora" : "") + ", and the model has rank("
                    + adapters.rank() + ").alpha(" + whole(adapters.alpha()) + "); call lora.rank(" + rank
                    + ").alpha(" + whole(alpha) + ")");
    }

    private static boolean isOff(JsonElement value) {
        return value.isJsonNull()
                || value.equals(new JsonPrimitive(false))
                || value.equals(new JsonArray())
                || value.equals(new JsonObject());
    }
}
