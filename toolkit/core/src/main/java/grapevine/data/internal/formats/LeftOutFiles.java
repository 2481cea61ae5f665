package grapevine.data.internal.formats;

import grapevine.core.Quoted;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Names the files and folders that a reader has not used, except hidden ones. */
final class LeftOutFiles {
    private static final int LISTED = 8;

    private final Set<Path> used = new HashSet<>(); // with the folders above them
    private final List<String> folders = new ArrayList<>(), files = new ArrayList<>();
    private final Set<Path> visited = new HashSet<>();

    private LeftOutFiles(Collection<Path> read) {
        for (Path file : read) {
            Path path = FileTree.absolute(file);
            while (path != null && used.add(path)) path = path.getParent();
        }
    }

    /** Notes what lies in these folders besides the files that were read. */
    static void note(List<Path> roots, Collection<Path> read, Consumer<String> notes) {
        LeftOutFiles left = new LeftOutFiles(read);
        for (int k = 0; k < roots.size(); k++)
            left.visit(roots.get(k), k == 0 ? "" : FileTree.name(roots.get(k)) + "/");
        if (!left.folders.isEmpty())
            notes.accept("folders that are left out: " + String.join(", ", first(left.folders))
                    + (left.folders.size() > LISTED ? " and " + (left.folders.size() - LISTED) + " more" : ""));
        if (!left.files.isEmpty())
            notes.accept("files that are left out: " + String.join(", ", first(left.files)) + rest(left.files));
    }

    private void visit(Path folder, String prefix) {
        if (!visited.add(FileTree.absolute(folder))) return;
        for (Path child : FileTree.children(folder)) {
            String name = prefix + FileTree.name(child);
            boolean isFolder = Files.isDirectory(child);
            if (!used.contains(FileTree.absolute(child))) (isFolder ? folders : files).add(name);
            else if (isFolder) visit(child, name + "/");
        }
    }

    private static List<String> first(List<String> names) {
        return names.stream().limit(LISTED).map(Quoted::of).toList();
    }

    /** The files that are not listed, counted by their endings. */
    private static String rest(List<String> files) {
        if (files.size() <= LISTED) return "";
        Map<String, Long> endings = files.stream()
                .skip(LISTED)
                .collect(Collectors.groupingBy(LeftOutFiles::ending, TreeMap::new, Collectors.counting()));
        return " and " + (files.size() - LISTED) + " more: "
                + Quoted.of(endings.entrySet().stream()
                        .map(ending -> ending.getValue() + " " + ending.getKey())
                        .collect(Collectors.joining(", ")));
    }

    private static String ending(String file) {
        int dot = file.lastIndexOf('.');
        return dot > file.lastIndexOf('/') ? file.substring(dot).toLowerCase(Locale.ROOT) : "without an ending";
    }

    /** A path below a folder, as notes and errors write it on every system. */
    static String below(Path folder, Path file) {
        return folder.relativize(file).toString().replace(File.separatorChar, '/');
    }
}
