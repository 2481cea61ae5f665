package grapevine.lab.trials;

import grapevine.base.Changeable;
import grapevine.lab.store.PublishedRuns;
import java.nio.file.Path;
import java.util.List;

/**
 * Where the runs of a sweep or a claim are kept and computed.
 *
 * @param file where they are saved; null: nowhere
 * @param published those that are taken from a file, and not computed
 * @param cluster null: this machine
 */
public record RunPlaces(Path file, PublishedRuns published, Machines cluster) implements Changeable<RunPlaces> {
    public static RunPlaces here() {
        return new RunPlaces(null, new PublishedRuns(List.of()), null);
    }
}
