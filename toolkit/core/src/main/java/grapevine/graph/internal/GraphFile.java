package grapevine.graph.internal;

import grapevine.base.internal.files.FileLabels;
import java.io.BufferedInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/** Opens a graph file and tells its format by its contents. */
public final class GraphFile {
    static final String FORMATS = "an edge list, a matrix, GML or GraphML";

    private static final int MOST_BYTES = 64_000_000;
    private static final Pattern XML = Pattern.compile("\\s*+<(\\?xml|!|(\\w+:)?graphml)");

    private GraphFile() {}

    /** Reads a graph, whose links are one-way if {@code directed} and the file does not say, and makes something of it. */
    public static <T> T read(Path file, boolean directed, Function<NamedGraph, T> use) {
        return withinMemory(file, "its graph", () -> use.apply(read(file, directed)));
    }

    /** Reads a file, or says that what it holds needs more memory. */
    public static <T> T withinMemory(Path file, String contents, Supplier<T> read) {
        try {
            return read.get();
        } catch (OutOfMemoryError e) { // all that was read is garbage by now
            throw new IllegalArgumentException(
                    file.getFileName() + " needs more memory for " + contents + ", got "
                            + (Runtime.getRuntime().maxMemory() >> 20) + " MB in all; give Java more memory with -Xmx",
                    e);
        }
    }

    /** The graph itself. */
    public static NamedGraph read(Path file, boolean directed) {
        if (file == null || !Files.isRegularFile(file))
            throw new IllegalArgumentException("a graph needs " + FORMATS + ", got no file " + file);
        String name = file.getFileName().toString();
        NamedGraph graph = new NamedGraph(name, FORMATS);
        String text = text(file, name, graph);
        if (text.indexOf(0) >= 0) throw graph.error(FORMATS, "a file that is not text");
        OtherFormats.refuseText(text, name, graph);
        if (XML.matcher(text).lookingAt()) GraphMlReader.read(text.stripLeading(), directed, graph);
        else if (MatrixMarketReader.START.matcher(text).lookingAt())
            MatrixMarketReader.read(text, graph).addTo(graph, directed);
        else if (GmlReader.START.matcher(text).find()) GmlReader.read(text, directed, graph);
        else readLines(Line.all(text, graph), directed, graph);
        if (!graph.hasLinks()) throw graph.error("at least 1 link", "none");
        return graph;
    }

    /** The text of another file about a network. Errors say that it needs these contents. */
    public static String text(Path file, String contents) {
        if (file == null || !Files.isRegularFile(file))
            throw new IllegalArgumentException("read(file) needs " + contents + ", got no file " + file);
        String name = file.getFileName().toString();
        NamedGraph errors = new NamedGraph(name, contents);
        String text = text(file, name, errors);
        if (text.indexOf(0) >= 0) throw errors.error(contents, "a file that is not text");
        return text;
    }

    private static String text(Path file, String name, NamedGraph graph) {
        byte[] bytes = bytes(file);
        OtherFormats.refuseBinary(bytes, name, graph);
        if (bytes.length > MOST_BYTES) throw graph.error("at most " + MOST_BYTES / 1_000_000 + " MB of text", "more");
        return Normalizer.normalize(text(bytes), Normalizer.Form.NFC);
    }

    private static void readLines(List<Line> lines, boolean directed, NamedGraph graph) {
        if (lines.isEmpty()) return;
        Matrix matrix = MatrixReader.read(lines, graph);
        if (matrix != null) matrix.addTo(graph, directed);
        else if (CountsLine.read(lines, graph)) EdgeListReader.links(lines.subList(1, lines.size()), directed, graph);
        else EdgeListReader.read(lines, directed, graph);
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

    private static byte[] bytes(Path file) {
        try (InputStream raw = new BufferedInputStream(Files.newInputStream(file));
                InputStream in = isGzip(raw) ? new GZIPInputStream(raw) : raw) {
            return in.readNBytes(MOST_BYTES + 1);
        } catch (IOException e) {
            throw new UncheckedIOException("a graph needs the readable file " + file + ", got " + e, e);
        }
    }

    private static boolean isGzip(InputStream in) throws IOException {
        in.mark(2);
        int start = in.read() | (in.read() << 8);
        in.reset();
        return start == GZIPInputStream.GZIP_MAGIC;
    }

    private static String text(byte[] bytes) {
        int mark = bytes.length < 2 ? 0 : (Byte.toUnsignedInt(bytes[0]) << 8) | Byte.toUnsignedInt(bytes[1]);
        if (mark == 0xFEFF || mark == 0xFFFE) return new String(bytes, StandardCharsets.UTF_16);
        String text = new String(bytes, StandardCharsets.UTF_8);
        if (text.contains("\uFFFD")) return new String(bytes, Charset.forName("windows-1252"));
        return text.replace("\uFEFF", "");
    }
}
