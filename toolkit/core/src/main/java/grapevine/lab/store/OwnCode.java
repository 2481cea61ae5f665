package grapevine.lab.store;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import grapevine.base.Records;
import grapevine.data.tables.MemoryTable;
import grapevine.graph.Topology;
import grapevine.lab.code.CellTypes;
import grapevine.lab.code.CodeHash;
import grapevine.lab.code.Text;
import grapevine.lab.migration.OldKeys;
import grapevine.lab.setup.Given;
import grapevine.lab.setup.Setup;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds the records that a user typed into cells, for stored settings that name them. Files hold the name and the {@link
 * CodeHash}, never the code.
 *
 * @param named the classes with a simple name, the newest first
 * @param olderVersions whether a class counts that a later cell has defined again
 */
public record OwnCode(Function<String, List<Class<?>>> named, boolean olderVersions) {
    /** What the cells of this notebook have defined. */
    public static final OwnCode NOTEBOOK = new OwnCode(CellTypes::named, false);

    /** Values without code, which stored settings or the checksum of the data identify. */
    private static final List<Class<?>> PLAIN = List.of(
            Number.class, Boolean.class, String.class, Path.class, Topology.class, Given.class, MemoryTable.class);

    /** What these settings use, also as the weights that a graph schedule brings. */
    public static OwnCode of(Setup... setups) {
        return new OwnCode(
                name -> Stream.of(setups)
                        .flatMap(setup -> Stream.concat(records(setup), records(setup.rule())))
                        .<Class<?>>map(Record::getClass)
                        .filter(type -> Text.name(type).equals(name))
                        .toList(),
                true);
    }

    /** The same for the rounds before a fork, which may have gone on with the edited cell. */
    OwnCode withOlderVersions() {
        return new OwnCode(named, true);
    }

    /**
     * The record class that has this hash, or else the newest of its name.
     *
     * @param known a class of that name which comes before the newest; null: none
     */
    Optional<Class<? extends Record>> find(String name, String hash, Class<?> expected, Class<?> known) {
        List<Class<?>> fitting = Stream.concat(Stream.ofNullable(known), named.apply(name).stream())
                .filter(type -> type.isRecord() && expected.isAssignableFrom(type))
                .toList();
        return fitting.stream()
                .filter(type -> olderVersions && hasHash(type, hash))
                .findFirst()
                .or(() -> fitting.stream().findFirst())
                .map(type -> type.asSubclass(Record.class));
    }

    /**
     * The hash by which saved runs and pictures find a record of a cell, and notice an edit; empty for other classes.
     * They are opened on request, so it need not cover everything.
     */
    public static Optional<String> hashOf(Class<?> type) {
        return CodeHash.of(type).or(() -> OldKeys.hashOf(type));
    }

    private static boolean hasHash(Class<?> type, String stored) {
        return hashOf(type).equals(Optional.of(stored)) || OldKeys.isHashOf(type, stored);
    }

    /** The present hash of each own record that has one, by its name. */
    public static Map<String, String> hashes(Setup setup) {
        Map<String, String> hashes = new TreeMap<>();
        records(setup).map(Record::getClass).distinct().forEach(type -> hashOf(type)
                .ifPresent(hash -> hashes.put(Text.name(type), hash)));
        return hashes;
    }

    /** The values of which stored settings hold too little, such as the user's records and lambdas. */
    static List<Object> parts(Setup setup) {
        return Stream.concat(unstored(setup), unstored(setup.rule())).toList();
    }

    private static Stream<Object> unstored(Object value) {
        if (value == null || PLAIN.stream().anyMatch(type -> type.isInstance(value))) return Stream.empty();
        if (value instanceof Optional<?> perhaps) return perhaps.stream().flatMap(OwnCode::unstored);
        if (value instanceof List<?> list) return list.stream().flatMap(OwnCode::unstored);
        if (value.getClass().isArray()) return holdsNumbers(value.getClass()) ? Stream.empty() : Stream.of(value);
        if (value instanceof Enum<?> constant)
            return CodeHash.isToolkit(value.getClass())
                    ? Stream.empty()
                    : Stream.of(constant.getDeclaringClass(), constant);
        if (!(value instanceof Record made) || !CodeHash.isToolkit(value.getClass())) return Stream.of(value);
        return Records.components(made).values().stream().flatMap(OwnCode::unstored);
    }

    /** Whether a source has examples that no setting describes. */
    static boolean holdsData(Object source) {
        if (source instanceof Given || source instanceof MemoryTable) return true;
        if (source instanceof Optional<?> perhaps) return perhaps.stream().anyMatch(OwnCode::holdsData);
        if (source instanceof List<?> list) return list.stream().anyMatch(OwnCode::holdsData);
        return source instanceof Record made
                && Records.components(made).values().stream().anyMatch(OwnCode::holdsData);
    }

    private static boolean holdsNumbers(Class<?> type) {
        return type.isArray() ? holdsNumbers(type.getComponentType()) : type.isPrimitive();
    }

    /** Gives stored settings the hashes with which they ran, since variables may have changed; returns them. */
    public static JsonObject withHashes(JsonObject settings, Map<String, String> hashes) {
        for (JsonObject json :
                objects(settings).filter(part -> part.has(SettingsJson.HASH)).toList()) {
            String hash = hashes.get(json.get(SettingsJson.NAME).getAsString());
            if (hash != null) json.addProperty(SettingsJson.HASH, hash);
        }
        return settings;
    }

    /** The records within a value that the toolkit does not ship. */
    public static Stream<Record> records(Object value) {
        if (value instanceof Optional<?> perhaps) return perhaps.stream().flatMap(OwnCode::records);
        if (value instanceof List<?> list) return list.stream().flatMap(OwnCode::records);
        if (!(value instanceof Record made) || made instanceof Given || made instanceof Topology) return Stream.empty();
        Stream<Record> within = Records.components(made).values().stream().flatMap(OwnCode::records);
        return SettingsJson.isShipped(made.getClass()) ? within : Stream.concat(Stream.of(made), within);
    }

    /** The hash of each own record in stored settings that has one, by its name. */
    public static Map<String, String> hashesIn(JsonElement stored) {
        Map<String, String> hashes = new TreeMap<>();
        objects(stored)
                .filter(json -> json.has(SettingsJson.HASH))
                .forEach(json -> hashes.put(
                        json.get(SettingsJson.NAME).getAsString(),
                        json.get(SettingsJson.HASH).getAsString()));
        return hashes;
    }

    /** The names of the records in stored settings that have other code in a setup. */
    public static List<String> edited(JsonElement stored, Setup setup) {
        List<Class<?>> now =
                records(setup).<Class<?>>map(Record::getClass).distinct().toList();
        return hashesIn(stored).entrySet().stream()
                .filter(then -> now.stream()
                        .noneMatch(type -> Text.name(type).equals(then.getKey()) && hasHash(type, then.getValue())))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Removes the hashes from settings, and returns them. */
    static JsonObject withoutHashes(JsonObject settings) {
        objects(settings).toList().forEach(json -> json.remove(SettingsJson.HASH));
        return settings;
    }

    static Stream<JsonObject> objects(JsonElement json) {
        if (json instanceof JsonArray array) return array.asList().stream().flatMap(OwnCode::objects);
        if (!(json instanceof JsonObject object)) return Stream.empty();
        return Stream.concat(Stream.of(object), object.asMap().values().stream().flatMap(OwnCode::objects));
    }
}
