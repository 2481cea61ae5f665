package grapevine.base.tables;

import grapevine.base.files.LfsPointer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;

/** Refuses files that hold nothing that their reader takes, by the name of their format and with a way out. */
public final class ForeignFormats {
    private static final String AS_XLSX = "; save it as xlsx or CSV", UNPACK = "; unpack it";
    private static final String COMMENTS = "(?:\\s++|(?:[#%]|//)[^\\n\\r]*+|/\\*.*?\\*/){0,200}+";
    private static final int HEAD = 4096; // characters that tell a format
    private static final String ARRAYS = "; read arrays with new Npz(file), or save them with numpy.savetxt";

    /** By their first bytes. No signature is so short or so plain that a header could begin with it. */
    private static final List<Signature> FILES = List.of(
            new Signature(
                    "\\xD0\\xCF\\x11\\xE0",
                    "an Excel 97-2003 workbook (xls), or an Office file with a password" + AS_XLSX + ", without one"),
            new Signature(
                    "ARROW1\\x00|FEA1\\x00|FEA1.{0,60}\\x00{3}", "a Feather or Arrow file" + pandas("read_feather")),
            new Signature(
                    "\\xFF{4}..\\x00\\x00",
                    "an Arrow stream; in Python, run pyarrow.ipc.open_stream(file).read_pandas().to_csv(\"table.csv\")"),
            new Signature("PAR1\\x15", "a Parquet file" + pandas("read_parquet")),
            new Signature("PARE.{0,60}[\\x00-\\x08]", "an encrypted Parquet file; save it without encryption"),
            new Signature("ORC[\\x00-\\x08\\x0A\\x11].{0,60}[\\x00-\\x08]", "an ORC file" + pandas("read_orc")),
            new Signature("Obj\\x01", "an Avro file; in Python, run polars.read_avro(file).write_csv(\"table.csv\")"),
            new Signature(
                    "MATLAB \\d\\.\\d MAT-file.{100,110}(IM|MI)",
                    "a MATLAB file; in MATLAB, run writetable(T, \"table.csv\"), or writematrix for a matrix"),
            new Signature(
                    "\\x89HDF\\r\\n",
                    "an HDF5 file" + pandas("read_hdf") + " if pandas wrote it, or else export its arrays with h5py"),
            new Signature(
                    "CDF[\\x01\\x02\\x05]",
                    "a NetCDF file; in Python, run xarray.open_dataset(file).to_dataframe().to_csv(\"table.csv\")"),
            new Signature(
                    "SQLite format 3\\x00",
                    "an SQLite database; run sqlite3 -header -csv FILE \"select * from NAME\" > table.csv"),
            new Signature(".{8}DUCK.\\x00", "a DuckDB database; in DuckDB, run COPY name TO 'table.csv'"),
            new Signature(
                    "\\x00\\x01\\x00\\x00Standard (Jet|ACE)", "an Access database; export the table as xlsx or CSV"),
            new Signature(
                    "\\x80[\\x02-\\x05](?=.*inactive).*finish_time",
                    "a trace of FedScale; if you trust it, load it as data in Python, and run"
                            + " pandas.DataFrame([(client, *times) for client, own in data.items() for times in zip(own[\"active\"], own[\"inactive\"])],"
                            + " columns=[\"client\", \"from\", \"to\"]).to_csv(\"table.csv\", index=False)"),
            new Signature(
                    "\\x80[\\x02-\\x05]",
                    "a Python pickle, which can run code; if you trust it"
                            + pandas("read_pickle").replace("; in", ", in")),
            new Signature(
                    "RD[XAB][23]\\n[XAB]\\n", "an RData file; in R, run write.csv(get(load(file)[1]), \"table.csv\")"),
            new Signature("X\\n\\x00{3}[\\x02\\x03]", "an RDS file; in R, run write.csv(readRDS(file), \"table.csv\")"),
            new Signature(
                    "<stata_dta>|[\\x66-\\x73][\\x01\\x02]\\x01[\\x00\\x01]", "a Stata file" + pandas("read_stata")),
            new Signature("\\$FL[23]@\\(#\\)", "an SPSS file" + pandas("read_spss")),
            new Signature(
                    "\\x00{12}\\xC2\\xEA\\x81\\x60|HEADER RECORD\\*{7}LIB",
                    "a SAS file; in Python, run pandas.read_sas(file, encoding=\"latin-1\").to_csv(\"table.csv\")"),
            new Signature(
                    "\\x93NUMPY",
                    "a NumPy array (npy); in Python, run pandas.DataFrame(numpy.load(file)).to_csv(\"table.csv\")"),
            new Signature(
                    "%PDF-\\d", "a PDF document; ask for the table as xlsx or CSV, or copy it into a spreadsheet"),
            new Signature(
                    "\\x89PNG|\\xFF\\xD8\\xFF|GIF8[79]a.{0,8}[\\x00-\\x08]|II\\*\\x00|MM\\x00\\*|RIFF.{4}WEBP|BM.{4}\\x00{4}",
                    "an image; read a folder of images with new ImageFolder(folder)"),
            new Signature("BZh\\d1AY&SY", "a bzip2 file" + UNPACK),
            new Signature("\\xFD7zXZ\\x00", "an xz file" + UNPACK),
            new Signature("\\x28\\xB5\\x2F\\xFD", "a Zstandard file" + UNPACK),
            new Signature("7z\\xBC\\xAF", "a 7z archive" + UNPACK),
            new Signature("Rar!\\x1A", "a RAR archive" + UNPACK),
            new Signature(".{257}ustar(\\x00|  \\x00)", "a tar archive" + UNPACK),
            new Signature(LfsPointer.START, LfsPointer.DESCRIPTION));

