package grapevine.graph.internal;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/** Reads the nodes and edges of GML, as the Topology Zoo, networkx, igraph, Gephi and yEd write it. */
final class GmlReader {
    /** A line that opens the graph. */
    static final Pattern START =
            Pattern.compile("(?m)^(?:Creator[ \\t]++\"[^\"\\n]*+\")?[ \\t]*+graph\\s*+\\[(?=\\s|\\p{Alpha}++\\s|])");

    private static final Pattern KEY = Pattern.compile("[\\p{L}_][\\p{L}\\p{N}_.:-]*+");
    private static final List<String> NAMES = List.of("label", "name");
    private static final Set<String> KEPT = Set.of("id", "label", "name", "isGroup", "source", "target", "directed");
    private static final Set<String> WEIGHTS = Set.of("weight", "value");

    /** A node or an edge, with those of its values that matter. */
    private record Item(int line, Map<String, String> values) {}

    private final GmlTokens tokens;
    private final NamedGraph graph;
    private final List<Item> nodes = new ArrayList<>();
    private final List<Item> edges = new ArrayList<>();
    private Boolean directed; // null: the file does not say

    private GmlReader(String text, NamedGraph graph) {
        tokens = new GmlTokens(text, graph);
        this.graph = graph;
    }

    /** Adds the file's graph; {@code directed} counts only if the file does not say. */
    static void read(String text, boolean directed, NamedGraph graph) {
        GmlReader reader = new GmlReader(text, graph);
        reader.readFile();
        if (directed && Boolean.FALSE.equals(reader.directed))
            throw graph.error("a directed graph for readDirected(file)", "an undirected one; use read(file)");
        reader.addAll(Objects.requireNonNullElse(reader.directed, directed));
    }

    private void readFile() {
        int graphs = 0;
        while (tokens.hasNext()) {
            boolean wanted = key(tokens.next()).equals("graph");
            String value = tokens.value();
            if (!value.equals("[")) continue;
            if (!wanted) tokens.skipList();
            else if (++graphs > 1) throw graph.error(tokens.line(), "one graph", "a second one");
            else readGraph();
        }
    }

    private String key(String token) {
        if (!KEY.matcher(token).matches()) throw graph.error(tokens.line(), "a key of GML, such as node or id", token);
        return token;
    }

    private void readGraph() {
        for (String token = tokens.next(); !token.equals("]"); token = tokens.next()) {
            String key = key(token), value = tokens.value();
            if (!value.equals("[")) {
                if (key.equals("directed")) directed = flag(tokens.line(), GmlTokens.text(value));
            } else if (key.equals("node")) nodes.add(item(false));
            else if (key.equals("edge")) edges.add(item(true));
            else tokens.skipList();
            if (nodes.size() > NamedGraph.MOST_CLIENTS)
                throw graph.error("at most " + NamedGraph.MOST_CLIENTS + " clients", "more");
        }
    }

    private Item item(boolean edge) {
        int line = tokens.line();
        Map<String, String> values = new HashMap<>();
        for (String token = tokens.next(); !token.equals("]"); token = tokens.next()) {
            String key = key(token), value = tokens.value();
            if (value.equals("[")) tokens.skipList();
            else if (KEPT.contains(key)) {
                boolean first = values.putIfAbsent(key, GmlTokens.text(value)) == null;
                if (!first && (edge ? key.equals("source") || key.equals("target") : key.equals("id")))
                    throw graph.error(tokens.line(), "one " + key, "a second one");
            } else if (edge && WEIGHTS.contains(key)) graph.noteEdgeData();
        }
        return new Item(line, Map.copyOf(values));
    }

    private boolean flag(int line, String value) {
        if (!value.equals("0") && !value.equals("1")) throw graph.error(line, "0 or 1", value);
        return value.equals("1");
    }

    private void addAll(boolean oneWay) {
        String naming = naming();
        Map<String, String> names = new LinkedHashMap<>();
        for (Item node : nodes) {
            String id = id(node, "id"),
                    name = naming.equals("id") ? id : node.values().get(naming);
            if ("1".equals(node.values().get("isGroup")))
                throw graph.error(node.line(), "a graph without groups", "the group " + name);
            if (names.put(id, name) != null) throw graph.error(node.line(), "different ids", id + " twice");
            graph.addClient(name);
        }
        for (Item edge : edges) {
            String source = id(edge, "source"),
                    target = id(edge, "target"),
                    own = edge.values().get("directed");
            for (String end : List.of(source, target))
                if (!names.containsKey(end)) throw graph.error(edge.line(), "the id of a node", end);
            graph.addLink(names.get(source), names.get(target), own == null ? oneWay : flag(edge.line(), own));
        }
    }

    /** The key whose values name the clients: the first that all nodes have, each with another value. */
    private String naming() {
        for (String key : NAMES) {
            long distinct = nodes.stream()
                    .map(node -> node.values().getOrDefault(key, ""))
                    .filter(name -> !name.isEmpty())
                    .distinct()
                    .count();
            if (distinct == nodes.size()) return key;
        }
        if (nodes.stream().anyMatch(node -> NAMES.stream().anyMatch(node.values()::containsKey)))
            graph.note("labels repeat or are missing, so the ids name the clients");
        return "id";
    }

    private String id(Item item, String key) {
        String value = item.values().get(key);
        if (value == null) throw graph.error(item.line(), "the key " + key, "none");
        return NamedGraph.name(value);
    }
}
