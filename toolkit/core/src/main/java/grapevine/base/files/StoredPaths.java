package grapevine.base.files;

import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.function.UnaryOperator;

/**
 * Paths as files, hashes and printed code hold them: with {@code /} on every system. A file from Windows may hold
 * backslashes instead.
 */
public final class StoredPaths {
    private StoredPaths() {}

    /** The path with {@code /} between its names. A backslash within a name, which Linux allows, stays. */
    public static String text(Path path) {
        return path.toString().replace(path.getFileSystem().getSeparator().charAt(0), '/');
    }

    /** As {@link #onThisSystem(Path, UnaryOperator)}, for a path that starts at the current folder. */
    public static Path onThisSystem(Path stored) {
        return onThisSystem(stored, path -> path);
    }

    /**
     * The path that a stored one means here. Its backslashes separate folders, unless Windows cannot have written it or
     * a file has this very name.
     *
     * @param place where a path is looked for
     */
    public static Path onThisSystem(Path stored, UnaryOperator<Path> place) {
        String text = stored.toString();
        if (!text.contains("\\") || text.contains("/")) return stored;
        if (Files.exists(place.apply(stored), LinkOption.NOFOLLOW_LINKS)) return stored;
        return stored.getFileSystem().getPath(text.replace('\\', '/'));
    }
}
