package grapevine.charts.json;

import com.google.gson.JsonArray;
import java.util.Collection;

/** A view of an array in a figure. */
public final class ArrayNode extends JsonNode {
    private final JsonArray array;

    /** An empty array. */
    public ArrayNode() {
        this(new JsonArray());
    }

    ArrayNode(JsonArray array) {
        super(array);
        this.array = array;
    }

    /** Appends a value without copying it. */
    public ArrayNode add(JsonNode value) {
        array.add(value.element);
        return this;
    }

    public ArrayNode add(String value) {
        array.add(value);
        return this;
    }

    public ArrayNode add(Number value) {
        array.add(value);
        return this;
    }

    public ArrayNode addNull() {
        return add(NULL);
    }

    public ArrayNode addAll(Collection<? extends JsonNode> values) {
        values.forEach(this::add);
        return this;
    }

    /** Appends an empty object, and returns it. */
    public ObjectNode addObject() {
        ObjectNode object = new ObjectNode();
        add(object);
        return object;
    }

    /** Appends an empty array, and returns it. */
    public ArrayNode addArray() {
        ArrayNode inner = new ArrayNode();
        add(inner);
        return inner;
    }

    public void insert(int index, JsonNode value) {
        array.asList().add(index, value.element);
    }

    public void set(int index, JsonNode value) {
        array.set(index, value.element);
    }

    public void set(int index, String value) {
        set(index, of(value));
    }

    public void set(int index, Number value) {
        set(index, of(value));
    }

    /** Removes the value at an index, and returns it; JSON's null if there is none. */
    public JsonNode remove(int index) {
        return index < size() ? of(array.remove(index)) : NULL;
    }
}
