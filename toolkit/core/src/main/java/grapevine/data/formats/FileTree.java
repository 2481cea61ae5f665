package grapevine.data.formats;

import static grapevine.base.Records.require;

import grapevine.data.io.Reading;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;

/** Lists the files of a data set in the same order on every system, without those that systems and editors hide. */
public final class FileTree {
    private static final Set<String> CLUTTER = Set.of("__MACOSX", "Thumbs.db", "desktop.ini");
    private static final int DEEPEST = 16;

    private FileTree() {}

    /** The name of a file or folder, also of {@code .}. */
    public static String name(Path path) {
        return Objects.toString(absolute(path).getFileName(), "data");
    }

    /** Whether systems or editors hide a file of this name. */
    public static boolean isHidden(String name) {
        return name.startsWith(".") || CLUTTER.contains(name);
    }

    /** The one spelling of a path, by which two are compared. */
    public static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }

    /** A path below a folder, as notes and errors write it on every system. */
    public static String below(Path folder, Path file) {
        return folder.relativize(file).toString().replace(file.getFileSystem().getSeparator(), "/");
    }

    /** The files and folders in a folder. */
    public static List<Path> children(Path folder) {
        try (Stream<Path> all = Files.list(folder)) {
            return all.map(child -> Map.entry(child.getFileName().toString(), child))
                    .filter(child -> !isHidden(child.getKey()))
                    .sorted(Map.Entry.comparingByKey())
                    .map(Map.Entry::getValue)
                    .toList();
        } catch (IOException e) {
            throw Reading.unreadable(folder, e);
        }
    }

    /** The folder in this one with the first of these names that occurs, in any case. */
    static Optional<Path> subfolder(Path folder, String... names) {
        List<Path> children = Files.isDirectory(folder) ? children(folder) : List.of();
        return Arrays.stream(names)
                .flatMap(name -> children.stream().filter(child -> name(child).equalsIgnoreCase(name)))
                .filter(Files::isDirectory)
                .findFirst();
    }

    /** A file itself, or the files of a folder followed by those of its subfolders. */
    public static List<Path> files(Path path) {
        return Files.isDirectory(path) ? files(path, 0) : List.of(path);
    }

    private static List<Path> files(Path folder, int depth) {
        require(
                depth <= DEEPEST,
                "a data set needs at most " + DEEPEST + " levels of folders and no loop of links, got " + folder);
        Map<Boolean, List<Path>> byKind =
                children(folder).stream().collect(Collectors.partitioningBy(Files::isDirectory));
        List<Path> files = new ArrayList<>(byKind.get(false));
        for (Path inner : byKind.get(true)) files.addAll(files(inner, depth + 1));
        return files;
    }

    /** Changes whenever a file at or below this path is written, added, renamed or removed. */
    public static String state(Path path) {
        return state(files(path));
    }

    /** Changes whenever one of these files is written. */
    public static String state(List<Path> files) {
        MessageDigest digest = DigestUtils.getSha256Digest();
        for (Path file : files)
            try {
                BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
                if (!now.isRegularFile()) throw new IOException("no plain file");
                DigestUtils.updateDigest(
                        digest, file.toAbsolutePath() + " " + now.size() + " " + now.lastModifiedTime());
            } catch (IOException e) {
                throw Reading.unreadable(file, e);
            }
        return HexFormat.of().formatHex(digest.digest());
    }
}
