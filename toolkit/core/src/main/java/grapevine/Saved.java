package grapevine;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.gson.reflect.TypeToken;
import grapevine.checkpoint.internal.Format3;
import grapevine.checkpoint.internal.SettingsMatcher;
import grapevine.core.Quoted;
import grapevine.core.Records;
import grapevine.internal.code.Text;
import grapevine.internal.stored.Corrections;
import grapevine.internal.stored.StoredComponents;
import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Saves an experiment with a run: the call that creates it, the chosen values, and the defaults, which may differ in
 * another version or on another machine. Records are written by their simple names with their components, even if they
 * were defined in a notebook. Reading creates only records of this toolkit, numbers and strings.
 *
 * <p>The path of {@code checkpointEvery} is never written, only its interval.
 */
final class Saved {
    private static final String NAME = "record";
    private static final String UNNAMED = "unnamed";
    private static final String TYPED = "typed"; // marks records defined in a notebook
    private static final String EVERY = "checkpointEvery";
    private static final String REVISION = "revision";
    private static final List<String> ROOMS = List.of(
            "",
            "algorithms.",
            "attacks.",
            "channel.",
            "consensus.",
            "core.",
            "data.",
            "graph.",
            "metrics.",
            "pretrained.",
            "schedules.",
            "simulation.",
            "tasks.",
            "training.");
    private static final Map<List<?>, Class<? extends Record>> FOUND = new ConcurrentHashMap<>(); // searching is slow
    private static final Gson GSON = new GsonBuilder()
            .serializeSpecialFloatingPointValues()
            .serializeNulls()
            .create();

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

    static String call(JsonObject json) {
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
        Setup setup;
        if (typed == null) setup = read(saved, file, stored -> EarlierReaders.ofRun(stored, saved));
        else {
            setup = EarlierReaders.ofRun(
                    Format3Defaults.applyTo(saved) ? Format3Defaults.apply(typed, saved) : typed, saved);
            requireSame(saved, setup);
        }
        if (Format3.isMigrated(saved))
            System.err.println(file + " has format 3. With the same meaning, it goes on as " + Experiment.of(setup)
                    + Format3Defaults.exceptions(setup));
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
        JsonObject other = JsonParser.parseString(GSON.toJson(write(now, Path.of(""))))
                .getAsJsonObject(); // as when read from a file: infinity is a string
        if (Format3.isMigrated(saved) && model(saved) == null && model(other) == null)
            other.getAsJsonObject("defaults").remove("model"); // format 3 does not name the default model
        if (new SettingsMatcher(saved).matches(numbers(saved), numbers(other))) return;
        String before = engine(saved), after = engine(other);
        throw new IllegalArgumentException("resume(path) needs the experiment that was saved, "
                + call(saved) + (after.equals(before) || call(saved).contains(before) ? "" : before) + ", got "
                + call(other) + (after.equals(before) || call(other).contains(after) ? "" : after)
                + (after.equals(before) && call(saved).equals(call(other))
                        ? "; a file or value that the call does not show has changed"
                        : ""));
    }

