package grapevine.kernel;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * Finds Maven artifacts and their dependencies.
 *
 * <p>Maven's resolver is packed as jars inside the kernel's own jar. Its class loader is created at the first request:
 * until then the libraries cost nothing, and cells never get them instead of their own versions.
 */
final class Artifacts {

    /** The folder of the resolver's jars inside the kernel's own. */
    static final String PACKED = "META-INF/grapevine/resolver";

    private static BiFunction<List<String>, List<String>, Map<String, Path>> resolver;

    private Artifacts() {}

    /**
     * Returns the jars of the artifacts and of their dependencies, by {@code group:artifact:classifier}.
     *
     * @param coordinates {@code group:artifact[:type[:classifier]]:version}
     * @param repositories URLs to search after those in the user's settings
     * @throws IllegalArgumentException saying what could not be found
     * @throws java.util.concurrent.CancellationException if the thread is interrupted
     */
    static Map<String, Path> resolve(List<String> coordinates, List<String> repositories) {
        var loaded = resolver();
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(loaded.getClass().getClassLoader());
        try {
            return loaded.apply(coordinates, repositories);
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    private static synchronized BiFunction<List<String>, List<String>, Map<String, Path>> resolver() {
        if (resolver == null) resolver = load();
        return resolver;
    }

    @SuppressWarnings("unchecked") // the class implements this type, and only java.* types cross the loaders
    private static BiFunction<List<String>, List<String>, Map<String, Path>> load() {
        try {
            URI own = Artifacts.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI();
            List<URL> jars = new ArrayList<>(List.of(own.toURL()));
            jars.addAll(unpacked(Path.of(own)));
            ClassLoader loader = new OwnFirst(jars.toArray(URL[]::new));
            return (BiFunction<List<String>, List<String>, Map<String, Path>>)
                    loader.loadClass("grapevine.kernel.MavenResolver")
                            .getDeclaredConstructor()
                            .newInstance();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot unpack Maven's resolver", e);
        } catch (URISyntaxException | ReflectiveOperationException e) {
            throw new IllegalStateException("Bug: Maven's resolver cannot be loaded, " + e, e);
        }
    }

    static List<URL> unpacked(Path own) throws IOException {
        if (Files.isDirectory(own)) {
            if (Files.isDirectory(own.resolve(PACKED))) return copied(own.resolve(PACKED), false);
            throw new IllegalStateException("%maven needs Maven's resolver in " + own.resolve(PACKED) + ", got none;"
                    + " run mvn generate-resources in Grapevine's folder, and build again");
        }
        try (FileSystem jar = FileSystems.newFileSystem(own)) {
            return copied(jar.getPath(PACKED), true);
        }
    }

    private static List<URL> copied(Path packed, boolean copy) throws IOException {
        List<URL> jars = new ArrayList<>();
        Path folder = copy ? Files.createTempDirectory("grapevine-resolver") : packed;
        if (copy) folder.toFile().deleteOnExit();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(packed)) {
            for (Path file : files) {
                Path jar = folder.resolve(file.getFileName().toString());
                if (copy) Files.copy(file, jar);
                if (copy) jar.toFile().deleteOnExit();
                jars.add(jar.toUri().toURL());
            }
        }
        return jars;
    }

    /** Prefers its own jars to the kernel's, and uses the kernel's for everything else, such as the log. */
    private static final class OwnFirst extends URLClassLoader {

        OwnFirst(URL[] jars) {
            super("resolver", jars, Artifacts.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            synchronized (getClassLoadingLock(name)) {
                Class<?> loaded = findLoadedClass(name);
                return loaded != null ? loaded : own(name, resolve);
            }
        }

        private Class<?> own(String name, boolean resolve) throws ClassNotFoundException {
            if (name.startsWith("java.")) return super.loadClass(name, resolve);
            try {
                return findClass(name);
            } catch (ClassNotFoundException e) { // not among its own jars
                return super.loadClass(name, resolve);
            }
        }
    }
}