    /** By their first characters. */
    private static final List<Signature> TEXTS = List.of(
            new Signature(
                    "(?i)\\s*(<\\?xml [^>]*>\\s*)?(<!doctype html|<html( |>\\s*<)|<table( [^>]*)?>\\s*<)",
                    "a web page (HTML); download the raw file, or in Python, run pandas.read_html(file)[0].to_csv(\"table.csv\")"),
            new Signature(
                    "\\s*<\\?xml .*(mso-application|office:spreadsheet|office:document)",
                    "a spreadsheet in XML" + AS_XLSX),
            new Signature("\\s*+(<[?!].*)?<gexf\\b", "GEXF" + networkx("read_gexf(file)")),
            new Signature(
                    "\\s*(<\\?xml |<\\w+( [^<>]*)?>\\s*<(\\w+)[ >].*(</\\w+>|/>))",
                    "an XML file" + pandas("read_xml")));

    /** By the first characters of a file about a network, in which no header of a table needs to be told from them. */
    private static final List<Signature> NETWORKS = List.of(
            new Signature(
                    COMMENTS + "(?i)(strict\\s++)?(di)?graph\\b\\s*+(\"[^\"]*+\"|\\w++)?\\s*+\\{(?!['}])",
                    "Graphviz's DOT" + networkx("nx_pydot.read_dot(file)")),
            new Signature(COMMENTS + "(?i)\\*(vertices|network)\\b", "Pajek" + networkx("read_pajek(file)")),
            new Signature(COMMENTS + "LEDA\\.GRAPH", "LEDA" + networkx("read_leda(file)")),
            new Signature(
                    "(c\\b[^\\n]*+\\n\\s*+){0,200}+p \\w++ \\d++ \\d",
                    "DIMACS; keep only the two clients of each e or a line"),
            new Signature("nodedef>|(?i)dl[\\s,]++n\\s*+=", "GDF or UCINET's DL; export GraphML from Gephi"),
            new Signature("\\s*+\\{.*\"nodes\"", "JSON" + networkx("node_link_graph(json.load(open(file)))")),
            new Signature(
                    "\\s*+\\{.*\"gap_seconds\"",
                    "a trace of SkyPilot; in Python, run data = json.load(open(file))[\"data\"];"
                            + " pandas.DataFrame(numpy.greater.outer(data, range(max(1, *data)))).to_csv(\"table.csv\", index_label=\"step\")"),
            new Signature(
                    "\\s*+(\\{\\s*+[\"']|\\[\\s*+([\\[{]|[-\\d.]++\\s*+,))",
                    "JSON or a printed array" + pandas("read_json")));

