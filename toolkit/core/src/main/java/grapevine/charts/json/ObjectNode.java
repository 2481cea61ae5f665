package grapevine.charts.json;

import com.google.gson.JsonObject;
import java.util.Collection;
import java.util.List;

/** A view of an object in a figure. Its keys keep the order in which they were first set. */
public final class ObjectNode extends JsonNode {
    private final JsonObject object;

    /** An empty object. */
    public ObjectNode() {
        this(new JsonObject());
    }

    ObjectNode(JsonObject object) {
        super(object);
        this.object = object;
    }

    public ObjectNode put(String key, String value) {
        object.addProperty(key, value);
        return this;
    }

    public ObjectNode put(String key, Number value) {
        object.addProperty(key, value);
        return this;
    }

    public ObjectNode put(String key, boolean value) {
        object.addProperty(key, value);
        return this;
    }

    /** Sets a value without copying it. */
    public ObjectNode set(String key, JsonNode value) {
        object.add(key, value.element);
        return this;
    }

    public ObjectNode setAll(ObjectNode other) {
        object.asMap().putAll(other.object.asMap());
        return this;
    }

    /** Sets a value, and returns what {@link #get} gave before. */
    public JsonNode replace(String key, JsonNode value) {
        JsonNode before = get(key);
        set(key, value);
        return before;
    }

    /** Sets an empty object, and returns it. */
    public ObjectNode putObject(String key) {
        ObjectNode inner = new ObjectNode();
        set(key, inner);
        return inner;
    }

    /** Sets an empty array, and returns it. */
    public ArrayNode putArray(String key) {
        ArrayNode array = new ArrayNode();
        set(key, array);
        return array;
    }

    /** Removes a key, and returns its value. */
    public JsonNode remove(String key) {
        return of(object.remove(key));
    }

    public ObjectNode remove(Collection<String> keys) {
        keys.forEach(object::remove);
        return this;
    }

    /** Removes all keys but these. */
    public ObjectNode retain(String... keys) {
        object.keySet().retainAll(List.of(keys));
        return this;
    }

    @Override
    public ObjectNode deepCopy() {
        return new ObjectNode(object.deepCopy());
    }
}
