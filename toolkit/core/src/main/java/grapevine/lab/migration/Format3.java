package grapevine.lab.migration;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonPrimitive;
import grapevine.algorithms.GossipSgd;
import grapevine.algorithms.KlAdam;
import grapevine.lab.setup.Setup;
import grapevine.simulation.Observation;
import java.nio.file.Path;
import java.util.Map;

/** Rewrites the experiment of a run of format 3 in format 4, with the same meaning. The rest of the file is alike. */
final class Format3 {
    /** Marks a run that began in format 3 and was saved again. */
    static final String BEGUN = "begunInFormat3";

    private static final String MARK = "ofFormat3";
    private static final Map<String, String> RENAMED = Map.ofEntries(
            Map.entry("Absence.Crash", "Availability.Crash"),
            Map.entry("Absence.Cut", "Availability.Split"),
            Map.entry("Dirichlet", "DirichletMixtures"),
            Map.entry("Imbalance", "DirichletMixtures.Sizes"),
            Map.entry("Schedule.Constant", "ConstantRate"),
            Map.entry("Schedule.Cosine", "CosineDecay"),
            Map.entry("Schedule.Inverse", "InverseDecay"),
            Map.entry("Schedule.Steps", "StepDecay"),
            Map.entry("Schedule.Warmup", "Warmup"),
            Map.entry("Times.Constant", "ConstantTime"),
            Map.entry("Times.Exponential", "ExponentialTime"),
            Map.entry("Times.LogNormal", "LogNormalTime"),
            Map.entry("Times.Stragglers", "Stragglers"));

    private final JsonObject choices;

    private Format3(JsonObject choices) {
        this.choices = choices;
    }

    /**
     * The experiment in format 4.
     *
     * @param file where the run is now
     * @throws JsonParseException if it is no experiment of format 3
     */
    static JsonObject migrate(JsonElement experiment, Path file) {
        JsonObject migrated = new Format3(value(part(experiment, "choices")).getAsJsonObject()).experiment(file);
        migrated.add("call", part(experiment, "call"));
        return migrated;
    }

    /** Whether this experiment came from {@link #migrate}. */
    static boolean isMigrated(JsonObject experiment) {
        return experiment.has(MARK);
    }

    static boolean isFormat3(JsonObject experiment) {
        return !experiment.has("chosen");
    }

    /** What a line of code meant when runs had format 3, so that the line that began such a run can resume it. */
    static Setup asTyped(Setup typed, JsonObject saved) {
        Setup setup = typed;
        String engine = saved.getAsJsonObject("defaults").get("engine").getAsString();
        if (typed.engine() == null && !typed.runsOn().equals(engine))
            setup = setup.with(Setup::engine).to(engine);
        if (typed.observation().evaluateEvery() == null)
            setup = setup.with(Observation::evaluateEvery).to(10);
        if (typed.algorithm() instanceof KlAdam adam && adam.order() == new KlAdam().order())
            setup = setup.with(Setup::algorithm).to(adam.order(GossipSgd.Order.SIMULTANEOUS));
        return setup;
    }

    private JsonObject experiment(Path file) {
        JsonObject defaults = new JsonObject();
        defaults.add("mixing", get("centralized").getAsBoolean() ? record("MetropolisWeights") : weights());
        defaults.add("engine", get("engine"));
        if (!has("task") && !has("block") && has("model")) defaults.add("model", model());
        JsonObject json = new JsonObject();
        json.add("chosen", setup());
        json.add("defaults", defaults);
        if (savesItself(file)) json.add("checkpointEvery", get("saving.rounds"));
        json.addProperty(MARK, true);
        return json;
    }

    /** Whether this is the file of {@code checkpointEvery}, perhaps moved, and not a snapshot that must stay as it is. */
    private boolean savesItself(Path file) {
        return has("saving")
                && get("saving.path")
                        .getAsString()
                        .replaceFirst(".*[/\\\\]", "")
                        .equals(file.getFileName().toString());
    }

