package grapevine.core;

import grapevine.base.stored.Added;
import java.util.List;

/**
 * Describes a run for charts: each method has its own colour, and the title names the settings that all runs share.
 *
 * @param method the algorithm, such as {@code KlAdam}; empty if unknown
 * @param setting everything else, the most important first, such as {@code digits, ring(8), Dirichlet(0.1)}
 * @param overSeeds whether each metric has a number per seed, as in the average of a sweep, instead of one per client
 * @param changes what forks have changed, and where a resumed run has met corrected rules; the oldest first
 * @param missingSeeds what charts say if an average lacks seeds, such as {@code 2 of 6 seeds (4 diverged)}; else empty
 */
public record Subject(
        String method,
        List<String> setting,
        boolean overSeeds,
        @Added("[]") List<Change> changes,
        @Added("\"\"") String missingSeeds) {

    /**
     * A change in the middle of a run.
     *
     * @param round the number of rounds done before it
     * @param label such as {@code learningRate(0.03)}
     */
    public record Change(int round, String label) {
        /** The label of the round after which a resumed run has followed rules that were corrected since it was saved. */
        public static final String CORRECTED = "corrected rules";

        /** Whether the user has made it. */
        public boolean isFork() {
            return !label.equals(CORRECTED);
        }

        @Override
        public String toString() {
            return label + " from round " + round;
        }
    }

    /** An unknown run. */
    public static final Subject NONE = new Subject("", List.of());

    /** A single run. */
    public Subject(String method, List<String> setting) {
        this(method, setting, false, List.of(), "");
    }

    /** Keeps its own copies of the lists; null changes and null missing seeds are none. */
    public Subject {
        setting = List.copyOf(setting);
        changes = changes == null ? List.of() : List.copyOf(changes);
        if (missingSeeds == null) missingSeeds = "";
    }
}
