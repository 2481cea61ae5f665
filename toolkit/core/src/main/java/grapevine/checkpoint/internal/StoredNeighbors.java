package grapevine.checkpoint.internal;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The neighbours of {@code federated(n, m)} in JSON. They are n (n - 1) numbers, for which the number n stands. Those of
 * {@code served(n, participants)} follow from its name, and the word {@link #SERVED} stands for them. Any other graph has
 * its lists.
 */
public final class StoredNeighbors {
    public static final String NAME = "neighbors";
    public static final String SERVED = "served";
    private static final int MOST_COMPLETE = 10_000; // clients of a complete graph without a server

    private StoredNeighbors() {}

    /** The neighbours of a graph in the plain lists of Java, as a job holds those that need lists. */
    public static List<List<Integer>> plainLists(List<List<Integer>> neighbors) {
        return neighbors.stream().map(heard -> heard.stream().toList()).toList();
    }

    /**
     * Brings the graphs in some settings into this form. Releases up to 0.7.0 wrote lists in format 4, and in format 5 the
     * number for every complete graph.
     */
    public static void upgrade(JsonElement json) {
        if (json instanceof JsonArray list) list.forEach(StoredNeighbors::upgrade);
        if (!(json instanceof JsonObject parts)) return;
        if (!new JsonPrimitive("Topology").equals(parts.get("record")) || parts.has("typed")) {
            parts.asMap().values().forEach(StoredNeighbors::upgrade);
            return;
        }
        if (!(parts.get("participants") instanceof JsonPrimitive participants && participants.isNumber())) return;
        boolean served = participants.getAsInt() > 0;
        if (served && parts.get(NAME) instanceof JsonArray lists && complete(lists))
            parts.addProperty(NAME, lists.size());
        else if (parts.get(NAME) instanceof JsonArray lists
                && parts.get("name") instanceof JsonPrimitive name
                && ServedName.of(name.getAsString())
                        .filter(named -> has(lists, named))
                        .isPresent()) parts.addProperty(NAME, SERVED);
        else if (!served && parts.get(NAME) instanceof JsonPrimitive n && n.isNumber() && n.getAsInt() <= MOST_COMPLETE)
            parts.add(NAME, lists(n.getAsInt()));
    }

    private static boolean has(JsonArray lists, ServedName named) {
        return lists.size() == named.clients()
                && IntStream.range(0, lists.size())
                        .allMatch(i -> lists.get(i).toString().equals(named.listOf(i)));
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