    private JsonObject setup() {
        JsonObject setup = record("Setup", "topology", "graphs", "algorithm", "seed", "centralized");
        setup.add(
                "channel",
                record(
                        "Channel",
                        "drop=faults.loss",
                        "duplicate=faults.duplicates",
                        "reorder=faults.reordering",
                        "flipBits=faults.bitFlips",
                        "corrupt=faults.garbled",
                        "checksums=faults.checksums",
                        "delay",
                        "compress=compression",
                        "bandwidth"));
        setup.add(
                "availability",
                record(
                        "Availability",
                        "churn=absence.leave",
                        "away=absence.rounds",
                        "crash=absence.crashes",
                        "split=absence.cuts"));
        setup.add(
                "timing",
                record("Timing", "clocks=timing.clocks", "compute=timing.compute", "link=timing.link", "trigger"));
        setup.add("learning", has("task") ? record("OwnTask", "task") : data());
        setup.add("training", training());
        setup.add("observation", record("Observation", "evaluateEvery", "metric=metrics", "draws=thinning"));
        return setup;
    }

    private JsonObject training() {
        JsonObject training = record("Training", "batch", "localSteps", "schedule", "gossipUntil");
        if (!has("gossipUntil")) training.addProperty("gossipUntil", "Infinity");
        training.addProperty("differentStarts", false);
        return training;
    }

    private JsonObject data() {
        JsonObject data = record("FromData", "data=source", "partition", "imbalance", "corruption");
        data.add("model", model());
        return data;
    }

    private JsonElement model() {
        if (has("block")) return record("FromData.Own", "block");
        return has("model") ? record("FromData.Named", "name=model") : JsonNull.INSTANCE;
    }

    private JsonElement weights() {
        String rule =
                switch (get("weights").getAsString()) {
                    case "METROPOLIS" -> "MetropolisWeights";
                    case "UNIFORM" -> "UniformWeights";
                    case "COLUMN_STOCHASTIC" -> "ColumnStochasticWeights";
                    case "DATA_SCALED" -> "DataScaledWeights";
                    default -> throw new JsonParseException("unknown weights");
                };
        JsonElement weights = has("matrix") ? get("matrix") : record(rule);
        if (!get("lazy").getAsBoolean()) return weights;
        JsonObject lazy = record("LazyWeights");
        lazy.add("weights", weights);
        return lazy;
    }

    /** A record of format 4. Each component is given as {@code name=old.path}, or by a name that both formats use. */
    private JsonObject record(String type, String... components) {
        JsonObject json = new JsonObject();
        json.addProperty("record", type);
        for (String component : components) {
            String[] names = component.split("=", -1);
            json.add(names[0], get(names[names.length - 1]));
        }
        return json;
    }

    private boolean has(String path) {
        return !get(path).isJsonNull();
    }

    private JsonElement get(String path) {
        JsonElement found = choices;
        for (String name : path.split("\\.", -1)) found = part(found, name);
        return found;
    }

    private static JsonElement part(JsonElement json, String name) {
        if (json instanceof JsonObject object && object.has(name)) return object.get(name);
        throw new JsonParseException("no " + name);
    }

    /** Gives the records in a value their names and components of format 4. */
    private static JsonElement value(JsonElement old) {
        JsonElement value = old.deepCopy();
        if (value instanceof JsonArray array) array.asList().replaceAll(Format3::value);
        if (!(value instanceof JsonObject json)) return value;
        json.asMap().replaceAll((name, part) -> value(part));
        if (json.get("unnamed") instanceof JsonPrimitive type)
            json.addProperty("unnamed", simpleName(type.getAsString()));
        if (json.get("record") instanceof JsonPrimitive type) {
            String name = type.getAsString()
                    .replaceFirst("^grapevine\\.([a-z]+\\.)?", "")
                    .replace('$', '.');
            json.addProperty("record", RENAMED.getOrDefault(name, name));
            complete(name, json);
        }
        return json;
    }

    private static String simpleName(String binary) {
        return binary.contains("$$Lambda") ? "a lambda" : binary.replaceFirst(".*[.$]\\d*", "");
    }

    private static void complete(String type, JsonObject json) {
        switch (type) {
            case "Topology" -> json.addProperty("participants", 0);
            case "Clocks" -> json.addProperty("computing", 0.0);
            case "KlAdam" -> {
                json.addProperty("order", "SIMULTANEOUS");
                json.addProperty("varianceConsensus", true);
            }
            case "Csv" -> {
                json.add("words", new JsonArray());
                json.add("leaveOut", new JsonArray());
                json.addProperty("fillMissing", false);
            }
            case "LibSvm" -> {
                JsonArray optional = part(json, "test").getAsJsonArray();
                json.add("test", optional.isEmpty() ? JsonNull.INSTANCE : optional.get(0));
            }
            default -> {} // the same components in both formats
        }
    }
}
