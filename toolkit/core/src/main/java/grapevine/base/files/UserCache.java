package grapevine.base.files;

import java.nio.file.Path;

/** Grapevine's folder in the user's cache, which is {@code XDG_CACHE_HOME} or else {@code ~/.cache}. */
public final class UserCache {

    private UserCache() {}

    /** The subfolder with this name; it may not exist yet. */
    public static Path folder(String name) {
        return CacheFolder.of(name);
    }
}
