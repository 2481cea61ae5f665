package grapevine;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import grapevine.core.Records;
import grapevine.graph.Topology;
import grapevine.internal.code.CellTypes;
import grapevine.internal.code.CodeHash;
import grapevine.internal.code.Text;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds the records that a user typed into cells, for stored settings that name them. Files hold the name and the {@link
 * CodeHash}, never the code.
 *
 * @param named the classes with a simple name, the newest first
 */
record OwnCode(Function<String, List<Class<?>>> named) {
    /** What the cells of this notebook have defined. */
    static final OwnCode NOTEBOOK = new OwnCode(CellTypes::named);

    /** The parts whose changes would go unnoticed, for messages. */
    static final String UNIDENTIFIED =
            "a data set or lambda of your own, a class that no cell has defined, or code that"
                    + " reads a variable which is no plain value";

    /** What these settings use. */
    static OwnCode of(Setup... setups) {
        return new OwnCode(name -> Stream.of(setups)
                .flatMap(OwnCode::records)
                .<Class<?>>map(Record::getClass)
                .filter(type -> Text.name(type).equals(name))
                .toList());
    }

    /** The record class that has this hash, or else the newest of its name. */
    Optional<Class<? extends Record>> find(String name, String hash, Class<?> expected) {
        List<Class<?>> fitting = named.apply(name).stream()
                .filter(type -> type.isRecord() && expected.isAssignableFrom(type))
                .toList();
        return fitting.stream()
                .filter(type -> CodeHash.of(type).equals(Optional.of(hash)))
                .findFirst()
                .or(() -> fitting.stream().findFirst())
                .map(type -> type.asSubclass(Record.class));
    }

    /** The records within a value that the toolkit does not ship. */
    static Stream<Record> records(Object value) {
        if (value instanceof Optional<?> perhaps) return perhaps.stream().flatMap(OwnCode::records);
        if (value instanceof List<?> list) return list.stream().flatMap(OwnCode::records);
        if (!(value instanceof Record made) || made instanceof Given || made instanceof Topology) return Stream.empty();
        Stream<Record> within = Records.components(made).values().stream().flatMap(OwnCode::records);
        return SettingsJson.isShipped(made.getClass()) ? within : Stream.concat(Stream.of(made), within);
    }

    /** The names of the records in stored settings that have other code in a setup. */
    static List<String> edited(JsonElement stored, Setup setup) {
        List<Map.Entry<String, String>> now = records(setup)
                .map(made -> Map.entry(
                        Text.name(made.getClass()), CodeHash.of(made.getClass()).orElse("")))
                .toList();
        return objects(stored)
                .filter(json -> json.has(SettingsJson.HASH))
                .map(json -> Map.entry(
                        json.get(SettingsJson.NAME).getAsString(),
                        json.get(SettingsJson.HASH).getAsString()))
                .filter(then -> !now.contains(then))
                .map(Map.Entry::getKey)
                .distinct()
                .toList();
    }

    /** Removes the hashes from settings, and returns them. */
    static JsonObject withoutHashes(JsonObject settings) {
        objects(settings).toList().forEach(json -> json.remove(SettingsJson.HASH));
        return settings;
    }

    private static Stream<JsonObject> objects(JsonElement json) {
        if (json instanceof JsonArray array) return array.asList().stream().flatMap(OwnCode::objects);
        if (!(json instanceof JsonObject object)) return Stream.empty();
        return Stream.concat(Stream.of(object), object.asMap().values().stream().flatMap(OwnCode::objects));
    }
}
