package grapevine.pretrained.internal.files;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import grapevine.core.Quoted;
import grapevine.data.internal.io.Reading;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/**
 * A JSON object such as config.json. A value that is missing or of another type gives an {@link
 * IllegalArgumentException} that names the model, the file and the key. A null counts as missing.
 */
public final class Config {
    private final String model, file;
    private final JsonObject json;

    private Config(String model, String file, JsonObject json) {
        this.model = model;
        this.file = file;
        this.json = json;
    }

    /** Reads a file of a model. A missing file is empty, and an array is found under the key {@code entries}. */
    static Config read(String model, Path folder, String file, int maxBytes) {
        Path path = folder.resolve(file);
        Config config = new Config(model, file, new JsonObject());
        if (!Files.isRegularFile(path)) return config;
        try {
            if (Files.size(path) > maxBytes) throw config.refused("at most " + maxBytes + " bytes", Files.size(path));
            JsonElement all = JsonParser.parseString(new String(Files.readAllBytes(path), StandardCharsets.UTF_8));
            if (all instanceof JsonObject object) return new Config(model, file, object);
            if (!all.isJsonArray()) throw config.refused("a JSON object", "something else");
            config.json.add("entries", all);
            return config;
        } catch (JsonParseException e) {
            throw new IllegalArgumentException(model + " needs JSON in " + file + ", got a cut or damaged file", e);
        } catch (IOException e) {
            throw new IllegalArgumentException(model + " needs a readable " + file + ", got " + Reading.reason(e), e);
        }
    }

    /** The error about a value of this file. */
    public IllegalArgumentException refused(String needs, Object got) {
        return new IllegalArgumentException(model + " needs " + needs + " in " + file + ", got "
                + Quoted.of(String.valueOf(got)).replaceAll("\\R", " "));
    }

    /** The object as it was read. */
    public JsonObject json() {
        return json;
    }

    public Set<String> keys() {
        return json.keySet();
    }

    public boolean has(String key) {
        return json.has(key) && !json.get(key).isJsonNull();
    }

    /** A whole number >= 1. */
    public int size(String key) {
        return size(key, json.get(key));
    }

    /** The same with a default. */
    public int size(String key, int otherwise) {
        return has(key) ? size(key) : otherwise;
    }

    private int size(String key, JsonElement value) {
        double number = number(key, value);
        if (number < 1 || number > Integer.MAX_VALUE || number != Math.rint(number))
            throw refused("a whole number >= 1 as " + key, value);
        return (int) number;
    }

    /** A list of whole numbers >= 1. */
    public List<Integer> sizes(String key) {
        return list(key).stream().map(value -> size(key, value)).toList();
    }

    /** A finite number. */
    public double number(String key, double otherwise) {
        return has(key) ? number(key, json.get(key)) : otherwise;
    }

    private double number(String key, JsonElement value) {
        if (value instanceof JsonPrimitive number && number.isNumber() && Double.isFinite(number.getAsDouble()))
            return number.getAsDouble();
        throw refused("a number as " + key, shown(value));
    }

    /** A list of finite numbers. */
    public List<Double> numbers(String key, List<Double> otherwise) {
        return has(key) ? list(key).stream().map(value -> number(key, value)).toList() : otherwise;
    }

    public String text(String key, String otherwise) {
        if (!has(key)) return otherwise;
        if (json.get(key) instanceof JsonPrimitive text && text.isString()) return text.getAsString();
        throw refused("a text as " + key, shown(json.get(key)));
    }

    public boolean flag(String key, boolean otherwise) {
        if (!has(key)) return otherwise;
        if (json.get(key) instanceof JsonPrimitive flag && flag.isBoolean()) return flag.getAsBoolean();
        throw refused("true or false as " + key, shown(json.get(key)));
    }

    /** Refuses another text than this one, which is also the default. */
    public void require(String key, String value) {
        if (!text(key, value).equals(value)) throw refused(value + " as " + key, text(key, value));
    }

    /** An object within this one; empty if it is missing. */
    public Config object(String key) {
        return object(key, has(key) ? json.get(key) : new JsonObject());
    }

    private Config object(String key, JsonElement value) {
        if (value instanceof JsonObject object) return new Config(model, file, object);
        throw refused("an object as " + key, shown(value));
    }

    /** A list of objects; empty if it is missing. */
    public List<Config> objects(String key) {
        return has(key) ? list(key).stream().map(value -> object(key, value)).toList() : List.of();
    }

    /** The steps of a tokenizer's stage, which may be a sequence of further ones under this key. */
    List<Config> steps(String sequence) {
        if (keys().isEmpty()) return List.of();
        if (!has("type")) throw refused("a type for each step", "none");
        if (!has(sequence)) return List.of(this);
        require("type", "Sequence");
        return objects(sequence).stream()
                .flatMap(step -> step.steps(sequence).stream())
                .toList();
    }

    private List<JsonElement> list(String key) {
        if (json.get(key) instanceof JsonArray list) return list.asList();
        throw refused("a list as " + key, shown(json.get(key)));
    }

    private static String shown(JsonElement value) {
        if (value == null || value.isJsonNull()) return "none";
        return value.isJsonArray() ? "a list" : value.isJsonObject() ? "an object" : value.toString();
    }
}
