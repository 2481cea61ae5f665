package grapevine.kernel;

import java.nio.file.Path;
import java.util.List;

/** Fetches one jar as {@code %maven} does, for libraries on the kernel's class path, which call it by reflection. */
public final class MavenJar {

    private MavenJar() {}

    /**
     * The jar in Maven's local repository, downloaded if it is not there. Its dependencies are fetched, but not returned.
     *
     * @param coordinates {@code group:artifact[:type[:classifier]]:version}
     * @throws IllegalArgumentException saying what could not be found
     * @throws java.util.concurrent.CancellationException if the thread is interrupted
     */
    public static Path fetch(String coordinates) {
        return Artifacts.resolve(List.of(coordinates), List.of()).values().stream()
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("fetch needs a jar, got " + coordinates));
    }
}
