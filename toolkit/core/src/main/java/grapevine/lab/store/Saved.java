package grapevine.lab.store;

import static grapevine.lab.store.SettingsJson.GSON;
import static grapevine.lab.store.SettingsJson.NAME;
import static grapevine.lab.store.SettingsJson.TYPED;
import static grapevine.lab.store.SettingsJson.element;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import grapevine.base.Change;
import grapevine.base.files.NaturalOrder;
import grapevine.channel.AvailabilityTrace;
import grapevine.channel.LinkMatrix;
import grapevine.checkpoint.Checkpoint;
import grapevine.core.Measurement;
import grapevine.data.ByClient;
import grapevine.data.Target;
import grapevine.data.formats.LeafReader;
import grapevine.lab.migration.Migrations;
import grapevine.lab.migration.OldKeys;
import grapevine.lab.setup.DataFiles;
import grapevine.lab.setup.FromData;
import grapevine.lab.setup.Lineage;
import grapevine.lab.setup.Saving;
import grapevine.lab.setup.Setup;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Saves an experiment with a run: the call that creates it, the chosen values, and the defaults, which may differ in
 * another version or on another machine. {@link SettingsJson} writes and reads the values.
 *
 * <p>The path of {@code checkpointEvery} is never written, only its interval.
 */
public final class Saved {
    /** The name of the measurement that a run had when it was saved. */
    public static final String LAST = "lastMeasurement";

    static final String EVERY = "checkpointEvery";

    private Saved() {}

    /** @param call the Java that makes the experiment */
    public static JsonObject write(Setup setup, String call) {
        Setup chosen = setup.unsaved();
        JsonObject json = new JsonObject(), defaults = new JsonObject();
        json.addProperty("call", call);
        json.add("chosen", element(chosen));
        json.add("defaults", defaults);
        defaults(setup).forEach((axis, value) -> defaults.add(axis, element(value)));
        json.add(EVERY, JsonNull.INSTANCE);
        return json;
    }

    /** The weights, engine and model in use, whether chosen or default. */
    private static Map<String, Object> defaults(Setup setup) {
        Map<String, Object> defaults = new LinkedHashMap<>();
        defaults.put("mixing", setup.rule());
        defaults.put("engine", setup.runsOn());
        String model = setup.learning() instanceof FromData data ? data.modelName() : null;
        if (model != null) defaults.put("model", new FromData.Named(model));
        return defaults;
    }

    public static String call(JsonObject json) {
        return json.get("call").getAsString();
    }

    /** The name of the algorithm's record. */
    public static String algorithm(JsonObject json) {
        return json.getAsJsonObject("chosen")
                .getAsJsonObject("algorithm")
                .get(NAME)
                .getAsString();
    }

    /** A saved run with the measurement of its last round, even if that was not due. */
    public static Checkpoint withLastMeasurement(Checkpoint saved) {
        Measurement last =
                RunResult.GSON.fromJson(saved.experiment().getAsJsonObject().get(LAST), Measurement.class);
        if (last == null || saved.history().stream().anyMatch(row -> row.round() == last.round())) return saved;
        return Change.of(saved, Checkpoint::history)
                .to(Stream.concat(saved.history().stream(), Stream.of(last)).toList());
    }

    /** Rejects an experiment, made by this call, whose results would differ from those of the saved one. */
    public static void requireSame(JsonObject saved, Setup now, String call) {
        JsonObject other = asInFiles(now);
        if (matches(saved, other) || matches(saved, OldKeys.withBackslashes(other, now))) return;
        String before = engine(saved), after = engine(other);
        throw new IllegalArgumentException("resume(path) needs the experiment that was saved, "
                + call(saved) + (after.equals(before) || call(saved).contains(before) ? "" : before) + ", got "
                + call + (after.equals(before) || call.contains(after) ? "" : after)
                + (after.equals(before) && call(saved).equals(call)
                        ? "; a file or value that the call does not show has changed"
                        : ""));
    }

