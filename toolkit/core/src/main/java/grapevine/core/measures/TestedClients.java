package grapevine.core.measures;

import java.util.SplittableRandom;

/** The clients that are tested if a run has too many to test all. */
public final class TestedClients {

    private TestedClients() {}

    /** Their positions among n clients, in ascending order; the same in every run. */
    public static int[] among(int n, int tested) {
        return new SplittableRandom(0)
                .ints(0, n)
                .distinct()
                .limit(tested)
                .sorted()
                .toArray();
    }
}
