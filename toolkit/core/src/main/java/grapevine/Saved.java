package grapevine;

import static grapevine.SettingsJson.GSON;
import static grapevine.SettingsJson.NAME;
import static grapevine.SettingsJson.TYPED;
import static grapevine.SettingsJson.element;
import static grapevine.SettingsJson.unknown;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import grapevine.checkpoint.internal.Format3;
import grapevine.checkpoint.internal.SettingsMatcher;
import grapevine.internal.names.StoredPaths;
import grapevine.internal.notes.UserNotes;
import grapevine.internal.stored.Corrections;
import grapevine.internal.stored.EarlierChannels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Saves an experiment with a run: the call that creates it, the chosen values, and the defaults, which may differ in
 * another version or on another machine. {@link SettingsJson} writes and reads the values.
 *
 * <p>The path of {@code checkpointEvery} is never written, only its interval.
 */
final class Saved {
    private static final String EVERY = "checkpointEvery";
    private static final String REVISION = "revision";

    private Saved() {}

    /**
     * @param file where this is written; the interval of {@code checkpointEvery} is saved only if it uses the same file
     */
    static JsonObject write(Setup setup, Path file) {
        return write(setup, file, Experiment.of(setup.unsaved()).toString());
    }

    private static JsonObject write(Setup setup, Path file, String call) {
        Setup chosen = setup.unsaved();
        Saving saving = setup.checkpointEvery();
        JsonObject json = new JsonObject(), defaults = new JsonObject();
        json.addProperty("call", call);
        json.add("chosen", element(chosen));
        json.add("defaults", defaults);
        defaults(setup).forEach((axis, value) -> defaults.add(axis, element(value)));
        boolean own =
                saving != null && saving.file().equals(file.toAbsolutePath().normalize());
        json.add(EVERY, own ? new JsonPrimitive(saving.rounds()) : JsonNull.INSTANCE);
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

    private static String call(JsonObject json) {
        return json.get("call").getAsString();
    }

    /** The same for a run, with the checksum of its data. */
    static JsonObject write(Setup setup, Path file, String data, boolean begunInFormat3) {
        JsonObject json = write(setup, file);
        json.addProperty(EarlierReaders.CHECKSUM, data);
        json.addProperty(REVISION, Corrections.REVISION);
        if (begunInFormat3) json.addProperty(Format3Defaults.MARK, true);
        return json;
    }

    /**
     * The setup with which a saved run goes on. Prints what has changed since it was saved.
     *
     * @param typed the experiment as the user typed it again; null: it is read from the file
     */
    static Setup resumed(JsonObject saved, Path file, Setup typed) {
        String call = call(saved);
        if (EarlierChannels.mark(saved) && EarlierChannels.isLegacy(saved))
            UserNotes.print(
                    file
                            + " goes on with the rules for messages under which it was saved, as channel(c -> c.legacy(true)).");
        if (typed != null && typed.channel().staleness() == 0 && EarlierChannels.isLegacy(saved))
            typed = typed.with("channel", typed.channel().legacy(true));
        Setup setup;
        if (typed == null)
            setup = read(
                    saved,
                    file,
                    stored -> EarlierReaders.ofRun(DataFiles.onThisSystem(stored), saved),
                    OwnCode.NOTEBOOK);
        else {
            setup = EarlierReaders.ofRun(
                    Format3Defaults.applyTo(saved) ? Format3Defaults.apply(typed, saved) : typed, saved);
            requireSame(saved, setup);
        }
        if (Format3.isMigrated(saved))
            UserNotes.print(file + " has format 3. With the same meaning, it goes on as " + Experiment.of(setup)
                    + Format3Defaults.exceptions(setup));
        for (String edited : OwnCode.edited(saved.get("chosen"), setup))
            System.err.println("The code of " + edited + ", or a variable that it reads, has changed since " + file
                    + " was saved. Further rounds use it as it is now.");
        JsonElement data = saved.get(EarlierReaders.CHECKSUM);
        if (data != null && !data.getAsString().equals(setup.learning().checksum()))
            System.err.println("The data have changed since " + file
                    + " was saved. Its models may have been trained on examples that are now tested.");
        Corrections.ofFurtherRounds(saved.has(REVISION) ? saved.get(REVISION).getAsInt() : 0, call)
                .ifPresent(parts -> System.err.println(
                        file + " was saved before a correction of " + parts + ", which applies to further rounds."));
        return setup;
    }

    /** Rejects an experiment whose results would differ from those of the saved one. */
    private static void requireSame(JsonObject saved, Setup now) {
        JsonObject other = comparable(now, saved);
        if (matches(saved, other) || matches(saved, StoredPaths.asEarlierOnWindows(() -> comparable(now, saved))))
            return;
        String before = engine(saved), after = engine(other);
        throw new IllegalArgumentException("resume(path) needs the experiment that was saved, "
                + call(saved) + (after.equals(before) || call(saved).contains(before) ? "" : before) + ", got "
                + call(other) + (after.equals(before) || call(other).contains(after) ? "" : after)
                + (after.equals(before) && call(saved).equals(call(other))
                        ? "; a file or value that the call does not show has changed"
                        : ""));
    }

    /** The settings as the file of the saved run would hold them. */
    private static JsonObject comparable(Setup now, JsonObject saved) {
        JsonObject other = JsonParser.parseString(GSON.toJson(write(now, Path.of(""))))
                .getAsJsonObject(); // as when read from a file: infinity is a string
        if (Format3.isMigrated(saved) && model(saved) == null && model(other) == null)
            other.getAsJsonObject("defaults").remove("model"); // format 3 does not name the default model
        return other;
    }

    private static boolean matches(JsonObject saved, JsonObject other) {
        return new SettingsMatcher(saved)
                .matches(OwnCode.withoutHashes(numbers(saved)), OwnCode.withoutHashes(numbers(other)));
    }

    /**
     * Identifies the results of an experiment; null if it has a part whose changes would go unnoticed, such as a lambda.
     *
     * @param rest what else the results depend on
     */
    static String name(Setup setup, String rest) {
        JsonObject written = write(setup, Path.of(""), ""); // the call is no part of the name, and slow to find
        JsonObject json = JsonParser.parseString(GSON.toJson(written)).getAsJsonObject();
        try {
            read(
                    json,
                    null,
                    stored -> stored.with("learning", setup.learning()),
                    OwnCode.of(setup)); // opens no stored path
        } catch (IllegalArgumentException typed) {
            return null;
        }
        return UUID.nameUUIDFromBytes((numbers(json) + rest).getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    /** The chosen model; null: the default. */
    private static JsonObject model(JsonObject json) {
        return json.getAsJsonObject("chosen").getAsJsonObject("learning").get("model") instanceof JsonObject model
                ? model
                : null;
    }

    /** Whether the model is a record of this toolkit, such as {@code Exported}, and so not among the defaults. */
    private static boolean hasShippedSupplier(JsonObject json) {
        JsonObject model = model(json);
        return model != null && model.get("block") instanceof JsonObject block && block.has(NAME) && !block.has(TYPED);
    }

    private static String engine(JsonObject json) {
        return ".engine(" + json.getAsJsonObject("defaults").get("engine") + ")";
    }

    /** Everything that the results depend on, whether chosen or default. */
    private static JsonObject numbers(JsonObject json) {
        JsonObject all = new JsonObject(),
                chosen = json.getAsJsonObject("chosen").deepCopy();
        for (String axis : List.of("mixing", "engine")) chosen.remove(axis);
        if (!hasShippedSupplier(json)) chosen.getAsJsonObject("learning").remove("model");
        for (String part : List.of("data", "model", "startFrom"))
            chosen.getAsJsonObject("learning")
                    .asMap()
                    .computeIfPresent(part, (axis, value) -> EarlierReaders.withoutReader(value));
        all.add("chosen", chosen);
        JsonObject defaults = json.getAsJsonObject("defaults").deepCopy();
        defaults.getAsJsonObject("mixing").remove("name"); // the name of a matrix
        all.add("defaults", defaults);
        removeClientNames(all);
        return all;
    }

    /** No result depends on what a graph calls its clients, and files of earlier releases do not say it. */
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
     * @param own finds the records that were defined in a notebook
     */
    static Setup read(JsonObject json, Path file, UnaryOperator<Setup> data, OwnCode own) {
        return read(json, file, data, new SettingsJson(own), null);
    }

    /** A fork after this many rounds, as files hold it; the own records before it ran with these hashes. */
    static Lineage.Fork fork(int round, Setup before, Map<String, String> code, Setup after) {
        ForkText text = new ForkText(before, after, ExperimentText::call);
        return new Lineage.Fork(
                round,
                "e -> " + text.calls().map(calls -> "e" + calls).orElseGet(() -> ExperimentText.of(after)),
                DataFiles.withoutFolders(text.label(), after),
                () -> before,
                () -> OwnCode.withHashes(write(before, Path.of("")), code));
    }

    /** Reads the forks of a run that has these settings after this many rounds; null: it has none. */
    static Lineage readForks(JsonElement forks, Setup last, int rounds, OwnCode own) {
        return Lineage.read(forks, rounds, before -> readBeforeFork(before, last, own.withOlderVersions()));
    }

    /** Reads the setup that a fork changed; it has the data of a later one, and may share its own parts. */
    private static Setup readBeforeFork(JsonObject json, Setup later, OwnCode own) {
        JsonObject same = json.deepCopy();
        same.getAsJsonObject("chosen").add("learning", element(later.learning()));
        same.getAsJsonObject("defaults").remove("model");
        return read(same, null, DataFiles::onThisSystem, new SettingsJson(own), later);
    }

    private static Setup read(JsonObject json, Path file, UnaryOperator<Setup> data, SettingsJson reader, Setup like) {
        Setup setup = (Setup) reader.value(json.get("chosen"), Setup.class, "experiment", like);
        if (setup == null) throw new IllegalArgumentException(unknown("null", "experiment"));
        JsonElement every = json.get(EVERY);
        boolean saves = every != null && !every.isJsonNull();
        if (setup.checkpointEvery() != null || saves && file == null)
            throw new IllegalArgumentException(
                    "Run.resume(path) needs an experiment that names no file to be written, got checkpointEvery");
        setup = data.apply(setup);
        JsonObject defaults = json.getAsJsonObject("defaults");
        for (String axis : defaults.keySet()) {
            Object before = reader.value(
                    defaults.get(axis),
                    type(axis),
                    axis,
                    like == null ? null : defaults(setup).get(axis));
            if (before == null) throw new IllegalArgumentException(unknown("null", axis));
            if (!Objects.equals(before, defaults(setup).get(axis))) setup = setup.with(axis, before);
        }
        return saves ? setup.with(EVERY, new Saving(every.getAsInt(), file)) : setup;
    }

    private static Class<?> type(String axis) {
        return Stream.of(Setup.class, FromData.class)
                .flatMap(type -> Stream.of(type.getRecordComponents()))
                .filter(component -> component.getName().equals(axis))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(unknown("a default", axis)))
                .getType();
    }
}
