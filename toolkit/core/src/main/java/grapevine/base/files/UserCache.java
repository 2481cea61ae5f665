package grapevine.base.files;

import java.io.File;
import java.nio.file.Path;

/** Grapevine's folder in the user's cache, which is {@code XDG_CACHE_HOME} or else {@code ~/.cache}. */
public final class UserCache {
    private UserCache() {}

    /** The subfolder with this name; it may not exist yet. */
    public static Path folder(String name) {
        String cache = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
        Path root = cache.isBlank() ? home().resolve(".cache") : Path.of(cache);
        return root.resolve("grapevine").resolve(name);
    }

    /**
     * The folder that {@code ~} stands for. Python's tools share the caches and take it from the environment, whereas
     * {@code user.home} is the account's, which differs in many containers. That one serves if the other is not writable.
     */
    public static Path home() {
        File named = new File(System.getenv().getOrDefault(File.separatorChar == '\\' ? "USERPROFILE" : "HOME", ""));
        boolean usable = named.isAbsolute() && named.isDirectory() && named.canWrite();
        return usable ? named.toPath() : Path.of(System.getProperty("user.home"));
    }
}
