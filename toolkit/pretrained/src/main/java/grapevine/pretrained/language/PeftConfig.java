package grapevine.pretrained.language;

import com.google.gson.GsonBuilder;
import grapevine.base.Quoted;
import grapevine.pretrained.internal.files.Json;
import grapevine.pretrained.internal.files.ModelFolder;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Writes and checks the adapter_config.json of the library PEFT. */
final class PeftConfig {
    private static final int DEFAULT_RANK = 8, DEFAULT_ALPHA = 8;
    private static final double ROUNDING = 1e-6;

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

    /** Refuses a file whose adapters would compute something else here. */
    static void check(Path file, Adapters adapters, int layers) {
        Json config = new ModelFolder("it", file.toAbsolutePath().getParent())
                .json(file.getFileName().toString())
                .known(ModelFolder.ADAPTERS);
        if (!config.has("peft_type")) throw config.refused("LORA as peft_type", "none");
        for (int layer = adapters.first(); layer < layers; layer++)
            for (Projection projection : adapters.projections()) requireTarget(config, projection, layer);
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

    /** PEFT would load no adapter for a layer that the file does not select. */
    private static void requireTarget(Json config, Projection projection, int layer) {
        String path = projection.path(layer);
        Json targets = config.get("target_modules"), excluded = config.get("exclude_modules");
        Json numbers = config.get("layers_to_transform"), patterns = config.get("layers_pattern");
        boolean usual = List.of("q_proj", "v_proj", "c_attn").contains(projection.label());
        targets.expect(
                targets.isNull() ? usual : selects(targets, path),
                "a choice that has " + path + " (repeat yours with lora.targets(names))");
        excluded.expect(excluded.isNull() || !selects(excluded, path), "a choice without " + path);
        if (texts(numbers).isEmpty()) return;
        numbers.expect(
                texts(numbers).contains(String.valueOf(layer)),
                "a choice that has " + layer + " (for the top k layers, call lora.layers(k))");
        patterns.expect(
                texts(patterns).isEmpty()
                        || texts(patterns).stream().anyMatch(name -> path.matches("(.*\\.)?" + name + "\\.\\d+\\..*")),
                "the name of the layers in " + path);
    }

    /** Layers are chosen by a list of the ends of their names, or by a regular expression. */
    private static boolean selects(Json choice, String path) {
        if (choice.isList()) return texts(choice).stream().anyMatch(end -> ("." + path).endsWith("." + end));
        return choice.text().equalsIgnoreCase("all-linear") || path.matches(choice.text());
    }

    /** The members of a list, or a single value. */
    private static List<String> texts(Json value) {
        if (value.isNull()) return List.of();
        return value.isList() ? value.list().stream().map(Json::text).toList() : List.of(value.text());
    }
}
