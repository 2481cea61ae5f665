package grapevine.lab.setup;

import grapevine.base.Records;
import grapevine.base.files.FileLabels;
import grapevine.base.files.StoredPaths;
import grapevine.graph.Topology;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Finds the files named in the settings of an experiment, such as that of a {@code Csv}. */
public final class DataFiles {
    private DataFiles() {}

    /** Applies {@code move} to all paths in a value. If none changes, the value itself is returned. */
    public static Object moved(Object value, UnaryOperator<Path> move) {
        if (value instanceof Path path) return move.apply(path);
        if (value instanceof Optional<?> perhaps) return perhaps.map(part -> moved(part, move));
        if (value instanceof List<?> list)
            return list.stream().map(part -> moved(part, move)).toList();
        if (!(value instanceof Record made) || value instanceof Given || value instanceof Topology) return value;
        Map<String, Object> parts = Records.components(made);
        boolean same = true;
        for (Map.Entry<String, Object> part : parts.entrySet()) {
            Object before = part.getValue(), after = moved(before, move);
            if (after != null && !after.equals(before)) same = false;
            part.setValue(after);
        }
        return same ? made : Records.rebuild(made.getClass(), parts);
    }

    /** Stored settings with the paths that they mean on this system. */
    public static Setup onThisSystem(Setup stored) {
        return (Setup) moved(stored, StoredPaths::onThisSystem);
    }

    public static boolean namesFiles(Object value) {
        boolean[] some = {false};
        moved(value, file -> {
            some[0] = true;
            return file;
        });
        return some[0];
    }

    /** Whether it names files, and all of them are there. */
    public static boolean present(Object value) {
        boolean[] missing = {false};
        moved(value, file -> {
            missing[0] |= !Files.exists(file);
            return file;
        });
        return namesFiles(value) && !missing[0];
    }

    /** Whether a path is relative and stays below the current folder, such as {@code data/wine.csv}. */
    public static boolean isBelow(Path file) {
        return file.getRoot() == null && !file.normalize().startsWith("..");
    }

    /** Removes folders outside the current one from a text about a value, since they may identify the user. */
    public static String withoutFolders(String text, Object value) {
        String[] bare = {text};
        FileLabels.byCode().forEach((code, label) -> bare[0] = replaced(bare[0], code, label));
        moved(value, file -> {
            if (!isBelow(file)) bare[0] = replaced(bare[0], file, "" + file.getFileName());
            return file;
        });
        return bare[0];
    }

    /** Replaces a path as code and files spell it, and as the system's messages do. */
    public static String replaced(String text, Path path, String name) {
        String stored = StoredPaths.text(path), shorter = replaced(text, stored, name);
        return stored.equals(path.toString()) ? shorter : replaced(shorter, path.toString(), name);
    }

    /** Paths are quoted in calls, and quoted twice in texts that contain calls. */
    private static String replaced(String text, String path, String name) {
        String once = quoted(path);
        return text.replace(quoted(once), quoted(quoted(name)))
                .replace(once, quoted(name))
                .replace(path, name);
    }

    private static String quoted(String text) {
        return text.replace("\\", "\\\\").replace("\"", "\\\"");
    }
}
