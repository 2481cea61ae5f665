package grapevine.graph.files;

import grapevine.base.files.FileLabels;
import grapevine.base.tables.CellFile;
import grapevine.base.tables.CellRow;
import grapevine.base.tables.CellTable;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.apache.commons.io.function.IOFunction;

/** Opens a graph file and tells its format by its contents. */
public final class GraphFile {
    static final String FORMATS = "an edge list, a matrix, GML or GraphML";

    private static final int MEGABYTES = 64, HEAD = 4096;
    private static final Pattern GRAPHML = Pattern.compile("(?s)\\s*+(<[?!].*)?<(\\w+:)?graphml");

    /** A quoted cell, a tuple of Python as a name, or else a comment or networkx's dictionary of attributes. */
    private static final Pattern NO_CELL =
            Pattern.compile("(?m)(\"[^\"]*+\")|(?<![^\\s,;|])(\\((?:-?\\d++,|')[^()\"\\n]*+\\))(?![^\\s,;|])"
                    + "|^(?:%|#(?![A-Z/0]++[!?])).*+|[ \\t]#(?!\\d).*+|[,;| \\t]{0,4}\\{['}].*+");

    private GraphFile() {}

    /** Reads a graph, whose links are one-way if {@code directed} and the file does not say, and makes something of it. */
    public static <T> T read(Path file, boolean directed, Function<NamedGraph, T> use) {
        if (file == null || !Files.isRegularFile(file))
            throw new IllegalArgumentException("a graph needs " + FORMATS + ", got no file " + file);
        return read(
                file,
                FORMATS,
                "its graph",
                opened ->
                        use.apply(read(opened, new NamedGraph(file.getFileName().toString(), FORMATS), directed)));
    }

    /**
     * Makes something of a file about a network.
     *
     * @param contents what errors say that it needs
     * @param held what they say that the memory is for
     */
    public static <T> T read(Path file, String contents, String held, IOFunction<CellFile, T> use) {
        if (file == null || !Files.isRegularFile(file))
            throw new IllegalArgumentException("read(file) needs " + contents + ", got no file " + file);
        try {
            return use.apply(new CellFile(file, contents, MEGABYTES));
        } catch (IOException e) {
            throw new UncheckedIOException("read(file) needs the readable file " + file + ", got " + e, e);
        } catch (OutOfMemoryError e) { // all that was read is garbage by now
            throw new IllegalArgumentException(
                    file.getFileName() + " needs more memory for " + held + ", got "
                            + (Runtime.getRuntime().maxMemory() >> 20) + " MB in all; give Java more memory with -Xmx",
                    e);
        }
    }

    private static NamedGraph read(CellFile file, NamedGraph graph, boolean directed) throws IOException {
        String text = Normalizer.normalize(file.text(), Normalizer.Form.NFC);
        if (GRAPHML.matcher(text).region(0, Math.min(HEAD, text.length())).lookingAt())
            GraphMlReader.read(text.stripLeading(), directed, graph);
        else if (MatrixMarketReader.START.matcher(text).lookingAt())
            MatrixMarketReader.read(
                            text,
                            file.ofNetwork(bare -> withoutRemarks(bare, graph)).filled(),
                            graph)
                    .addTo(graph, directed);
        else if (text.indexOf('[') >= 0 && GmlReader.START.matcher(text).find()) GmlReader.read(text, directed, graph);
        else readTable(file.ofNetwork(bare -> withoutRemarks(bare, graph)), directed, graph);
        if (!graph.hasLinks()) throw graph.error("at least 1 link", "none");
        return graph;
    }

    /** The text as a table, with the same lines. */
    private static String withoutRemarks(String text, NamedGraph graph) {
        if ("#%{(".chars().allMatch(mark -> text.indexOf(mark) < 0)) return text;
        return NO_CELL.matcher(text).replaceAll(found -> {
            if (found.group(1) != null) return "$1";
            if (found.group(2) != null) return "\"$2\"";
            if (found.group().contains("{'")) graph.noteEdgeData();
            return "";
        });
    }

    private static void readTable(CellTable table, boolean directed, NamedGraph graph) {
        List<CellRow> lines = table.filled();
        if (lines.isEmpty()) return;
        if (lines.get(0).width() > Matrix.MOST_CLIENTS + 1) throw Matrix.tooLarge(graph);
        table.notes().forEach(graph::note);
        Matrix matrix = MatrixReader.read(lines, graph);
        if (matrix != null) matrix.addTo(graph, directed);
        else if (CountsLine.read(lines, graph)) EdgeListReader.links(lines.subList(1, lines.size()), directed, graph);
        else EdgeListReader.read(lines, directed, graph);
        for (CellRow title : table.titles())
            if (graph.clients().contains(title.cell(0))) throw EdgeListReader.adjacencyList(graph);
        StrayClients.refuse(table, graph.clients());
    }

    /**
     * The label of a value from a file: its path as a string literal, between two texts. Charts show it, so folders
     * outside the current one, which may name the user, appear only in printed code.
     */
    public static String label(String before, Path file, String after) {
        boolean below = file.getRoot() == null && !file.normalize().startsWith("..");
        return FileLabels.of(
                before + literal(below ? file : file.getFileName()) + after, before + literal(file) + after);
    }

    /** Whether a graph has the name that {@code Topology.read} gives it. Stored graphs have nothing else that tells. */
    public static boolean wasRead(String graphName) {
        return graphName.startsWith("read(") || graphName.startsWith("readDirected(");
    }

    private static String literal(Path file) {
        return FileLabels.literal(file.toString().replace(File.separatorChar, '/'));
    }
}
