package grapevine.data.io;

import grapevine.base.Records;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.annotation.Annotation;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.Method;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * Tells how the local copy of a shipped data set deviates from the published files. It looks only at files, so a change
 * to a loader never passes for another copy. A source marks a method that is not public, because that of an
 * interface would be public on the records that users type.
 */
public final class PublishedFiles {
    private static final String SIZE = "size:", PACKED = ".gz";
    private static final int DEPTH = 2, DIGITS = 8;

    private PublishedFiles() {}

    /** Marks the component that says how many training examples a source takes from the one that it wraps. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.METHOD)
    public @interface Limit {}

    /**
     * Marks a source's method {@code List<String> deviations(int examples)}: those of its files that matter to whoever reads
     * this many training examples.
     */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.METHOD)
    public @interface Deviations {}

    /** Stands in for the checksum of a file whose records may be in any order. */
    public static String size(long bytes) {
        return SIZE + bytes;
    }

    /** Those of all data sets from which a source is made, such as {@code cifar-100 lacks train.bin}. */
    public static List<String> deviations(Object source) {
        return deviations(source, Integer.MAX_VALUE);
    }

    private static List<String> deviations(Object source, int examples) {
        if (!(source instanceof Record parts)) return List.of();
        if (call(parts, Deviations.class, examples).orElse(null) instanceof List<?> own)
            return own.stream().map(String.class::cast).toList();
        int needed = (int) call(parts, Limit.class).orElse(Integer.MAX_VALUE);
        return Records.components(parts).values().stream()
                .flatMap(inner -> deviations(inner, needed).stream())
                .toList();
    }

    /** The result of a source's method with this mark; empty if it has none. */
    private static Optional<Object> call(Record source, Class<? extends Annotation> mark, Object... arguments) {
        for (Method method : source.getClass().getDeclaredMethods())
            if (method.isAnnotationPresent(mark))
                try {
                    method.setAccessible(true);
                    return Optional.of(method.invoke(source, arguments));
                } catch (ReflectiveOperationException e) {
                    if (e.getCause() instanceof RuntimeException cause) throw cause;
                    throw new IllegalStateException("Bug: cannot call " + method, e);
                }
        return Optional.empty();
    }

    /** Identifies the local copy of a source's data; empty for the published files. */
    public static String copy(Object source) {
        List<String> deviations = deviations(source);
        return deviations.isEmpty()
                ? ""
                : DigestUtils.sha256Hex(deviations.toString()).substring(0, DIGITS);
    }

    /**
     * The files of a data set's folder that are missing or have other contents.
     *
     * @param checksums by file name, as in {@link Remote} or from {@link #size}. That of a name with {@code .gz} says
     *     nothing about an unpacked file
     */
    public static List<String> compare(Path data, String folder, Map<String, String> checksums) {
        Path root = data.resolve(folder);
        if (!Files.isDirectory(root)) return List.of("there is no " + folder);
        List<String> missing = new ArrayList<>(), deviations = new ArrayList<>();
        try (Stream<Path> walk = Files.walk(root, DEPTH, FileVisitOption.FOLLOW_LINKS)) {
            Map<String, Path> files = new TreeMap<>();
            walk.sorted().forEach(file -> files.putIfAbsent(unpacked("" + file.getFileName()), file));
            for (Map.Entry<String, String> published : new TreeMap<>(checksums).entrySet()) {
                String name = published.getKey(), expected = published.getValue();
                Path file = files.get(unpacked(name));
                if (file == null) missing.add(name);
                else if (!name.endsWith(PACKED) || file.endsWith(name)) {
                    String found = Memory.recall(
                            List.of(PublishedFiles.class, file, Files.size(file), Files.getLastModifiedTime(file)),
                            () -> checksum(file, name, expected.substring(0, expected.indexOf(':') + 1)));
                    if (!found.equals(expected)) deviations.add(folder + " has another " + name + " (" + found + ")");
                }
            }
        } catch (IOException e) {
            throw Reading.unreadable(root, e);
        }
        if (!missing.isEmpty()) deviations.add(0, folder + " lacks " + String.join(", ", missing));
        return Collections.unmodifiableList(deviations);
    }

    private static String unpacked(String name) {
        return name.endsWith(PACKED) ? name.substring(0, name.length() - PACKED.length()) : name;
    }

    private static String checksum(Path file, String name, String kind) {
        try (InputStream in = name.endsWith(PACKED) ? Files.newInputStream(file) : Reading.open(file)) {
            return kind.equals(SIZE)
                    ? size(in.transferTo(OutputStream.nullOutputStream()))
                    : kind + new DigestUtils(kind.replace(":", "")).digestAsHex(in);
        } catch (IOException e) {
            throw Reading.unreadable(file, e);
        }
    }
}
