package grapevine.machine;

import ai.djl.engine.Engine;
import grapevine.base.files.MavenJars;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Fetches an engine's native library at its first use, where pip installed the toolkit without it.
 *
 * <p>The launcher names the library's Maven coordinates in the system property {@code grapevine.fetch.ENGINE}. The
 * kernel's jar has the Maven resolver that fetches it. At the next start, the launcher puts it on the class path.
 */
public final class EngineFetcher {
    private static final String PROPERTY = "grapevine.fetch.";
    private static final Map<String, URL> FETCHED = new ConcurrentHashMap<>();

    private EngineFetcher() {}

    /** Whether the launcher has named a native library for the engine on this machine. */
    public static boolean canFetch(String engine) {
        return System.getProperty(PROPERTY + engine) != null;
    }

    /**
     * Fetches the native library and starts the engine with it, once.
     *
     * @throws IllegalStateException if it cannot be fetched; the next call tries again
     */
    public static synchronized void load(String engine) {
        if (FETCHED.containsKey(engine)) return;
        FETCHED.put(engine, fetch(engine));
        withLibrary(engine, () -> Engine.getEngine(engine));
    }

    /** Calls code of DJL that looks for the engine's native library, and lets it see one that was fetched. */
    static <T> T withLibrary(String engine, Supplier<T> call) {
        URL jar = FETCHED.get(engine);
        if (jar == null) return call.get();
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(new URLClassLoader(new URL[] {jar}, before));
        try {
            return call.get();
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private static URL fetch(String engine) {
        String coordinates = System.getProperty(PROPERTY + engine);
        try {
            return MavenJars.fetch(coordinates);
        } catch (InvocationTargetException e) {
            throw new IllegalStateException(
                    "engine(\"" + engine + "\") needs its native library from Maven Central, got none; try again with"
                            + " a network, or install a wheel of ./lab wheel --with-engines. "
                            + e.getCause().getMessage(),
                    e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(PROPERTY + engine + " needs the kernel's jar on the class path", e);
        }
    }
}
