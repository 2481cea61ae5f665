package grapevine.pretrained.internal.files;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import grapevine.base.Quoted;
import grapevine.base.files.LfsPointer;
import grapevine.data.io.Reading;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A part of an untrusted JSON file, such as config.json or the graph of an exported model. A value that is missing or of
 * another type gives an {@link IllegalArgumentException} that names the model, the file and the key. A null counts as
 * missing.
 */
public final class Json {
    private static final Pattern PLACE = Pattern.compile(" at (line \\d+) column "); // in Gson's messages

    private final String model, file, key;
    private final JsonElement value;

    private Json(String model, String file, String key, JsonElement value) {
        this.model = model;
        this.file = file;
        this.key = key;
        this.value = value == null ? JsonNull.INSTANCE : value;
    }

    /**
     * Parses a file in UTF-8, whose size the caller has limited.
     *
     * @param model the words with which errors begin
     */
    public static Json parse(String model, String file, byte[] bytes) {
        try {
            JsonElement all = JsonParser.parseString(new String(bytes, StandardCharsets.UTF_8));
            return new Json(model, file, "the content", all);
        } catch (JsonParseException e) {
            Matcher place = PLACE.matcher(String.valueOf(e.getMessage()));
            String near = place.find() ? ", near " + place.group(1) : "";
            throw new IllegalArgumentException(
                    model + " needs JSON in " + file + ", got "
                            + (LfsPointer.is(bytes) ? LfsPointer.DESCRIPTION : "a cut or damaged file" + near),
                    e);
        }
    }

    /** Reads a file of a model. A missing file is empty, and the array of modules.json is under the key {@code entries}. */
    static Json read(String model, Path folder, String file, int maxBytes) {
        Path path = folder.resolve(file);
        Json made = new Json(model, file, "the content", new JsonObject());
        if (!Files.isRegularFile(path)) return made;
        try {
            if (Files.size(path) > maxBytes) throw made.refused("at most " + maxBytes + " bytes", Files.size(path));
            Json all = parse(model, file, Files.readAllBytes(path));
            if (all.value.isJsonObject()) return all;
            if (!all.isList() || !file.equals(ModelFolder.MODULES))
                throw made.refused("a JSON object", all.isNull() ? "none" : "something else");
            made.json().add("entries", all.value);
            return made;
        } catch (IOException e) {
            throw new IllegalArgumentException(model + " needs a readable " + file + ", got " + Reading.reason(e), e);
        }
    }

    /** A text of the file as a message may show it: short and on one line. */
    public static String shown(String text) {
        return Quoted.of(text).replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", "?");
    }

    /** The error about a value of this file. */
    public IllegalArgumentException refused(String needs, Object got) {
        return new IllegalArgumentException(
                model + " needs " + needs + " in " + file + ", got " + shown(String.valueOf(got)));
    }

    private IllegalArgumentException isNot(String what) {
        String got = isNull() ? "none" : isList() ? "a list" : value.isJsonObject() ? "an object" : value.toString();
        return refused(what + " as " + shown(key), got);
    }

    /** Refuses this value unless it is what it should be, such as "a short list". */
    public void expect(boolean holds, String what) {
        if (!holds) throw isNot(what);
    }

    /** This object, if a list in keys.txt has each of its keys with its value. */
    public Json known(String list) {
        json().asMap().forEach((name, member) -> {
            if (member.isJsonNull()) return;
            List<String> values = KnownKeys.find(list, name)
                    .orElseThrow(() -> new IllegalArgumentException(
                            model + " needs keys whose effect is known in " + file + ", got " + shown(name)
                                    + "; if it changes nothing, remove it from a copy of the folder"))
                    .values();
            String got = member.isJsonPrimitive() ? member.getAsString() : member.toString();
            if (!values.isEmpty() && !values.contains(got))
                throw refused(
                        values.contains("[]")
                                ? shown(name) + " switched off, since that variant is not supported,"
                                : String.join(" or ", values) + " as " + shown(name),
                        got);
        });
        return this;
    }

    /** The key under which it, or its list, stands. */
    public String key() {
        return key;
    }

    public boolean isNull() {
        return value.isJsonNull();
    }

    public boolean isList() {
        return value.isJsonArray();
    }

    boolean isObject() {
        return value.isJsonObject();
    }