    /** By the name of a file about a network. */
    private static final List<Signature> ENDINGS = List.of(
            new Signature("(?i).*\\.tgf(\\.gz)?$", "the Trivial Graph Format (TGF); export GraphML from yEd"),
            new Signature("(?i).*\\.g6(\\.gz)?$", "graph6" + networkx("read_graph6(file)")),
            new Signature("(?i).*\\.s6(\\.gz)?$", "sparse6" + networkx("read_sparse6(file)")),
            new Signature("(?i).*\\.adjlist(\\.gz)?$", "an adjacency list" + networkx("read_adjlist(file)")));

    /** By the name of an entry. */
    private static final List<Signature> ZIPS = List.of(
            new Signature("xl/workbook\\.bin$", "a binary Excel workbook (xlsb)" + AS_XLSX),
            new Signature("content\\.xml$", "an OpenDocument file (ods)" + AS_XLSX),
            new Signature("Index/.*\\.iwa$", "an Apple Numbers file; export it as xlsx or CSV"),
            new Signature("(word|ppt)/", "a Word or PowerPoint document; copy the table into a spreadsheet"),
            new Signature(".*\\.npy$", "NumPy arrays (npz)" + ARRAYS),
            new Signature(".*/data\\.pkl$", "a PyTorch file; save its tensors with numpy.savez, for new Npz(file)"));

    private record Signature(Pattern start, String got) {
        Signature(String start, String got) {
            this(Pattern.compile(start, Pattern.DOTALL), got);
        }

        boolean begins(String text) {
            return start.matcher(text).region(0, Math.min(HEAD, text.length())).lookingAt();
        }
    }

    private final String name, needs;

    /** For a file of this name, whose errors say that it needs this. */
    public ForeignFormats(String name, String needs) {
        this.name = name;
        this.needs = needs;
    }

    /** The end of an error about a graph that networkx reads with this call. */
    public static String networkx(String reading) {
        return "; convert it with networkx.write_graphml(networkx." + reading + ", \"graph.graphml\")";
    }

    private static String pandas(String reader) {
        return "; in Python, run pandas." + reader + "(file).to_csv(\"table.csv\")";
    }

    /** Whether a file with these first bytes, one in each character, is a zip file. */
    public static boolean isZip(String bytes) {
        return bytes.startsWith("PK\003\004") || bytes.startsWith("PK\005\006");
    }

    /** Throws if a file with these first bytes, one in each character, has a known format. */
    public void refuseBytes(String bytes) {
        refuse(FILES, bytes);
    }

    /** Throws if a text with this beginning is markup. */
    public void refuseMarkup(String text) {
        refuse(TEXTS, text);
    }

    /** Throws if a text with this beginning describes a network in a known format. */
    public void refuseNetwork(String text) {
        refuse(NETWORKS, text);
        refuse(ENDINGS, name);
    }

    private void refuse(List<Signature> formats, String start) {
        for (Signature format : formats) if (format.begins(start)) throw refusal(format.got());
    }

    /** Throws unless a zip file is an Excel workbook. */
    public void requireWorkbook(Path file) {
        List<String> entries;
        try (ZipFile zip = ZipFile.builder().setPath(file).get()) {
            entries = Collections.list(zip.getEntries()).stream()
                    .map(ZipArchiveEntry::getName)
                    .toList();
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    name
                            + " needs to be complete, got a cut or damaged workbook or zip file; copy it again, or save the table as CSV",
                    e);
        }
        if (entries.stream().anyMatch(Workbook::isMain)) return;
        for (Signature format : ZIPS) if (entries.stream().anyMatch(format::begins)) throw refusal(format.got());
        throw refusal("a zip archive" + UNPACK);
    }

    /** The error for a file that is this instead. */
    public IllegalArgumentException refusal(String got) {
        return new IllegalArgumentException(name + " needs " + needs + ", got " + got);
    }
}
