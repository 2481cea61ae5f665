package grapevine.data.formats;

import grapevine.data.tables.Cells;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The files and folders that a reader has not used, except hidden ones. A folder of which nothing was read counts as one. */
public final class LeftOutFiles {
    private final Set<Path> used = new HashSet<>(); // with the folders above them
    private final Map<Path, String> names = new LinkedHashMap<>();

    /** Finds what lies in these folders besides the files that were read. */
    public LeftOutFiles(List<Path> folders, Collection<Path> read) {
        for (Path file : read) {
            Path path = FileTree.absolute(file);
            while (path != null && used.add(path)) path = path.getParent();
        }
        for (Path folder : folders)
            if (Files.isDirectory(folder))
                visit(FileTree.absolute(folder), folder.equals(folders.get(0)) ? "" : FileTree.name(folder) + "/");
    }

    private void visit(Path folder, String prefix) {
        for (Path child : FileTree.children(folder)) {
            boolean isFolder = Files.isDirectory(child);
            String name = prefix + child.getFileName() + (isFolder ? "/" : "");
            if (!used.contains(child)) names.putIfAbsent(child, name);
            else if (isFolder) visit(child, name);
        }
    }

    /** Their absolute paths. */
    public Set<Path> paths() {
        return names.keySet();
    }

    /** A line that names them; empty if there are none. */
    public Optional<String> note() {
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of("left out " + Cells.listed(List.copyOf(names.values())));
    }
}
