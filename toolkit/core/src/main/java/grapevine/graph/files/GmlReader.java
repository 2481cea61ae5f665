package grapevine.graph.files;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.unbescape.html.HtmlEscape;

/** Reads the nodes and edges of GML, as the Topology Zoo, networkx, igraph, Gephi and yEd write it. */
final class GmlReader {
    /** A line that opens the graph. */
    static final Pattern START =
            Pattern.compile("(?m)^(?:Creator[ \\t]++\"[^\"\\n]*+\")?[ \\t]*+graph\\s*+\\[(?=\\s|\\p{Alpha}++\\s|])");

    /** A comment, a string with its quotes, a bracket, or another word. */
    private static final Pattern TOKEN = Pattern.compile("#.*+|\"[^\"]*+\"?|[\\[\\]]|[^\\s\\h\\[\\]\"]++");

    private static final Pattern KEY = Pattern.compile("[\\p{L}_][\\p{L}\\p{N}_.:-]*+");
    private static final List<Function<Node, String>> NAMES = List.of(Node::label, Node::name);
    private static final Set<String> KEPT = Set.of("id", "label", "name", "isGroup", "source", "target", "directed");
    private static final Set<String> WEIGHTS = Set.of("weight", "value");

    /** There may be a million of each, so they hold only the values that matter; null where the file has none. */
    private record Node(int at, String id, String label, String name, boolean group) {}

    private record Edge(int at, String source, String target, String directed) {}

    private final String text;
    private final Matcher tokens;
    private final NamedGraph graph;
    private final List<Node> nodes = new ArrayList<>();
    private final List<Edge> edges = new ArrayList<>();
    private Map<String, String> texts = new HashMap<>(); // one copy of each, while the file is read
    private Boolean directed; // null: the file does not say

    private GmlReader(String text, NamedGraph graph) {
        this.text = text;
        tokens = TOKEN.matcher(text);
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
        while (advance()) {
            boolean wanted = key(tokens.group()).equals("graph");
            String value = value();
            if (!value.equals("[")) continue;
            if (!wanted) skipList();
            else if (++graphs > 1) throw error(tokens.start(), "one graph", "a second one");
            else readGraph();
        }
    }

    private String key(String token) {
        if (!KEY.matcher(token).matches()) throw error(tokens.start(), "a key of GML, such as node or id", token);
        return token;
    }

    /** Moves to the next token that is no comment; false at the end. */
    private boolean advance() {
        while (tokens.find()) if (text.charAt(tokens.start()) != '#') return true;
        return false;
    }

    private String next() {
        if (!advance()) throw error(text.length(), "a value or a closing ] of GML", "the end of the file");
        String token = tokens.group();
        if (token.startsWith("\"") && token.lastIndexOf('"') == 0)
            throw error(tokens.start(), "a closing quote", "none");
        return token;
    }

    /** The token after a key: a number, a string, or the bracket that opens a list. */
    private String value() {
        String value = next();
        if (value.equals("]")) throw error(tokens.start(), "a value after each key of GML", "]");
        return value;
    }

    private void skipList() {
        for (int depth = 1; depth > 0; ) {
            String token = next();
            depth += token.equals("[") ? 1 : token.equals("]") ? -1 : 0;
        }
    }

    /** A value without its quotes, and with characters in place of HTML entities. */
    private static String unquoted(String value) {
        if (!value.startsWith("\"")) return value;
        return Normalizer.normalize(
                        HtmlEscape.unescapeHtml(value.substring(1, value.length() - 1)), Normalizer.Form.NFC)
                .strip();
    }

    /** The error about the line of this position in the text. */
    private IllegalArgumentException error(int at, String needs, String got) {
        return graph.error((text.substring(0, at) + ".").lines().count(), needs, got);
    }

    private void readGraph() {
        for (String token = next(); !token.equals("]"); token = next()) {
            String key = key(token), value = value();
            if (!value.equals("[")) {
                if (key.equals("directed")) directed = flag(tokens.start(), unquoted(value));
            } else if (key.equals("node")) nodes.add(node(tokens.start(), values(false)));
            else if (key.equals("edge")) edges.add(edge(tokens.start(), values(true)));
            else skipList();
            if (nodes.size() > NamedGraph.MOST_CLIENTS)
                throw graph.error("at most " + NamedGraph.MOST_CLIENTS + " clients", "more");
        }
    }

    private Node node(int at, Map<String, String> values) {
        return new Node(
                at,
                id(values.get("id")),
                shared(values.get("label")),
                shared(values.get("name")),
                "1".equals(values.get("isGroup")));
    }

    private Edge edge(int at, Map<String, String> values) {
        return new Edge(at, id(values.get("source")), id(values.get("target")), shared(values.get("directed")));
    }

    private String id(String value) {
        return value == null ? null : shared(NamedGraph.name(value));
    }

    private String shared(String text) {
        return text == null ? null : texts.computeIfAbsent(text, first -> first);
    }

    private Map<String, String> values(boolean edge) {
        Map<String, String> values = new HashMap<>();
        for (String token = next(); !token.equals("]"); token = next()) {
            String key = key(token), value = value();
            if (value.equals("[")) skipList();
            else if (KEPT.contains(key)) {
                boolean first = values.putIfAbsent(key, unquoted(value)) == null;
                if (!first && (edge ? key.equals("source") || key.equals("target") : key.equals("id")))
                    throw error(tokens.start(), "one " + key, "a second one");
            } else if (edge && WEIGHTS.contains(key)) graph.noteEdgeData();
        }
        return values;
    }

    private boolean flag(int at, String value) {
        if (!value.equals("0") && !value.equals("1")) throw error(at, "0 or 1", value);
        return value.equals("1");
    }

    private void addAll(boolean oneWay) {
        Function<Node, String> naming = naming();
        Map<String, String> names = new HashMap<>();
        for (Node node : nodes) {
            String id = given(node.id(), node.at(), "id"), name = naming.apply(node);
            if (node.group()) throw error(node.at(), "a graph without groups", "the group " + name);
            if (names.put(id, name) != null) throw error(node.at(), "different ids", id + " twice");
            graph.addClient(name);
        }
        nodes.clear();
        for (Edge edge : edges) {
            String source = given(edge.source(), edge.at(), "source"),
                    target = given(edge.target(), edge.at(), "target"),
                    own = edge.directed();
            for (String end : List.of(source, target))
                if (!names.containsKey(end)) throw error(edge.at(), "the id of a node", end);
            graph.addLink(names.get(source), names.get(target), own == null ? oneWay : flag(edge.at(), own));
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

    private String given(String value, int at, String key) {
        if (value == null) throw error(at, "the key " + key, "none");
        return value;
    }
}