    /** A lambda as the model says nothing about its blocks, so only two records are compared. */
    private static boolean matches(JsonObject saved, JsonObject other) {
        boolean records =
                Stream.of(saved, other).allMatch(json -> supplier(json).has(NAME));
        UnaryOperator<JsonObject> compared =
                json -> OwnCode.withoutHashes(numbers(json, records || hasShippedSupplier(json), false));
        return Migrations.matches(saved, compared.apply(saved), compared.apply(other));
    }

    /** The settings as they are when read from a file, without the call, which is slow to find. */
    static JsonObject asInFiles(Setup setup) {
        return JsonParser.parseString(GSON.toJson(write(setup, ""))).getAsJsonObject();
    }

    /** The chosen model; null: the default. */
    private static JsonObject model(JsonObject json) {
        return json.getAsJsonObject("chosen").getAsJsonObject("learning").get("model") instanceof JsonObject model
                ? model
                : null;
    }

    /** What makes the blocks of the model; empty for a model by name. */
    private static JsonObject supplier(JsonObject json) {
        JsonObject model = model(json);
        return model != null && model.get("block") instanceof JsonObject block ? block : new JsonObject();
    }

    /** Whether the model is a record of this toolkit, such as {@code Exported}, and so not among the defaults. */
    private static boolean hasShippedSupplier(JsonObject json) {
        return supplier(json).has(NAME) && !supplier(json).has(TYPED);
    }

    private static String engine(JsonObject json) {
        return ".engine(" + json.getAsJsonObject("defaults").get("engine") + ")";
    }

    /**
     * All settings, a new one included, except the few that cannot change a number:
     *
     * <ul>
     *   <li>{@code checkpointEvery}, which is never among the chosen ones;
     *   <li>whether the weights, the engine and a model by name were chosen or are the default;
     *   <li>the choice of a file's reader, which the checksum of the data covers;
     *   <li>the names of a matrix and of a graph's clients, unless something may read them.
     * </ul>
     *
     * @param ownCode whether the experiment has a user's code, which may read any name
     */
    static JsonObject numbers(JsonObject json, boolean ownCode) {
        return OwnCode.withoutHashes(numbers(json, !supplier(json).isEmpty(), ownCode));
    }

    private static JsonObject numbers(JsonObject json, boolean withSupplier, boolean withNames) {
        JsonObject all = new JsonObject(),
                chosen = json.getAsJsonObject("chosen").deepCopy();
        for (String axis : List.of("mixing", "engine")) chosen.remove(axis);
        boolean leftOut =
                supplier(json).isEmpty() ? model(json) == null || model(json).has("name") : !withSupplier;
        if (leftOut) chosen.getAsJsonObject("learning").remove("model");
        for (String part : List.of("data", "model", "startFrom"))
            chosen.getAsJsonObject("learning").asMap().computeIfPresent(part, (axis, value) -> withoutReader(value));
        all.add("chosen", chosen);
        JsonObject defaults = json.getAsJsonObject("defaults").deepCopy();
        all.add("defaults", defaults);
        if (withNames) return all;
        defaults.getAsJsonObject("mixing").remove("name");
        if (Stream.of("channel", "availability", "timing").map(chosen::get).noneMatch(Saved::isMatchedByName)
                && !placesSites(chosen)) removeClientNames(all);
        return all;
    }

    /** A stored part without the choice of reader, which the checksum of the data covers, and without what only checks it. */
    private static JsonElement withoutReader(JsonElement source) {
        if (!(source.deepCopy() instanceof JsonObject json) || !json.has(NAME)) return source;
        String type = json.get(NAME).getAsString();
        if (type.equals("Csv")) List.of("pairs", "quotes").forEach(json::remove);
        if (type.equals("ImageFolder")) json.remove("thumbnails");
        if (type.equals("Leaf")) json.asMap().remove("imageSize", new JsonPrimitive(LeafReader.IMAGE_SIZE));
        if (type.equals("StartingWeights")) json.remove("adapterConfig");
        if (type.equals("LibSvm")) json.asMap().remove("target", new JsonPrimitive(Target.CLASSES.name()));
        json.asMap().replaceAll((name, part) -> withoutReader(part));
        return json;
    }

