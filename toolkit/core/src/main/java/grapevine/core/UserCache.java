package grapevine.core;

import java.nio.file.Path;

/** Grapevine's folder in the user's cache, which is {@code XDG_CACHE_HOME} or else {@code ~/.cache}. */
public final class UserCache {

    private UserCache() {}

    /** The subfolder with this name; it may not exist yet. */
    public static Path folder(String name) {
        String cache = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
        Path root = cache.isBlank() ? Path.of(System.getProperty("user.home"), ".cache") : Path.of(cache);
        return root.resolve("grapevine").resolve(name);
    }
}
