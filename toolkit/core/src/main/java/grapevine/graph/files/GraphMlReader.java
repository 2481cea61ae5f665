package grapevine.graph.files;

import grapevine.base.files.XmlLimits;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.parsers.SAXParser;
import javax.xml.parsers.SAXParserFactory;
import org.xml.sax.Attributes;
import org.xml.sax.InputSource;
import org.xml.sax.Locator;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;
import org.xml.sax.helpers.DefaultHandler;

/** Reads the nodes and edges of GraphML, each edge with its own direction. Nothing outside the file is opened. */
final class GraphMlReader extends DefaultHandler {
    private record Edge(int line, String source, String target, boolean directed) {}

    private final NamedGraph graph;
    private final List<Edge> edges = new ArrayList<>();
    private Locator locator;
    private String namespace;
    private boolean directed;
    private boolean inEdge;
    private int graphs;

    private GraphMlReader(boolean directed, NamedGraph graph) {
        this.directed = directed;
        this.graph = graph;
    }

    /** Adds the file's graph; {@code directed} counts only if the file does not say. */
    static void read(String text, boolean directed, NamedGraph graph) {
        GraphMlReader reader = new GraphMlReader(directed, graph);
        try {
            SAXParserFactory factory = SAXParserFactory.newDefaultNSInstance();
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            SAXParser parser = factory.newSAXParser();
            for (String limit : XmlLimits.OF_ENTITIES) parser.setProperty(limit, 0);
            parser.parse(new InputSource(new StringReader(text)), reader);
        } catch (SAXParseException e) {
            throw graph.error(e.getLineNumber(), "well-formed XML without a DOCTYPE", e.getMessage());
        } catch (SAXException | ParserConfigurationException | IOException e) {
            throw new IllegalStateException("Bug: Java's XML parser fails on a string", e);
        }
        for (Edge edge : reader.edges) { // an edge may stand before its nodes
            for (String end : List.of(edge.source(), edge.target()))
                if (graph.addClient(end)) throw graph.error(edge.line(), "the id of a <node>", end);
            graph.addLink(edge.source(), edge.target(), edge.directed());
        }
    }

    @Override
    public void setDocumentLocator(Locator locator) {
        this.locator = locator;
    }

    @Override
    public void startElement(String uri, String name, String qualified, Attributes attributes) {
        if (namespace == null) {
            if (!name.equals("graphml")) throw error("<graphml>", "<" + name + ">");
            namespace = uri;
        }
        if (!uri.equals(namespace)) return; // what editors add for drawing
        switch (name) {
            case "graph" -> startGraph(attributes.getValue("edgedefault"));
            case "node" -> {
                String id = required(attributes, "id");
                if (!graph.addClient(id)) throw error("different ids", id + " twice");
            }
            case "edge" -> {
                inEdge = true;
                edges.add(new Edge(
                        locator.getLineNumber(),
                        required(attributes, "source"),
                        required(attributes, "target"),
                        direction(attributes.getValue("directed"))));
            }
            case "hyperedge" -> throw error("links between two clients", "a <hyperedge>");
            default -> {
                if (inEdge) graph.noteEdgeData();
            }
        }
    }

    @Override
    public void endElement(String uri, String name, String qualified) {
        if (name.equals("edge")) inEdge = false;
    }

    private void startGraph(String edgeDefault) {
        if (++graphs > 1) throw error("one graph without groups", "a second <graph>");
        if (directed && !direction(edgeDefault))
            throw error("a directed graph for readDirected(file)", "an undirected one; use read(file)");
        directed = direction(edgeDefault);
    }

    private boolean direction(String value) {
        if (value == null) return directed;
        return switch (value) {
            case "directed", "true", "1" -> true;
            case "undirected", "false", "0" -> false;
            default -> throw error("directed, undirected, true or false", value);
        };
    }

    private String required(Attributes attributes, String name) {
        String value = attributes.getValue(name);
        if (value == null) throw error("the attribute " + name, "none");
        return value;
    }

    private IllegalArgumentException error(String needs, String got) {
        return graph.error(locator.getLineNumber(), needs, got);
    }
}
