package grapevine.lab.setup;

import static grapevine.base.Records.require;

import grapevine.base.files.StoredPaths;
import grapevine.base.stored.Persistent;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * How often a run saves itself, and where.
 *
 * @param rounds the interval, >= 1
 * @param path the file, replaced each time; absolute, since the run may be resumed in another folder
 */
@Persistent(value = "job files", name = "grapevine.Saving")
public record Saving(int rounds, Path path) {
    public static final String CALL = "checkpointEvery(rounds, path)";

    public Saving {
        require(rounds >= 1, "checkpointEvery(rounds, path) needs rounds >= 1, got " + rounds);
        path = Arguments.required("checkpointEvery", path).toAbsolutePath();
        require(
                !Files.isDirectory(path),
                "checkpointEvery(rounds, path) needs a file, got the folder " + path + "; Path.of(\""
                        + StoredPaths.text(path) + "\", \"run\") is a file in it");
    }

    public boolean due(int round) {
        return round % rounds == 0;
    }

    public boolean isTo(Path other) {
        return path.normalize().equals(other.toAbsolutePath().normalize());
    }
}
