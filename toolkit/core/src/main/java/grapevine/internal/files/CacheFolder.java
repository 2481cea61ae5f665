package grapevine.internal.files;

import java.nio.file.Path;

/** Grapevine's folder in the user's cache, for the packages that may not use {@code core.UserCache}. */
public final class CacheFolder {
    private CacheFolder() {}

    /** The subfolder with this name; it may not exist yet. */
    public static Path of(String name) {
        String cache = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
        Path root = cache.isBlank() ? Path.of(System.getProperty("user.home"), ".cache") : Path.of(cache);
        return root.resolve("grapevine").resolve(name);
    }
}
