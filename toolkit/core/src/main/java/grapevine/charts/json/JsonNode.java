package grapevine.charts.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A view of a value in a figure. Changes through it reach the figure. */
public sealed class JsonNode implements Iterable<JsonNode> permits ObjectNode, ArrayNode {

    /** What a path gives that leads nowhere. */
    public static final JsonNode MISSING = new JsonNode(new JsonPrimitive(""));

    public static final JsonNode NULL = new JsonNode(JsonNull.INSTANCE);

    final JsonElement element;

    JsonNode(JsonElement element) {
        this.element = element;
    }

    /** The view of an element; for null, the missing node. */
    public static JsonNode of(JsonElement element) {
        if (element instanceof JsonObject object) return new ObjectNode(object);
        if (element instanceof JsonArray array) return new ArrayNode(array);
        return element == null ? MISSING : new JsonNode(element);
    }

    public static JsonNode of(String text) {
        return new JsonNode(new JsonPrimitive(text));
    }

    public static JsonNode of(Number number) {
        return new JsonNode(new JsonPrimitive(number));
    }

    public JsonNode path(String key) {
        return of(element instanceof JsonObject object ? object.get(key) : null);
    }

    /** The value of a key; JSON's null if there is none. */
    public JsonNode get(String key) {
        return has(key) ? path(key) : NULL;
    }

    public JsonNode path(int index) {
        return of(element instanceof JsonArray array && index >= 0 && index < array.size() ? array.get(index) : null);
    }

    /** The value at a path of keys and indices, such as {@code /data/0/name}. */
    public JsonNode at(String path) {
        JsonNode node = this;
        for (String step : steps(path)) node = node.isArray() ? node.path(index(step)) : node.path(step);
        return node;
    }

    /** The object at a path. It and the objects on the way are created if they are missing. */
    public ObjectNode withObject(String path) {
        return (ObjectNode) with(path, new ObjectNode());
    }

    /** The array at a path, created like the object of {@link #withObject}. */
    public ArrayNode withArray(String path) {
        return (ArrayNode) with(path, new ArrayNode());
    }

    private JsonNode with(String path, JsonNode empty) {
        JsonNode node = this;
        for (Iterator<String> steps = steps(path).iterator(); steps.hasNext(); ) {
            String step = steps.next();
            if (node instanceof ObjectNode object && !object.path(step).isGiven())
                object.set(step, steps.hasNext() ? new ObjectNode() : empty);
            node = node.isArray() ? node.path(index(step)) : node.path(step);
        }
        return node;
    }

    private static List<String> steps(String path) {
        return path.isEmpty()
                ? List.of()
                : List.of(path.substring(path.startsWith("/") ? 1 : 0).split("/", -1));
    }

    private static int index(String step) {
        return step.matches("\\d{1,9}") ? Integer.parseInt(step) : -1;
    }

    public boolean has(String key) {
        return element instanceof JsonObject object && object.has(key);
    }

    /** The objects at any depth that have this key, without those in its values. */
    public List<JsonNode> findParents(String key) {
        List<JsonNode> parents = new ArrayList<>();
        findParents(element, key, parents);
        return parents;
    }

    private static void findParents(JsonElement within, String key, List<JsonNode> parents) {
        if (within instanceof JsonArray array) array.forEach(part -> findParents(part, key, parents));
        if (within instanceof JsonObject object)
            object.asMap().forEach((name, part) -> {
                if (name.equals(key)) parents.add(of(object));
                else findParents(part, key, parents);
            });
    }

    /** The values of this key at any depth. */
    public List<JsonNode> findValues(String key) {
        return findParents(key).stream().map(parent -> parent.path(key)).toList();
    }

    public List<String> findValuesAsText(String key) {
        return findValues(key).stream().map(JsonNode::asText).toList();
    }

    /** The keys and values that an object has now; none for other values. */
    public List<Map.Entry<String, JsonNode>> properties() {
        if (!(element instanceof JsonObject object)) return List.of();
        return object.keySet().stream().map(key -> Map.entry(key, path(key))).toList();
    }

    private Collection<JsonElement> parts() {
        if (element instanceof JsonArray array) return array.asList();
        return element instanceof JsonObject object ? object.asMap().values() : List.of();
    }

    /** The values in an array or an object; none for other values. */
    public Stream<JsonNode> stream() {
        return parts().stream().map(JsonNode::of);
    }

    @Override
    public Iterator<JsonNode> iterator() {
        return stream().iterator();
    }

    public int size() {
        return parts().size();
    }

    public boolean isEmpty() {
        return size() == 0;
    }

    public boolean isMissingNode() {
        return isSame(MISSING);
    }

    public boolean isNull() {
        return element.isJsonNull();
    }

    private boolean isGiven() {
        return !isMissingNode() && !isNull();
    }

    public boolean isObject() {
        return element.isJsonObject();
    }

    public boolean isArray() {
        return element.isJsonArray();
    }

    public boolean isNumber() {
        return element instanceof JsonPrimitive value && value.isNumber();
    }

    public boolean isTextual() {
        return !isMissingNode() && element instanceof JsonPrimitive value && value.isString();
    }

    /** A text, number, truth value or null as it is written; empty for other values. */
    public String asText() {
        return isNull() ? "null" : element.isJsonPrimitive() ? element.getAsString() : "";
    }

    public String asText(String usual) {
        return isGiven() ? asText() : usual;
    }

    public double asDouble() {
        return asDouble(0);
    }

    /** A number, also if it is written as a text or a truth value. */
    public double asDouble(double usual) {
        if (!isGiven() || !(element instanceof JsonPrimitive value)) return usual;
        if (value.isBoolean()) return value.getAsBoolean() ? 1 : 0;
        try {
            return value.getAsDouble();
        } catch (NumberFormatException notANumber) {
            return usual;
        }
    }

    public int asInt() {
        return asInt(0);
    }

    public int asInt(int usual) {
        return (int) asDouble(usual);
    }

    public boolean asBoolean() {
        return asBoolean(false);
    }

    /** A truth value, also if it is written as a text. */
    public boolean asBoolean(boolean usual) {
        return asText().equals("true") || (usual && !asText().equals("false"));
    }

    public JsonNode deepCopy() {
        return of(element.deepCopy());
    }

    /** Whether both are views of one value, and not only of equal ones. */
    @SuppressWarnings("ReferenceEquality")
    public boolean isSame(JsonNode other) {
        return element == other.element;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof JsonNode node
                && isMissingNode() == node.isMissingNode()
                && element.equals(node.element);
    }

    @Override
    public int hashCode() {
        return element.hashCode();
    }

    /** Strict JSON, in which numbers that are not finite are texts. The missing node gives an empty text. */
    @Override
    public String toString() {
        StringWriter text = new StringWriter();
        try {
            if (!isMissingNode()) write(new JsonWriter(text));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    private void write(JsonWriter out) throws IOException {
        if (isObject()) {
            out.beginObject();
            for (Map.Entry<String, JsonNode> part : properties())
                part.getValue().write(out.name(part.getKey()));
            out.endObject();
        } else if (isArray()) {
            out.beginArray();
            for (JsonNode part : this) part.write(out);
            out.endArray();
        } else if (isTextual() || (isNumber() && !Double.isFinite(asDouble()))) out.value(asText());
        else out.jsonValue(asText("null"));
    }
}
