package grapevine.channel.internal;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/** Refuses JSON, NumPy's files and pickles by name, with the Python that converts what they seem to hold to CSV. */
final class PythonFormats {
    private static final int HEAD = 4096; // bytes that tell a format
    private static final String TEXT = "(\\xEF\\xBB\\xBF)?\\s*+", PICKLE = "\\x80[\\x02-\\x05](\\x95.{8})?";
    private static final String RUN = "in Python, run data = ", CSV = ".to_csv(\"converted.csv\"";

    private PythonFormats() {}

    /** Errors say that the file needs these contents. */
    static void refuse(Path file, String contents) {
        String head = head(file), got = format(head, isGzip(file) ? "gzip.open(file)" : "open(file, \"rb\")");
        if (got != null)
            throw new IllegalArgumentException(
                    file.getFileName() + " needs " + contents + ", got " + got + "; " + saving(head));
    }

    /** The name of the format, and how to load it; null for any other. */
    private static String format(String head, String opened) {
        if (begins(head, "\\x93NUMPY")) return "a NumPy array (npy); " + RUN + "numpy.load(" + opened + ")";
        if (begins(head, "PK\\x03\\x04.*\\.npy")) return "NumPy arrays (npz); " + RUN + "numpy.load(file)[name]";
        if (begins(head, PICKLE))
            return "a Python pickle, which can run code; if you trust it, " + RUN + "pandas.read_pickle(file)";
        if (isJsonLines(head)) return "JSON Lines; " + RUN + "[json.loads(line) for line in " + opened + "]";
        if (begins(head, TEXT + "(\\{\\s*+\"|\\[\\s*+([\\[{]|[-\\d.]++\\s*+,))"))
            return "JSON; " + RUN + "json.load(" + opened + ")";
        return null;
    }

    private static boolean isJsonLines(String head) {
        return begins(head, TEXT + "\\{ *+\"[^\\n]*\\}\\r?\\n\\{");
    }

    private static String saving(String head) {
        boolean fedScale = head.contains("inactive") && head.contains("finish_time");
        boolean skyPilot = head.contains("\"gap_seconds\""); // counts the machines of each step
        if (fedScale)
            return "pandas.DataFrame([(client, *times) for client, own in data.items()"
                    + " for times in zip(own[\"active\"], own[\"inactive\"])])" + CSV + ", header=False, index=False)";
        if (skyPilot)
            return "pandas.DataFrame(numpy.greater.outer(data[\"data\"], range(max(1, *data[\"data\"]))))" + CSV
                    + ", index_label=\"step\")";
        if (begins(head, PICKLE + ".{1,2}pandas")) return "data" + CSV + ")";
        if (isJsonLines(head) || begins(head, TEXT + "\\[\\s*+\\{|" + PICKLE + "\\].{1,3}\\}"))
            return "pandas.DataFrame(data)" + CSV + ", index=False)";
        if (begins(head, TEXT + "\\{|" + PICKLE + "(\\}|.{1,2}collections)"))
            return "pandas.DataFrame.from_dict(data, orient=\"index\")" + CSV
                    + ")  # if its keys are the clients or senders";
        return "pandas.DataFrame(data)" + CSV + ", header=False, index=False, na_rep=\"NaN\")";
    }

    private static boolean begins(String head, String pattern) {
        return Pattern.compile(pattern, Pattern.DOTALL).matcher(head).lookingAt();
    }

    /** Empty if the file cannot be read, which the reader of its text reports. */
    private static String head(Path file) {
        if (file == null || !Files.isRegularFile(file)) return "";
        try (InputStream raw = Files.newInputStream(file);
                InputStream in = isGzip(file) ? new GZIPInputStream(raw) : raw) {
            return new String(in.readNBytes(HEAD), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return "";
        }
    }

    private static boolean isGzip(Path file) {
        return String.valueOf(file).endsWith(".gz");
    }
}
