package grapevine.internal.saving;

import grapevine.base.internal.files.StoredPaths;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * How saved and published sweeps, claims and job files find a run; see {@link RunIdentity#key}.
 *
 * @param name null if nothing identifies the run
 * @param obstacle why, in words that follow "since"; else null
 * @param pieces those of the user's code, which a {@link ReuseCheck} tries
 * @param compiled gives the name under which release 0.7.0 stored a run with a user's code; null if it has none
 * @param earlier gives the name under which releases up to 0.6.0 stored the run; null if they did not
 * @param earlierIsAmbiguous whether they gave that name to other experiments too
 * @param listed for a graph with a server, gives the key with its {@link ListedNeighbors}, which has all the names of
 *     earlier releases; else null
 */
public record StoredKey(
        String name,
        String obstacle,
        Set<String> pieces,
        Supplier<String> compiled,
        Supplier<String> earlier,
        boolean earlierIsAmbiguous,
        Supplier<StoredKey> listed) {

    /** The obstacle of a run after which its key is another. */
    public static final String CHANGES_STATE = "its code changes a variable, a constant or a file that it reads";

    public StoredKey(
            String name,
            String obstacle,
            Set<String> pieces,
            Supplier<String> compiled,
            Supplier<String> earlier,
            boolean earlierIsAmbiguous) {
        this(name, obstacle, pieces, compiled, earlier, earlierIsAmbiguous, null);
    }

    /** The key of a run whose settings have a number in place of its graph's neighbours. */
    static StoredKey counted(String hash, Set<String> pieces, Supplier<StoredKey> listed) {
        return new StoredKey(ListedNeighbors.marked(hash), null, pieces, () -> null, () -> null, false, listed);
    }

    public static StoredKey unidentified(String obstacle, Set<String> pieces) {
        return new StoredKey(null, obstacle, pieces, () -> null, () -> null, false);
    }

    /** The hash of a text that identifies a run. */
    public static String hash(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /** The key with all its names in another form. */
    public StoredKey map(UnaryOperator<String> form) {
        if (name == null) return this;
        if (listed != null)
            return counted(form.apply(name), pieces, () -> listed.get().map(form));
        UnaryOperator<Supplier<String>> later =
                other -> () -> Optional.ofNullable(other.get()).map(form).orElse(null);
        return new StoredKey(
                form.apply(name), null, pieces, later.apply(compiled), later.apply(earlier), earlierIsAmbiguous);
    }

    /** The key by which a store with these names knows the run: the {@link #listed} one if it has only that. */
    public StoredKey among(Set<String> stored) {
        return among(stored, any -> true);
    }

    /** The key by which a store knows the run, if it can tell under which of its names a run may have the same graph. */
    StoredKey among(Set<String> stored, Predicate<String> mayHaveGraph) {
        if (listed == null || stored.contains(name)) return this;
        if (stored.stream().noneMatch(other -> !ListedNeighbors.isMarked(other) && mayHaveGraph.test(other)))
            return this;
        StoredKey before = listed.get();
        return before.names().anyMatch(stored::contains) ? before : this;
    }

    /** Its name, and then those of earlier releases, also on Windows. They are computed only when they are needed. */
    public Stream<String> names() {
        if (name == null) return Stream.empty();
        return Stream.<Supplier<String>>of(() -> name, compiled, earlier, () -> StoredPaths.asEarlierOnWindows(earlier))
                .map(Supplier::get)
                .filter(Objects::nonNull)
                .distinct();
    }

    /** Whether one of its names is that of releases up to 0.6.0, which may cover less. */
    public boolean isEarlier(String found) {
        return !found.equals(name) && !found.equals(compiled.get());
    }

    /** Whether it covers more than the name of releases up to 0.6.0. */
    boolean isRenamed() {
        return name != null && !name.equals(earlier.get());
    }

    /** The key under which a run that has just been computed is stored. It may have changed what its own code reads. */
    public StoredKey after(Supplier<StoredKey> now) {
        boolean same = name == null || pieces.isEmpty() || name.equals(now.get().name);
        return same ? this : unidentified(CHANGES_STATE, pieces);
    }
}
