package grapevine.base.files;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.apache.commons.io.FilenameUtils;

/** Turns the name of a file, as a user typed it, into a path. */
public final class FileNames {
    private static final List<String> FORMATS =
            List.of("csv", "tsv", "xlsx", "tex", "pdf", "png", "svg", "html", "json");

    private FileNames() {}

    /** Returns a file of any name, unless that promises a table, figure or page in another format than this one. */
    public static Path unlessOtherFormat(String call, Path file, String own) {
        String name = String.valueOf(file.getFileName()), ending = FilenameUtils.getExtension(name);
        if (FORMATS.contains(ending.toLowerCase(Locale.ROOT)) && !ending.equalsIgnoreCase(own))
            throw new IllegalArgumentException(
                    call + " needs a name that fits its format, got " + name + "; end it in ." + own);
        return file;
    }

    /**
     * The one of these endings that a file's name has, in small or capital letters.
     *
     * @param endings in small letters, without the dot
     * @throws IllegalArgumentException if it has none of them
     */
    public static String ending(String call, Path file, String... endings) {
        String name = String.valueOf(file == null || file.getFileName() == null ? file : file.getFileName());
        for (String ending : endings) if (name.toLowerCase(Locale.ROOT).endsWith("." + ending)) return ending;
        String known = ("." + String.join(", .", endings)).replaceFirst(", ([^,]+)$", " or $1");
        throw new IllegalArgumentException(call + " needs a name that ends in " + known + ", got " + name);
    }

    /**
     * As {@link Path#of(String, String...)}, but an empty name does not stand for the current folder.
     *
     * @param call for the error, such as {@code save(file)}
     * @throws IllegalArgumentException if no file can have the name
     */
    public static Path path(String call, String name, String... more) {
        String needs = call + " needs the name of a file or folder, got ";
        if (name == null) throw new IllegalArgumentException(needs + "null");
        if (name.isBlank()) throw new IllegalArgumentException(needs + "an empty string");
        try {
            return Path.of(name, more);
        } catch (InvalidPathException impossible) {
            boolean escapes = name.chars().anyMatch(letter -> "\b\t\n\f\r".indexOf(letter) >= 0);
            throw new IllegalArgumentException(
                    needs + "one that this system refuses: " + impossible.getReason()
                            + (escapes
                                    ? "; in a string, \\t is a tab and \\n a line break, so write paths with /"
                                    : ""),
                    impossible);
        }
    }
}