    /** The object as it was read. */
    public JsonObject json() {
        expect(value.isJsonObject(), "an object");
        return value.getAsJsonObject();
    }

    public Set<String> keys() {
        return json().keySet();
    }

    /** A member of this object, which may be missing. */
    public Json get(String name) {
        return new Json(model, file, name, json().get(name));
    }

    public boolean has(String name) {
        return !get(name).isNull();
    }

    /** Of two names for one key, the first if this object has it, and else the second. */
    public String first(String name, String otherwise) {
        return has(name) ? name : otherwise;
    }

    /** The only member of an object, such as {@code as_int} in <code>{"as_int": 3}</code>. */
    public Json only() {
        if (keys().size() != 1) throw refused("an object with one member as " + shown(key), keys().size() + " members");
        return get(keys().iterator().next());
    }

    public List<Json> list() {
        expect(isList(), "a list");
        return value.getAsJsonArray().asList().stream()
                .map(part -> new Json(model, file, key, part))
                .toList();
    }

    /** A text, or a number or flag as it is written. */
    public String text() {
        expect(value.isJsonPrimitive(), "a text or number");
        return value.getAsString();
    }

    /** A member that is a text, and nothing else. */
    public String text(String name, String otherwise) {
        return has(name) ? get(name).string() : otherwise;
    }

    /** A text, and nothing else. */
    String string() {
        expect(value instanceof JsonPrimitive text && text.isString(), "a text");
        return text();
    }

    /** Refuses another text than this one, which is also the default. */
    public void require(String name, String wanted) {
        if (!text(name, wanted).equals(wanted)) throw refused(wanted + " as " + name, text(name, wanted));
    }

    public boolean flag() {
        expect(value instanceof JsonPrimitive flag && flag.isBoolean(), "true or false");
        return value.getAsBoolean();
    }

    public boolean flag(String name, boolean otherwise) {
        return has(name) ? get(name).flag() : otherwise;
    }

    public long integer() {
        try {
            return Long.parseLong(text());
        } catch (NumberFormatException e) {
            throw isNot("an integer");
        }
    }

    /** Any number, also one in quotes, as PyTorch writes "-Infinity". */
    public double anyNumber() {
        try {
            return Double.parseDouble(text());
        } catch (NumberFormatException e) {
            throw isNot("a number");
        }
    }

    private double finiteNumber() {
        expect(value instanceof JsonPrimitive number && number.isNumber() && Double.isFinite(anyNumber()), "a number");
        return anyNumber();
    }

    /** A member that is a finite number. */
    public double number(String name, double otherwise) {
        return has(name) ? get(name).finiteNumber() : otherwise;
    }

    /** A list of finite numbers. */
    public List<Double> numbers(String name, List<Double> otherwise) {
        return has(name) ? get(name).list().stream().map(Json::finiteNumber).toList() : otherwise;
    }

    private int asSize() {
        double number = finiteNumber();
        expect(number >= 1 && number <= Integer.MAX_VALUE && number == Math.rint(number), "a whole number >= 1");
        return (int) number;
    }

    /** A member that is a whole number >= 1. */
    public int size(String name) {
        return get(name).asSize();
    }

    /** The same with a default. */
    public int size(String name, int otherwise) {
        return has(name) ? size(name) : otherwise;
    }

    /** A list of whole numbers >= 1. */
    public List<Integer> sizes(String name) {
        return get(name).list().stream().map(Json::asSize).toList();
    }

    private Json asObject() {
        expect(value.isJsonObject(), "an object");
        return this;
    }

    /** An object within this one; empty if it is missing. */
    public Json object(String name) {
        return has(name) ? get(name).asObject() : new Json(model, file, name, new JsonObject());
    }

    /** A list of objects; empty if it is missing. */
    public List<Json> objects(String name) {
        return has(name) ? get(name).list().stream().map(Json::asObject).toList() : List.of();
    }

    /** The steps of a tokenizer's stage, which may be a sequence of further ones under this key. */
    List<Json> steps(String sequence) {
        if (keys().isEmpty()) return List.of();
        if (!has("type")) throw refused("a type for each step", "none");
        if (!has(sequence)) return List.of(this);
        require("type", "Sequence");
        return objects(sequence).stream()
                .flatMap(step -> step.steps(sequence).stream())
                .toList();
    }
}