    /**
     * Identifies the results of an experiment; null if a part was defined in a notebook, since its code may change.
     *
     * @param rest what else the results depend on
     */
    static String name(Setup setup, String rest) {
        JsonObject written = write(setup, Path.of(""), ""); // the call is no part of the name, and slow to find
        JsonObject json = JsonParser.parseString(GSON.toJson(written)).getAsJsonObject();
        try {
            read(json, null, stored -> stored);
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
        return all;
    }

    /**
     * Reads a setup. If it saved itself, it goes on doing so to {@code file}. Rejects parts defined in a notebook.
     *
     * @param file null: the experiment may not save itself
     * @param data finds the data files and their reader, before any data are loaded
     */
    static Setup read(JsonObject json, Path file, UnaryOperator<Setup> data) {
        return read(json, file, data, null);
    }

    /** Reads the setup that a fork changed; it has the data of a later one, and may share its own parts. */
    static Setup readBeforeFork(JsonObject json, Setup later) {
        JsonObject same = json.deepCopy();
        same.getAsJsonObject("chosen").add("learning", element(later.learning()));
        same.getAsJsonObject("defaults").remove("model");
        return read(same, null, stored -> stored, later);
    }

    private static Setup read(JsonObject json, Path file, UnaryOperator<Setup> data, Setup like) {
        Setup setup = (Setup) value(json.get("chosen"), Setup.class, "experiment", like);
        if (setup == null) throw new IllegalArgumentException(unknown("null", "experiment"));
        JsonElement every = json.get(EVERY);
        boolean saves = every != null && !every.isJsonNull();
        if (setup.checkpointEvery() != null || saves && file == null)
            throw new IllegalArgumentException(
                    "Run.resume(path) needs an experiment that names no file to be written, got checkpointEvery");
        setup = data.apply(setup);
        JsonObject defaults = json.getAsJsonObject("defaults");
        for (String axis : defaults.keySet()) {
            Object before = value(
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

    private static JsonElement element(Object value) {
        if (value instanceof Record made && !(made instanceof Given)) {
            JsonObject json = new JsonObject();
            json.addProperty(NAME, Text.name(made.getClass()));
            if (!isShipped(made.getClass())) json.addProperty(TYPED, true);
            StoredComponents.withoutDefaults(made.getClass(), Records.components(made))
                    .forEach((name, part) -> json.add(name, element(part)));
            return json;
        }
        if (value instanceof Path path) return new JsonPrimitive(path.toString());
        if (value instanceof Optional<?> perhaps) return element(perhaps.orElse(null));
        if (value instanceof List<?> list) {
            JsonArray array = new JsonArray();
            list.forEach(part -> array.add(element(part)));
            return array;
        }
        boolean plain = value == null
                || value instanceof Number
                || value instanceof Boolean
                || value instanceof String
                || value instanceof Enum
                || value.getClass().isArray();
        if (plain) return GSON.toJsonTree(value);
        JsonObject json = new JsonObject();
        json.addProperty(UNNAMED, Text.isLambda(value) ? "a lambda" : Text.name(value.getClass()));
        if (value instanceof Given given) json.addProperty("data", given.load().checksum());
        return json;
    }

    /** @param like a value in the same place, whose own parts and classes may stand for those that the JSON names */
    private static Object value(JsonElement json, Type type, String what, Object like) {
        Class<?> raw = TypeToken.get(type).getRawType();
        if (like != null && element(like).equals(json)) return like;
        if (raw == Optional.class)
            return Optional.ofNullable(value(json, ((ParameterizedType) type).getActualTypeArguments()[0], what, null));
        if (json == null || json.isJsonNull()) return null;
        if (json.isJsonObject() && json.getAsJsonObject().has(UNNAMED))
            throw foreign(json.getAsJsonObject().get(UNNAMED).getAsString(), what);
        if (json.isJsonObject() && json.getAsJsonObject().has(NAME))
            return made(json.getAsJsonObject(), raw, what, like);
        if (raw == Path.class) return Path.of(json.getAsString());
        if (json.isJsonArray() && raw == List.class) {
            Type part = ((ParameterizedType) type).getActualTypeArguments()[0];
            List<?> known = like instanceof List<?> list ? list : List.of();
            return IntStream.range(0, json.getAsJsonArray().size())
                    .mapToObj(k ->
                            value(json.getAsJsonArray().get(k), part, what, k < known.size() ? known.get(k) : null))
                    .toList();
        }
        if (!plain(raw) && json.isJsonPrimitive()) throw foreign(json.getAsString(), what); // a notebook's own enum
        if (!plain(raw)) throw new IllegalArgumentException(unknown("a " + raw.getName() + " without a name", what));
        return GSON.fromJson(json, type);
    }

    /** Whether this is the type of a number, boolean, string, enum or array of primitives. */
    private static boolean plain(Class<?> type) {
        Class<?> element = type;
        while (element.isArray()) element = element.getComponentType();
        boolean number = Number.class.isAssignableFrom(type) && type.getName().startsWith("java.lang.");
        return element.isPrimitive() || number || type == Boolean.class || type == String.class || type.isEnum();
    }

    private static Record made(JsonObject json, Class<?> expected, String what, Object like) {
        String made = json.get(NAME).getAsString();
        Record alike =
                like instanceof Record known && Text.name(known.getClass()).equals(made) ? known : null;
        if (json.has(TYPED) && alike == null) throw foreign(made, what);
        Class<? extends Record> type = json.has(TYPED) ? alike.getClass() : shipped(made, expected, what);
        Map<String, Object> known = alike == null ? Map.of() : Records.components(alike);
        List<String> names = json.keySet().stream()
                .filter(name -> !name.equals(NAME) && !name.equals(TYPED))
                .toList();
        StoredComponents.unknown(type, names).ifPresent(name -> {
            throw new IllegalArgumentException(unknown(made + "." + name, what));
        });
        Map<String, Object> values = new LinkedHashMap<>();
        for (RecordComponent component : type.getRecordComponents()) {
            String name = component.getName();
            if (!json.has(name) && StoredComponents.isAdded(type, name)) continue;
            Object part = value(json.get(name), component.getGenericType(), name, known.get(name));
            boolean fits = part == null
                    ? !component.getType().isPrimitive()
                    : MethodType.methodType(component.getType())
                            .wrap()
                            .returnType()
                            .isInstance(part);
            if (!fits) throw new IllegalArgumentException(unknown(String.valueOf(json.get(name)), name));
            values.put(name, part);
        }
        return Records.rebuild(type, StoredComponents.withDefaults(type, values));
    }

    private static boolean isShipped(Class<?> type) {
        return type.getClassLoader() == Saved.class.getClassLoader()
                && ROOMS.stream().anyMatch(room -> ("grapevine." + room).equals(type.getPackageName() + "."));
    }

    /** The record of this toolkit with this simple name, such as {@code CosineDecay}. */
    private static Class<? extends Record> shipped(String name, Class<?> expected, String what) {
        return FOUND.computeIfAbsent(List.of(name, expected), key -> search(name, expected, what));
    }

    private static Class<? extends Record> search(String name, Class<?> expected, String what) {
        for (String room : ROOMS)
            try {
                String binary = "grapevine." + room + name.replace('.', '$');
                Class<?> type = Class.forName(binary, false, Saved.class.getClassLoader());
                if (type.isRecord() && expected.isAssignableFrom(type)) return type.asSubclass(Record.class);
            } catch (ClassNotFoundException | LinkageError e) {
                continue; // not in this package
            }
        throw foreign(name, what);
    }

    private static IllegalArgumentException foreign(String name, String what) {
        return new IllegalArgumentException("Run.resume(path) needs an experiment of this toolkit's own parts, got "
                + Quoted.of(name) + " as its " + what + "; make the experiment again and call experiment.resume(path)");
    }

    private static String unknown(String name, String what) {
        return "Run.resume(path) needs an experiment that this version knows, got " + Quoted.of(name) + " as its "
                + what;
    }
}
