package grapevine.graph.internal;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Reads the nodes and edges of GML, as the Topology Zoo, networkx, igraph, Gephi and yEd write it. */
final class GmlReader {
    /** A line that opens the graph. */
    static final Pattern START =
            Pattern.compile("(?m)^(?:Creator[ \\t]++\"[^\"\\n]*+\")?[ \\t]*+graph\\s*+\\[(?=\\s|\\p{Alpha}++\\s|])");

    private static final Pattern KEY = Pattern.compile("[\\p{L}_][\\p{L}\\p{N}_.:-]*+");
    private static final List<Function<Node, String>> NAMES = List.of(Node::label, Node::name);
    private static final Set<String> KEPT = Set.of("id", "label", "name", "isGroup", "source", "target", "directed");
    private static final Set<String> WEIGHTS = Set.of("weight", "value");

    /** There may be a million of each, so they hold only the values that matter; null where the file has none. */
    private record Node(int line, String id, String label, String name, boolean group) {}

    private record Edge(int line, String source, String target, String directed) {}

    private final GmlTokens tokens;
    private final NamedGraph graph;
    private final List<Node> nodes = new ArrayList<>();
    private final List<Edge> edges = new ArrayList<>();
    private Map<String, String> texts = new HashMap<>(); // one copy of each, while the file is read
    private Boolean directed; // null: the file does not say

    private GmlReader(String text, NamedGraph graph) {
        tokens = new GmlTokens(text, graph);
        this.graph = graph;
    }

    /** Adds the file's graph; {@code directed} counts only if the file does not say. */
    static void read(String text, boolean directed, NamedGraph graph) {
        GmlReader reader = new GmlReader(text, graph);
        reader.readFile();
        reader.texts = Map.of();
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
            } else if (key.equals("node")) nodes.add(node(tokens.line(), values(false)));
            else if (key.equals("edge")) edges.add(edge(tokens.line(), values(true)));
            else tokens.skipList();
            if (nodes.size() > NamedGraph.MOST_CLIENTS)
                throw graph.error("at most " + NamedGraph.MOST_CLIENTS + " clients", "more");
        }
    }

    private Node node(int line, Map<String, String> values) {
        return new Node(
                line,
                id(values.get("id")),
                shared(values.get("label")),
                shared(values.get("name")),
                "1".equals(values.get("isGroup")));
    }

    private Edge edge(int line, Map<String, String> values) {
        return new Edge(line, id(values.get("source")), id(values.get("target")), shared(values.get("directed")));
    }

    private String id(String value) {
        return value == null ? null : shared(NamedGraph.name(value));
    }

    private String shared(String text) {
        return text == null ? null : texts.computeIfAbsent(text, first -> first);
    }

    private Map<String, String> values(boolean edge) {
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
        return values;
    }

    private boolean flag(int line, String value) {
        if (!value.equals("0") && !value.equals("1")) throw graph.error(line, "0 or 1", value);
        return value.equals("1");
    }

    private void addAll(boolean oneWay) {
        Function<Node, String> naming = naming();
        Map<String, String> names = new HashMap<>();
        for (Node node : nodes) {
            String id = given(node.id(), node.line(), "id"), name = naming.apply(node);
            if (node.group()) throw graph.error(node.line(), "a graph without groups", "the group " + name);
            if (names.put(id, name) != null) throw graph.error(node.line(), "different ids", id + " twice");
            graph.addClient(name);
        }
        nodes.clear();
        for (Edge edge : edges) {
            String source = given(edge.source(), edge.line(), "source"),
                    target = given(edge.target(), edge.line(), "target"),
                    own = edge.directed();
            for (String end : List.of(source, target))
                if (!names.containsKey(end)) throw graph.error(edge.line(), "the id of a node", end);
            graph.addLink(names.get(source), names.get(target), own == null ? oneWay : flag(edge.line(), own));
        }
    }

    /** The key whose values name the clients: the first that all nodes have, each with another value. */
    private Function<Node, String> naming() {
        for (Function<Node, String> key : NAMES) {
            long distinct = nodes.stream()
                    .map(key)
                    .filter(name -> name != null && !name.isEmpty())
                    .distinct()
                    .count();
            if (distinct == nodes.size()) return key;
        }
        if (nodes.stream().anyMatch(node -> NAMES.stream().anyMatch(key -> key.apply(node) != null)))
            graph.note("labels repeat or are missing, so the ids name the clients");
        return Node::id;
    }

    private String given(String value, int line, String key) {
        if (value == null) throw graph.error(line, "the key " + key, "none");
        return value;
    }
}
