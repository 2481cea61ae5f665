package grapevine.graph.internal;

import grapevine.base.internal.files.LfsPointer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Refuses the formats that no reader takes, by their name and with a way to convert them. */
final class OtherFormats {
    private static final int HEAD = 4096; // characters that tell a format
    private static final String COMMENTS = "(?:\\s++|(?:[#%]|//)[^\\n\\r]*+|/\\*(?s:.*?)\\*/){0,200}+";
    private static final String SAVETXT = "write the matrix with numpy.savetxt or scipy.io.mmwrite";
    private static final String UNPACK = "unpack it first; only gzip is read as it is";
    private static final String AS_CSV = "save the links or the matrix as CSV";

    /** @param start how the file begins; null: it has no mark of its own */
    private record Format(String name, String remedy, Pattern start, List<String> endings) {
        Format(String name, String remedy, String start, String... endings) {
            this(name, remedy, start == null ? null : Pattern.compile(start), List.of(endings));
        }

        boolean begins(String head) {
            return start != null && start.matcher(head).lookingAt();
        }

        boolean ends(String file) {
            return endings.stream().anyMatch(ending -> file.endsWith(ending) || file.endsWith(ending + ".gz"));
        }
    }

    private static final List<Format> BINARY = List.of(
            new Format("an Excel workbook (xlsx)", AS_CSV, "(?s)PK\\x03\\x04.*(Content_Types|xl/)", ".xlsx"),
            new Format("an Excel workbook (xls)", AS_CSV, "\\xD0\\xCF\\x11\\xE0"),
            new Format("an OpenDocument spreadsheet (ods)", AS_CSV, "(?s)PK\\x03\\x04.*opendocument"),
            new Format("a NumPy archive (npz)", SAVETXT, "(?s)PK\\x03\\x04.*\\.npy", ".npz"),
            new Format("a NumPy array (npy)", SAVETXT, "\\x93NUMPY"),
            new Format("a MATLAB file (mat)", "write the matrix with writematrix", "MATLAB \\d\\.\\d MAT"),
            new Format("HDF5", SAVETXT, "\\x89HDF"),
            new Format("Parquet", AS_CSV, "PAR1\\x15"),
            new Format("a Python pickle", "write the graph with networkx.write_graphml", "\\x80[\\x02-\\x05]"),
            new Format(LfsPointer.NAME, LfsPointer.REMEDY, LfsPointer.START),
            new Format("a zip archive", UNPACK, "PK\\x03\\x04"),
            new Format("a tar archive", UNPACK, "(?s).{257}ustar[\\x00 ]"),
            new Format("a bzip2 file", UNPACK, "BZh\\d1AY"),
            new Format("an xz file", UNPACK, "\\xFD7zXZ"));

    private static final List<Format> TEXT = List.of(
            new Format("GEXF", networkx("read_gexf(file)"), "(?s)\\s*+(<[?!].*)?<gexf\\b"),
            new Format(
                    "Graphviz's DOT",
                    networkx("nx_pydot.read_dot(file)"),
                    COMMENTS + "(?i)(strict\\s++)?(di)?graph\\b\\s*+(\"[^\"]*+\"|\\w++)?\\s*+\\{(?!['}])"),
            new Format("Pajek", networkx("read_pajek(file)"), COMMENTS + "(?i)\\*(vertices|network)\\b"),
            new Format(
                    "JSON or a printed array",
                    networkx("node_link_graph(data)") + ", or " + SAVETXT,
                    "\\s*+(\\{\\s*+[\"']|\\[\\s*+[\\[{])"),
            new Format(
                    "DIMACS",
                    "keep only the two clients of each e or a line",
                    "(c\\b[^\\n]*+\\n\\s*+){0,200}+p \\w++ \\d++ \\d"),
            new Format("LEDA", networkx("read_leda(file)"), COMMENTS + "LEDA\\.GRAPH"),
            new Format("GDF", "export GraphML from Gephi", "nodedef>"),
            new Format("UCINET's DL", "export GraphML from Gephi", "(?i)dl[\\s,]++n\\s*+="),
            new Format("the Trivial Graph Format (TGF)", "export GraphML from yEd", null, ".tgf"),
            new Format("graph6", networkx("read_graph6(file)"), ">>graph6<<", ".g6"),
            new Format("sparse6", networkx("read_sparse6(file)"), ">>sparse6<<", ".s6"),
            new Format("an adjacency list", networkx("read_adjlist(file)"), null, ".adjlist"));

    private OtherFormats() {}

    private static String networkx(String reading) {
        return "convert it with networkx.write_graphml(networkx." + reading + ", \"graph.graphml\")";
    }

    static void refuseBinary(byte[] bytes, String file, NamedGraph graph) {
        refuse(BINARY, new String(bytes, 0, Math.min(HEAD, bytes.length), StandardCharsets.ISO_8859_1), file, graph);
    }

    static void refuseText(String text, String file, NamedGraph graph) {
        refuse(TEXT, text.substring(0, Math.min(HEAD, text.length())), file, graph);
    }

    private static void refuse(List<Format> formats, String head, String file, NamedGraph graph) {
        for (Format format : formats)
            if (format.begins(head) || format.ends(file.toLowerCase(Locale.ROOT)))
                throw graph.unclear(format.name(), format.remedy());
    }

    static IllegalArgumentException adjacencyList(NamedGraph graph) {
        return graph.unclear(
                "what looks like an adjacency list", "write a link per line, or " + networkx("read_adjlist(file)"));
    }
}
