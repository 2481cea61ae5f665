package grapevine.base.internal.files;

import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Paths as files, hashes and printed code hold them: with {@code /} on every system. Releases up to 0.4 wrote them with
 * backslashes on Windows, and their files are still opened and reused everywhere.
 */
public final class StoredPaths {
    private static final ThreadLocal<Boolean> EARLIER = ThreadLocal.withInitial(() -> false);

    private StoredPaths() {}

    /** The path with {@code /} between its names. A backslash within a name, which Linux allows, stays. */
    public static String text(Path path) {
        return path.toString().replace(path.getFileSystem().getSeparator().charAt(0), EARLIER.get() ? '\\' : '/');
    }

    /** What hashes call the type of a path. It is the name of Java's class on Linux and macOS. */
    public static String typeName() {
        return EARLIER.get() ? "WindowsPath" : "UnixPath";
    }

    /** Computes a key, a hash or a text as release 0.4 did on Windows, to recognise what it stored. */
    public static <T> T asEarlierOnWindows(Supplier<T> work) {
        boolean before = EARLIER.get();
        EARLIER.set(true);
        try {
            return work.get();
        } finally {
            EARLIER.set(before);
        }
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
