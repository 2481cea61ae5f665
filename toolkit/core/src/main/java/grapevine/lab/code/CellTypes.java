package grapevine.lab.code;

import com.google.gson.Gson;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Finds the classes that the cells of this notebook have defined. Grapevine's kernel lists them in a resource. */
public final class CellTypes {
    private static final String LIST = "META-INF/cell-classes.txt";
    private static final String REVISION = "META-INF/cell-revision.txt";

    /**
     * What the kernel knows of a class in which JShell has wrapped code.
     *
     * @param wrapped the file that was compiled, with its imports
     * @param snippets the code as it was typed; several only for methods of one name
     * @param overloads the wrappers of the present methods of that name
     */
    record Source(String wrapped, List<String> snippets, List<String> overloads) {}

    private CellTypes() {}

    /** Throws an {@code IllegalArgumentException} if the kernel does not show it. */
    static Source source(Class<?> wrapper) {
        String json = read(wrapper.getClassLoader(), "META-INF/source/" + wrapper.getName() + ".json");
        if (json.isEmpty()) throw new IllegalArgumentException("no source of " + wrapper.getName());
        return new Gson().fromJson(json, Source.class);
    }

    /** All versions of the class with this simple name, the newest first; none outside the kernel. */
    public static List<Class<?>> named(String name) {
        ClassLoader cells = Thread.currentThread().getContextClassLoader();
        return read(cells, LIST)
                .lines()
                .filter(binary -> binary.endsWith("$" + name))
                .<Class<?>>map(binary -> load(binary, cells))
                .filter(type -> type.getSimpleName().equals(name))
                .toList();
    }

    /** A text that changes whenever a class of a cell may have been linked to edited methods or variables. */
    static String revision(Class<?> type) {
        return read(type.getClassLoader(), REVISION);
    }

    private static String read(ClassLoader cells, String resource) {
        try (InputStream text = cells == null ? null : cells.getResourceAsStream(resource)) {
            return text == null ? "" : new String(text.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Class<?> load(String binary, ClassLoader cells) {
        try {
            return Class.forName(binary, false, cells);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("Bug: the kernel lists " + binary + " and does not have it", e);
        }
    }
}
