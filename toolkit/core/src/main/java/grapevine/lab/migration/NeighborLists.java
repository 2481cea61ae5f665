package grapevine.lab.migration;

import static grapevine.checkpoint.parts.StoredNeighbors.NAME;
import static grapevine.checkpoint.parts.StoredNeighbors.SERVED;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import grapevine.checkpoint.parts.ServedName;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Gives the neighbours of stored graphs today's form. Releases up to 0.7.0 wrote lists in format 4, and in format 5 the
 * number of clients for every complete graph.
 */
final class NeighborLists {
    private static final int MOST_COMPLETE = 10_000; // clients of a complete graph without a server

    private NeighborLists() {}

    static void upgrade(JsonElement json) {
        if (json instanceof JsonArray list) list.forEach(NeighborLists::upgrade);
        if (!(json instanceof JsonObject parts)) return;
        if (!new JsonPrimitive("Topology").equals(parts.get("record")) || parts.has("typed")) {
            parts.asMap().values().forEach(NeighborLists::upgrade);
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
