package grapevine.lab.store;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.gson.reflect.TypeToken;
import grapevine.base.Quoted;
import grapevine.base.Records;
import grapevine.base.files.StoredPaths;
import grapevine.base.stored.StoredComponents;
import grapevine.checkpoint.parts.ServedName;
import grapevine.checkpoint.parts.StoredNeighbors;
import grapevine.graph.Topology;
import grapevine.lab.code.Text;
import grapevine.lab.formats.StoredGraphs;
import grapevine.lab.formats.StoredNames;
import grapevine.lab.migration.Migrations;
import grapevine.lab.setup.Given;
import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/**
 * The values of an experiment as JSON. Records are written by their simple names with their components; those of a
 * notebook also with the hash of their code. Reading creates only records of this toolkit or of this notebook, numbers
 * and strings.
 */
public final class SettingsJson {
    static final String NAME = "record";
    static final String TYPED = "typed"; // marks records that are not shipped
    static final String HASH = "code hash"; // no component can have this name
    private static final String UNNAMED = "unnamed";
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
            "privacy.",
            "schedules.",
            "simulation.",
            "tasks.",
            "training.");
    private static final Map<List<?>, Class<? extends Record>> FOUND = new ConcurrentHashMap<>(); // searching is slow
    public static final Gson GSON = new GsonBuilder()
            .serializeSpecialFloatingPointValues()
            .serializeNulls()
            .create();

    private final String call;
    private final String remedy;
    private final OwnCode own;

    /**
     * A reader of settings.
     *
     * @param call begins its errors
     * @param remedy what the user can do after making the experiment again, such as {@code run it}
     * @param own finds the records that were defined in a notebook
     */
    public SettingsJson(String call, String remedy, OwnCode own) {
        this.call = call;
        this.remedy = remedy;
        this.own = own;
    }

    /** The same for the rounds before a fork. */
    SettingsJson withOlderVersions() {
        return new SettingsJson(call, remedy, own.withOlderVersions());
    }

    /** Reads a stored graph. */
    public Topology graph(JsonElement json) {
        return (Topology) value(json, Topology.class, "topology", null);
    }

    public static JsonElement element(Object value) {
        if (value instanceof Record made && !(made instanceof Given)) {
            JsonObject json = new JsonObject();
            json.addProperty(NAME, Text.name(made.getClass()));
            if (!isShipped(made.getClass())) {
                json.addProperty(TYPED, true);
                OwnCode.hashOf(made.getClass()).ifPresent(hash -> json.addProperty(HASH, hash));
            }
            StoredComponents.withoutDefaults(made.getClass(), StoredGraphs.components(made))
                    .forEach((name, part) -> json.add(name, element(part)));
            return json;
        }
        if (value instanceof Path path) return new JsonPrimitive(StoredPaths.text(path));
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

    /** Whether some part is no record, and so cannot be read back. */
    public static boolean hasUnnamed(JsonElement json) {
        if (json instanceof JsonArray array) return array.asList().stream().anyMatch(SettingsJson::hasUnnamed);
        return json instanceof JsonObject object
                && (object.has(UNNAMED) || object.asMap().values().stream().anyMatch(SettingsJson::hasUnnamed));
    }

    /** @param like a value in the same place, whose own parts and classes may stand for those that the JSON names */
    Object value(JsonElement json, Type type, String what, Object like) {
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
        if (!plain(raw)) throw unknown("a " + StoredNames.of(raw) + " without a name", what);
        return GSON.fromJson(json, type);
    }

    /** Whether this is the type of a number, boolean, string, enum or array of primitives. */
    private static boolean plain(Class<?> type) {
        Class<?> element = type;
        while (element.isArray()) element = element.getComponentType();
        boolean number = Number.class.isAssignableFrom(type) && type.getName().startsWith("java.lang.");
        return element.isPrimitive() || number || type == Boolean.class || type == String.class || type.isEnum();
    }

    private Record made(JsonObject json, Class<?> expected, String what, Object like) {
        String made = json.get(NAME).getAsString();
        Record alike =
                like instanceof Record known && Text.name(known.getClass()).equals(made) ? known : null;
        Class<? extends Record> type =
                !json.has(TYPED) ? shipped(made, expected, what) : typed(json, expected, what, alike);
        Map<String, Object> known = alike == null ? Map.of() : Records.components(alike);
        List<String> names = json.keySet().stream()
                .filter(name -> !List.of(NAME, TYPED, HASH).contains(name))
                .toList();
        StoredComponents.unknown(type, names).ifPresent(name -> {
            throw unknown(made + "." + name, what);
        });
        Map<String, Object> values = new LinkedHashMap<>();
        for (RecordComponent component : StoredComponents.of(type)) {
            String name = component.getName();
            if (!json.has(name) && StoredComponents.isAdded(type, name)) continue;
            Object part = type == Topology.class
                            && name.equals(StoredNeighbors.NAME)
                            && json.get(name) instanceof JsonPrimitive shorthand
                    ? neighbors(shorthand, String.valueOf(values.get("name")))
                    : value(json.get(name), component.getGenericType(), name, known.get(name));
            boolean fits = part == null
                    ? !component.getType().isPrimitive()
                    : MethodType.methodType(component.getType())
                            .wrap()
                            .returnType()
                            .isInstance(part);
            if (!fits) throw unknown(String.valueOf(json.get(name)), name);
            values.put(name, part);
        }
        return Records.rebuild(type, StoredComponents.withDefaults(type, values));
    }

    private List<List<Integer>> neighbors(JsonPrimitive shorthand, String graph) {
        if (!shorthand.getAsString().equals(StoredNeighbors.SERVED))
            return Topology.federated(shorthand.getAsInt(), 1).neighbors();
        return StoredGraphs.neighbors(ServedName.of(graph).orElseThrow(() -> unknown(graph, StoredNeighbors.NAME)));
    }

    /** The class of a record from a notebook. Only its name and hash are stored, so it has to be here already. */
    private Class<? extends Record> typed(JsonObject json, Class<?> expected, String what, Record alike) {
        String name = json.get(NAME).getAsString();
        if (alike != null && !json.has(HASH)) return alike.getClass();
        boolean internal = expected.isRecord() && StoredNames.of(expected).matches("grapevine\\..*\\binternal\\..*");
        if (internal && Text.name(expected).equals(name)) return expected.asSubclass(Record.class); // stored as typed
        if (!json.has(HASH)) throw foreign(name, what);
        return own.find(name, json.get(HASH).getAsString(), expected, alike == null ? null : alike.getClass())
                .orElseThrow(() -> refusal("the code of " + Quoted.of(name) + ", its " + what
                        + ", got none; run the cell that defines it, or make the experiment again and " + remedy));
    }

    @SuppressWarnings("ReferenceEquality")
    static boolean isShipped(Class<?> type) {
        String stored = StoredNames.packageOf(type) + ".";
        return type.getClassLoader() == SettingsJson.class.getClassLoader()
                && ROOMS.stream().anyMatch(room -> ("grapevine." + room).equals(stored));
    }

    /** The record of this toolkit with this simple name, such as {@code CosineDecay}. */
    private Class<? extends Record> shipped(String name, Class<?> expected, String what) {
        return FOUND.computeIfAbsent(List.of(name, expected), key -> search(name, expected, what));
    }

    private Class<? extends Record> search(String name, Class<?> expected, String what) {
        for (String room : ROOMS)
            try {
                String binary = Migrations.presentName("grapevine." + room + name.replace('.', '$'));
                Class<?> type = StoredNames.find(binary, SettingsJson.class.getClassLoader());
                if (type.isRecord() && expected.isAssignableFrom(type)) return type.asSubclass(Record.class);
            } catch (ClassNotFoundException | LinkageError e) {
                // It is not in this package, and may be in the next.
            }
        throw foreign(name, what);
    }

    private IllegalArgumentException foreign(String name, String what) {
        return refusal("an experiment of this toolkit's own parts, got " + Quoted.of(name) + " as its " + what
                + "; make the experiment again and " + remedy);
    }

    IllegalArgumentException unknown(String name, String what) {
        return refusal("an experiment that this version knows, got " + Quoted.of(name) + " as its " + what);
    }

    IllegalArgumentException refusal(String needed) {
        return new IllegalArgumentException(call + " needs " + needed);
    }
}
