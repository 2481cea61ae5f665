package grapevine.checkpoint.internal;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * The neighbours of {@code federated(n, m)} in JSON. They are n (n - 1) numbers, for which the number n can stand. Keys of
 * stored runs are hashes of the lists, so settings in memory keep these as far as earlier releases had such graphs.
 */
public final class StoredNeighbors {
    /** The most clients whose neighbours are listed in memory. */
    public static final int MOST_LISTED = 10_000;

    public static final String NAME = "neighbors";

    private StoredNeighbors() {}

    /** A copy of some settings with the number in place of the lists. */
    public static JsonElement packed(JsonElement settings) {
        return changed(
                settings,
                neighbors -> neighbors instanceof JsonArray lists && complete(lists)
                        ? new JsonPrimitive(lists.size())
                        : neighbors);
    }

    /** The reverse. */
    public static JsonElement unpacked(JsonElement settings) {
        return changed(
                settings,
                neighbors -> neighbors instanceof JsonPrimitive n && n.isNumber() && n.getAsInt() <= MOST_LISTED
                        ? lists(n.getAsInt())
                        : neighbors);
    }

    private static JsonElement changed(JsonElement json, UnaryOperator<JsonElement> change) {
        if (json instanceof JsonArray list) {
            JsonArray copy = new JsonArray();
            list.forEach(part -> copy.add(changed(part, change)));
            return copy;
        }
        if (!(json instanceof JsonObject parts)) return json;
        boolean graph = new JsonPrimitive("Topology").equals(parts.get("record")) && !parts.has("typed");
        JsonObject copy = new JsonObject();
        parts.asMap()
                .forEach((name, part) ->
                        copy.add(name, graph && name.equals(NAME) ? change.apply(part) : changed(part, change)));
        return copy;
    }

    /** A graph's lists are sorted, and have neither a client twice nor the client itself. */
    private static boolean complete(JsonArray lists) {
        return lists.asList().stream()
                .allMatch(list -> list instanceof JsonArray others && others.size() == lists.size() - 1);
    }

    private static JsonArray lists(int n) {
        List<JsonPrimitive> clients =
                IntStream.range(0, n).mapToObj(JsonPrimitive::new).toList();
        JsonArray lists = new JsonArray();
        for (int i = 0; i < n; i++) {
            JsonArray others = new JsonArray(n);
            others.asList().addAll(clients);
            others.remove(i);
            lists.add(others);
        }
        return lists;
    }
}
