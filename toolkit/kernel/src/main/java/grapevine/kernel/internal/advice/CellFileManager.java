package grapevine.kernel.internal.advice;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;

/** Shows the compiler the cells' jars, and their classes, which the cells' loader offers as resources. */
final class CellFileManager extends ForwardingJavaFileManager<StandardJavaFileManager> {
    static final String PACKAGE = "REPL";

    private final ClassLoader loader;
    private final Map<List<?>, Iterable<JavaFileObject>> platformPackages = new HashMap<>();
    private List<File> classPath = List.of();

    CellFileManager(StandardJavaFileManager files, ClassLoader loader) {
        super(files);
        this.loader = loader;
    }

    /** Picks up the jars that cells have added. */
    void updateClassPath() throws IOException {
        URL[] added = loader instanceof URLClassLoader jars ? jars.getURLs() : new URL[0];
        List<File> now = Stream.concat(
                        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                                .map(File::new),
                        Stream.of(added).map(url -> new File(URI.create(url.toString()))))
                .toList();
        if (now.equals(classPath)) return;
        fileManager.setLocation(StandardLocation.CLASS_PATH, now);
        fileManager.setLocation(StandardLocation.SOURCE_PATH, List.of());
        fileManager.setLocation(StandardLocation.ANNOTATION_PROCESSOR_PATH, List.of()); // or each task opens all jars
        classPath = now;
    }

    @Override
    public Iterable<JavaFileObject> list(
            Location location, String name, Set<JavaFileObject.Kind> kinds, boolean recurse) throws IOException {
        if (location == StandardLocation.CLASS_PATH)
            return name.equals(PACKAGE) ? cellClasses() : super.list(location, name, kinds, recurse);
        List<?> key = List.of(location.getName(), name, Set.copyOf(kinds), recurse);
        if (!platformPackages.containsKey(key)) platformPackages.put(key, super.list(location, name, kinds, recurse));
        return platformPackages.get(key);
    }

    @Override
    public String inferBinaryName(Location location, JavaFileObject file) {
        return file instanceof CellClass cell ? cell.name : super.inferBinaryName(location, file);
    }

    private List<JavaFileObject> cellClasses() throws IOException {
        try (InputStream names = loader.getResourceAsStream("META-INF/cell-classes.txt")) {
            return new String(names.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .<JavaFileObject>map(CellClass::new)
                    .toList();
        }
    }

    private final class CellClass extends SimpleJavaFileObject {
        private static final URI IN_MEMORY = URI.create("cells:/class");

        private final String name;

        CellClass(String name) {
            super(IN_MEMORY, Kind.CLASS);
            this.name = name;
        }

        @Override
        public InputStream openInputStream() {
            return loader.getResourceAsStream("META-INF/compiled/" + name.replace('.', '/') + ".class");
        }
    }
}
