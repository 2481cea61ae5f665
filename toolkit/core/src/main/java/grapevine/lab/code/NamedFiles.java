package grapevine.lab.code;

import grapevine.base.files.StoredPaths;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * The files that a user's code may name with its strings and paths, from the working folder or from folders that it names
 * too. Where a name is put together, as in {@code "site" + i + ".csv"}, a gap stands for any number or any of the strings.
 */
public final class NamedFiles {
    private static final int LONGEST_NAME = 1024, MOST_NAMES = 1000; // more strings than these are data
    private static final int DEEPEST = 4; // names that are joined to a path

    /** What javac and {@code String.format} leave in a text for a value. */
    private static final Pattern GAP = Pattern.compile("\\x01|%[\\d.]*[dfs]");

    /** A file that was written more recently may change again without getting another time. */
    private static final Duration SETTLED = Duration.ofSeconds(3);

    private static final long LARGE = 1 << 20; // bytes; smaller files are read every time
    private static final Map<List<Object>, String> HASHES = new ConcurrentHashMap<>();

    private final Set<String> names = new TreeSet<>();

    NamedFiles() {}

    void add(String text) {
        if (!text.isBlank() && text.length() <= LONGEST_NAME) names.add(text);
    }

    /** The files that are there, by their names. */
    SortedMap<String, Path> find() throws IOException {
        List<Path> plain = new ArrayList<>();
        List<Pattern> patterns = new ArrayList<>();
        for (String name : names) {
            if (!GAP.matcher(name).find()) path(name).forEach(plain::add);
            else
                for (String part : name.split("(?<=.)/", -1))
                    if (!GAP.matcher(part).find()) path(part).forEach(plain::add);
                    else if (names.size() <= MOST_NAMES) patterns.add(pattern(part));
        }
        SortedMap<String, Path> files = new TreeMap<>();
        Set<Path> seen = new HashSet<>(Set.of(Path.of("")));
        List<Path> folders = List.copyOf(seen);
        for (int depth = 0; depth < (names.size() <= MOST_NAMES ? DEEPEST : 1); depth++) {
            List<Path> found = new ArrayList<>();
            for (Path folder : folders) {
                plain.forEach(name -> found.add(folder.resolve(name).normalize()));
                found.addAll(matching(folder, patterns));
            }
            found.removeIf(path -> !seen.add(path));
            found.stream().filter(Files::isRegularFile).forEach(file -> files.put(StoredPaths.text(file), file));
            folders = found.stream().filter(Files::isDirectory).toList();
        }
        return files;
    }

    private Pattern pattern(String name) {
        String gap = names.stream().map(Pattern::quote).collect(Collectors.joining("|", "(?:-?\\d+(?:\\.\\d+)?|", ")"));
        return Pattern.compile(
                Stream.of(GAP.split(name, -1)).map(Pattern::quote).collect(Collectors.joining(gap)));
    }

    private static List<Path> matching(Path folder, List<Pattern> patterns) throws IOException {
        if (patterns.isEmpty() || !Files.isReadable(folder)) return List.of();
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(path -> patterns.stream()
                            .anyMatch(name ->
                                    name.matcher(path.getFileName().toString()).matches()))
                    .toList();
        }
    }

    /** Rejects a file of this machine whose contents differ from those that another one had under its name. */
    public static void requireSame(Map<String, String> hashes) throws IOException {
        for (Map.Entry<String, String> there : hashes.entrySet())
            for (Path file : path(there.getKey()).filter(Files::isRegularFile).toList())
                if (!hash(file).equals(there.getValue()))
                    throw new IllegalArgumentException(
                            "a job needs the files that its code names as the notebook had them, got"
                                    + " other contents in " + file.toAbsolutePath()
                                    + "; start it in the notebook's folder, or run the cell again");
    }

    private static Stream<Path> path(String text) {
        try {
            return Stream.of(Path.of(text));
        } catch (InvalidPathException noName) {
            return Stream.empty();
        }
    }

    /** The hash of its contents. */
    static String hash(Path file) throws IOException {
        BasicFileAttributes about = Files.readAttributes(file, BasicFileAttributes.class);
        List<Object> version =
                Arrays.asList(file.toAbsolutePath(), about.fileKey(), about.size(), about.lastModifiedTime());
        String known = HASHES.get(version);
        if (known != null) return known;
        boolean settled = about.lastModifiedTime().toInstant().plus(SETTLED).isBefore(Instant.now());
        try (InputStream bytes = new FileInputStream(file.toFile())) { // no channel: an interrupt would close it
            String hash = DigestUtils.sha256Hex(bytes);
            if (settled && about.size() > LARGE) HASHES.put(version, hash);
            return hash;
        }
    }
}