    /** Whether the graph's names say where the data's sites stand. Sorted ones, as from a file, follow from the data. */
    private static boolean placesSites(JsonObject chosen) {
        if (!(chosen.getAsJsonObject("topology").get("names") instanceof JsonArray list)
                || !element(new ByClient())
                        .equals(chosen.getAsJsonObject("learning").get("partition"))) return false;
        List<String> names =
                list.asList().stream().map(JsonElement::getAsString).toList();
        return !names.equals(names.stream().sorted(NaturalOrder.comparator()).toList());
    }

    /** Whether a setting has a matrix or a trace, whose rows go to the clients by the graph's names. */
    private static boolean isMatchedByName(JsonElement json) {
        if (!(json instanceof JsonObject parts) || parts.has(TYPED)) return false;
        return Stream.of(LinkMatrix.class, AvailabilityTrace.class)
                        .anyMatch(type -> new JsonPrimitive(type.getSimpleName()).equals(parts.get(NAME)))
                || parts.asMap().values().stream().anyMatch(Saved::isMatchedByName);
    }

    /** No other result depends on what a graph calls its clients, and not every file says it. */
    private static void removeClientNames(JsonElement json) {
        if (json instanceof JsonArray list) list.forEach(Saved::removeClientNames);
        if (!(json instanceof JsonObject parts)) return;
        if (new JsonPrimitive("Topology").equals(parts.get(NAME))) parts.remove("names");
        else parts.asMap().values().forEach(Saved::removeClientNames);
    }

    /**
     * Reads a setup. If it saved itself, it goes on doing so to {@code file}.
     *
     * @param file null: the experiment may not save itself
     * @param data finds the data files and their reader, before any data are loaded
     */
    public static Setup read(JsonObject json, Path file, UnaryOperator<Setup> data, SettingsJson reader) {
        return read(json, file, data, reader, null);
    }

    /**
     * Reads the forks of a run that has these settings after this many rounds.
     *
     * @param forks null: it has none
     * @param file the run or picture that holds them
     */
    public static Lineage readForks(JsonElement forks, JsonObject file, Setup last, int rounds, SettingsJson reader) {
        return Lineage.read(
                forks,
                rounds,
                before -> Migrations.accepted(file, readBeforeFork(before, last, reader.withOlderVersions())));
    }

    /** Reads the setup that a fork changed; it has the data of a later one, and may share its own parts. */
    private static Setup readBeforeFork(JsonObject json, Setup later, SettingsJson reader) {
        JsonObject same = json.deepCopy();
        same.getAsJsonObject("chosen").add("learning", element(later.learning()));
        same.getAsJsonObject("defaults").remove("model");
        return read(same, null, DataFiles::onThisSystem, reader, later);
    }

    private static Setup read(JsonObject json, Path file, UnaryOperator<Setup> data, SettingsJson reader, Setup like) {
        Setup setup = (Setup) reader.value(json.get("chosen"), Setup.class, "experiment", like);
        if (setup == null) throw reader.unknown("null", "experiment");
        JsonElement every = json.get(EVERY);
        boolean saves = every != null && !every.isJsonNull();
        if (setup.checkpointEvery() != null || saves && file == null)
            throw reader.refusal("an experiment that names no file to be written, got checkpointEvery");
        setup = data.apply(setup);
        JsonObject defaults = json.getAsJsonObject("defaults");
        for (String axis : defaults.keySet()) {
            Object before = reader.value(
                    defaults.get(axis),
                    type(axis, reader),
                    axis,
                    like == null ? null : defaults(setup).get(axis));
            if (before == null) throw reader.unknown("null", axis);
            if (!Objects.equals(before, defaults(setup).get(axis))) setup = setup.with(axis, before);
        }
        return saves ? setup.with(EVERY, new Saving(every.getAsInt(), file)) : setup;
    }

    private static Class<?> type(String axis, SettingsJson reader) {
        return Stream.of(Setup.class, FromData.class)
                .flatMap(type -> Stream.of(type.getRecordComponents()))
                .filter(component -> component.getName().equals(axis))
                .findFirst()
                .orElseThrow(() -> reader.unknown("a default", axis))
                .getType();
    }
}
