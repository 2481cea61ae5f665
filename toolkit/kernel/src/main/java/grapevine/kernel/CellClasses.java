package grapevine.kernel;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.InputStream;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import jdk.jshell.execution.LoaderDelegate;
import jdk.jshell.spi.ExecutionControl.ClassBytecodes;
import jdk.jshell.spi.ExecutionControl.ClassInstallException;
import jdk.jshell.spi.ExecutionControl.InternalException;

/** Loads the classes of the cells, with checks that let them be cancelled, and the jars that they use. */
final class CellClasses implements LoaderDelegate {

    /** An entry of the class path that adds no classes; an empty one would mean the working directory. */
    static final String NOTHING =
            Path.of(System.getProperty("java.home"), "no-classes").toString();

    private final Loader loader = new Loader();

    /** The class loader of the cells; its parent has the class path of the process. */
    ClassLoader loader() {
        return loader;
    }

    Cancellation cancellation() {
        return loader.cancellation;
    }

    @Override
    public void load(ClassBytecodes[] classes) throws ClassInstallException {
        boolean[] loaded = new boolean[classes.length];
        for (ClassBytecodes c : classes) loader.compiled.put(file(c.name()), c.bytecodes());
        try {
            for (int i = 0; i < classes.length; i++) {
                loader.loadClass(classes[i].name());
                loader.names.addFirst(classes[i].name());
                loaded[i] = true;
            }
        } catch (ClassNotFoundException | LinkageError e) {
            throw new ClassInstallException("cannot load " + e.getMessage(), loaded);
        }
    }

    /** Nothing to do: a changed class gets a new name. */
    @Override
    public void classesRedefined(ClassBytecodes[] classes) {}

    @Override
    public void addToClasspath(String path) throws InternalException {
        if (path.equals(NOTHING)) return;
        for (String entry : path.split(File.pathSeparator)) {
            try {
                loader.addURL(Path.of(entry).toUri().toURL());
            } catch (MalformedURLException e) {
                throw new InternalException("cannot read the class path entry " + entry + ": " + e.getMessage());
            }
        }
    }

    @Override
    public Class<?> findClass(String name) throws ClassNotFoundException {
        return loader.loadClass(name);
    }

    private static String file(String name) {
        return name.replace('.', '/') + ".class";
    }

    static final class Loader extends URLClassLoader {
        final Cancellation cancellation = new Cancellation();
        private final Map<String, byte[]> compiled = new ConcurrentHashMap<>(); // by file
        private final Deque<String> names = new ConcurrentLinkedDeque<>(); // of those that were loaded, newest first

        Loader() {
            super("cells", new URL[0], ClassLoader.getSystemClassLoader());
            setPackageAssertionStatus("REPL", true); // the cells' own classes, not those of jars
        }

        @Override
        protected void addURL(URL url) {
            super.addURL(url);
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            byte[] code = compiled.get(file(name));
            if (code == null) return super.findClass(name);
            byte[] woven = Weaver.woven(code);
            return defineClass(name, woven, 0, woven.length);
        }

        /** Finds classes of cells as well, as they were compiled: another process can run these. Their names are in
         * {@code META-INF/cell-classes.txt}, the newest first. */
        @Override
        public InputStream getResourceAsStream(String name) {
            byte[] code = name.equals("META-INF/cell-classes.txt")
                    ? String.join("\n", names).getBytes(StandardCharsets.UTF_8)
                    : compiled.get(name);
            return code == null ? super.getResourceAsStream(name) : new ByteArrayInputStream(code);
        }
    }
}
